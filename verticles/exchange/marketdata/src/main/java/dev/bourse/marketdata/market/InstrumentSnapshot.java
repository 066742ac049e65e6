package dev.bourse.marketdata.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.market.bar.Period;
import dev.bourse.market.candle.Candle;
import dev.bourse.marketdata.trade.DayStatistics.Day;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All published data of an instrument at one moment. Immutable and safe for all threads.
 *
 * @param definition symbol, assets and units
 * @param symbols all symbols that the instrument has had
 * @param phase trading phase
 * @param haltedByBreaker whether the circuit breaker is the reason for a halt
 * @param book best levels
 * @param day statistics of the trading day
 * @param indication indicative auction result, present while orders are collected and the book is crossed
 * @param candles the two newest candles of each period, oldest first
 * @param hashed the last moment at which the core hashed the book
 */
public record InstrumentSnapshot(
        InstrumentDefinition definition,
        List<String> symbols,
        TradingPhase phase,
        boolean haltedByBreaker,
        BookSnapshot book,
        Day day,
        Optional<Indication> indication,
        Map<Period, List<Candle>> candles,
        Optional<Hashed> hashed) {

    /**
     * The hashes that the core computed of its own book.
     *
     * @param snapshot the instrument at that moment
     */
    public record Hashed(InstrumentSnapshot snapshot, int topHash, int deepHash) {}

    /** The instrument at the moment it was hashed, if that was between {@code earlier} and this snapshot. */
    public Optional<InstrumentSnapshot> hashedSince(InstrumentSnapshot earlier) {
        return hashed.map(Hashed::snapshot)
                .filter(then -> then.book.number() > earlier.book.number() && then.book.number() < book.number())
                .map(then -> new InstrumentSnapshot(
                        definition,
                        symbols,
                        then.phase,
                        then.haltedByBreaker,
                        then.book,
                        then.day,
                        then.indication,
                        then.candles,
                        hashed));
    }

    /**
     * The result that an auction would have if it ended now.
     *
     * @param price in ticks
     * @param volume lots that would trade
     * @param surplus lots that would remain at that price: positive for buy orders, negative for sell orders
     */
    public record Indication(long price, long volume, long surplus) {}
}
