package dev.bourse.market.bar;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * A split of an instrument, such as 4 new shares for 1 old one.
 *
 * @param time microseconds since 1970 from which trades are in new shares
 */
public record Split(long time, long newShares, long oldShares) {
    /** After a split, prices have at least these decimals. */
    public static final int PRICE_DECIMALS = 6;

    /** A bar in new shares, rounded half even. A bar that starts at the split or later stays as it is. */
    public Bar adjust(Bar bar) {
        if (bar.start() >= time) {
            return bar;
        }
        Bar.Totals totals = bar.totals();
        return new Bar(
                bar.start(),
                bar.end(),
                bar.prices().map(old -> old.map(this::price)),
                new Bar.Totals(
                        size(totals.volume()),
                        size(totals.buyVolume()),
                        size(totals.sellVolume()),
                        totals.turnover()
                                .setScale(Math.max(
                                        totals.turnover().scale(),
                                        totals.volume().scale() + PRICE_DECIMALS)),
                        totals.trades()));
    }

    /** A price in new shares. */
    public BigDecimal price(BigDecimal old) {
        return old.multiply(BigDecimal.valueOf(oldShares))
                .divide(BigDecimal.valueOf(newShares), Math.max(old.scale(), PRICE_DECIMALS), RoundingMode.HALF_EVEN);
    }

    /** A size in new shares. */
    public BigDecimal size(BigDecimal old) {
        return old.multiply(BigDecimal.valueOf(newShares))
                .divide(BigDecimal.valueOf(oldShares), RoundingMode.HALF_EVEN);
    }
}
