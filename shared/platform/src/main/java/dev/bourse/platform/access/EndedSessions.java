package dev.bourse.platform.access;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The signed list of sessions that ended in one run of the gateway. It contains only sessions whose tokens have not
 * expired yet. All sessions of earlier runs have ended.
 *
 * @param issuer id of the gateway's run
 * @param after the list starts after this number. Earlier sessions were sent before, or their tokens have expired
 * @param number number of the last session that ended
 * @param timeMillis time of the list, in milliseconds since 1970 UTC
 * @param sessions ids of the ended sessions, oldest first
 */
public record EndedSessions(String issuer, long after, long number, long timeMillis, List<String> sessions) {
    private static final int LONGEST = 64 * 1_024 * 1_024;
    private static final SignedText FORM = new SignedText("ended-sessions", LONGEST);
    private static final Pattern CLAIMS = Pattern.compile("\\{\"iss\":\"([A-Za-z0-9_-]{1,64})\",\"after\":(\\d{1,18}),"
            + "\"number\":(\\d{1,18}),\"time\":(\\d{1,18}),\"sessions\":\"([A-Za-z0-9_ -]*+)\"}");

    /** Keeps a copy of the list. */
    public EndedSessions {
        sessions = List.copyOf(sessions);
    }

    /** The signed list as text. */
    public String write(SigningKey key) {
        return FORM.write(
                "{\"iss\":\"" + issuer + "\",\"after\":" + after + ",\"number\":" + number + ",\"time\":" + timeMillis
                        + ",\"sessions\":\"" + String.join(" ", sessions) + "\"}",
                key);
    }

    /** Reads a list. Empty if its signature is wrong. */
    public static Optional<EndedSessions> read(String text, VerifyingKey key) {
        return FORM.read(text, key)
                .map(CLAIMS::matcher)
                .filter(Matcher::matches)
                .map(matcher -> new EndedSessions(
                        matcher.group(1),
                        Long.parseLong(matcher.group(2)),
                        Long.parseLong(matcher.group(3)),
                        Long.parseLong(matcher.group(4)),
                        matcher.group(5).isEmpty()
                                ? List.of()
                                : List.of(matcher.group(5).split(" "))));
    }
}
