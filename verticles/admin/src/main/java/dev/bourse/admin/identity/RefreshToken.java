package dev.bourse.admin.identity;

import dev.bourse.platform.access.Secret;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of refresh tokens. It has all that a gateway needs to refresh a session that it does not know yet. */
final class RefreshToken {
    private static final Pattern TEXT = Pattern.compile(
            "(([A-Za-z0-9_-]{1,40}):(\\d{1,9}):(\\d{1,15}):([a-z0-9._~-]{1,64}))\\.([A-Za-z0-9_-]{43})");

    private RefreshToken() {}

    static String write(SessionState session, Secret secret) {
        String text = session.id() + ":" + session.refreshes() + ":" + session.expiresMillis() + ":" + session.user();
        return text + "." + secret.sign(text);
    }

    /** Reads a token. Empty if its signature is wrong. */
    static Optional<SessionState> read(String token, Secret secret) {
        Matcher matcher = TEXT.matcher(token);
        return matcher.matches() && secret.verifies(matcher.group(1), matcher.group(6))
                ? Optional.of(new SessionState(
                        matcher.group(2),
                        matcher.group(5),
                        Integer.parseInt(matcher.group(3)),
                        Long.parseLong(matcher.group(4)),
                        false))
                : Optional.empty();
    }
}
