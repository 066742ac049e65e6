package dev.bourse.platform.access;

import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A secret key for HMAC-SHA256. Further secrets are derived from it by name, so the gateway stores only this one.
 * {@link #toString} does not show it. Safe for all threads.
 */
public final class Secret {
    private static final String ALGORITHM = "HmacSHA256";

    private final SecretKeySpec key;

    private Secret(byte[] bytes) {
        key = new SecretKeySpec(bytes, ALGORITHM);
    }

    /** Creates a secret from 32 or more random bytes. */
    public static Secret of(byte[] bytes) {
        if (bytes.length < 32) {
            throw new IllegalArgumentException("a secret must be at least 32 bytes long, but has " + bytes.length);
        }
        return new Secret(bytes);
    }

    /** Derives a secret for a purpose. The same purpose always gives the same secret. */
    public Secret derive(String purpose) {
        return new Secret(mac(purpose));
    }

    /** This secret as base64url without padding. */
    public String text() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(key.getEncoded());
    }

    /**
     * Reads the result of {@link #text}.
     *
     * @throws IllegalArgumentException if the text is not base64url or has less than 32 bytes
     */
    public static Secret ofText(String text) {
        return of(Base64.getUrlDecoder().decode(text));
    }

    byte[] bytes() {
        return key.getEncoded();
    }

    /** Signs a text. The signature is base64url without padding. */
    public String sign(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(mac(text));
    }

    /** Whether a signature belongs to a text. The comparison takes the same time for all signatures. */
    public boolean verifies(String text, String signature) {
        return MessageDigest.isEqual(
                sign(text).getBytes(StandardCharsets.US_ASCII), signature.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "Secret[********]";
    }

    private byte[] mac(String text) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException | InvalidKeyException absent) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, absent);
        }
    }

    /** The hexadecimal SHA-256 hash of a request body, as it is signed. */
    public static String sha256(byte[] body) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every JVM has SHA-256", missing);
        }
    }
}
