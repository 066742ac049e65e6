package dev.bourse.web;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** States and instruments for tests. */
public final class StateBatches {
    private static final StateLayout LAYOUT = new StateLayout(List.of());

    private final List<long[]> records = new ArrayList<>();
    private final List<Integer> instruments = new ArrayList<>();

    /** Instruments 0 to {@code count - 1}, named S00000, S00001, ... with two price decimals and whole sizes. */
    public static Universe universe(int count) {
        return Universe.of(IntStream.range(0, count)
                .mapToObj(id -> new Instrument(id, "S%05d".formatted(id), 2, 0, 1, 1, 10_000))
                .toList());
    }

    /** A universe without one of its instruments. */
    public static Universe without(Universe universe, int id) {
        return Universe.of(universe.instruments().stream()
                .filter(instrument -> instrument.id() != id)
                .toList());
    }

    /** Adds a state after a tick. The session opened at 100.00, and its volume is ten times the sequence. */
    public StateBatches state(int instrument, long sequence, long time, long last) {
        long[] record = new long[LAYOUT.stride()];
        Arrays.fill(record, StateField.ABSENT);
        record[StateField.SEQUENCE.ordinal()] = sequence;
        record[StateField.TIME.ordinal()] = time;
        record[StateField.LAST.ordinal()] = last;
        record[StateField.SIZE.ordinal()] = 10;
        record[StateField.SESSION_OPEN.ordinal()] = 10_000;
        record[StateField.SESSION_HIGH.ordinal()] = Math.max(10_000, last);
        record[StateField.SESSION_LOW.ordinal()] = Math.min(10_000, last);
        record[StateField.SESSION_VOLUME.ordinal()] = 10 * sequence;
        record[StateField.SESSION_TRADES.ordinal()] = sequence;
        record[StateField.SESSION_VWAP.ordinal()] = last * 10_000;
        instruments.add(instrument);
        records.add(record);
        return this;
    }

    /** Gives the state that was added last a previous close. */
    public StateBatches previousClose(long price) {
        records.getLast()[StateField.PREVIOUS_CLOSE.ordinal()] = price;
        return this;
    }

    /** Gives the state that was added last a bar length and the end of its session's date. */
    public StateBatches session(long periodMillis, long dateEnd) {
        StateDecimals.markSession(periodMillis, dateEnd, records.getLast(), 0);
        return this;
    }

    /** The states as a numbered batch of partition 0 and epoch 1. */
    public StateBatch numbered(long number) {
        return batch(new BatchHeader(0, 1, number, 0, 1_000_000, 2_000_000));
    }

    /** Moves the volume of the state that was added last to the pre-market. */
    public StateBatches beforeTheOpen() {
        long[] record = records.getLast();
        record[StateField.PREMARKET_VOLUME.ordinal()] = record[StateField.SESSION_VOLUME.ordinal()];
        record[StateField.SESSION_VOLUME.ordinal()] = 0;
        record[StateField.SESSION_OPEN.ordinal()] = StateField.ABSENT;
        return this;
    }

    /** The states as a batch of partition 0 and epoch 1. */
    public StateBatch batch() {
        return batch(new BatchHeader(0, 1, 1, 0, 1_000_000, 2_000_000));
    }

    /** The states as a batch. */
    public StateBatch batch(BatchHeader header) {
        long[] all = records.stream().flatMapToLong(Arrays::stream).toArray();
        int[] ids = instruments.stream().mapToInt(Integer::intValue).toArray();
        return new StateBatch(header, LAYOUT, ids, all);
    }

    /** A signal of the range engine at price 101.00. */
    public static Signal signal(int instrument, long sequence, String signalClass) {
        return new Signal(
                instrument,
                "S%05d".formatted(instrument),
                new Signal.Source("range", "1"),
                signalClass,
                5_000,
                new Signal.Cause(sequence, 1_000 * sequence),
                List.of(new Signal.Input("last", 10_100, 2)));
    }

    /** A bar of a minute that opens at 100.00 and has a volume of 700. */
    public static Bar bar(long minute, String close, long trades) {
        Bar.Prices prices = new Bar.Prices(
                new BigDecimal("100.00"), new BigDecimal("102.00"), new BigDecimal("99.00"), new BigDecimal(close));
        Bar.Totals totals = new Bar.Totals(
                new BigDecimal("700"),
                new BigDecimal("400"),
                new BigDecimal("200"),
                new BigDecimal("70350.00"),
                trades);
        return new Bar(minute * 60_000_000, (minute + 1) * 60_000_000, Optional.of(prices), totals);
    }
}
