package dev.bourse.admin.identity;

import com.nulabinc.zxcvbn.Zxcvbn;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Field;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Argon2id hashes of passwords, in the PHC format {@code $argon2id$v=19$m=..,t=..,p=..$salt$hash}. Hashing takes tens
 * of milliseconds and the configured memory, so it must not run on an event loop. Thread-safe.
 */
public final class Password {
    /** Length of a salt in bytes. */
    public static final int SALT = 16;

    private static final int HASH = 32;
    private static final int MIN_LENGTH = 12;
    private static final int MAX_LENGTH = 128;
    /** A password of three common parts, such as {@code Summer2026!!}, takes a tenth of this number of guesses. */
    private static final long MIN_GUESSES = 1_000_000_000;
    /** The work of an estimate grows steeply with the length, so only the start of a long password counts. */
    private static final int ESTIMATED_LENGTH = 24;

    private static final Pattern PHC = Pattern.compile("\\$argon2id\\$v=19\\$m=(\\d{1,7}),t=(\\d{1,2}),p=(\\d{1,2})"
            + "\\$([A-Za-z0-9+/]{1,64})\\$([A-Za-z0-9+/]{1,128})");

    private Password() {}

    /**
     * The cost of a hash.
     *
     * @param memoryKib memory in KiB
     * @param passes passes over the memory
     */
    public record Cost(int memoryKib, int passes) {
        /** Enough for a service with many logins. */
        public static final Cost DEFAULT = new Cost(19_456, 2);
    }

    /** Rejects a password that is too short or too long. */
    public static void check(String field, String password) {
        int length = password.length();
        if (length < MIN_LENGTH || length > MAX_LENGTH) {
            throw Problem.of(
                            ErrorCode.INVALID_FIELD,
                            "The password must be " + MIN_LENGTH + " to " + MAX_LENGTH + " characters long, but has "
                                    + length)
                    .field(field);
        }
    }

    /**
     * Rejects a password that an attacker would try early: a common one, a word, a name, a run on the keyboard, the
     * name of its user, or a simple variation of these (NIST SP 800-63B, 5.1.1.2). It must not run on an event loop.
     */
    public static void checkUncommon(String field, String password, String user) {
        // zxcvbn tries all combinations of symbols that can replace the same letter, which can take seconds.
        String estimated = password.substring(0, Math.min(password.length(), ESTIMATED_LENGTH))
                .replaceAll("[{\\[<]", "(")
                .replace('|', '!');
        if (Estimator.ZXCVBN.measure(estimated, List.of(user, "bourse")).getGuesses() < MIN_GUESSES) {
            throw Problem.of(
                            ErrorCode.COMMON_PASSWORD,
                            "The password is too easy to guess. Choose another one, such as four unrelated words")
                    .field(field);
        }
    }

    /** Loads the lists of passwords, words and names when the first password is set. */
    private static final class Estimator {
        static final Zxcvbn ZXCVBN = new Zxcvbn();
    }

    /** Hashes a password with a random salt. */
    public static String hash(String password, byte[] salt, Cost cost) {
        byte[] hash = argon2(password, salt, cost.memoryKib(), cost.passes(), 1, HASH);
        Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
        return "$argon2id$v=19$m=" + cost.memoryKib() + ",t=" + cost.passes() + ",p=1$" + base64.encodeToString(salt)
                + "$" + base64.encodeToString(hash);
    }

    /** A hash that no password matches. It makes a login with an unknown name take as long as one with a known name. */
    public static String unmatchable(Cost cost) {
        return "$argon2id$v=19$m=" + cost.memoryKib() + ",t=" + cost.passes() + ",p=1$" + "A".repeat(22) + "$"
                + "A".repeat(43);
    }

    /** Returns true if a hash comes from {@link #unmatchable}. */
    static boolean isUnmatchable(String phc) {
        return phc.endsWith("$" + "A".repeat(43));
    }

    /** Returns true if the password matches the hash, and false if the text is not a hash. */
    public static boolean matches(String password, String phc) {
        Matcher matcher = PHC.matcher(phc);
        if (!matcher.matches()) {
            return false;
        }
        byte[] salt = Base64.getDecoder().decode(matcher.group(4));
        byte[] expected = Base64.getDecoder().decode(matcher.group(5));
        byte[] actual = argon2(
                password,
                salt,
                Integer.parseInt(matcher.group(1)),
                Integer.parseInt(matcher.group(2)),
                Integer.parseInt(matcher.group(3)),
                expected.length);
        return MessageDigest.isEqual(expected, actual);
    }

    private static byte[] argon2(String password, byte[] salt, int memoryKib, int passes, int lanes, int length) {
        Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withSalt(salt)
                .withMemoryAsKB(memoryKib)
                .withIterations(passes)
                .withParallelism(lanes)
                .build());
        byte[] hash = new byte[length];
        generator.generateBytes(password.getBytes(StandardCharsets.UTF_8), hash);
        return hash;
    }

    /** Reads a new password, which must have an allowed length. */
    public static String read(Field field) {
        String password = field.text();
        check(field.name(), password);
        return password;
    }
}
