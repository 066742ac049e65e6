package dev.bourse.alpaca.market;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.dialect.market.StockHistory;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.Prices;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds bars of a timeframe from the stored candles, and adjusts them. Times are in microseconds.
 *
 * @param count the number of units in a bar
 */
record StockBars(int count, Period unit, boolean forSplits, boolean forDividends, TradingCalendar calendar) {
    static final long MINUTE = 60_000_000;

    private static final long DAY = 1_440 * MINUTE;
    private static final Pattern TIMEFRAME = Pattern.compile("([1-9]\\d?)(Min|T|Hour|H|Day|D|Week|W|Month|M)");
    private static final List<String> ADJUSTMENTS = List.of("raw", "split", "dividend", "spin-off", "all");

    /** Bars of one minute or one day, as they were traded. */
    static StockBars raw(Period unit, TradingCalendar calendar) {
        return new StockBars(1, unit, false, false, calendar);
    }

    /**
     * Reads {@code timeframe} and {@code adjustment}. Bourse has no spin-offs, so adjusting for them changes nothing.
     */
    static StockBars read(AlpacaFields query, TradingCalendar calendar) {
        List<String> adjustments = query.list("adjustment");
        if (!ADJUSTMENTS.containsAll(adjustments)) {
            throw AlpacaError.invalid("invalid adjustment: it must be among " + String.join(", ", ADJUSTMENTS)
                    + ", but is '" + String.join(",", adjustments) + "'");
        }
        String timeframe = query.required("timeframe");
        Matcher parts = TIMEFRAME.matcher(timeframe);
        if (parts.matches()) {
            int count = Integer.parseInt(parts.group(1));
            Period unit = switch (parts.group(2)) {
                case "Min", "T" -> count < 60 ? Period.MINUTE : null;
                case "Hour", "H" -> count < 24 ? Period.HOUR : null;
                case "Day", "D" -> count == 1 ? Period.DAY : null;
                case "Week", "W" -> count == 1 ? Period.WEEK : null;
                default -> 12 % count == 0 ? Period.MONTH : null;
            };
            if (unit != null) {
                boolean all = adjustments.contains("all");
                return new StockBars(
                        count,
                        unit,
                        all || adjustments.contains("split"),
                        all || adjustments.contains("dividend"),
                        calendar);
            }
        }
        throw AlpacaError.invalid("invalid timeframe: it must be 1Min to 59Min, 1Hour to 23Hour, 1Day, 1Week,"
                + " or 1, 2, 3, 4, 6 or 12Month, but is '" + timeframe + "'");
    }

    /** A bar of a minute exists once the minute is over. A longer one grows with its trades. */
    Stream<DataPage.Row> rows(StockMessages stock, StockActions actions, DataPage.Span span, long now) {
        StockHistory history = stock.history();
        // The first date can begin on the evening before.
        long from = span.from() - (isIntraday() ? 0 : DAY);
        // The last bar can end after the span. Twice its nominal length is enough for any day or month.
        long reach = Math.min(span.until(), now) + 2L * count * (unit.seconds() * 1_000_000L);
        long until = unit == Period.MINUTE && count == 1 ? Math.min(reach, minuteOf(now)) : reach;
        long stored = history.storedSince(parts());
        Map<Long, List<Candle>> bars =
                history.candles(parts(), from, until).stream().collect(Collectors.groupingBy(this::startOf));
        List<StockActions.Factor> factors = actions.factors(stock, forSplits, forDividends);
        return bars.entrySet().stream()
                // A bar whose first candles are no longer stored would be wrong.
                .filter(bar -> bar.getKey() >= stored)
                .map(bar -> new DataPage.Row(bar.getKey(), 0, () -> bar(stock, bar.getValue(), factors)));
    }

    /** The bar of some candles, oldest first. */
    JsonObject bar(StockMessages stock, List<Candle> candles, List<StockActions.Factor> factors) {
        List<BigDecimal> prices = new ArrayList<>();
        BigDecimal volume = BigDecimal.ZERO;
        BigDecimal value = BigDecimal.ZERO;
        for (Candle candle : candles) {
            BigDecimal tick = stock.data().tick().size();
            BigDecimal lot = stock.data().lot().size();
            for (StockActions.Factor factor : factors) {
                if (parts().endOf(calendar, candle.start()) <= factor.time()) {
                    tick = tick.multiply(factor.price(), MathContext.DECIMAL128);
                    lot = lot.multiply(factor.volume(), MathContext.DECIMAL128);
                }
            }
            Prices of = candle.prices();
            for (long ticks : new long[] {of.open(), of.high(), of.low(), of.close()}) {
                prices.add(tick.multiply(BigDecimal.valueOf(ticks)));
            }
            volume = volume.add(lot.multiply(BigDecimal.valueOf(candle.volume())));
            value = value.add(new BigDecimal(candle.turnover()).multiply(tick).multiply(lot));
        }
        int places = Math.max(4, stock.data().tick().size().scale());
        return JsonObject.of("t", AlpacaValues.time(startOf(candles.getFirst())))
                .put("o", round(prices.getFirst(), places))
                .put("h", round(Collections.max(prices), places))
                .put("l", round(Collections.min(prices), places))
                .put("c", round(prices.getLast(), places))
                .put("v", round(volume, stock.data().lot().size().scale()))
                .put("n", candles.stream().mapToLong(Candle::trades).sum())
                .put(
                        "vw",
                        round(
                                volume.signum() == 0 ? prices.getLast() : value.divide(volume, MathContext.DECIMAL128),
                                places + 2));
    }

    /** The start of the minute that contains a time. */
    static long minuteOf(long time) {
        return time - Math.floorMod(time, MINUTE);
    }

    private boolean isIntraday() {
        return unit == Period.MINUTE || unit == Period.HOUR;
    }

    private Period parts() {
        return unit == Period.MINUTE && count % 5 == 0 ? Period.FIVE_MINUTES : isIntraday() ? unit : Period.DAY;
    }

    /**
     * Minutes and hours count from midnight UTC. A longer bar has the midnight of its first date in the market's zone.
     */
    private long startOf(Candle candle) {
        if (isIntraday()) {
            long length = unit.seconds() * 1_000_000L;
            return candle.start() - Math.floorMod(candle.start(), DAY) / length % count * length;
        }
        LocalDate date = calendar.dateOf(AlpacaValues.instant(candle.start()));
        LocalDate first = switch (unit) {
            case WEEK -> date.with(DayOfWeek.MONDAY);
            case MONTH -> date.withDayOfMonth(1).minusMonths((date.getMonthValue() - 1) % count);
            default -> date;
        };
        return AlpacaValues.micros(first.atStartOfDay(calendar.zone()).toInstant());
    }

    private static BigDecimal round(BigDecimal number, int places) {
        return StockMessages.plain(number.setScale(Math.max(0, places), RoundingMode.HALF_UP));
    }
}
