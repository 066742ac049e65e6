package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.platform.access.SigningKey;
import dev.bourse.platform.time.Clock;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Binance's signature of the parameters: HMAC-SHA256 with the text of the secret in hexadecimal, or Ed25519 in base64.
 *
 * @param untilMillis the end of the request's {@code recvWindow}
 */
record RequestSignature(String text, long untilMillis) {
    private static final Pattern HMAC = Pattern.compile("[0-9a-fA-F]{64}");
    private static final Pattern ED25519 = Pattern.compile("[A-Za-z0-9+/]{86}(==)?");
    /** Of a key with 2,048 bits or more. */
    private static final Pattern RSA = Pattern.compile("[A-Za-z0-9+/]{342,}={0,2}");

    private static final String ALGORITHM = "HmacSHA256";
    private static final BigDecimal DEFAULT_WINDOW = BigDecimal.valueOf(5_000);
    private static final BigDecimal MAX_WINDOW = BigDecimal.valueOf(60_000);
    private static final long MAX_AHEAD_MILLIS = 1_000;

    /** Reads the signature of a request that has come in time. */
    static RequestSignature read(BinanceParameters parameters, Clock clock) {
        return new RequestSignature(parameters.text("signature"), requireInTime(parameters, clock));
    }

    /** Fails unless a request has come within its {@code recvWindow}, and returns the end of that. */
    static long requireInTime(BinanceParameters parameters, Clock clock) {
        long timestamp = parameters.millis("timestamp");
        BigDecimal window = parameters.has("recvWindow") ? parameters.decimal("recvWindow") : DEFAULT_WINDOW;
        if (window.compareTo(MAX_WINDOW) > 0) {
            throw BinanceError.of(-1102, "'recvWindow' contains unexpected value. Cannot be greater than 60000.");
        }
        long nowMillis = clock.millis();
        long age = clock.ageMillis(timestamp, nowMillis);
        if (-age >= MAX_AHEAD_MILLIS) {
            throw BinanceError.of(-1021, "Timestamp for this request was 1000ms ahead of the server's time.");
        }
        if (age > window.longValue()) {
            throw BinanceError.of(-1021, "Timestamp for this request is outside of the recvWindow.");
        }
        return nowMillis - age + window.longValue();
    }

    /** What a client of REST signs: the query and then the body, as they were sent but without the signature. */
    static String payload(String query, String body) {
        return unsigned(query) + unsigned(body);
    }

    boolean isHmac() {
        return HMAC.matcher(text).matches();
    }

    /** Only the form of a signature tells the kind of a foreign key. */
    void requireFitForLogon() {
        if (isHmac() || RSA.matcher(text).matches()) {
            throw BinanceError.of(-2028, (isHmac() ? "HMAC-SHA-256" : "RSA") + " API key is not supported.")
                    .because("session.logon needs an Ed25519 key");
        }
    }

    /** The bytes of a signature that {@link #signs} has accepted. */
    byte[] bytes() {
        return isHmac() ? HexFormat.of().parseHex(text) : Base64.getDecoder().decode(text);
    }

    boolean signs(String payload, String secret) {
        if (!isHmac()) {
            return ED25519.matcher(text).matches()
                    && SigningKey.ofApiSecret(secret)
                            .verifying()
                            .verifies(payload, Base64.getUrlEncoder().encodeToString(bytes()));
        }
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
