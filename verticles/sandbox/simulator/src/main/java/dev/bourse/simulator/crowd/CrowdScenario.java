package dev.bourse.simulator.crowd;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The stocks, the traders and the scheduled events of a crowd. The seed decides the rest. */
public record CrowdScenario(List<CrowdStock> stocks, CrowdMix mix, List<ScenarioEvent> events) {
    /** The number of stocks in the default market. */
    public static final int STANDARD_STOCKS = 100;

    /** The most stocks of a scenario. */
    public static final int MAX_STOCKS = 1_000;

    private static final int NAMED_IN_MESSAGE = 10;

    /** Copies the lists. */
    public CrowdScenario {
        stocks = List.copyOf(stocks);
        events = List.copyOf(events);
    }

    /** The first stocks of the default market, without events. The first one trades most. */
    public static CrowdScenario standard(int stocks) {
        return new CrowdScenario(StandardStocks.first(stocks), CrowdMix.STANDARD, List.of());
    }

    /**
     * This scenario with some of its stocks.
     *
     * @throws IllegalArgumentException if it lacks one of the symbols
     */
    public CrowdScenario only(Collection<String> symbols) {
        Set<String> known = stocks.stream().map(CrowdStock::symbol).collect(Collectors.toSet());
        for (String symbol : symbols) {
            if (!known.contains(symbol)) {
                throw new IllegalArgumentException(
                        "the market has no stock " + symbol + ", expected one of " + someSymbols());
            }
        }
        return new CrowdScenario(
                stocks.stream()
                        .filter(stock -> symbols.contains(stock.symbol()))
                        .toList(),
                mix,
                events);
    }

    private String someSymbols() {
        return stocks.stream().limit(NAMED_IN_MESSAGE).map(CrowdStock::symbol).collect(Collectors.joining(", "))
                + (stocks.size() > NAMED_IN_MESSAGE ? " and " + (stocks.size() - NAMED_IN_MESSAGE) + " more" : "");
    }
}
