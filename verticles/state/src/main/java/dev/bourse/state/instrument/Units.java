package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.arithmetic.WideSum;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.Split;
import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Optional;

/**
 * The units of one instrument's state, which change with its decimals and with splits. Converts each tick to them, and
 * holds the result. Used by one thread.
 */
final class Units {
    private final Instrument instrument;
    private final Listener listener;
    private final Precision prices = new Precision();
    private final Precision sizes = new Precision();
    private Scale scale;
    private long packed;
    private long fine = WideSum.FINE;
    private long splitTime = -1;
    private long newShares = 1;
    private long oldShares = 1;
    private long price;
    private long size;
    private boolean rounded;

    /** Follows the changes of units. */
    @FunctionalInterface
    interface Listener {
        /** All stored prices and sizes must be multiplied. Unless this is a split, their values stay the same. */
        void adjust(Ratio prices, Ratio sizes, boolean split);
    }

    Units(Instrument instrument, Listener listener) {
        this.instrument = instrument;
        this.listener = listener;
        this.scale = Scale.of(instrument);
    }

    Scale scale() {
        return scale;
    }

    /** The column {@link StateField#DECIMALS}. */
    long packed() {
        return packed;
    }

    /** The factor from units of prices to the finer units of averages. */
    long fine() {
        return fine;
    }

    /** The price of the converted tick. */
    long price() {
        return price;
    }

    /** The size of the converted tick. */
    long size() {
        return size;
    }

    /** Whether the converted tick or the state had to drop decimals. */
    boolean wasRounded() {
        return rounded;
    }

    /** Converts a tick. One from before the last split is adjusted. Returns false if it is out of range then. */
    boolean convert(long time, long tickPrice, long tickSize, int flags) {
        int priceExtra = TickFlags.extraPriceDecimals(flags);
        int sizeExtra = TickFlags.extraSizeDecimals(flags);
        price = tickPrice;
        size = tickSize;
        rounded = false;
        if (!prices.covers(price, priceExtra) || !sizes.covers(size, sizeExtra)) {
            admit(priceExtra, sizeExtra);
        }
        return time >= splitTime || adjustForSplit();
    }

    private boolean adjustForSplit() {
        Ratio shares = Ratio.of(newShares, oldShares);
        if (!shares.inverse().fits(price) || !shares.fits(size)) {
            return false;
        }
        price = shares.inverse().times(price);
        size = shares.times(size);
        admit(prices.extra(), sizes.extra());
        return true;
    }

    private void admit(int priceExtra, int sizeExtra) {
        int priceChange = prices.admit(price, priceExtra);
        int sizeChange = sizes.admit(size, sizeExtra);
        price = prices.convert(price, priceExtra);
        size = sizes.convert(size, sizeExtra);
        rounded |= priceChange < 0 || sizeChange < 0 || priceExtra > prices.extra() || sizeExtra > sizes.extra();
        if (priceChange != 0 || sizeChange != 0 || prices.largest() > Instrument.MAX_PRICE / fine) {
            updateScale();
            listener.adjust(Ratio.powerOfTen(priceChange), Ratio.powerOfTen(sizeChange), false);
        }
    }

    /** Gives prices these decimals, as far as there is room for them. */
    void refinePrices(int decimals) {
        price = 0;
        size = 0;
        admit(decimals - instrument.priceDecimals(), sizes.extra());
    }

    /** Converts a bar or an amount. One from before the last split is adjusted. */
    BarRecord convert(BarRecord given) {
        BarRecord bar = given.time() < splitTime ? given.adjustedFor(lastSplit().orElseThrow(), scale) : given;
        price = Math.max(
                Math.max(Math.abs(bar.high()), Math.abs(bar.low())),
                Math.max(Math.abs(bar.open()), Math.abs(bar.close())));
        size = bar.volume();
        rounded = false;
        admit(bar.priceDecimals() - instrument.priceDecimals(), bar.sizeDecimals() - instrument.sizeDecimals());
        return bar.in(scale);
    }

    /** Sets the latest split of a history that is already adjusted for it. */
    void lastSplit(Optional<Split> split) {
        split.ifPresent(any -> refinePrices(Split.PRICE_DECIMALS));
        splitTime = split.map(last -> last.time() / 1_000).orElse(-1L);
        newShares = split.map(Split::newShares).orElse(1L);
        oldShares = split.map(Split::oldShares).orElse(1L);
    }

    Optional<Split> lastSplit() {
        return splitTime < 0 ? Optional.empty() : Optional.of(new Split(splitTime * 1_000, newShares, oldShares));
    }

    /** Whether a split at this time or a later one was applied. */
    boolean hasSplitSince(long time) {
        return splitTime >= time;
    }

    /** Whether this split or a later one was applied. An exchange can make two different ones at the same time. */
    boolean hasSplit(long time, long after, long before) {
        return splitTime > time || (splitTime == time && after == newShares && before == oldShares);
    }

    /** Applies a split. Returns false and changes no value if a price or size would be out of range. */
    boolean split(long time, long after, long before) {
        refinePrices(Split.PRICE_DECIMALS);
        Ratio shares = Ratio.of(after, before);
        if (after < 1 || before < 1 || !shares.inverse().fits(prices.largest()) || !shares.fits(sizes.largest())) {
            return false;
        }
        splitTime = time;
        newShares = after;
        oldShares = before;
        prices.adjust(shares.inverse());
        sizes.adjust(shares);
        updateScale();
        listener.adjust(shares.inverse(), shares, true);
        return true;
    }

    private void updateScale() {
        int digits = StateField.FINE_DECIMALS;
        while (prices.largest() > Instrument.MAX_PRICE / Decimals.power(digits)) {
            digits--;
        }
        int decimals = instrument.priceDecimals() + prices.extra();
        scale = new Scale(decimals, instrument.sizeDecimals() + sizes.extra(), decimals + digits);
        packed = StateDecimals.pack(instrument, scale);
        fine = Decimals.power(digits);
    }

    void transfer(Snapshot snapshot) {
        prices.transfer(snapshot);
        sizes.transfer(snapshot);
        splitTime = snapshot.number("split time", splitTime);
        newShares = snapshot.number("new shares", newShares);
        oldShares = snapshot.number("old shares", oldShares);
        if (snapshot.isLoading()) {
            updateScale();
        }
    }
}
