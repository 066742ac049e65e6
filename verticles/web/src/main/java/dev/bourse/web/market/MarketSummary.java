package dev.bourse.web.market;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The whole market in a few numbers. Derived instruments do not count. Changes are in basis points since the previous
 * close, and leave out instruments that have not traded on the latest date.
 *
 * @param advancing instruments above their previous close
 * @param declining instruments below it
 */
public record MarketSummary(
        int instruments,
        int advancing,
        int declining,
        Optional<Index> index,
        Optional<Mover> best,
        Optional<Mover> worst) {

    private static final long UNCHANGED = 100_000;

    /** The value of {@link Instrument#INDEX} at the newest prices, in 1/100. The topic itself changes once a minute. */
    public record Index(long level) {
        /** The index is 1000 when all instruments are at their previous close. */
        public long change() {
            return basisPoints(level - UNCHANGED);
        }
    }

    /** An instrument and its change. */
    public record Mover(String symbol, long change) {}

    /** Reads all rows. */
    public static MarketSummary of(MarketView market) {
        int instruments = 0;
        int priced = 0;
        long returns = 0;
        int advancing = 0;
        int declining = 0;
        @Nullable Mover best = null;
        @Nullable Mover worst = null;
        for (int slot = 0; slot < market.instruments().size(); slot++) {
            String symbol = market.instruments().instrument(slot).symbol();
            if (Instrument.isDerived(symbol)) {
                continue;
            }
            instruments++;
            long base = market.changeBase(slot);
            long last = market.value(slot, RowColumn.LAST);
            boolean tradedToday = market.sessionTime(slot) >= market.cadence().dayStart();
            if (base > 0 && last != StateField.ABSENT && tradedToday) {
                advancing += last > base ? 1 : 0;
                declining += last < base ? 1 : 0;
                long tenths = Sort.CHANGE.key(market, slot);
                priced++;
                returns += tenths;
                long change = basisPoints(tenths);
                best = best == null || change > best.change() ? new Mover(symbol, change) : best;
                worst = worst == null || change < worst.change() ? new Mover(symbol, change) : worst;
            }
        }
        return new MarketSummary(
                instruments,
                advancing,
                declining,
                priced == 0 ? Optional.empty() : Optional.of(new Index(UNCHANGED + returns / priced)),
                Optional.ofNullable(best),
                Optional.ofNullable(worst));
    }

    private static long basisPoints(long tenths) {
        return tenths / 10 + tenths % 10 / 5;
    }
}
