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
 * Emulates another venue's API. Register an implementation in its module's {@code META-INF/services} to make it
 * available to gateways, the sandbox and the crash test. Implementations must be stateless.
 */
public interface Dialect {
    /**
     * A configured API.
     *
     * @param enabled whether the gateway serves it
     * @param sandbox whether it runs in a sandbox, where it trusts the headers set by the sandbox's proxy
     * @param routes creates the API's router, on the venue's context
     */
    record Api(boolean enabled, boolean sandbox, HostPort address, Function<TradingVenue, Router> routes) {}

    /**
     * The ways in which a sandbox may be more lenient than the real venue.
     *
     * @param rateLimits true to enforce the venue's rate limits, false for much higher ones
     * @param listenKeys whether to issue listen keys, which the venue no longer supports
     */
    record SandboxRules(boolean rateLimits, boolean listenKeys) {
        /** Matches the real venue. */
        public static final SandboxRules STRICT = new SandboxRules(/* rateLimits= */ true, /* listenKeys= */ false);
    }

    /**
     * The sandbox setup that a US stockbroker's clients expect: stocks and a commission-free margin account.
     *
     * @param dollars a new account's cash balance
     * @param stocks the stocks to list in addition to the default instruments
     */
    record Brokerage(BigDecimal dollars, List<Stock> stocks) {

        /** @param volatility the standard deviation of one-minute returns, in basis points */
        public record Stock(String symbol, String name, String sector, BigDecimal price, int volatility) {}
    }

    /** A single lowercase word that prefixes the dialect's settings and metrics. */
    String name();

    /** Configures the API from the settings, and reports invalid values to {@code settings}. */
    Api api(Settings settings);

    /** Configures the API for a sandbox, on a free loopback port. */
    Api sandboxApi(SandboxRules rules);

    /** The real venue's TLS endpoints. In an isolated network, they all resolve to the sandbox. */
    List<HostPort> hosts();

    /** The pairs that a sandbox lists by default. */
    default List<JsonObject> usualPairs() {
        return List.of();
    }

    /**
     * Parses the venue's list of trading pairs. Each pair has the same fields as a scenario instrument, except the
     * price.
     *
     * @param answer a saved response from the real venue
     * @param wanted selects the symbols to include
     * @param notes receives a reason and a name for everything that is skipped or not enforced
     * @return empty if the response is not from this venue
     */
    default Optional<List<JsonObject>> readPairs(
            JsonObject answer, Predicate<String> wanted, BiConsumer<String, String> notes) {
        return Optional.empty();
    }

    /** The setup that a sandbox applies on the first request to this API, so that other clients are unaffected. */
    default Optional<Brokerage> brokerage() {
        return Optional.empty();
    }

    /** Converts a core order ID into the ID that this API's clients see. */
    String orderId(long coreId);

    /** How the sandbox parses this API's messages and formats injected faults. */
    WireFormat wireFormat(Clock clock);
}
