package dev.bourse.adapter.history;

import dev.bourse.exchange.state.Adjustment;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.table.HistorySql;
import dev.bourse.market.bar.Period;
import dev.bourse.market.bar.Split;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.platform.bus.CandleJson;
import dev.bourse.platform.bus.TradeCandleRequest;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes candles from the exchange's trades. DuckDB sums up seconds or minutes, and the calendar joins them to longer
 * periods. Methods block. Safe for all threads.
 */
final class TradeCandles {
    /** The search goes back one day first, then this many times as far with each step. */
    private static final int WIDENING = 8;

    private final HistoryDatabase database;
    private final QueryLimits limits;
    private final TradingCalendar calendar;

    TradeCandles(HistoryDatabase database, QueryLimits limits, TradingCalendar calendar) {
        this.database = database;
        this.limits = limits;
        this.calendar = calendar;
    }

    /** The candles of a request, oldest first. */
    List<Candle> find(TradeCandleRequest request) throws IOException {
        Period period = request.period();
        NavigableMap<Long, Candle> candles = new TreeMap<>();
        long until = period.endOf(calendar, period.startOf(calendar, request.to() - 1));
        // Finding one candle more than the limit proves that the newer candles are complete.
        for (long span = TimeUnit.DAYS.toMicros(1);
                until > request.from() && candles.size() <= request.limit();
                span *= WIDENING) {
            long since = Math.max(request.from(), until - span);
            database.scan(steps(request, since, until), limits, row -> {
                JsonArray fields = new JsonArray(row);
                long start = period.startOf(calendar, fields.getLong(0));
                int era = ((Number) fields.remove(fields.size() - 1)).intValue();
                List<Split> later =
                        request.splits().subList(era, request.splits().size());
                Candle step = inNewShares(CandleJson.decode(fields.set(0, start)), later);
                candles.merge(start, step, (newer, older) -> older.then(newer));
                return candles.size() <= request.limit();
            });
            until = since;
        }
        return candles.tailMap(request.from(), true).descendingMap().values().stream()
                .limit(request.limit())
                .toList()
                .reversed();
    }

    /** Rounds as market data does for the candles that it has in memory. */
    private static Candle inNewShares(Candle traded, List<Split> splits) {
        Candle candle = traded;
        for (Split split : splits) {
            candle = new Adjustment(split.newShares(), split.oldShares(), 0).candle(candle);
        }
        return candle;
    }

    /** The last column is the number of splits that came before the trades of a row. */
    private static String steps(TradeCandleRequest request, long since, long until) {
        String step = request.period() == Period.SECOND ? "second" : "minute";
        String symbols = Stream.concat(Stream.of(request.symbol()), request.formerSymbols().stream())
                .map(HistorySql::quoted)
                .collect(Collectors.joining(", "));
        return """
            SELECT epoch_us(date_trunc('%1$s', time)) AS start, arg_min(price_ticks, number), max(price_ticks),
              min(price_ticks), arg_max(price_ticks, number), sum(quantity_lots)::BIGINT,
              sum(price_ticks::HUGEINT * quantity_lots)::VARCHAR, count(*),
              len(list_filter(%6$s::BIGINT[], lambda split: split <= epoch_us(time))) AS era
            FROM %5$s
            WHERE symbol IN (%2$s) AND time >= make_timestamp(%3$s) AND time < make_timestamp(%4$s)
              AND day BETWEEN make_timestamp(%3$s)::DATE AND make_timestamp(%4$s)::DATE
            GROUP BY start, era ORDER BY start DESC, era DESC
            """.formatted(
                        step,
                        symbols,
                        since,
                        until,
                        inPresentTicks(request),
                        request.splits().stream().map(Split::time).toList());
    }

    /** Converts prices to the current ticks, because each trade is stored in the ticks that applied at its time. */
    private static String inPresentTicks(TradeCandleRequest request) {
        StringBuilder cases = new StringBuilder();
        request.factors().forEach((output, factor) -> cases.append(" WHEN number < " + output + " THEN " + factor));
        return cases.isEmpty()
                ? "trades"
                : "(SELECT * REPLACE (price_ticks * CASE" + cases + " ELSE 1 END AS price_ticks) FROM trades)";
    }
}
