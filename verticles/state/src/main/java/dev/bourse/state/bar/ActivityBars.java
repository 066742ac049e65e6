package dev.bourse.state.bar;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Scale;
import java.math.BigInteger;
import java.math.RoundingMode;

/**
 * Bars by ticks, volume or value. A bar closes with the trade that reaches its size, or with its trading day. Trades
 * are not divided. They count in the order of their arrival, so a late one gets the time of the newest.
 */
final class ActivityBars extends BarSeries {
    /** While a sum is below this limit, adding one more product cannot overflow 128 bits. */
    private static final BigInteger LARGEST_THRESHOLD = BigInteger.ONE.shiftLeft(126);

    private final MarketCalendar.Intervals days;
    private long dayEnd;
    private long threshold;
    private long thresholdUpper;

    ActivityBars(BarSize size, BarRules rules, Scale scale, MarketCalendar calendar) {
        super(size, rules, scale);
        this.days = calendar.of(size);
        replaced();
    }

    @Override
    void add(long tickTime, long price, long tickSize, int flags) {
        long time = Math.max(tickTime, newestEnd());
        if (time >= dayEnd) {
            long dayStart = days.start(time);
            dayEnd = days.end();
            if (!open.isEmpty() && open.getFirst().start < dayStart) {
                closeOldest();
            }
        }
        MutableBar bar = open.isEmpty() ? openBar(0, time, time) : open.getFirst();
        bar.end = time;
        bar.add(time, price, tickSize, flags);
        if (isFull(bar)) {
            closeOldest();
        }
    }

    private boolean isFull(MutableBar bar) {
        if (size().unit() == BarSize.Unit.TICKS) {
            return reaches(0, bar.ticks);
        }
        if (size().unit() == BarSize.Unit.VOLUME) {
            return reaches(bar.volumeUpper, bar.volume);
        }
        return bar.turnoverUpper >= 0
                ? reaches(bar.turnoverUpper, bar.turnover)
                : reaches(~bar.turnoverUpper + (bar.turnover == 0 ? 1 : 0), -bar.turnover);
    }

    private boolean reaches(long upper, long lower) {
        return upper == thresholdUpper ? Long.compareUnsigned(lower, threshold) >= 0 : upper > thresholdUpper;
    }

    @Override
    void replaced() {
        int decimals = switch (size().unit()) {
            case VOLUME -> scale().size();
            case VALUE -> scale().price() + scale().size();
            default -> 0;
        };
        BigInteger units = size().amount()
                .setScale(decimals, RoundingMode.CEILING)
                .unscaledValue()
                .min(LARGEST_THRESHOLD);
        threshold = units.longValue();
        thresholdUpper = units.shiftRight(Long.SIZE).longValue();
        dayEnd = Long.MIN_VALUE;
    }
}
