package dev.bourse.history;

import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.TickSql;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarJoin;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.bar.Split;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.bus.BarJson;
import dev.bourse.platform.bus.BarRequest;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers requests for old bars on the event bus. Workers run the queries. */
final class BarQueries {
    private static final int FAILED = 500;
    /** Minutes that one request reads, 69 days of a market that never closes. */
    private static final int MAX_MINUTES = 100_000;

    /** An instrument that needs more rows than this is read separately from its batch. */
    private static final int BATCH_MINUTES = 2_500;

    private static final int RECENT_DAYS = 10;
    private static final Duration BATCH_TIMEOUT = Duration.ofMinutes(1);

    private static final long MINUTE_MILLIS = 60_000;
    private static final long DAY_MILLIS = 1_440 * MINUTE_MILLIS;

    private static final String COLUMNS =
            "epoch_us(time), open, high, low, close, volume, buy_volume, sell_volume, turnover, trades";

    private final Vertx vertx;
    private final HistoryDatabase database;
    private final QueryLimits limits;
    private final TradingCalendar calendar;
    private final MessageConsumer<JsonObject> consumer;
    private final MessageConsumer<JsonArray> batches;
    private final RecentAnswers<BarRequest, JsonObject> answers;

    /** The sequence tells the ticks of the same millisecond apart. */
    private record RecordedSplit(long time, long sequence, long newShares, long oldShares) {
        String earlierTicks() {
            return "(epoch_us(time) < %1$s OR epoch_us(time) = %1$s AND sequence < %2$s)".formatted(time, sequence);
        }
    }

    BarQueries(Vertx vertx, HistoryDatabase database, QueryLimits limits, TradingCalendar calendar, Clock clock) {
        this.vertx = vertx;
        this.database = database;
        this.limits = new QueryLimits(limits.time(), limits.megabytes(), limits.threads(), MAX_MINUTES);
        this.calendar = calendar;
        this.answers =
                new RecentAnswers<>(clock, answer -> answer.getJsonArray("bars").size());
        this.consumer = vertx.eventBus().consumer(BarRequest.ADDRESS, this::answer);
        this.batches = vertx.eventBus().consumer(BarRequest.BATCH_ADDRESS, this::answerBatch);
    }

    Future<Void> close() {
        return consumer.unregister().eventually(batches::unregister);
    }

    private void answer(Message<JsonObject> message) {
        BarRequest request = BarRequest.of(message.body());
        answers.get(request, () -> vertx.executeBlocking(() -> bars(request), false))
                .onComplete(message::reply, failure -> message.fail(FAILED, String.valueOf(failure.getMessage())));
    }

    /** Each state process sends one batch at a time. */
    private void answerBatch(Message<JsonArray> message) {
        List<BarRequest> requests = message.body().stream()
                .map(each -> BarRequest.of((JsonObject) each))
                .toList();
        vertx.executeBlocking(() -> batch(requests), false)
                .onComplete(message::reply, failure -> message.fail(FAILED, String.valueOf(failure.getMessage())));
    }

