package dev.bourse.admin.users;

import java.security.SecureRandom;
import java.util.Base64;

/** Ids of sessions, keys and runs, which nobody can guess. */
public final class RandomIds {
    private static final int ID_BYTES = 16;

    private RandomIds() {}

    /** A random id that cannot be guessed. */
    public static String next(SecureRandom random) {
        byte[] bytes = new byte[ID_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
