package dev.bourse.dialect;

import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.time.Clock;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An API that is compatible with that of another venue. An implementation names itself in its module's
 * {@code META-INF/services}, and is then offered by gateways, the sandbox and the crash test. It has no state.
 */
public interface Dialect {
    /**
     * The API with its options.
     *
     * @param enabled whether a gateway offers it
     * @param sandbox whether it is that of a sandbox, which trusts the headers of its front
     * @param routes creates the router that serves it, on the venue's context
     */
    record Api(boolean enabled, boolean sandbox, HostPort address, Function<TradingVenue, Router> routes) {}

    /**
     * Where a sandbox may be more lenient than the real venue.
     *
     * @param rateLimits whether it has the venue's rate limits, or far higher ones
     * @param listenKeys whether it still issues the listen keys that the venue has removed
     */
    record SandboxRules(boolean rateLimits, boolean listenKeys) {
        /** As at the real venue. */
        public static final SandboxRules STRICT = new SandboxRules(/* rateLimits= */ true, /* listenKeys= */ false);
    }

    /**
     * What the clients of a US stock broker expect of a sandbox: a margin account without commissions, and stocks.
     *
     * @param dollars the cash of a new account
     * @param stocks those that a sandbox adds to its usual instruments
     */
    record Brokerage(BigDecimal dollars, List<Stock> stocks) {

        /** @param volatility the deviation of the price's change in a minute, in basis points */
        public record Stock(String symbol, String name, String sector, BigDecimal price, int volatility) {}
    }

    /** One word in lower case, with which its settings and metrics begin. */
    String name();

    /** Reads all its settings. An invalid value becomes a fault of the settings. */
    Api api(Settings settings);

    /** The API as a sandbox offers it, on a free port of loopback. */
    Api sandboxApi(SandboxRules rules);

    /** The servers of the real venue, which speak TLS. In a sealed network, they all lead to the sandbox. */
    List<HostPort> hosts();

    /** The pairs that a sandbox lists unless it is given others. */
    default List<JsonObject> usualPairs() {
        return List.of();
    }

    /**
     * Reads the venue's own list of its pairs. Each pair has the fields of a scenario's instrument, but no price.
     *
     * @param answer a saved answer of the real venue
     * @param wanted chooses among the symbols
     * @param notes receives a reason and a name for each thing that is left out or not obeyed
     * @return empty if the answer is not of this venue
     */
    default Optional<List<JsonObject>> readPairs(
            JsonObject answer, Predicate<String> wanted, BiConsumer<String, String> notes) {
        return Optional.empty();
    }

    /** What a sandbox sets up when the first request of this API arrives, so that other clients see nothing of it. */
    default Optional<Brokerage> brokerage() {
        return Optional.empty();
    }

    /** The id by which its clients know an order of the core. */
    String orderId(long coreId);

    /** How the sandbox parses this API's messages and formats injected faults. */
    WireFormat wireFormat(Clock clock);
}
