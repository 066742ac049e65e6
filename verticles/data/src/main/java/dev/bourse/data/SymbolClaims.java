package dev.bourse.data;

import dev.bourse.data.feed.Feed;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each instrument to one feed, because the prices of two sources make one series meaningless. Of the feeds that
 * have had a tick of it, it belongs to the first in {@code data.feed}. A feed that invents ticks comes after all
 * others. The claims are kept in the cluster, so that they hold after a restart or a failover. Runs on the context of
 * the data verticle.
 */
final class SymbolClaims {
    private static final Logger LOG = LoggerFactory.getLogger(SymbolClaims.class);

    private static final int MAX_WARNINGS = 20;

    private final Node node;
    private final Counter dropped;
    private final Map<Integer, String> unsaved = new HashMap<>();
    private final Set<Integer> warned = new HashSet<>();
    private @Nullable String[] feedById = {};
    private List<String> feeds = List.of();
    private Set<String> listed = Set.of();
    private boolean onlyVendors;
    private Future<?> saving = Future.succeededFuture();

    SymbolClaims(Node node) {
        this.node = node;
        dropped = node.telemetry().counter("data.contested", "Ticks dropped because another feed owns their symbol");
    }

    /**
     * Sets the feeds. The claims of any other feed have no effect.
     *
     * @param symbols the only ones for which ticks may be invented beside other feeds
     */
    void configure(List<Feed> configured, Set<String> symbols) {
        feeds = configured.stream().map(Feed::name).toList();
        listed = symbols;
        onlyVendors = configured.stream().allMatch(Feed::isForVendors);
    }

    /** Whether a feed may send a tick of an instrument. If so, the instrument is now its own. */
    boolean claim(Feed feed, int instrument) {
        String holder = instrument < feedById.length ? feedById[instrument] : null;
        if (feed.name().equals(holder)) {
            return true;
        }
        int holderRank = holder == null ? -1 : feeds.indexOf(holder);
        if (feed.needsInstruments()) {
            return feeds.size() == 1 || (holderRank < 0 && listed.contains(symbol(instrument)));
        }
        int rank = feeds.indexOf(feed.name());
        boolean wins = holderRank < 0 || (rank >= 0 && rank < holderRank);
        if (holderRank >= 0 && warned.size() < MAX_WARNINGS && warned.add(instrument)) {
            LOG.warn(
                    "feeds {} and {} both provide {}."
                            + " Using only the ticks from {}, because it is listed first in data.feed",
                    holder,
                    feed.name(),
                    symbol(instrument),
                    wins ? feed.name() : holder);
        }
        if (wins) {
            hold(instrument, feed.name());
            unsaved.put(instrument, feed.name());
        } else {
            dropped.increment();
        }
        return wins;
    }

    /** Whether all configured feeds are for vendors. */
    boolean hasOnlyVendors() {
        return onlyVendors;
    }

    private String symbol(int instrument) {
        return node.instruments()
                .universe()
                .byId(instrument)
                .map(Instrument::symbol)
                .orElse("");
    }

    private void hold(int instrument, String feed) {
        if (instrument >= feedById.length) {
            feedById = Arrays.copyOf(feedById, 2 * instrument + 1);
        }
        feedById[instrument] = feed;
    }

    /** Learns the claims that earlier owners of a partition have made. A single feed has no use for them. */
    Future<Void> load() {
        if (feeds.size() < 2) {
            return Future.succeededFuture();
        }
        return saving.transform(saved -> node.maps().untilAvailable(node.maps()::sync))
                .onSuccess(synced -> {
                    node.maps().entries(MapType.CLAIMS).forEach(this::hold);
                    unsaved.forEach(this::hold);
                })
                .mapEmpty();
    }

    /** Stores the new claims. If that fails, the next call tries again. */
    void save() {
        if (saving.isComplete() && !unsaved.isEmpty()) {
            Map<Integer, String> claims = Map.copyOf(unsaved);
            saving = node.maps()
                    .transact(() -> claims.entrySet().stream()
                            .map(claim -> node.maps().set(MapType.CLAIMS, claim.getKey(), claim.getValue()))
                            .toList())
                    .onSuccess(saved -> claims.forEach(unsaved::remove))
                    .onFailure(failure -> LOG.debug("cannot store the assignment of symbols to feeds", failure));
        }
    }
}
