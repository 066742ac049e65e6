package dev.bourse.history.query;

import dev.bourse.history.table.HistorySql;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.bus.TradeCandle;
import dev.bourse.platform.bus.TradeCandleRequest;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Computes candles from the exchange's trades. DuckDB sums up seconds or minutes, and the calendar joins them to longer
 * periods. Methods block. Safe for all threads.
 */
public final class TradeCandles {
    /** The search goes back one day first, then this many times as far with each step. */
    private static final int WIDENING = 8;

    private final HistoryDatabase database;
    private final QueryLimits limits;
    private final TradingCalendar calendar;

    public TradeCandles(HistoryDatabase database, QueryLimits limits, TradingCalendar calendar) {
        this.database = database;
        this.limits = limits;
        this.calendar = calendar;
    }

    /** The candles of a request, oldest first. */
    public List<TradeCandle> find(TradeCandleRequest request) throws IOException {
        Period period = request.period();
        NavigableMap<Long, TradeCandle> candles = new TreeMap<>();
        long until = period.endOf(calendar, period.startOf(calendar, request.to() - 1));
        // One candle more than the limit shows that the others are complete.
        for (long span = TimeUnit.DAYS.toMicros(1);
                until > request.from() && candles.size() <= request.limit();
                span *= WIDENING) {
            long since = Math.max(request.from(), until - span);
            database.scan(steps(request, since, until), limits, row -> {
                JsonArray fields = new JsonArray(row);
                long start = period.startOf(calendar, fields.getLong(0));
                candles.merge(start, TradeCandle.of(fields.set(0, start)), TradeCandle::after);
                return candles.size() <= request.limit();
            });
            until = since;
        }
        return candles.tailMap(request.from(), true).descendingMap().values().stream()
                .limit(request.limit())
                .toList()
                .reversed();
    }

    private static String steps(TradeCandleRequest request, long since, long until) {
        String step = request.period() == Period.SECOND ? "second" : "minute";
        return """
            SELECT epoch_us(date_trunc('%1$s', time)) AS start, arg_min(price_ticks, number), max(price_ticks),
              min(price_ticks), arg_max(price_ticks, number), sum(quantity_lots)::BIGINT,
              sum(price_ticks::HUGEINT * quantity_lots)::VARCHAR, count(*)
            FROM trades
            WHERE symbol = %2$s AND time >= make_timestamp(%3$s) AND time < make_timestamp(%4$s)
              AND day BETWEEN make_timestamp(%3$s)::DATE AND make_timestamp(%4$s)::DATE
            GROUP BY start ORDER BY start DESC
            """.formatted(step, HistorySql.quoted(request.symbol()), since, until);
    }
}
