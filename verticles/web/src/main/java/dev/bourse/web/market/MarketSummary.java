package dev.bourse.web.market;

import dev.bourse.shared.instrument.Instrument;
import dev.bourse.shared.message.StateField;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The whole market in a few numbers. Derived instruments do not count. Changes are in basis points since the open of
 * the session.
 *
 * @param advancing instruments above their open
 * @param declining instruments below their open
 */
public record MarketSummary(
        int instruments,
        int advancing,
        int declining,
        Optional<Index> index,
        Optional<Mover> best,
        Optional<Mover> worst) {

    /** The instrument {@link Instrument#INDEX}, with its level in 1/100. */
    public record Index(long level) {
        /** The index is 1000 when all instruments are at their open. */
        public long change() {
            return basisPoints(level - 100_000);
        }
    }

    /** An instrument and its change. */
    public record Mover(String symbol, long change) {}

    /** Reads all rows. */
    public static MarketSummary of(MarketView market) {
        int instruments = 0;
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
            long open = market.value(slot, RowColumn.OPEN);
            long last = market.value(slot, RowColumn.LAST);
            if (open != StateField.ABSENT && last != StateField.ABSENT) {
                advancing += last > open ? 1 : 0;
                declining += last < open ? 1 : 0;
                long change = basisPoints(Sort.CHANGE.key(market, slot));
                best = best == null || change > best.change() ? new Mover(symbol, change) : best;
                worst = worst == null || change < worst.change() ? new Mover(symbol, change) : worst;
            }
        }
        return new MarketSummary(
                instruments,
                advancing,
                declining,
                index(market),
                Optional.ofNullable(best),
                Optional.ofNullable(worst));
    }

    private static Optional<Index> index(MarketView market) {
        int slot = market.instruments().slot(Instrument.INDEX);
        BigDecimal level = slot < 0 ? null : market.decimal(slot, RowColumn.LAST);
        return Optional.ofNullable(level)
                .map(known -> known.setScale(2, RoundingMode.HALF_EVEN).unscaledValue())
                .map(hundredths -> new Index(hundredths.longValue()));
    }

    private static long basisPoints(long tenths) {
        return tenths / 10 + tenths % 10 / 5;
    }
}
