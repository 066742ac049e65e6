package dev.bourse.standalone.participants;

import dev.bourse.exchange.matching.TickTable;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.Headline;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A running exchange, as the thread of an order flow sees it. Calls block, and throw if their outcome is unknown. */
interface FlowMarket {
    /**
     * The market at the moment when a flow enters it.
     *
     * @param output the number of the last output before that moment
     * @param grids the allowed prices by the number of the instrument
     * @param divisors the tick divisors of the instruments whose ticks have become finer
     * @param adjusted the symbols whose prices have been adjusted since the listing
     * @param resting the orders of others that are in the books
     */
    record Entry(
            FlowStart start,
            long output,
            Map<Integer, TickTable> grids,
            Map<Integer, Integer> divisors,
            Set<String> adjusted,
            List<Resting> resting) {}

    /** The visible part of an order, in ticks and lots. */
    record Resting(int instrument, long id, boolean buy, long price, long lots) {}

    /**
     * Cancels the orders of earlier flows, and fills the accounts.
     *
     * @param outputs receives all outputs after the entry, on any thread, until the next call
     */
    Entry enter(Consumer<byte[]> outputs);

    /** Sends commands in this order, and returns the number of their last output. */
    long send(List<byte[]> commands);

    /** Fills the accounts that have run low. */
    void refill();

    /** Publishes a news item. */
    void publish(Headline headline);
}
