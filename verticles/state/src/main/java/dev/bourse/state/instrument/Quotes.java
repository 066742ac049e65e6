package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;

/**
 * The best bid and ask of one instrument. Recent quotes are kept, because a trade can arrive after newer quotes. An
 * empty side is {@link StateField#ABSENT}. Used by one thread.
 */
final class Quotes {
    private static final long ABSENT = StateField.ABSENT;
    private static final int TIME = 0;
    private static final int BID = 1;
    private static final int ASK = 2;

    private final int capacity;
    private final long latenessMillis;
    private final PackedRing recent = new PackedRing(3);
    private final WideSum bidPlusAsk = new WideSum();
    private long bid = ABSENT;
    private long bidSize = ABSENT;
    private long ask = ABSENT;
    private long askSize = ABSENT;
    /** The newest bid, which may still wait for its ask. */
    private long nextBid = ABSENT;

    private long nextBidSize = ABSENT;
    private long bidAtTrade = ABSENT;
    private long askAtTrade = ABSENT;

    Quotes(StateRules rules) {
        this.capacity = rules.ticks();
        this.latenessMillis = rules.latenessMillis();
    }

    /** Whether a newer quote has replaced the one with this time. */
    boolean isOutdated(long time) {
        return recent.size() > 0 && time < recent.get(recent.next() - 1, TIME);
    }

    /** Sets one side. Returns false if it waits for the other one. */
    boolean add(long time, long price, long size, int flags) {
        boolean empty = (flags & TickFlags.EMPTY) != 0;
        if (TickFlags.kind(flags) == TickFlags.ASK) {
            ask = empty ? ABSENT : price;
            askSize = empty ? ABSENT : size;
        } else {
            nextBid = empty ? ABSENT : price;
            nextBidSize = empty ? ABSENT : size;
            if ((flags & TickFlags.ASK_FOLLOWS) != 0) {
                return false;
            }
        }
        bid = nextBid;
        bidSize = nextBidSize;
        while (recent.size() >= capacity
                || (recent.size() > 1 && recent.get(recent.first() + 1, TIME) <= time - latenessMillis)) {
            recent.removeFirst();
        }
        recent.append(time, bid, ask, 0);
        return true;
    }

    /** Notes the quote in force at the time of the last trade. */
    void tradedAt(long time) {
        int after = recent.next();
        while (after != recent.first() && recent.get(after - 1, TIME) > time) {
            after--;
        }
        bidAtTrade = after == recent.first() ? ABSENT : recent.get(after - 1, BID);
        askAtTrade = after == recent.first() ? ABSENT : recent.get(after - 1, ASK);
    }

    boolean hasBothSides() {
        return bid != ABSENT && ask != ABSENT;
    }

    /** Whether the mid needs a decimal more than bid and ask. */
    boolean hasOddSpread() {
        return ((bid ^ ask) & 1) != 0;
    }

    /** The mid times a factor, rounded half even. Needs {@linkplain #hasBothSides both sides}. */
    long mid(long factor) {
        bidPlusAsk.clear();
        bidPlusAsk.add(bid);
        bidPlusAsk.add(ask);
        return bidPlusAsk.average(2, factor);
    }

    /** Multiplies all prices and sizes. */
    void adjust(Ratio prices, Ratio sizes) {
        recent.multiply(BID, prices);
        recent.multiply(ASK, prices);
        bid = prices.times(bid);
        ask = prices.times(ask);
        nextBid = prices.times(nextBid);
        bidAtTrade = prices.times(bidAtTrade);
        askAtTrade = prices.times(askAtTrade);
        bidSize = sizes.times(bidSize);
        askSize = sizes.times(askSize);
        nextBidSize = sizes.times(nextBidSize);
    }

    /** Writes the columns of an instrument without quotes. */
    static void writeNone(long[] record, int at) {
        for (int column = StateField.BID.ordinal(); column <= StateField.LAST_ASK.ordinal(); column++) {
            record[at + column] = ABSENT;
        }
    }

    /** Writes the columns into a record. The mid is multiplied by {@code fine}. */
    void write(long fine, long[] record, int at) {
        record[at + StateField.BID.ordinal()] = bid;
        record[at + StateField.ASK.ordinal()] = ask;
        record[at + StateField.BID_SIZE.ordinal()] = bidSize;
        record[at + StateField.ASK_SIZE.ordinal()] = askSize;
        record[at + StateField.MID.ordinal()] = hasBothSides() ? mid(fine) : ABSENT;
        record[at + StateField.SPREAD.ordinal()] =
                hasBothSides() && WideSum.overflow(ask, -bid) == 0 ? ask - bid : ABSENT;
        record[at + StateField.LAST_BID.ordinal()] = bidAtTrade;
        record[at + StateField.LAST_ASK.ordinal()] = askAtTrade;
    }

    void transfer(Snapshot snapshot) {
        bid = snapshot.number("bid", bid);
        bidSize = snapshot.number("bid size", bidSize);
        ask = snapshot.number("ask", ask);
        askSize = snapshot.number("ask size", askSize);
        nextBid = snapshot.number("next bid", nextBid);
        nextBidSize = snapshot.number("next bid size", nextBidSize);
        bidAtTrade = snapshot.number("bid at trade", bidAtTrade);
        askAtTrade = snapshot.number("ask at trade", askAtTrade);
        recent.transfer(snapshot);
    }
}
