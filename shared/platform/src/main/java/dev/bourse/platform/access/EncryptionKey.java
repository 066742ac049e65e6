package dev.bourse.platform.access;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts data with AES-256-GCM, so that it can neither be read nor changed without the key. {@link #toString} does
 * not show it. Safe for all threads.
 */
public final class EncryptionKey {
    private static final String ALGORITHM = "AES/GCM/NoPadding";
    /** Length of a nonce in bytes. */
    public static final int NONCE_BYTES = 12;

    private static final int TAG_BITS = 128;

    private final SecretKeySpec key;

    private EncryptionKey(SecretKeySpec key) {
        this.key = key;
    }

    /** Derives a key from a secret. The same secret and purpose always give the same key. */
    public static EncryptionKey of(Secret secret, String purpose) {
        return new EncryptionKey(new SecretKeySpec(secret.derive(purpose).bytes(), "AES"));
    }

    /**
     * Encrypts data.
     *
     * @param label what the data is. It is not part of the result, and {@link #decrypt} needs the same one
     * @param nonce random bytes, new for each call
     */
    public byte[] encrypt(byte[] data, String label, byte[] nonce) {
        try {
            byte[] encrypted = new byte[NONCE_BYTES + data.length + TAG_BITS / 8];
            System.arraycopy(nonce, 0, encrypted, 0, NONCE_BYTES);
            cipher(Cipher.ENCRYPT_MODE, nonce, label).doFinal(data, 0, data.length, encrypted, NONCE_BYTES);
            return encrypted;
        } catch (GeneralSecurityException absent) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, absent);
        }
    }

    /** Decrypts data. Empty if it was changed, or encrypted with another key or label. */
    public Optional<byte[]> decrypt(byte[] encrypted, String label) {
        if (encrypted.length < NONCE_BYTES + TAG_BITS / 8) {
            return Optional.empty();
        }
        byte[] nonce = new byte[NONCE_BYTES];
        System.arraycopy(encrypted, 0, nonce, 0, NONCE_BYTES);
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, nonce, label)
                    .doFinal(encrypted, NONCE_BYTES, encrypted.length - NONCE_BYTES));
        } catch (AEADBadTagException changed) {
            return Optional.empty();
        } catch (GeneralSecurityException absent) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, absent);
        }
    }

    @Override
    public String toString() {
        return "EncryptionKey[********]";
    }

    private Cipher cipher(int mode, byte[] nonce, String label) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(ALGORITHM);
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(label.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}
