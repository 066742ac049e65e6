package dev.bourse.binance;

import dev.bourse.binance.market.PublishedDepth;
import dev.bourse.dialect.DialectSocket;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.socket.SocketServer;
import java.util.Map;

/**
 * The options of the API for Binance's clients.
 *
 * @param enabled {@code binance.enabled}: whether a gateway offers it
 * @param address {@code binance.host}, {@code binance.port}: address to listen on
 * @param depth {@code binance.whole-book}: whether everybody may read all levels of a book
 * @param weightLimit {@code binance.weight-limit}: weight of the requests of a user or an address in a minute
 * @param orderLimit {@code binance.order-limit}: new orders of a user in ten seconds
 * @param sockets those of the gateway, with more room for unread messages
 */
record BinanceOptions(
        boolean enabled,
        HostPort address,
        PublishedDepth depth,
        int weightLimit,
        int orderLimit,
        SocketServer.Limits sockets) {
    private static final int WEIGHT_LIMIT = 6_000;
    private static final int ORDER_LIMIT = 100;

    /** For a sandbox: a free port, and whole books. */
    static final BinanceOptions LOOPBACK = new BinanceOptions(
            true,
            new HostPort("127.0.0.1", 0),
            PublishedDepth.WHOLE_BOOK,
            WEIGHT_LIMIT,
            ORDER_LIMIT,
            DialectSocket.limits(Settings.of(Map.of()), /* sandbox= */ true));

    /** Reads the options. A value that is not allowed becomes a fault of the settings. */
    static BinanceOptions from(Settings settings) {
        boolean enabled = settings.flag("binance.enabled", false);
        HostPort address = settings.listener("binance.host", "binance.port", 8096);
        return new BinanceOptions(
                enabled,
                address,
                settings.flag("binance.whole-book", false) ? PublishedDepth.WHOLE_BOOK : PublishedDepth.BEST_LEVELS,
                settings.integer("binance.weight-limit", WEIGHT_LIMIT, 250, 1_000_000_000),
                settings.integer("binance.order-limit", ORDER_LIMIT, 2, 1_000_000_000),
                DialectSocket.limits(settings, /* sandbox= */ false));
    }
}
