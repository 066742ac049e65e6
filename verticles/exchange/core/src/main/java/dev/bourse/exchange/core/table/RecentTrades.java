package dev.bourse.exchange.core.table;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * The data that the core needs to amend a trade of an instrument: the trading day of each match, and the latest prices,
 * so that the last price, the close, the reference of the band and trailing stops can be restored. Not thread-safe.
 */
public final class RecentTrades {
    /** The number of trades whose prices are known: now, at the end of the last day, and at the reference. */
    public static final int KNOWN = 32;

    /** A ring of matches, each followed by its price. A cancelled trade has the price 0. */
    private final long[] latest = new long[2 * KNOWN];

    private final long[] atClose = new long[2 * KNOWN];
    /** The latest trades when the reference of the band was set. */
    private final long[] atReference = new long[2 * KNOWN];

    private int next;

    // The exchange's last match id when this day began, when the previous day began, and at the last conversion.
    private long dayBegan;
    private long dayBeforeBegan;
    private long converted;

    /** Adds a match in place of the oldest one. */
    public void add(long match, long price) {
        latest[next] = match;
        latest[next + 1] = price;
        next = (next + 2) & (2 * KNOWN - 1);
    }

    /** Remembers the latest trades as those of the close. */
    public void endDay(long lastMatch) {
        dayBeforeBegan = dayBegan;
        dayBegan = lastMatch;
        System.arraycopy(latest, 0, atClose, 0, latest.length);
        setReferenceToLast();
    }

    /** Notes that the last price has become the reference of the band. */
    public void setReferenceToLast() {
        System.arraycopy(latest, 0, atReference, 0, latest.length);
    }

    /** Notes that the price of a match has become the reference of the band. An operator's price has the match 0. */
    public void setReference(long match, long price) {
        Arrays.fill(atReference, 0);
        atReference[0] = match;
        atReference[1] = price;
    }

    /**
     * Notes that prices or quantities were converted, which makes earlier trades final. Takes the converted last price.
     */
    public void convert(long lastMatch, long lastPrice) {
        converted = lastMatch;
        Arrays.fill(latest, 0);
        Arrays.fill(atReference, 0);
        next = 0;
        add(lastMatch, lastPrice == OrderBook.NO_PRICE ? 0 : lastPrice);
    }

    /** Before the first trade, sets the price that becomes the last one if all trades are cancelled. */
    public void beginAt(long price) {
        Arrays.fill(latest, 0);
        next = 0;
        add(0, price);
    }

    /** Returns why it is too late to amend a match, or NULL_VAL. */
    public RejectReason check(long match) {
        if (match <= dayBeforeBegan) {
            return RejectReason.TRADE_TOO_OLD;
        }
        return match <= converted ? RejectReason.TRADE_BEFORE_CONVERSION : RejectReason.NULL_VAL;
    }

    public boolean isOfToday(long match) {
        return match > dayBegan;
    }

    /** Gives a match another price, or 0 if it is cancelled. */
    public void amend(long match, long price) {
        for (int at = 0; at < latest.length; at += 2) {
            latest[at + 1] = latest[at] == match ? price : latest[at + 1];
            atClose[at + 1] = atClose[at] == match ? price : atClose[at + 1];
            atReference[at + 1] = atReference[at] == match ? price : atReference[at + 1];
        }
    }

    /** Returns the price of the newest known trade that was not cancelled, or 0. */
    public long last() {
        return newestOrClose(latest);
    }

    /** Returns the price of the newest known trade before the reference was set that was not cancelled, or 0. */
    public long reference() {
        return newestOrClose(atReference);
    }

    /** Returns the newest of the latest matches up to a given one that stands, or else the oldest one, or else -1. */
    public long nearest(long match) {
        long before = -1;
        long after = Long.MAX_VALUE;
        for (int at = 0; at < latest.length; at += 2) {
            if (latest[at + 1] != 0) {
                before = latest[at] <= match ? Math.max(before, latest[at]) : before;
                after = Math.min(after, latest[at]);
            }
        }
        return before < 0 && after != Long.MAX_VALUE ? after : before;
    }

    /** Returns the match with the highest or the lowest price among the latest ones after a given one, or -1. */
    public long extremeAfter(long match, boolean lowest) {
        long found = -1;
        long extreme = 0;
        for (int at = 0; at < latest.length; at += 2) {
            long price = latest[at + 1];
            if (latest[at] > match && price != 0 && (found < 0 || (lowest ? price < extreme : price > extreme))) {
                found = latest[at];
                extreme = price;
            }
        }
        return found;
    }

    /** Returns the price of one of the latest matches, or 0. */
    public long priceOf(long match) {
        for (int at = 0; at < latest.length; at += 2) {
            if (latest[at] == match && latest[at + 1] != 0) {
                return latest[at + 1];
            }
        }
        return 0;
    }

    /** Returns the price of the newest known trade at the end of the last day that was not cancelled, or 0. */
    public long close() {
        return newest(atClose);
    }

    void transfer(Snapshot snapshot) {
        snapshot.numbers("latest trades", latest, 0, latest.length);
        snapshot.numbers("trades at the close", atClose, 0, atClose.length);
        snapshot.numbers("trades at the reference", atReference, 0, atReference.length);
        next = 2 * snapshot.integer("next trade", next / 2, 0, KNOWN - 1);
        dayBegan = snapshot.number("last match before the day", dayBegan);
        dayBeforeBegan = snapshot.number("last match before the earlier day", dayBeforeBegan);
        converted = snapshot.number("last match before a conversion", converted);
    }

    /** A close from before a conversion has other units. */
    private long newestOrClose(long[] ring) {
        long price = newest(ring);
        return price == 0 && converted < dayBegan ? close() : price;
    }

    private static long newest(long[] ring) {
        long match = -1;
        long price = 0;
        for (int at = 0; at < ring.length; at += 2) {
            if (ring[at] > match && ring[at + 1] != 0) {
                match = ring[at];
                price = ring[at + 1];
            }
        }
        return price;
    }
}
