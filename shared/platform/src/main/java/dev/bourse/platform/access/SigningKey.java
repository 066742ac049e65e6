package dev.bourse.platform.access;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.NamedParameterSpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/**
 * A private Ed25519 key, such as the gateway's for access tokens. Others check signatures with the
 * {@link VerifyingKey}. {@link #toString} does not show it. Safe for all threads.
 */
public final class SigningKey {
    static final String ALGORITHM = "Ed25519";
    private static final String OF_CLIENT = "private-key";
    private static final String PKCS8_PREFIX = "302e020100300506032b657004220420";

    private final PrivateKey key;
    private final VerifyingKey verifying;

    private SigningKey(PrivateKey key, VerifyingKey verifying) {
        this.key = key;
        this.verifying = verifying;
    }

    /** Derives a key from a secret. The same secret and purpose always give the same key. */
    public static SigningKey of(Secret secret, String purpose) {
        byte[] seed = secret.derive(purpose).bytes();
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
            generator.initialize(NamedParameterSpec.ED25519, new Seed(seed));
            KeyPair pair = generator.generateKeyPair();
            byte[] drawn = ((EdECPrivateKey) pair.getPrivate()).getBytes().orElseThrow();
            if (!Arrays.equals(drawn, seed)) {
                throw new IllegalStateException("this JVM does not derive " + ALGORITHM + " keys from their seed");
            }
            return new SigningKey(pair.getPrivate(), VerifyingKey.of(pair.getPublic()));
        } catch (GeneralSecurityException absent) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, absent);
        }
    }

    /** The key with which a client of a sandbox can sign in place of the secret of its API key. */
    public static SigningKey ofApiSecret(String secret) {
        return of(Secret.of(secret.getBytes(StandardCharsets.UTF_8)), OF_CLIENT);
    }

    /** The same key as PKCS #8 in PEM. It skips the costly public key, because each step of a sandbox shows it. */
    public static String pemOfApiSecret(String secret) {
        Secret seed = Secret.of(secret.getBytes(StandardCharsets.UTF_8)).derive(OF_CLIENT);
        byte[] encoded = HexFormat.of().parseHex(PKCS8_PREFIX + HexFormat.of().formatHex(seed.bytes()));
        return "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(encoded)
                + "\n-----END PRIVATE KEY-----\n";
    }

    /** The public key. */
    public VerifyingKey verifying() {
        return verifying;
    }

    /** Signs a text. The signature is base64url without padding. */
    public String sign(String text) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(key);
            signature.update(text.getBytes(StandardCharsets.UTF_8));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(signature.sign());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("cannot sign with " + ALGORITHM, impossible);
        }
    }

    @Override
    public String toString() {
        return "SigningKey[********]";
    }

    /** Passes the seed to the generator. The JDK has no other way to get the public key of a private key. */
    private static final class Seed extends SecureRandom {
        private static final long serialVersionUID = 1L;

        private final transient byte[] seed;

        Seed(byte[] seed) {
            this.seed = seed;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            System.arraycopy(seed, 0, bytes, 0, bytes.length);
        }
    }
}