    /** Reads many instruments with few queries, since each query scans the files of all instruments. Blocks. */
    byte[] batch(List<BarRequest> requests) throws IOException {
        String symbols = requests.stream().map(BarQueries::symbolsOldestFirst).collect(Collectors.joining(", "));
        List<List<Bar>> minutes = newestMinutes(requests);
        long oldest = LongStream.concat(
                        requests.stream().mapToLong(BarQueries::cutoff),
                        minutes.stream().flatMap(List::stream).mapToLong(bar -> bar.start() / 1_000))
                .min()
                .orElseThrow();
        Map<String, Set<String>> kinds =
                kinds(" WHERE symbol IN (" + symbols + ") AND day >= epoch_ms(" + (oldest - DAY_MILLIS) + ")::DATE");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int index = 0; index < requests.size(); index++) {
            BarRequest request = requests.get(index);
            List<Bar> own = minutes.get(index);
            Set<String> found = kinds.getOrDefault(request.symbol(), Set.of());
            boolean separately = (own.isEmpty() && found.contains("bid"))
                    || !request.formerSymbols().isEmpty()
                    || (own.size() == BATCH_MINUTES && asked(request) > BATCH_MINUTES);
            out.write(request.pack(separately ? find(request) : join(request, own, false, found)));
        }
        return out.toByteArray();
    }

    /** Blocks. */
    JsonObject bars(BarRequest request) throws IOException {
        return JsonObject.of(
                "bars", BarJson.encode(request.period().isMultipleOf(BarSize.MINUTE) ? find(request) : List.of()));
    }

    /** The minutes to read. They include an extra bar, to make sure that the oldest requested bar is complete. */
    private static long asked(BarRequest request) {
        return Math.min(MAX_MINUTES, (request.limit() + 1L) * request.period().nominalMillis() / MINUTE_MILLIS);
    }

    private List<Bar> find(BarRequest request) throws IOException {
        List<Bar> minutes = newestMinutes(HistorySql.BARS, request, asked(request));
        boolean quotesOnly = minutes.isEmpty() && !hasTraded(request);
        if (quotesOnly) {
            minutes = newestMinutes(
                    "(" + HistorySql.barsOf(TickSql.mids(request.symbol())) + ")", request, asked(request));
        }
        Set<String> kinds = new HashSet<>();
        if (!minutes.isEmpty()) {
            kinds(since(request, minutes)).values().forEach(kinds::addAll);
        }
        return join(request, minutes, quotesOnly, kinds);
    }

    private static String since(BarRequest request, List<Bar> minutes) {
        return where(request) + " AND day >= make_timestamp("
                + minutes.getLast().start() + ")::DATE";
    }

    /** The kinds of ticks that need further queries, by symbol: cancel, split, bid, and marked for a closing print. */
    private Map<String, Set<String>> kinds(String where) throws IOException {
        String sql = "SELECT DISTINCT symbol, coalesce(kind, 'marked') FROM " + TickSql.RAW + where
                + " AND (kind IN ('cancel', 'split', 'bid') OR flags & " + TickFlags.REGULAR_HOURS + " != 0)";
        return rows(sql).stream()
                .collect(Collectors.groupingBy(
                        row -> String.valueOf(row.get(0)),
                        Collectors.mapping(row -> String.valueOf(row.get(1)), Collectors.toSet())));
    }

    private List<Bar> join(BarRequest request, List<Bar> stored, boolean quotesOnly, Set<String> kinds)
            throws IOException {
        List<Bar> minutes = stored;
        long asked = asked(request);
        long completeFrom = minutes.size() == asked ? minutes.getLast().start() : Long.MIN_VALUE;
        if (!minutes.isEmpty()) {
            String since = since(request, minutes);
            if (!quotesOnly && kinds.contains("cancel")) {
                minutes = newestMinutes("(" + TickSql.barsAfterCancels(since) + ")", request, asked);
            }
            if (request.period().isOfDates()) {
                minutes = ofRegularSessions(minutes, since, request, kinds.contains("marked"));
            } else if (request.period().nominalMillis() < DAY_MILLIS) {
                minutes = withoutDailyBars(minutes, request.before());
            }
            if (kinds.contains("split")) {
                String ticks = quotesOnly ? TickSql.mids(request.symbol()) : "FROM " + TickSql.RAW + since;
                minutes = inNewShares(minutes, splits(since), ticks, request);
            }
        }
        BarJoin join = new BarJoin(calendar, request.period());
        minutes.reversed().stream()
                .filter(minute -> minute.start() / 1_000 < request.before())
                .forEach(join::add);
        return join.newest(request.limit(), completeFrom);
    }

    /** Leaves out extended hours, but keeps the closing prints after the bell. Both lists are newest first. */
    private List<Bar> ofRegularSessions(List<Bar> minutes, String where, BarRequest request, boolean hasMarked)
            throws IOException {
        List<Bar> regular = new ArrayList<>();
        List<Bar> auctions = new ArrayList<>();
        byDate(minutes).forEach((day, rows) -> {
            if (isDailyBar(day, rows)) {
                regular.add(onItsDate(rows.getFirst()));
            } else {
                divide(day, rows, regular, auctions);
            }
        });
        if (regular.size() < minutes.size()) {
            Set<Long> known = regular.stream().map(Bar::start).collect(Collectors.toCollection(HashSet::new));
            String marked = TickSql.standing("FROM " + TickSql.RAW + where) + " AND flags & " + TickFlags.REGULAR_HOURS
                    + " != 0";
            List<Bar> prints =
                    hasMarked ? newestMinutes("(" + HistorySql.barsOf(marked) + ")", request, MAX_MINUTES) : List.of();
            Stream.concat(prints.stream(), auctions.stream())
                    .filter(minute -> known.add(minute.start()))
                    .forEach(regular::add);
        }
        regular.sort(Comparator.comparingLong(Bar::start).reversed());
        return regular;
    }

    private List<Bar> withoutDailyBars(List<Bar> minutes, long before) {
        return byDate(minutes).entrySet().stream()
                .filter(date -> !(isDailyBar(date.getKey(), date.getValue())
                        && date.getKey().close() <= before))
                .flatMap(date -> date.getValue().stream())
                .toList();
    }

    private Map<RegularHours.Day, List<Bar>> byDate(List<Bar> minutes) {
        RegularHours hours = new RegularHours(calendar);
        return minutes.stream()
                .collect(Collectors.groupingBy(
                        minute -> hours.at(minute.start() / 1_000), LinkedHashMap::new, Collectors.toList()));
    }

    /** A vendor's bar is stored in its first minute, without a trade count or a length. */
    private static boolean isDailyBar(RegularHours.Day day, List<Bar> rows) {
        long start = rows.getFirst().start() / 1_000;
        return rows.size() == 1
                && rows.getFirst().totals().trades() == 0
                && (start == day.start() || start == day.open() || start % DAY_MILLIS == 0);
    }

    /** An import without a calendar stores a daily bar at midnight UTC, which can be on the previous local date. */
    private Bar onItsDate(Bar daily) {
        if (daily.start() / 1_000 % DAY_MILLIS != 0) {
            return daily;
        }
        long start = calendar.bounds(LocalDate.ofEpochDay(daily.start() / 1_000 / DAY_MILLIS))
                .start()
                .toEpochMilli();
        return new Bar(start * 1_000, (start + MINUTE_MILLIS) * 1_000, daily.prices(), daily.totals());
    }

    /**
     * Collects a date's rows that overlap the session, and the row of an unmarked closing auction. The length of a
     * vendor's bars is taken from the spacing of the rows.
     */
    private static void divide(RegularHours.Day day, List<Bar> rows, List<Bar> regular, List<Bar> auctions) {
        OptionalLong spacing = IntStream.range(1, rows.size())
                .mapToLong(
                        index -> (rows.get(index - 1).start() - rows.get(index).start()) / 1_000)
                .min();
        long latestVolume = Long.MIN_VALUE;
        for (Bar row : rows.reversed()) {
            long start = row.start() / 1_000;
            boolean ofVendor = row.totals().trades() == 0;
            boolean hasVolume = row.totals().volume().signum() > 0;
            long end = start + Math.max(MINUTE_MILLIS, ofVendor ? spacing.orElse(0) : 0);
            if (start < day.close() && end > day.open()) {
                regular.add(row);
                latestVolume = hasVolume ? end - 1 : latestVolume;
            } else if (hasVolume && day.isClosingAuction(end - 1, latestVolume)) {
                auctions.add(row);
            }
        }
    }

    private boolean hasTraded(BarRequest request) throws IOException {
        return !rows("SELECT 1 FROM bars" + where(request) + " LIMIT 1").isEmpty();
    }

    private static String where(BarRequest request) {
        return " WHERE symbol IN (" + symbolsOldestFirst(request) + ")";
    }

    private static String symbolsOldestFirst(BarRequest request) {
        return Stream.concat(request.formerSymbols().stream(), Stream.of(request.symbol()))
                .map(HistorySql::quoted)
                .collect(Collectors.joining(", "));
    }

    private List<RecordedSplit> splits(String where) throws IOException {
        String sql = "SELECT epoch_us(time), min(sequence), price::BIGINT, quantity::BIGINT FROM " + TickSql.RAW + where
                + " AND kind = 'split' AND price > 0 AND quantity > 0 GROUP BY ALL ORDER BY 1, 2";
        return rows(sql).stream()
                .map(row ->
                        new RecordedSplit(whole(row.get(0)), whole(row.get(1)), whole(row.get(2)), whole(row.get(3))))
                .toList();
    }

    /**
     * The bar of a split's minute mixes old and new shares. So it is replaced by a bar for the ticks on each side of
     * the split. Both lists of bars are newest first.
     */
    private List<Bar> inNewShares(List<Bar> minutes, List<RecordedSplit> splits, String ticks, BarRequest request)
            throws IOException {
        List<Bar> parts = new ArrayList<>();
        long divided = Long.MIN_VALUE;
        for (Bar minute : minutes) {
            int first = countBefore(splits, minute.start());
            int last = countBefore(splits, minute.end());
            if (first == last) {
                parts.add(adjusted(minute, splits, first));
            } else if (divided != minute.start()) {
                divided = minute.start();
                for (int era = last; era >= first; era--) {
                    for (Bar part : newestMinutes(barsOfEra(ticks, minute, splits, era), request, MAX_MINUTES)) {
                        parts.add(adjusted(part, splits, era));
                    }
                }
            }
        }
        return parts;
    }

    private static int countBefore(List<RecordedSplit> splits, long time) {
        return (int) splits.stream().filter(split -> split.time() < time).count();
    }

    /** The era of a tick is the number of splits before it. */
    private static String barsOfEra(String ticks, Bar minute, List<RecordedSplit> splits, int era) {
        String ofMinute = "FROM (%1$s) WHERE day = %2$s::DATE AND date_trunc('minute', time) = %2$s"
                .formatted(ticks, "make_timestamp(" + minute.start() + ")");
        String ofEra = TickSql.standing(ofMinute)
                + (era == 0 ? "" : " AND NOT " + splits.get(era - 1).earlierTicks())
                + (era == splits.size() ? "" : " AND " + splits.get(era).earlierTicks());
        return "(" + HistorySql.barsOf(ofEra) + ")";
    }

    private static Bar adjusted(Bar traded, List<RecordedSplit> splits, int era) {
        Bar bar = traded;
        for (RecordedSplit split : splits.subList(era, splits.size())) {
            bar = new Split(bar.end(), split.newShares(), split.oldShares()).adjust(bar);
        }
        return bar;
    }

    private List<List<@Nullable Object>> rows(String sql) throws IOException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        database.scan(sql, limits, rows::add);
        return rows;
    }

    private static long whole(@Nullable Object cell) {
        return Long.parseLong(String.valueOf(cell));
    }

    private List<Bar> newestMinutes(String bars, BarRequest request, long count) throws IOException {
        List<Bar> minutes = new ArrayList<>();
        String sql = "SELECT " + COLUMNS
                + " FROM " + bars + where(request)
                + (request.before() == BarRequest.NOW
                        ? ""
                        : " AND time < make_timestamp(" + request.before() + " * 1000)")
                + " ORDER BY time DESC, list_position([" + symbolsOldestFirst(request) + "], symbol) DESC LIMIT "
                + count;
        database.scan(sql, limits, row -> minutes.add(minute(row, request)));
        return minutes;
    }

    /** Only the instruments that have too few rows in the recent days need a scan of all earlier files. */
    private List<List<Bar>> newestMinutes(List<BarRequest> requests) throws IOException {
        List<List<Bar>> minutes = Stream.<List<Bar>>generate(ArrayList::new)
                .limit(requests.size())
                .toList();
        long recent = requests.stream().mapToLong(BarQueries::cutoff).max().orElseThrow() - RECENT_DAYS * DAY_MILLIS;
        addMinutes(requests, "day >= epoch_ms(" + recent + ")::DATE", minutes);
        addMinutes(requests, "day < epoch_ms(" + recent + ")::DATE", minutes);
        return minutes;
    }

    private static long cutoff(BarRequest request) {
        return request.before() == BarRequest.NOW ? 0 : request.before();
    }

    private void addMinutes(List<BarRequest> requests, String days, List<List<Bar>> minutes) throws IOException {
        StringJoiner wanted = new StringJoiner(", ");
        List<String> symbols = new ArrayList<>();
        for (int item = 0; item < requests.size(); item++) {
            BarRequest request = requests.get(item);
            if (minutes.get(item).size() < batchRows(request)) {
                symbols.add(HistorySql.quoted(request.symbol()));
                wanted.add("(%s, %s, %s)".formatted(item, symbols.getLast(), request.before()));
            }
        }
        if (symbols.isEmpty()) {
            return;
        }
        // The constant limit lets DuckDB keep only the top rows of each instrument in memory.
        long most = requests.stream().mapToLong(BarQueries::batchRows).max().orElseThrow();
        String sql = """
                SELECT item, %s FROM bars JOIN (VALUES %s) wanted(item, symbol, cutoff) USING (symbol)
                WHERE symbol IN (%s) AND %s AND epoch_ms(time) < cutoff
                QUALIFY row_number() OVER (PARTITION BY item ORDER BY time DESC) <= %s
                ORDER BY time DESC
                """.formatted(COLUMNS, wanted, String.join(", ", symbols), days, most);
        database.scan(sql, new QueryLimits(BATCH_TIMEOUT, limits.megabytes(), limits.threads(), MAX_MINUTES), row -> {
            int item = (int) whole(row.getFirst());
            if (minutes.get(item).size() < batchRows(requests.get(item))) {
                minutes.get(item).add(minute(row.subList(1, row.size()), requests.get(item)));
            }
            return true;
        });
    }

    private static long batchRows(BarRequest request) {
        return Math.min(BATCH_MINUTES, asked(request));
    }

    private static Bar minute(List<@Nullable Object> row, BarRequest request) {
        List<BigDecimal> sizes = decimals(row.subList(5, 8), request.sizeDecimals());
        Optional<Bar.Prices> prices = Optional.of(row.subList(1, 5))
                .filter(cells -> cells.stream().allMatch(Objects::nonNull))
                .map(cells -> decimals(cells, request.priceDecimals()))
                .map(four -> new Bar.Prices(four.get(0), four.get(1), four.get(2), four.get(3)));
        int priceDecimals = prices.map(known -> known.close().scale()).orElse(request.priceDecimals());
        BigDecimal turnover = decimals(
                        row.subList(8, 9), priceDecimals + sizes.getFirst().scale())
                .getFirst();
        long start = whole(row.getFirst());
        long trades = whole(row.getLast());
        Bar.Totals totals = new Bar.Totals(sizes.get(0), sizes.get(1), sizes.get(2), turnover, trades);
        return new Bar(start, start + MINUTE_MILLIS * 1_000, prices, totals);
    }

    /** The cells as exact numbers with the same decimals, at least {@code fewest}. */
    private static List<BigDecimal> decimals(List<@Nullable Object> cells, int fewest) {
        List<BigDecimal> values = cells.stream()
                .map(cell -> new BigDecimal(String.valueOf(cell)).stripTrailingZeros())
                .toList();
        int decimals = values.stream().mapToInt(BigDecimal::scale).reduce(fewest, Math::max);
        return values.stream().map(value -> value.setScale(decimals)).toList();
    }
}
