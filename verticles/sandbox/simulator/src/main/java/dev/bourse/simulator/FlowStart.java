package dev.bourse.simulator;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.market.calendar.TradingCalendar;
import java.util.List;

/**
 * What an order flow finds when it joins a market.
 *
 * @param time microseconds since 1970
 * @param instruments in the order of {@link OrderFlow#instruments}
 * @param accounts the numbers of its accounts
 */
public record FlowStart(long time, TradingCalendar calendar, List<Listed> instruments, List<Integer> accounts) {
    /** Copies the lists. */
    public FlowStart {
        instruments = List.copyOf(instruments);
        accounts = List.copyOf(accounts);
    }

    /**
     * An instrument in the exchange.
     *
     * @param price its last price in ticks, or its reference price if it has had no trade
     */
    public record Listed(int id, long price, Phase phase) {}
}
