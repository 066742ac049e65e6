package dev.bourse.marketdata.publish;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade;
import java.util.List;

/**
 * New trades of one instrument, oldest first. Immutable.
 *
 * @param instrument position of the instrument
 * @param definition converts the prices of these trades, also if the ticks have changed since
 * @param first number of earlier trades of the instrument
 * @param trades the new trades
 * @param amendments of these trades or of earlier ones
 */
public record TradeBatch(
        int instrument,
        InstrumentDefinition definition,
        long first,
        List<Trade> trades,
        List<AmendedTrade> amendments) {
    public TradeBatch {
        trades = List.copyOf(trades);
        amendments = List.copyOf(amendments);
    }
}
