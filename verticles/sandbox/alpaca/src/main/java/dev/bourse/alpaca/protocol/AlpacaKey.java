package dev.bourse.alpaca.protocol;

import dev.bourse.dialect.Caller;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Objects;

/** An API key with its secret, which Alpaca's clients send as they are. Both are empty if a client has sent none. */
public record AlpacaKey(String id, String secret) {
    private static final String BASIC = "Basic ";

    /** Reads Alpaca's two headers, or else those of HTTP's basic authentication. */
    public static AlpacaKey of(MultiMap headers) {
        String authorization = Objects.toString(headers.get(HttpHeaders.AUTHORIZATION), "");
        if (!headers.contains("APCA-API-KEY-ID") && authorization.startsWith(BASIC)) {
            try {
                byte[] both = Base64.getDecoder().decode(authorization.substring(BASIC.length()));
                String[] parts = new String(both, StandardCharsets.UTF_8).split(":", 2);
                return new AlpacaKey(parts[0], parts.length == 2 ? parts[1] : "");
            } catch (IllegalArgumentException malformed) {
                return new AlpacaKey("", "");
            }
        }
        return new AlpacaKey(
                Objects.toString(headers.get("APCA-API-KEY-ID"), ""),
                Objects.toString(headers.get("APCA-API-SECRET-KEY"), ""));
    }

    /** Returns the key's owner, or fails. */
    public Caller authenticate(Caller anonymous) {
        if (id.isEmpty() || secret.isEmpty()) {
            throw AlpacaError.unauthorized().because("A request needs APCA-API-KEY-ID and APCA-API-SECRET-KEY");
        }
        byte[] sent = secret.getBytes(StandardCharsets.UTF_8);
        return anonymous.authenticate(id, known -> MessageDigest.isEqual(sent, known.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
        return "an API key";
    }
}
