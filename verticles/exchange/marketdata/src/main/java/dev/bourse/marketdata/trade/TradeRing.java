package dev.bourse.marketdata.trade;

import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.trade.Trade.Aggressor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The newest trades of one instrument, in a ring that grows up to its capacity. One thread. */
public final class TradeRing {
    private static final int FIELDS = 6;
    /** Added to the aggressor of a cancelled trade. */
    private static final int CANCELLED = 8;

    private static final int MAX_AMENDMENTS = 256;
    private static final Aggressor[] AGGRESSORS = Aggressor.values();

    private long[] fields = {};
    private final int capacity;
    private long count;
    /** Recent amendments. Only subscribers need them, so they are not saved in snapshots. */
    private final List<AmendedTrade> amendments = new ArrayList<>(0);

    private long amended;

    /** @param capacity number of trades, 1 or more */
    public TradeRing(int capacity) {
        this.capacity = capacity;
    }

    /** Adds a trade. Replaces the oldest one if the ring is full. */
    public void add(long number, long matchId, long time, long price, long quantity, Aggressor aggressor) {
        int at = reserve(count++);
        fields[at] = number;
        fields[at + 1] = matchId;
        fields[at + 2] = time;
        fields[at + 3] = price;
        fields[at + 4] = quantity;
        fields[at + 5] = aggressor.ordinal();
    }

    /** Converts the prices to ticks that are finer by a factor. */
    public void refine(long factor) {
        amendments.replaceAll(amendment -> amendment.refined(factor));
        for (int at = 0; at < fields.length; at += FIELDS) {
            fields[at + 3] *= factor;
        }
    }

    /** Amends a trade, or marks it as cancelled. Returns whether it is in the ring. */
    public boolean amend(AmendedTrade amendment) {
        amended++;
        amendments.add(amendment);
        if (amendments.size() > MAX_AMENDMENTS) {
            amendments.removeFirst();
        }
        long index = firstAfter(amendment.matchId() - 1);
        int at = at(index);
        if (index == count || fields[at + 1] != amendment.matchId()) {
            return false;
        }
        if (amendment.cancels()) {
            fields[at + 5] |= CANCELLED;
        } else {
            fields[at + 3] = amendment.price();
            fields[at + 4] = amendment.quantity();
        }
        return true;
    }

    /** The number of amendments that this ring has seen. */
    public long amended() {
        return amended;
    }

    /** The amendments after the first {@code seen} ones, limited to the newest 256. */
    public List<AmendedTrade> amendmentsAfter(long seen) {
        return List.copyOf(
                amendments.subList((int) Math.max(0, amendments.size() - (amended - seen)), amendments.size()));
    }

    /** Whether the trade with an index was not cancelled. It must still be in the ring. */
    public boolean stands(long index) {
        return (fields[at(index) + 5] & CANCELLED) == 0;
    }

    /** The number of trades so far. */
    public long count() {
        return count;
    }

    /** The trade with an index, counted from 0. It must still be in the ring. */
    public Trade get(long index) {
        int at = at(index);
        return new Trade(
                fields[at],
                fields[at + 1],
                fields[at + 2],
                fields[at + 3],
                fields[at + 4],
                AGGRESSORS[(int) fields[at + 5] & ~CANCELLED]);
    }

    /** The index of the oldest trade in the ring. */
    public long oldest() {
        return Math.max(0, count - capacity);
    }

    /** The newest trades, at most {@code limit}, from {@code fromMicros} to before {@code toMicros}, oldest first. */
    public List<Trade> between(long fromMicros, long toMicros, int limit) {
        List<Trade> found = new ArrayList<>();
        for (long index = count - 1; index >= oldest() && found.size() < limit; index--) {
            long time = fields[at(index) + 2];
            if (time < fromMicros) {
                break;
            }
            if (time < toMicros && stands(index)) {
                found.add(get(index));
            }
        }
        return found.reversed();
    }

    /**
     * The next trades after an id, at most {@code limit}, from {@code fromMicros} to before {@code toMicros}, oldest
     * first. Clients use it to read pages. Ids are ascending.
     */
    public List<Trade> after(long id, long fromMicros, long toMicros, int limit) {
        List<Trade> found = new ArrayList<>();
        for (long index = firstAfter(id); index < count && found.size() < limit; index++) {
            long time = fields[at(index) + 2];
            if (time >= toMicros) {
                break;
            }
            if (time >= fromMicros && stands(index)) {
                found.add(get(index));
            }
        }
        return found;
    }

    private long firstAfter(long id) {
        long low = oldest();
        long high = count;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (fields[at(middle) + 1] <= id) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Saves or loads the trades. A smaller ring keeps the newest ones. */
    public void transfer(Snapshot snapshot) {
        count = snapshot.number("count", count);
        for (int left = snapshot.count("trades", (int) (count - oldest())); left > 0; left--) {
            int at = reserve(count - left);
            snapshot.numbers("trade", fields, at, at + FIELDS);
        }
    }

    /** The place of a trade that is about to be written. */
    private int reserve(long index) {
        int at = at(index);
        if (at >= fields.length) {
            fields = Arrays.copyOf(fields, Math.min(2 * (at + FIELDS), capacity * FIELDS));
        }
        return at;
    }

    private int at(long index) {
        return (int) (index % capacity) * FIELDS;
    }
}
