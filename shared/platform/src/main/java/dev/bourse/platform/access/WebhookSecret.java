package dev.bourse.platform.access;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs and verifies webhooks with HMAC-SHA256, as version 1.0.0 of Standard Webhooks describes. {@link #toString} does
 * not show it. Safe for all threads.
 */
public final class WebhookSecret {
    private static final String PREFIX = "whsec_";
    private static final String ALGORITHM = "HmacSHA256";
    private static final int MIN_BYTES = 24;
    private static final int MAX_BYTES = 64;
    private static final long TOLERANCE_SECONDS = 300;

    private final SecretKeySpec key;

    private WebhookSecret(byte[] bytes) {
        key = new SecretKeySpec(bytes, ALGORITHM);
    }

    /** Reads {@code whsec_} and the Base64 of 24 to 64 bytes. Empty if the text is something else. */
    public static Optional<WebhookSecret> of(String text) {
        try {
            return Optional.of(text)
                    .filter(prefixed -> prefixed.startsWith(PREFIX))
                    .map(prefixed -> Base64.getDecoder().decode(prefixed.substring(PREFIX.length())))
                    .filter(bytes -> bytes.length >= MIN_BYTES && bytes.length <= MAX_BYTES)
                    .map(WebhookSecret::new);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    /**
     * Returns a signature for the header {@code webhook-signature}.
     *
     * @param seconds time of the attempt in seconds since 1970 UTC
     */
    public String sign(String id, long seconds, String body) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            byte[] signed = (id + "." + seconds + "." + body).getBytes(StandardCharsets.UTF_8);
            return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(signed));
        } catch (GeneralSecurityException absent) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, absent);
        }
    }

    /** Returns whether one of the signatures is right, and the timestamp within five minutes of the given time. */
    public boolean verifies(String id, String timestamp, String signatures, String body, long nowSeconds) {
        if (!timestamp.matches("\\d{1,12}") || Math.abs(nowSeconds - Long.parseLong(timestamp)) > TOLERANCE_SECONDS) {
            return false;
        }
        byte[] expected = sign(id, Long.parseLong(timestamp), body).getBytes(StandardCharsets.UTF_8);
        return Arrays.stream(signatures.split(" "))
                .anyMatch(shown -> MessageDigest.isEqual(expected, shown.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
        return "WebhookSecret[********]";
    }
}
