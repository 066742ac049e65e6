package dev.bourse.platform.access;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/**
 * A public Ed25519 key, which checks signatures. Safe for all threads.
 *
 * @param text the key's 32 bytes as base64url without padding
 */
public record VerifyingKey(String text, PublicKey key) {
    private static final int BYTES = 32;
    /** The bytes before the key in its X.509 encoding. */
    private static final byte[] PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");

    static VerifyingKey of(PublicKey key) {
        byte[] encoded = key.getEncoded();
        byte[] bytes = Arrays.copyOfRange(encoded, encoded.length - BYTES, encoded.length);
        return new VerifyingKey(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes), key);
    }

    /**
     * Reads a key from its text.
     *
     * @throws IllegalArgumentException if the text is not a key
     */
    public static VerifyingKey ofText(String text) {
        byte[] bytes = Base64.getUrlDecoder().decode(text);
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a public key must have " + BYTES + " bytes, not " + bytes.length);
        }
        byte[] encoded = Arrays.copyOf(PREFIX, PREFIX.length + BYTES);
        System.arraycopy(bytes, 0, encoded, PREFIX.length, BYTES);
        try {
            return of(KeyFactory.getInstance(SigningKey.ALGORITHM).generatePublic(new X509EncodedKeySpec(encoded)));
        } catch (GeneralSecurityException noKey) {
            throw new IllegalArgumentException("these 32 bytes are not a public key", noKey);
        }
    }

    /** Whether a signature belongs to a text. */
    public boolean verifies(String text, String signature) {
        try {
            Signature check = Signature.getInstance(SigningKey.ALGORITHM);
            check.initVerify(key);
            check.update(text.getBytes(StandardCharsets.UTF_8));
            return check.verify(Base64.getUrlDecoder().decode(signature));
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return false;
        }
    }
}
