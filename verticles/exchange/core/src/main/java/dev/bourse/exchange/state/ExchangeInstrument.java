package dev.bourse.exchange.state;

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
 * @param tickQuoteUnits smallest units of the quote asset that a lot costs at a price of one tick
 * @param makerFeeBps maker fee of new orders in basis points
 * @param takerFeeBps taker fee of new orders in basis points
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
        int makerFeeBps,
        int takerFeeBps,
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
        public int makerFeeBps;
        public int takerFeeBps;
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
                    makerFeeBps,
                    takerFeeBps,
                    matchingPolicy,
                    phase,
                    marketPrice,
                    lastPrice);
        }
    }
}
