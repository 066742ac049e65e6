package dev.bourse.client;

import dev.bourse.client.protocol.LogonEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** An API key and its secret, as returned by {@code POST /v1/keys}. */
public record ApiCredentials(String key, String secret) {

    /** A logon is signed like a REST request with this method, {@link #TARGET} and no body. */
    public static final String METHOD = "LOGON";

    /** The request target used in a logon signature. */
    public static final String TARGET = "binary";

    private static final String ALGORITHM = "HmacSHA256";
    private static final String SHA_256_OF_NO_BODY = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    /**
     * Signs a logon by setting its key, timestamp, nonce and signature. The secret is never sent.
     *
     * @param nowMicros the current time in microseconds since the Unix epoch
     */
    public LogonEncoder sign(LogonEncoder logon, long nowMicros) {
        String nonce = UUID.randomUUID().toString();
        String text = String.join("\n", METHOD, TARGET, String.valueOf(nowMicros), nonce, SHA_256_OF_NO_BODY);
        return logon.key(key)
                .timestamp(nowMicros)
                .nonce(nonce)
                .signature(Base64.getUrlEncoder().withoutPadding().encodeToString(hmac(text)));
    }

    @Override
    public String toString() {
        return "ApiCredentials[" + key + "]";
    }

    private byte[] hmac(String text) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(Base64.getUrlDecoder().decode(secret), ALGORITHM));
            return mac.doFinal(text.getBytes(StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, missing);
        }
    }
}
