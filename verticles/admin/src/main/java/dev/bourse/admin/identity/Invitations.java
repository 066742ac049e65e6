package dev.bourse.admin.identity;

import dev.bourse.platform.access.Secret;
import java.time.Duration;

/**
 * Issues and verifies invitation tokens. A token is bound to the generation of the user's credentials, so it stops
 * working when it is used or replaced, or when the user is disabled.
 */
public final class Invitations {
    /** How long a token is valid. */
    public static final Duration LIFETIME = Duration.ofDays(7);

    private final Secret secret;

    public Invitations(Secret secret) {
        this.secret = secret.derive("invitation");
    }

    /** Returns a token of the form {@code EXPIRY.SIGNATURE}. */
    public String issue(User user, long expiryMillis) {
        return expiryMillis + "." + secret.sign(claims(user, String.valueOf(expiryMillis)));
    }

    /** Whether a token lets this user choose a password now. */
    public boolean isValid(String token, User user, long nowMillis) {
        String[] parts = token.split("\\.", 2);
        return parts.length == 2
                && secret.verifies(claims(user, parts[0]), parts[1])
                && nowMillis < Long.parseLong(parts[0])
                && user.enabled()
                && user.isInvited();
    }

    private static String claims(User user, String expiry) {
        return user.name() + " " + user.credentials().generation() + " " + expiry;
    }
}
