package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceParameters;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Binance's signature: HMAC-SHA256 of the parameters with the text of the secret, in hexadecimal.
 *
 * @param untilMillis the end of the request's {@code recvWindow}
 */
record RequestSignature(String hex, long untilMillis) {
    private static final Pattern HEX = Pattern.compile("[0-9a-fA-F]{64}");
    private static final String ALGORITHM = "HmacSHA256";
    private static final BigDecimal DEFAULT_WINDOW = BigDecimal.valueOf(5_000);
    private static final BigDecimal MAX_WINDOW = BigDecimal.valueOf(60_000);
    private static final long MAX_AHEAD_MILLIS = 1_000;

    /** Reads the signature of a request that has come in time. */
    static RequestSignature read(BinanceParameters parameters, long nowMillis) {
        String hex = parameters.text("signature");
        long timestamp = parameters.millis("timestamp");
        BigDecimal window = parameters.has("recvWindow") ? parameters.decimal("recvWindow") : DEFAULT_WINDOW;
        if (window.compareTo(MAX_WINDOW) > 0) {
            throw BinanceError.of(-1102, "'recvWindow' contains unexpected value. Cannot be greater than 60000.");
        }
        if (timestamp >= nowMillis + MAX_AHEAD_MILLIS) {
            throw BinanceError.of(-1021, "Timestamp for this request was 1000ms ahead of the server's time.");
        }
        if (nowMillis - timestamp > window.longValue()) {
            throw BinanceError.of(-1021, "Timestamp for this request is outside of the recvWindow.");
        }
        if (!HEX.matcher(hex).matches()) {
            throw BinanceError.badSignature()
                    .because("Only HMAC keys are supported, whose signatures have 64 hexadecimal digits");
        }
        return new RequestSignature(hex, timestamp + window.longValue());
    }

    /** What a client of REST signs: the query and then the body, as they were sent but without the signature. */
    static String payload(String query, String body) {
        return unsigned(query) + unsigned(body);
    }

    byte[] bytes() {
        return HexFormat.of().parseHex(hex);
    }

    boolean signs(String payload, String secret) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            return MessageDigest.isEqual(mac.doFinal(payload.getBytes(StandardCharsets.UTF_8)), bytes());
        } catch (GeneralSecurityException absent) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, absent);
        }
    }

    private static String unsigned(String form) {
        return Stream.of(form.split("&", -1))
                .filter(pair -> !pair.startsWith("signature="))
                .collect(Collectors.joining("&"));
    }
}
