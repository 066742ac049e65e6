package dev.bourse.web.market;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Passes states and signals from the cluster's thread to the clients' thread. It conflates: it keeps the newest state
 * of each instrument and the newest {@link #SIGNALS} signals, and counts the dropped ones. Memory is bounded, however
 * slow the clients' thread is.
 *
 * <p>One thread adds data, another one drains it. Adding holds the lock for one batch. Draining holds it only to
 * exchange the full page for an empty one.
 */
public final class ConflatingBuffer {
    /** Maximum number of waiting signals. Further ones replace the oldest. */
    public static final int SIGNALS = 4096;

    private final Object lock = new Object();
    private InstrumentTable instruments = InstrumentTable.EMPTY;
    private Page filling = new Page(0);
    private Page empty = new Page(0);
    private long[] epochs = new long[0];
    private long[] sequences = new long[0];
    private long[] batches = new long[0];
    private final Deque<Signal> signals = new ArrayDeque<>();
    private long droppedSignals;
    private long unknownInstruments;
    private long conflated;
    private long tickedAtMillis = FeedCadence.NEVER;

    private volatile Runnable arrival = () -> {};

    /** Sets what announces new data. It runs under the lock, so a drain that it causes finds that data. */
    public void onArrival(Runnable action) {
        arrival = action;
    }

    /** Adds states that an owner published just now. */
    public void live(StateBatch batch, long nowMillis) {
        synchronized (lock) {
            if (add(batch, batch.header().ingestedNanos())) {
                tickedAtMillis = nowMillis;
            }
        }
    }

    /** Adds states that an owner sent on request. States that are older than the published ones are ignored. */
    public void latest(StateBatch batch) {
        synchronized (lock) {
            add(batch, 0);
        }
    }

    /** Adds signals, oldest first. */
    public void signals(List<Signal> arrived) {
        synchronized (lock) {
            for (Signal signal : arrived) {
                if (signals.size() == SIGNALS) {
                    signals.removeFirst();
                    droppedSignals++;
                }
                signals.addLast(signal);
            }
            if (!arrived.isEmpty()) {
                arrival.run();
            }
        }
    }

    /** Moves all waiting data to the market view and the signal log. */
    public void drainTo(MarketView market, SignalLog log) {
        Page full;
        List<Signal> arrived;
        long dropped;
        long tickedAt;
        synchronized (lock) {
            full = filling;
            filling = empty;
            empty = full;
            arrived = new ArrayList<>(signals);
            signals.clear();
            dropped = droppedSignals;
            droppedSignals = 0;
            tickedAt = tickedAtMillis;
        }
        full.moveTo(market);
        market.updateCadence(tickedAt);
        log.missed(dropped);
        // Signals of several partitions arrive in any order. The sort is stable, so an instrument's signals keep their
        // order.
        arrived.sort(Comparator.comparingLong(signal -> signal.cause().time()));
        for (Signal signal : arrived) {
            log.append(signal, market);
        }
    }

    /** Changes the instruments, after all waiting data was moved. Called by the thread that drains. */
    public void setInstruments(InstrumentTable next, MarketView market, SignalLog log) {
        drainTo(market, log);
        synchronized (lock) {
            filling.moveTo(market);
            long[] nextEpochs = new long[next.size()];
            long[] nextSequences = new long[next.size()];
            long[] nextBatches = new long[next.size()];
            for (int slot = 0; slot < next.size(); slot++) {
                int old = instruments.slot(next.instrument(slot).id());
                if (old >= 0) {
                    nextEpochs[slot] = epochs[old];
                    nextSequences[slot] = sequences[old];
                    nextBatches[slot] = batches[old];
                }
            }
            epochs = nextEpochs;
            sequences = nextSequences;
            batches = nextBatches;
            instruments = next;
            filling = new Page(next.size());
            empty = new Page(next.size());
        }

        market.setInstruments(next);
        log.addWaiting(market);
    }

    /** States of unknown instruments so far. */
    public long unknownInstruments() {
        synchronized (lock) {
            return unknownInstruments;
        }
    }

    /** States that were replaced by newer ones of the same instrument before they were drained. */
    public long conflated() {
        synchronized (lock) {
            return conflated;
        }
    }

    /** Returns whether the batch has a new tick of a feed. Derived topics and bar closes continue without a feed. */
    private boolean add(StateBatch batch, long ingestedNanos) {
        boolean ticked = false;
        if (batch.size() > 0) {
            arrival.run();
        }
        long epoch = batch.header().epoch();
        for (int index = 0; index < batch.size(); index++) {
            int slot = instruments.slot(batch.instrument(index));
            if (slot < 0) {
                unknownInstruments++;
                continue;
            }
            long sequence = batch.value(index, StateField.SEQUENCE);
            // A bar close, a correction and an import repeat the sequence of the last tick.
            boolean mayRepeat = batch.header().sequence() > batches[slot]
                    || StateDecimals.isClose(batch.value(index, StateField.DECIMALS));
            int step = mayRepeat ? 0 : 1;
            if (epoch > epochs[slot] || (epoch == epochs[slot] && sequence - step >= sequences[slot])) {
                ticked |= sequence != sequences[slot]
                        && !Instrument.isDerived(instruments.instrument(slot).symbol());
                batches[slot] = batch.header().sequence();
                epochs[slot] = epoch;
                sequences[slot] = sequence;
                conflated += filling.put(slot, batch, index, ingestedNanos) ? 1 : 0;
            }
        }
        return ticked;
    }

    /** Rows by slot, with a list of the slots that have one. */
    private static final class Page {
        private final long[] rows;
        private final @Nullable NewestState[] states;
        private final boolean[] present;
        private final int[] slots;
        private int count;

        Page(int size) {
            rows = new long[size * RowColumn.STRIDE];
            states = new NewestState[size];
            present = new boolean[size];
            slots = new int[size];
        }

        /**
         * Adds a row.
         *
         * @return whether it replaced a waiting row
         */
        boolean put(int slot, StateBatch batch, int index, long ingestedNanos) {
            boolean replaced = present[slot];
            if (!replaced) {
                present[slot] = true;
                slots[count++] = slot;
            }
            RowColumn.copy(batch, index, ingestedNanos, rows, slot * RowColumn.STRIDE);
            NewestState state = states[slot];
            if (state == null) {
                state = new NewestState(batch.layout());
                states[slot] = state;
            }
            state.copy(batch, index);
            return replaced;
        }

        void moveTo(MarketView market) {
            for (int i = 0; i < count; i++) {
                int slot = slots[i];
                market.row(slot, rows, slot * RowColumn.STRIDE);
                states[slot] = market.exchange(slot, Objects.requireNonNull(states[slot]));
                present[slot] = false;
            }
            count = 0;
        }
    }
}
