package dev.bourse.bench.gateway;

import dev.bourse.gateway.users.identity.Signatures;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.time.Clock;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Encodes the orders of one trader. Half of the traders buy and half sell at the same price, so the books stay small.
 * Requests are signed with a key or have a token. Used by one thread.
 */
final class OrderRequests {
    private static final AtomicLong NONCES = new AtomicLong(Clock.SYSTEM.millis() * 1_000);
    private static final String PATH = "/v1/order";

    private final Trader trader;
    private final boolean signed;
    private final boolean buys;
    private final int symbols;
    private long sent;

    /**
     * A user with an account.
     *
     * @param token access token of a session
     * @param key id of a key
     * @param secret secret of the key
     */
    record Trader(String token, String key, Secret secret) {}

    /**
     * Creates the orders of a trader.
     *
     * @param signed whether requests are signed with the key, or have the token
     * @param buys whether the orders buy; as many traders should sell
     * @param symbols number of instruments, with the names S0, S1 and so on
     */
    OrderRequests(Trader trader, boolean signed, boolean buys, int symbols) {
        this.trader = trader;
        this.signed = signed;
        this.buys = buys;
        this.symbols = symbols;
    }

    /** Encodes the next order as an HTTP/1.1 request. */
    void next(ByteBuffer into) {
        String body = order();
        String head =
                "POST " + PATH + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\nContent-Length: "
                        + body.length() + "\r\n";
        put(into, head);
        put(into, signed ? signature("POST", PATH, body) : "Authorization: Bearer " + trader.token() + "\r\n");
        put(into, "\r\n");
        put(into, body);
    }

    /** Encodes the next order as a WebSocket message. */
    byte[] nextCall(int id) {
        return ("{\"type\":\"call\",\"id\":\"" + id + "\",\"call\":\"placeOrder\",\"body\":" + order() + "}")
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Encodes the login of a WebSocket. */
    byte[] login(int id) {
        return ("{\"type\":\"login\",\"id\":\"" + id + "\",\"token\":\"" + trader.token() + "\"}")
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the headers of a signed request. */
    private String signature(String method, String target, String body) {
        String time = String.valueOf(Clock.SYSTEM.micros());
        String nonce = "n" + NONCES.incrementAndGet();
        String text = Signatures.text(method, target, time, nonce, body.getBytes(StandardCharsets.US_ASCII));
        return "Bourse-Key: " + trader.key() + "\r\nBourse-Timestamp: " + time + "\r\nBourse-Nonce: " + nonce
                + "\r\nBourse-Signature: " + trader.secret().sign(text) + "\r\n";
    }

    private String order() {
        long symbol = sent++ % symbols;
        return "{\"symbol\":\"S" + symbol + "\",\"side\":\"" + (buys ? "buy" : "sell")
                + "\",\"orderType\":\"limit\",\"price\":\"100.00\",\"quantity\":\"1\"}";
    }

    @SuppressWarnings("deprecation") // The text is ASCII, and this method is faster.
    private static void put(ByteBuffer into, String text) {
        text.getBytes(0, text.length(), into.array(), into.position());
        into.position(into.position() + text.length());
    }
}
