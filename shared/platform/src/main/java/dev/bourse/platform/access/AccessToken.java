package dev.bourse.platform.access;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A JSON Web Token of a session, signed with Ed25519 and valid for some minutes. The gateway only uses the session's id
 * and looks up user and role itself. Other services take user and role from the token.
 *
 * @param user the user's name
 * @param role the user's role
 * @param verified false if the user had registered and was not verified at the time of issue
 * @param session the session's id
 * @param issuer id of the gateway's run that created the session
 * @param issuedSeconds time of issue, in seconds since 1970 UTC
 * @param expiresSeconds time from which the token is invalid, in seconds since 1970 UTC
 */
public record AccessToken(
        String user,
        Role role,
        boolean verified,
        String session,
        String issuer,
        long issuedSeconds,
        long expiresSeconds) {
    private static final SignedText FORM = new SignedText("JWT", 1_024);
    private static final Pattern CLAIMS = Pattern.compile("\\{\"iss\":\"([A-Za-z0-9_-]{1,64})\","
            + "\"sub\":\"([a-z0-9._~-]{1,64})\",\"role\":\"([a-z]{1,16})\",\"sid\":\"([A-Za-z0-9_-]{1,64})\","
            + "\"iat\":(\\d{1,15}),\"exp\":(\\d{1,15}),\"verified\":(true|false)}");

    /** The signed token as text. */
    public String write(SigningKey key) {
        return FORM.write(
                "{\"iss\":\"" + issuer + "\",\"sub\":\"" + user + "\",\"role\":\"" + role.wireName() + "\",\"sid\":\""
                        + session + "\",\"iat\":" + issuedSeconds + ",\"exp\":" + expiresSeconds + ",\"verified\":"
                        + verified + "}",
                key);
    }

    /** Whether a text has the form of an access token. This does not check the signature. */
    public static boolean isLike(String text) {
        return FORM.isLike(text);
    }

    /** The session that a text claims to belong to. This does not check the signature, which takes far longer. */
    public static Optional<String> claimedSession(String text) {
        return FORM.unverified(text)
                .map(CLAIMS::matcher)
                .filter(Matcher::matches)
                .map(claims -> claims.group(4));
    }

    /** Reads a token. Empty if its signature is wrong or it has expired. */
    public static Optional<AccessToken> read(String text, VerifyingKey key, long nowSeconds) {
        Matcher matcher = FORM.read(text, key).map(CLAIMS::matcher).orElse(null);
        if (matcher == null || !matcher.matches() || nowSeconds >= Long.parseLong(matcher.group(6))) {
            return Optional.empty();
        }
        return Role.ofUser(matcher.group(3))
                .map(role -> new AccessToken(
                        matcher.group(2),
                        role,
                        Boolean.parseBoolean(matcher.group(7)),
                        matcher.group(4),
                        matcher.group(1),
                        Long.parseLong(matcher.group(5)),
                        Long.parseLong(matcher.group(6))));
    }
}
