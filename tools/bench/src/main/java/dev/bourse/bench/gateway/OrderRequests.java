package dev.bourse.bench.gateway;

import dev.bourse.platform.access.Secret;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Encodes the buy orders of one trader. Used by one thread. */
final class OrderRequests {
    private static final String PATH = "/v1/order";

    private final Trader trader;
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
     * @param symbols number of instruments, with the names S0, S1 and so on
     */
    OrderRequests(Trader trader, int symbols) {
        this.trader = trader;
        this.symbols = symbols;
    }

    /** Encodes the next order as an HTTP/1.1 request. */
    void next(ByteBuffer into) {
        String body = order();
        String head =
                "POST " + PATH + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\nContent-Length: "
                        + body.length() + "\r\n";
        put(into, head);
        put(into, "Authorization: Bearer " + trader.token() + "\r\n");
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

    private String order() {
        long symbol = sent++ % symbols;
        return "{\"symbol\":\"S" + symbol + "\",\"side\":\"buy\","
                + "\"orderType\":\"limit\",\"price\":\"100.00\",\"quantity\":\"1\"}";
    }

    @SuppressWarnings("deprecation") // The text is ASCII, and this method is faster.
    private static void put(ByteBuffer into, String text) {
        text.getBytes(0, text.length(), into.array(), into.position());
        into.position(into.position() + text.length());
    }
}
