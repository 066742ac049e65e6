package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.state.bar.KnownPrices;
import dev.bourse.state.bar.Ohlc;
import dev.bourse.state.bar.ScaledTrade;

/** The prices and the volume of one date's pre-market or post-market. Used by one thread. */
final class ExtendedHours {
    private final Ohlc prices = new Ohlc();
    private long volume;

    /** Whether a trade outside the regular hours sets the extended-hours price. */
    static boolean setsPrice(int flags) {
        return (flags & TickFlags.REGULAR_HOURS) == 0 && (TickFlags.setsLast(flags) || (flags & TickFlags.FORM_T) != 0);
    }

    void add(long time, long price, long size, int flags) {
        if (setsPrice(flags)) {
            prices.add(time, price, TickFlags.TRADE);
        }
        if (TickFlags.countsVolume(flags)) {
            volume = CumulativeVolume.sum(volume, size);
        }
    }

    /** Removes a trade, given the remaining extended-hours prices. */
    void cancel(ScaledTrade trade, KnownPrices remaining, long from, long until) {
        if (setsPrice(trade.flags())) {
            prices.cancel(new ScaledTrade(trade.time(), trade.price(), 0, TickFlags.TRADE), remaining, from, until);
        }
        if (TickFlags.countsVolume(trade.flags())) {
            volume = CumulativeVolume.sum(volume, -trade.size());
        }
    }

    Ohlc prices() {
        return prices;
    }

    long volume() {
        return volume == 0 || volume == CumulativeVolume.UNKNOWN ? StateField.ABSENT : volume;
    }

    /** Multiplies all prices and sizes. */
    void adjust(Ratio ofPrices, Ratio ofSizes) {
        prices.adjust(ofPrices);
        volume = CumulativeVolume.times(volume, ofSizes);
    }

    void transfer(Snapshot snapshot) {
        prices.transfer(snapshot);
        volume = snapshot.number("volume", volume);
    }
}
