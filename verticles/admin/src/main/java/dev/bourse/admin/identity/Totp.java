package dev.bourse.admin.identity;

import java.nio.ByteBuffer;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/**
 * Time-based one-time passwords (RFC 6238) with the parameters that all authenticator apps know: HMAC-SHA-1, six digits
 * and steps of 30 s. Thread-safe.
 */
public final class Totp {
    /** Length of a secret in bytes, as RFC 4226 recommends it. */
    public static final int SECRET_BYTES = 20;

    /** How long an app shows one code. */
    public static final long STEP_MILLIS = 30_000;

    private static final String ALGORITHM = "HmacSHA1";
    private static final int MODULUS = 1_000_000;

    private Totp() {}

    /** The number of the step at a time in milliseconds since 1970 UTC. */
    public static long step(long millis) {
        return Math.floorDiv(millis, STEP_MILLIS);
    }

    /** The six digits of a step. */
    public static String code(byte[] secret, long step) {
        byte[] hash = mac(secret, ByteBuffer.allocate(Long.BYTES).putLong(step).array());
        int truncated = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xf) & Integer.MAX_VALUE;
        return String.valueOf(MODULUS + truncated % MODULUS).substring(1);
    }

    /** A secret as people type it into an app, in base32. */
    public static String text(byte[] secret) {
        return Base32.toBase32String(secret);
    }

    /** The address that an app reads from a QR code. Names of users need no escaping. */
    public static String uri(String user, byte[] secret) {
        return "otpauth://totp/Bourse:" + user + "?secret=" + text(secret)
                + "&issuer=Bourse&algorithm=SHA1&digits=6&period=30";
    }

    private static byte[] mac(byte[] secret, byte[] message) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret, ALGORITHM));
            return mac.doFinal(message);
        } catch (NoSuchAlgorithmException | InvalidKeyException absent) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, absent);
        }
    }
}
