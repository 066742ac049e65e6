package dev.bourse.sandbox.market;

import java.util.List;
import java.util.function.Consumer;

/**
 * Everything that determines a market. The core and the flow are deterministic, so a replay gives the same market, with
 * the same past in every model and the same future.
 *
 * @param start the market's first time. All times are microseconds since 1970
 * @param inputs what came from outside, in order
 * @param end the time up to which the market has run
 */
public record MarketInputLog(long seed, long start, List<Input> inputs, long end) {

    /** Something that was done to a market, and can be done to another one. */
    public record Input(long time, Consumer<DrivenMarket> action) {}

    /** The input log of a market in which nothing has happened yet. */
    public static MarketInputLog fresh(long seed, long start) {
        return new MarketInputLog(seed, start, List.of(), start);
    }
}
