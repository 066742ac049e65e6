package dev.bourse.exchange.matching;

import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/**
 * The book gives the same events as a naive model for random commands. {@code -Dbourse.matching.commands=N} sets the
 * number of commands in a try.
 */
class OrderBookPropertyTest {
    private static final int COMMANDS =
            Integer.getInteger("bourse.matching.commands", Boolean.getBoolean("bourse.all") ? 50_000 : 4_000);

    @Property(tries = 30, shrinking = ShrinkingMode.OFF)
    @Label("all kinds of commands at neighbouring prices give the same events, best prices and depth as the naive"
            + " model")
    void denseBookEqualsNaiveModel(@ForAll long seed) {
        new RandomTrading(seed, 90, 1).run(COMMANDS);
    }

    @Property(tries = 10, shrinking = ShrinkingMode.OFF)
    @Label("all kinds of commands at prices far apart, below and above zero, give what the naive model gives")
    void sparseBookEqualsNaiveModel(@ForAll long seed) {
        new RandomTrading(seed, -9_876, 777).run(COMMANDS);
    }

    @Property(tries = 10, shrinking = ShrinkingMode.OFF)
    @Label("prices over the whole range of a long, its ends among them, give what the naive model gives")
    void extremePricesEqualNaiveModel(@ForAll long seed) {
        new RandomTrading(seed, -Long.MAX_VALUE, Long.MAX_VALUE / 23 * 2).run(COMMANDS);
    }

    @Property(tries = 6, shrinking = ShrinkingMode.OFF)
    @Label("each matching policy gives what the naive model gives, also if it changes while orders rest")
    void policiesEqualNaiveModel(@ForAll long seed) {
        runPolicies(new RandomTrading(seed, 90, 1).crowded(1));
    }

    @Property(tries = 3, shrinking = ShrinkingMode.OFF)
    @Label("shares are exact up to the largest quantity, whose products do not fit into a long")
    void largestQuantitiesEqualNaiveModel(@ForAll long seed) {
        runPolicies(new RandomTrading(seed, 90, 1).crowded(OrderRequest.MAX_QUANTITY / 16));
    }

    private static void runPolicies(RandomTrading trading) {
        for (int turn = 1; turn <= 20; turn++) {
            trading.setPolicy(MatchingPolicy.of(turn % MatchingPolicy.values().length));
            trading.run(COMMANDS / 20);
        }
    }
}
