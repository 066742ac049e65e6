package dev.bourse.data.venue;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.data.venue.VenueEvent.Level;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.PriceRules;
import dev.bourse.market.message.TickFlags;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Converts the decimal numbers of a venue into the ticks of an instrument. Used by one thread. */
final class VenueTicks {
    private final Instrument instrument;
    private final RecordCounters counters;
    private final LongSupplier latest;

    /** @param latest the latest time that a tick may have now, in milliseconds since 1970 */
    VenueTicks(Instrument instrument, RecordCounters counters, LongSupplier latest) {
        this.instrument = instrument;
        this.counters = counters;
        this.latest = latest;
    }

    /** The quote of the best level of each side, which can have none. Null if it is rejected. */
    @Nullable
    LiveTick quote(long time, List<Level> bestBid, List<Level> bestAsk) {
        LiveTick bid = side(time, bestBid, TickFlags.BID | TickFlags.NO_LAST);
        LiveTick ask = side(time, bestAsk, TickFlags.ASK | TickFlags.NO_LAST);
        return bid == null || ask == null ? null : bid.withAsk(ask);
    }

    private @Nullable LiveTick side(long time, List<Level> best, int flags) {
        return best.isEmpty()
                ? new LiveTick(instrument.id(), time, 0, 0, flags | TickFlags.EMPTY)
                : tick(time, best.getFirst(), flags);
    }

    /** Null if a number is out of range, which counts as a rejection. */
    @Nullable
    LiveTick tick(long time, Level level, int flags) {
        if (time > latest.getAsLong()) {
            // A tick from the future would make all further ticks late.
            count(RecordVerdict.TIME_RANGE, instrument.symbol() + " at time " + time);
            return null;
        }
        BigDecimal price = scaled(level.price(), instrument.priceDecimals());
        BigDecimal size = scaled(level.size(), instrument.sizeDecimals());
        boolean priceFits = fits(price.abs(), Instrument.MAX_PRICE);
        if (!priceFits || !fits(size, Instrument.MAX_SIZE)) {
            count(
                    priceFits ? RecordVerdict.SIZE_RANGE : RecordVerdict.PRICE_RANGE,
                    instrument.symbol() + " " + size + " at " + price);
            return null;
        }
        if (PriceRules.isPlaceholder(price.signum(), size.signum(), flags)) {
            count(RecordVerdict.NO_PRICE, instrument.symbol());
            return null;
        }
        int extra = TickFlags.extraDecimals(
                price.scale() - instrument.priceDecimals(), size.scale() - instrument.sizeDecimals());
        return new LiveTick(
                instrument.id(),
                time,
                price.unscaledValue().longValue(),
                size.unscaledValue().longValue(),
                PriceRules.markEmptySide(price.signum(), size.signum(), flags) | extra);
    }

    /** Null if the bar's time or close is out of range, which counts as a rejection. */
    @Nullable
    LiveTick bar(BarRecord bar, RegularHours hours) {
        Level close = new Level(bar.prices().close(), bar.toBar().totals().volume());
        return tick(bar.time(), close, TickFlags.BAR_CLOSE) == null ? null : LiveTick.of(instrument, bar, hours);
    }

    private static BigDecimal scaled(BigDecimal number, int minDecimals) {
        return number.setScale(Math.max(minDecimals, Listing.decimalsOf(number)));
    }

    private static boolean fits(BigDecimal number, long maxUnits) {
        return number.signum() >= 0
                && number.scale() <= Decimals.MAX_DECIMALS
                && number.compareTo(BigDecimal.valueOf(maxUnits, number.scale())) <= 0;
    }

    void count(RecordVerdict verdict, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        counters.count(verdict, bytes, 0, bytes.length);
    }
}
