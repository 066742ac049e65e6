package dev.bourse.state.bar;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.indicator.IndicatorCalculator;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.StateField;
import dev.bourse.market.snapshot.Snapshot;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;

/**
 * The indicators of a {@link BarSeries}, as two calculators. One has seen the evicted bars. Queries continue from it,
 * so no values are stored with the bars. The other has also seen the closed bars, and gives the columns of the state.
 */
final class SeriesIndicators {
    private final IndicatorCalculator empty;
    private final long[] columns;
    private IndicatorCalculator evicted;
    private IndicatorCalculator closed;
    private boolean stale = true;

    SeriesIndicators(IndicatorCalculator empty) {
        this.empty = empty;
        this.columns = new long[empty.lines()];
        this.evicted = empty.copy();
        this.closed = empty.copy();
    }

    IndicatorCalculator evicted() {
        return evicted;
    }

    void close(Bar bar) {
        closed.add(bar);
        stale = true;
    }

    /** Forgets the closed bars, so that they can be added again. */
    void rewind() {
        closed = evicted.copy();
        stale = true;
    }

    /** Starts after the bars that another calculator has seen. */
    void continueFrom(IndicatorCalculator older) {
        evicted = older;
        rewind();
    }

    void forgetEvicted() {
        evicted = empty.copy();
    }

    void invalidate() {
        stale = true;
    }

    boolean isStale() {
        return stale;
    }

    /** Computes the columns. {@code completed} are the bars that have ended, but that a late tick can still change. */
    void refresh(List<Bar> completed, Scale scale) {
        IndicatorCalculator calculator = completed.isEmpty() ? closed : closed.copy();
        completed.forEach(calculator::add);
        for (int line = 0; line < columns.length; line++) {
            columns[line] = calculator
                    .value(line, scale.fine(), scale.size())
                    .map(BigDecimal::unscaledValue)
                    .filter(units -> units.bitLength() < Long.SIZE)
                    .map(BigInteger::longValue)
                    .orElse(StateField.ABSENT);
        }
        stale = false;
    }

    /** Copies the columns into a record. Returns the index after them. */
    int write(long[] record, int at) {
        System.arraycopy(columns, 0, record, at, columns.length);
        return at + columns.length;
    }

    void transfer(Snapshot snapshot) {
        evicted = transfer(snapshot, evicted);
        closed = transfer(snapshot, closed);
        stale |= snapshot.isLoading();
    }

    private IndicatorCalculator transfer(Snapshot snapshot, IndicatorCalculator calculator) {
        long[] numbers = snapshot.value("indicators", calculator.snapshot());
        return snapshot.isLoading() ? empty.restored(numbers) : calculator;
    }
}
