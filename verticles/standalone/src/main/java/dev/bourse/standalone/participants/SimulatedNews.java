package dev.bourse.standalone.participants;

import dev.bourse.platform.cluster.Node;
import dev.bourse.web.news.NewsItem;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes up news about the simulated stocks, one stock after the other. The items have no effect on prices. */
final class SimulatedNews {
    private static final Logger LOG = LoggerFactory.getLogger(SimulatedNews.class);
    private static final long PERIOD_MILLIS = 2_000;
    private static final List<String> EVENTS = List.of(
            "reports quarterly earnings above estimates",
            "lowers its outlook for the year",
            "raises its dividend",
            "names a new chief financial officer",
            "announces a share buyback",
            "wins a five-year supply contract",
            "delays a product launch");

    private SimulatedNews() {}

    /** Publishes items until the returned timer is cancelled. */
    static long start(Node node, List<Stock> stocks, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Iterator<Stock> turns = Stream.iterate(0, index -> (index + 1) % stocks.size())
                .map(stocks::get)
                .iterator();
        return node.vertx()
                .setPeriodic(
                        1,
                        PERIOD_MILLIS,
                        due -> item(
                                        turns.next(),
                                        EVENTS.get(random.nextInt(EVENTS.size())),
                                        node.clock().millis())
                                .storeIn(node.news())
                                .onFailure(failure ->
                                        LOG.warn("storing simulated news failed: {}", failure.getMessage())));
    }

    private static NewsItem item(Stock stock, String event, long millis) {
        String symbol = stock.symbol();
        return new NewsItem(
                "simulation",
                symbol + "-" + millis,
                millis * 1_000,
                List.of(symbol),
                stock.company().name() + " " + event,
                Optional.empty(),
                Optional.empty(),
                true);
    }
}
