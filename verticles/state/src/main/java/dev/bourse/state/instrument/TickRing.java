package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.state.bar.Ohlc;
import dev.bourse.state.bar.ScaledTrade;
import java.util.function.LongConsumer;

/**
 * The last ticks of one instrument in the order of their event times. Ticks with the same time are in the order of
 * their arrival. Positions count from the first tick ever. A late tick moves those after it up by one. The ring grows
 * up to its capacity. Used by one thread.
 */
final class TickRing {
    private static final int COLUMNS = 4;
    private static final long MINUTE = 60_000;

    private static final int FLAGS = 0;

    private static final int TIME = 1;
    private static final int PRICE = 2;
    private static final int SIZE = 3;

    private final int capacity;
    private final PackedRing ring = new PackedRing(COLUMNS);
    /**
     * The prices of the dropped ticks in the last minute that has any, kept to recompute that minute after a cancel.
     */
    private final Ohlc dropped = new Ohlc();

    private long droppedMinute = -MINUTE;
    private long newestDropped = -1;
    private boolean droppedIsExact = true;

    /** A copy of the newest tick, which each record needs. Unpacking it is slower. */
    private long newestTime = -1;

    private long newestPrice;
    private long newestSize;
    private int newestFlags;

    TickRing(int capacity) {
        this.capacity = capacity;
    }

    /** Position of the oldest tick. */
    int first() {
        return ring.first();
    }

    /** The position after the newest tick. Positions wrap around as ints do, so only their differences matter. */
    int next() {
        return ring.next();
    }

    int size() {
        return ring.size();
    }

    boolean isFull() {
        return ring.size() == capacity;
    }

    int flags(int position) {
        return (int) ring.get(position, FLAGS);
    }

    long time(int position) {
        return ring.get(position, TIME);
    }

    long price(int position) {
        return ring.get(position, PRICE);
    }

    long tickSize(int position) {
        return ring.get(position, SIZE);
    }

    /** The time of the newest tick, -1 if there is none. */
    long newestTime() {
        return newestTime;
    }

    long newestPrice() {
        return newestPrice;
    }

    long newestSize() {
        return newestSize;
    }

    int newestFlags() {
        return newestFlags;
    }

    ScaledTrade trade(int position) {
        return new ScaledTrade(time(position), price(position), tickSize(position), flags(position));
    }

    /** Appends the newest tick. If the ring is full, the oldest tick is dropped. */
    void append(long time, long price, long tickSize, int flags) {
        if (isFull()) {
            drop(time(first()), price(first()), flags(first()));
            ring.removeFirst();
        }
        ring.append(flags, time, price, tickSize);
        setNewest(time, price, tickSize, flags);
    }

    /**
     * Inserts a tick at its place, late or not. If the ring is full, the oldest tick is dropped. Returns false if the
     * ring is full and the late tick is older than all others.
     */
    boolean insert(long time, long price, long tickSize, int flags) {
        if (time >= newestTime) {
            append(time, price, tickSize, flags);
            return true;
        }
        int position = ring.next();
        while (position != ring.first() && time(position - 1) > time) {
            position--;
        }
        if (position == ring.first() && isFull()) {
            drop(time, price, flags);
            return false;
        }
        append(time, price, tickSize, flags);
        for (int later = ring.next() - 1; later != position; later--) {
            put(later, time(later - 1), price(later - 1), tickSize(later - 1), flags(later - 1));
        }
        put(position, time, price, tickSize, flags);
        copyNewest();
        return true;
    }

    /** The position of the newest tick with the values of a trade, {@link #next} if there is none. */
    int find(ScaledTrade trade) {
        for (int position = next() - 1; position != first() - 1 && time(position) >= trade.time(); position--) {
            if (time(position) == trade.time()
                    && price(position) == trade.price()
                    && tickSize(position) == trade.size()) {
                return position;
            }
        }
        return next();
    }

    /** Notes that the trades up to this time are only known as bars. */
    void lacksTradesUntil(long time) {
        newestDropped = Math.max(newestDropped, time);
        droppedIsExact = false;
    }

    /** Whether a tick with this time may have been dropped. */
    boolean hasDropped(long time) {
        return time <= newestDropped;
    }

    /** Removes a trade that is in the ring or was dropped. */
    void remove(ScaledTrade trade) {
        int position = find(trade);
        if (position != next()) {
            ring.remove(position);
            copyNewest();
        } else if (trade.time() >= droppedMinute && dropped.dependsOn(trade)) {
            dropped.withdraw(trade.price());
            droppedIsExact = false;
        }
    }

    /** See {@link dev.bourse.state.bar.KnownPrices#addTo}. */
    boolean addTo(Ohlc range, long from, long until) {
        boolean includesDropped = from <= droppedMinute && until > newestDropped;
        if (includesDropped) {
            range.add(dropped);
        }
        for (int position = first(); position != next() && time(position) < until; position++) {
            if (time(position) >= from) {
                range.add(time(position), price(position), flags(position));
            }
        }
        return from > newestDropped || (includesDropped && from == droppedMinute && droppedIsExact);
    }

    /** Multiplies all prices and sizes. */
    void adjust(Ratio prices, Ratio sizes) {
        ring.multiply(PRICE, prices);
        ring.multiply(SIZE, sizes);
        copyNewest();
        dropped.adjust(prices);
    }

    private void drop(long time, long price, int flags) {
        if (time >= droppedMinute + MINUTE) {
            droppedMinute = time - time % MINUTE;
            dropped.clear();
            droppedIsExact = true;
        }
        if (time >= droppedMinute) {
            dropped.add(time, price, flags);
        }
        newestDropped = Math.max(newestDropped, time);
    }

    private void copyNewest() {
        int newest = next() - 1;
        setNewest(size() == 0 ? -1 : time(newest), price(newest), tickSize(newest), flags(newest));
    }

    private void setNewest(long time, long price, long tickSize, int flags) {
        newestTime = time;
        newestPrice = price;
        newestSize = tickSize;
        newestFlags = flags;
    }

    private void put(int position, long time, long price, long tickSize, int flags) {
        ring.set(position, FLAGS, flags);
        ring.set(position, TIME, time);
        ring.set(position, PRICE, price);
        ring.set(position, SIZE, tickSize);
    }

    /** @param excess receives the prices of loaded ticks that are dropped, because the capacity is lower now */
    void transfer(Snapshot snapshot, LongConsumer excess) {
        ring.transfer(snapshot);
        dropped.transfer(snapshot);
        droppedMinute = snapshot.number("dropped minute", droppedMinute);
        newestDropped = snapshot.number("newest dropped", newestDropped);
        droppedIsExact = snapshot.number("dropped is exact", droppedIsExact ? 1 : 0) == 1;
        if (snapshot.isLoading()) {
            for (; size() > capacity; ring.removeFirst()) {
                excess.accept(price(first()));
                drop(time(first()), price(first()), flags(first()));
            }
            copyNewest();
        }
    }
}
