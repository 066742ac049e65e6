package dev.bourse.market.bar;

import dev.bourse.market.instrument.Scale;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The trades of one instrument in one interval. Numbers are exact and have the decimals of the instrument.
 *
 * @param start microseconds since 1970, unique in a series. A bar of activity starts with its first trade. If several
 *     start in one millisecond, they are a microsecond apart.
 * @param end the first microsecond after a bar of time, or the time of the last trade in a bar of activity
 * @param prices empty if no trade was allowed to set a price
 * @param indicators the known values of indicators at this bar, by the name of their column
 */
public record Bar(long start, long end, Optional<Prices> prices, Totals totals, Map<String, BigDecimal> indicators) {
    /** An average has this many decimals more than a price. */
    public static final int AVERAGE_DECIMALS = 4;

    /** A bar without indicators. */
    public Bar(long start, long end, Optional<Prices> prices, Totals totals) {
        this(start, end, prices, totals, Map.of());
    }

    /** This bar with other values of indicators. */
    public Bar with(Map<String, BigDecimal> values) {
        return new Bar(start, end, prices, totals, values);
    }

    /**
     * The same values with at least the decimals of a scale. All prices must have the same decimals, and all volumes.
     */
    public Bar padded(Scale scale) {
        int price =
                Math.max(scale.price(), prices.map(known -> known.close.scale()).orElse(0));
        int size = Math.max(scale.size(), totals.volume.scale());
        return new Bar(
                start,
                end,
                prices.map(own -> own.map(each -> each.setScale(price))),
                new Totals(
                        totals.volume.setScale(size),
                        totals.buyVolume.setScale(size),
                        totals.sellVolume.setScale(size),
                        totals.turnover.setScale(Math.max(price + size, totals.turnover.scale())),
                        totals.trades));
    }

    /** The prices of a bar. */
    public record Prices(BigDecimal open, BigDecimal high, BigDecimal low, BigDecimal close) {
        /** Four equal prices. */
        public static Prices flat(BigDecimal price) {
            return new Prices(price, price, price, price);
        }

        /** Converts each of the four prices. */
        public Prices map(UnaryOperator<BigDecimal> price) {
            return new Prices(price.apply(open), price.apply(high), price.apply(low), price.apply(close));
        }

        /** The prices of this bar and a later one together. */
        public Prices followedBy(Prices later) {
            return new Prices(open, high.max(later.high), low.min(later.low), later.close);
        }
    }

    /**
     * The sums over the trades of a bar.
     *
     * @param buyVolume the volume of trades whose aggressor is known to be the buyer
     * @param sellVolume the volume of trades whose aggressor is known to be the seller
     * @param turnover the sum of price times size, with the decimals of both
     */
    public record Totals(
            BigDecimal volume, BigDecimal buyVolume, BigDecimal sellVolume, BigDecimal turnover, long trades) {
        /** The volume-weighted average price, rounded half even. Empty without volume. */
        public Optional<BigDecimal> vwap() {
            int decimals = turnover.scale() - volume.scale() + AVERAGE_DECIMALS;
            return volume.signum() == 0
                    ? Optional.empty()
                    : Optional.of(turnover.divide(volume, decimals, RoundingMode.HALF_EVEN));
        }

        /** The sums over the trades of both. */
        public Totals plus(Totals other) {
            return new Totals(
                    volume.add(other.volume),
                    buyVolume.add(other.buyVolume),
                    sellVolume.add(other.sellVolume),
                    turnover.add(other.turnover),
                    trades + other.trades);
        }
    }
}
