package dev.bourse.exchange.state;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.protocol.FeeAsset;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.Phase;

/**
 * An instrument of the exchange.
 *
 * @param id instrument number
 * @param symbol symbol of the instrument
 * @param base asset that is traded
 * @param quote asset that buyers pay with
 * @param lotBaseUnits smallest units of the base asset in a lot
 * @param tickQuoteUnits smallest units of the quote asset that a lot costs at a price of one tick, times the divisor
 * @param ticks the tick divisor, now and earlier
 * @param grid the allowed prices
 * @param fees fees for new orders of accounts without a schedule
 * @param feeAsset asset in which new orders pay them
 * @param matchingPolicy decides which of the orders at one price trade
 * @param phase trading phase
 * @param marketPrice price of the last trade, or the reference price if that was set later, in ticks, 0 for none
 * @param lastPrice price of the last trade in ticks, 0 before the first
 */
public record ExchangeInstrument(
        int id,
        String symbol,
        int base,
        int quote,
        long lotBaseUnits,
        long tickQuoteUnits,
        TickHistory ticks,
        TickTable grid,
        FeeSchedule fees,
        FeeAsset feeAsset,
        MatchingPolicy matchingPolicy,
        Phase phase,
        long marketPrice,
        long lastPrice) {

    /** Collects the components by name. */
    public static final class Builder {
        public int id;
        public String symbol = "";
        public int base;
        public int quote;
        public long lotBaseUnits;
        public long tickQuoteUnits;
        public TickHistory ticks = TickHistory.of(1);
        public TickTable grid = TickTable.EVERY_TICK;
        public FeeSchedule fees = FeeSchedule.FREE;
        public FeeAsset feeAsset = FeeAsset.QUOTE;
        public MatchingPolicy matchingPolicy = MatchingPolicy.PRICE_TIME;
        public Phase phase = Phase.CLOSED;
        public long marketPrice;
        public long lastPrice;

        /** Returns the instrument. */
        public ExchangeInstrument build() {
            return new ExchangeInstrument(
                    id,
                    symbol,
                    base,
                    quote,
                    lotBaseUnits,
                    tickQuoteUnits,
                    ticks,
                    grid,
                    fees,
                    feeAsset,
                    matchingPolicy,
                    phase,
                    marketPrice,
                    lastPrice);
        }
    }
}
