package dev.bourse.cli.strategy;

import dev.bourse.market.bar.BarSize;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * The first line of a run, in which a strategy subscribes to events.
 *
 * @param seed the market's seed, if the strategy chooses it
 * @param symbols the instruments to follow, or none for all
 * @param bars the size of the bars. If empty, a file's own bars are used, or else bars of one minute
 * @param depth the levels of a book
 * @param events any of {@code bar}, {@code trade}, {@code book}, {@code signal} and {@code news}
 */
public record StrategyRequest(
        Optional<Long> seed, List<String> symbols, Optional<BarSize> bars, int depth, List<String> events) {
    /** Waits for the line. */
    public static StrategyRequest read(StrategyLink link) {
        JsonObject json = new JsonObject(link.read());
        link.endTurn();
        return new StrategyRequest(
                Optional.ofNullable(json.getLong("seed")),
                texts(json.getJsonArray("symbols")),
                Optional.of(json.getString("bars"))
                        .filter(size -> !size.isEmpty())
                        .map(BarSize::parse),
                json.getInteger("depth"),
                texts(json.getJsonArray("events")));
    }

    private static List<String> texts(JsonArray array) {
        return array.stream().map(String::valueOf).toList();
    }

    /** Returns this request with other symbols, or unchanged if there are none. */
    public StrategyRequest following(List<String> others) {
        return others.isEmpty() ? this : new StrategyRequest(seed, others, bars, depth, events);
    }

    /** Whether the strategy has a method for a kind of event. */
    public boolean wants(String event) {
        return events.contains(event);
    }
}
