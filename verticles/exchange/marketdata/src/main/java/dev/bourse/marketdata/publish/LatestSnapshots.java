package dev.bourse.marketdata.publish;

import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.InstrumentSnapshot;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The newest snapshot of each instrument. One thread publishes without waiting, any thread may read. A new snapshot
 * replaces the previous one, even if it was never read.
 */
public final class LatestSnapshots {
    private final AtomicReferenceArray<@Nullable InstrumentSnapshot> snapshots;
    private final long[] tradesDelivered;
    private final long[] amendmentsDelivered;
    private final int levels;
    private final Predicate<TradeBatch> trades;
    private final AtomicLong undelivered = new AtomicLong();
    private volatile int size;
    private volatile int generation;
    private final AtomicInteger renames = new AtomicInteger();

    /**
     * @param maxInstruments number of instruments to publish, further ones are left out
     * @param levels maximum number of levels on each side of a book
     * @param trades receives new trades. If it returns false, the trades are counted as undelivered and not offered
     *     again
     */
    public LatestSnapshots(int maxInstruments, int levels, Predicate<TradeBatch> trades) {
        snapshots = new AtomicReferenceArray<>(maxInstruments);
        tradesDelivered = new long[maxInstruments];
        amendmentsDelivered = new long[maxInstruments];
        this.levels = levels;
        this.trades = trades;
    }

    /** The number of instruments. Their positions are 0 to {@code size() - 1}. */
    public int size() {
        return size;
    }

    /** The newest snapshot of the instrument at a position. */
    public InstrumentSnapshot get(int position) {
        InstrumentSnapshot snapshot = snapshots.get(position);
        if (snapshot == null) {
            throw new IndexOutOfBoundsException("no instrument has position " + position);
        }
        return snapshot;
    }

    /** Trades that were not delivered, because the receiver was full or too many trades arrived at once. */
    public long undelivered() {
        return undelivered.get();
    }

    /** Counts the calls of {@link #withdraw}. The same position can mean a different instrument in each generation. */
    public int generation() {
        return generation;
    }

    /** Counts how often the instrument at a position has got another symbol. */
    public int renames() {
        return renames.get();
    }

    /** Withdraws all instruments, because a restore of the exchange has abandoned what their snapshots show. */
    public void withdraw() {
        int next = generation + 1;
        size = 0;
        generation = next;
    }

    /** Publishes snapshots of the instruments that changed since the last call. */
    public void publish(MarketModel market) {
        List<InstrumentMarket> all = market.instruments();
        int count = Math.min(all.size(), snapshots.length());
        for (int position = 0; position < count; position++) {
            InstrumentMarket instrument = all.get(position);
            if (instrument.takeChanged()) {
                InstrumentSnapshot before = snapshots.getAndSet(position, instrument.copy(levels));
                if (before != null && !before.symbols().equals(instrument.symbols())) {
                    renames.incrementAndGet();
                }
                size = Math.max(size, position + 1);
                deliverTrades(position, instrument);
            }
        }
    }

    /** Skips all trades so far. They are history that was read again after a start. */
    public void skipTrades(MarketModel market) {
        List<InstrumentMarket> all = market.instruments();
        for (int position = 0; position < Math.min(all.size(), tradesDelivered.length); position++) {
            tradesDelivered[position] = all.get(position).trades().count();
            amendmentsDelivered[position] = all.get(position).trades().amended();
        }
    }

    private void deliverTrades(int position, InstrumentMarket instrument) {
        long count = instrument.trades().count();
        if (count == tradesDelivered[position] && instrument.trades().amended() == amendmentsDelivered[position]) {
            return;
        }
        long first = Math.max(tradesDelivered[position], instrument.trades().oldest());
        undelivered.addAndGet(first - tradesDelivered[position]);
        List<Trade> fresh = new ArrayList<>((int) (count - first));
        for (long index = first; index < count; index++) {
            fresh.add(instrument.trades().get(index));
        }
        List<AmendedTrade> amendments = instrument.trades().amendmentsAfter(amendmentsDelivered[position]);
        if (trades.test(new TradeBatch(position, instrument.definition(), first, fresh, amendments))) {
            amendmentsDelivered[position] = instrument.trades().amended();
        } else {
            undelivered.addAndGet(fresh.size());
        }
        tradesDelivered[position] = count;
    }
}
