package dev.bourse.marketdata;

import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.multicast.MulticastOptions;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.http.socket.SocketServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The options of the market data group.
 *
 * @param address {@code marketdata.host}, {@code marketdata.port}: address of REST and WebSocket
 * @param calendar {@code calendar}: trading calendar of daily, weekly and monthly candles
 * @param snapshots {@code marketdata.snapshot-folder}, {@code -interval}: snapshots of the market
 * @param pastLevels {@code marketdata.past-levels}: levels on each side of a past book
 * @param maxInstruments {@code marketdata.max-instruments}: instruments to publish, further ones are left out
 * @param clients limits for clients
 * @param depthKeys {@code marketdata.depth-keys}: SHA-256 in hexadecimal of each key that allows more than 5 levels of
 *     a book
 * @param openDepth {@code marketdata.open-depth}: whether everybody may read all levels
 * @param sessions {@code sessions.gateway}, {@code -key}: gateway whose access tokens allow more levels of a book
 * @param multicast the multicast of events, empty without {@code marketdata.multicast}
 */
public record MarketDataOptions(
        HostPort address,
        TradingCalendar calendar,
        SnapshotOptions snapshots,
        int pastLevels,
        int maxInstruments,
        ClientLimits clients,

        List<String> depthKeys,
        boolean openDepth,
        SessionSource.Options sessions,
        Optional<MulticastOptions> multicast) {
    private static final String SHA_256 = "[0-9a-fA-F]{64}";

    /**
     * The limits for clients.
     *
     * @param interval {@code marketdata.interval}: shortest time between two messages about one book to a WebSocket
     *     client
     * @param sockets {@code marketdata.max-sockets}, {@code marketdata.max-connections-of-address}
     * @param requests {@code marketdata.max-requests}: requests a second from one address
     */
    public record ClientLimits(Duration interval, SocketServer.Limits sockets, int requests) {}

    public MarketDataOptions {
        depthKeys = List.copyOf(depthKeys);
    }

    /**
     * Reads the options. Invalid values are reported as faults of the settings.
     *
     * @param multicastByDefault value of {@code marketdata.multicast} if it is not set
     */
    static MarketDataOptions from(Settings settings, boolean multicastByDefault) {
        Path folder = settings.path("marketdata.folder", Path.of("data", "marketdata"));
        Path snapshots = settings.path("marketdata.snapshot-folder", folder.resolve("snapshots"));
        return new MarketDataOptions(
                settings.listener("marketdata.host", "marketdata.port", 8_091),
                CalendarOptions.from(settings).calendar(),
                SnapshotOptions.from(settings, "marketdata", snapshots),
                settings.integer("marketdata.past-levels", MarketLimits.DEFAULTS.levels(), 1, BookSnapshot.MAX_DEPTH),
                settings.integer("marketdata.max-instruments", 10_000, 1, 1_000_000),
                clients(settings),
                depthKeys(settings),
                settings.flag("marketdata.open-depth", false),
                SessionSource.Options.from(settings),
                multicast(settings, multicastByDefault));
    }

    private static ClientLimits clients(Settings settings) {
        return new ClientLimits(
                settings.duration(
                        "marketdata.interval", Duration.ofMillis(50), Duration.ofMillis(5), Duration.ofSeconds(5)),
                SocketServer.Limits.from(settings, "marketdata"),
                requests(settings));
    }

    /** Reads the limit of requests per second from one address, which can change while the server runs. */
    static int requests(Settings settings) {
        return settings.integer("marketdata.max-requests", 100, 1, 1_000_000);
    }

    private static List<String> depthKeys(Settings settings) {
        List<String> keys = settings.list("marketdata.depth-keys", List.of());
        if (!keys.stream().allMatch(key -> key.matches(SHA_256))) {
            settings.fault("marketdata.depth-keys", "each key must be a SHA-256 hash of 64 hexadecimal digits");
            return List.of();
        }
        return keys;
    }

    private static Optional<MulticastOptions> multicast(Settings settings, boolean byDefault) {
        MulticastOptions multicast = MulticastOptions.from(settings);
        if (!settings.flag("marketdata.multicast", byDefault)) {
            return Optional.empty();
        }
        AccessPolicy.requirePublic(settings, "marketdata.multicast");
        return Optional.of(multicast);
    }
}
