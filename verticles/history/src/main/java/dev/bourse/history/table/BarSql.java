package dev.bourse.history.table;

import dev.bourse.market.bar.BarColumns;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.BarRecord.Kind;
import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.message.TickFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The SQL of the bar store. A row is one version of a {@link BarRecord}, and covers {@code [time, until)} for its
 * symbol and kind. Of overlapping rows, the highest {@code version} wins. Files never change, so a new file retracts an
 * earlier row by repeating it with {@code superseded} set.
 */
public final class BarSql {
    /** The table of intraday bars, partitioned by UTC day. */
    public static final String INTRADAY = "intraday_bars";

    /** The table of daily bars, rollups and corporate actions, partitioned by year. A row covers its date in UTC. */
    public static final String DATED = "dated_bars";

    /** The names of the {@link BarColumns}. */
    public static final List<String> VALUES = List.of(
            "kind",
            "flags",
            "start",
            "length",
            "price_decimals",
            "open",
            "high",
            "low",
            "close",
            "size_decimals",
            "volume",
            "buy_volume",
            "sell_volume",
            "turnover_decimals",
            "turnover",
            "trades",
            "minutes",
            "adjusted_until");

    /** The columns of a file, except for {@code superseded}. */
    public static final String COLUMNS = "time, symbol, until, version, " + String.join(", ", VALUES);

    /** Equal for a record and its resend. The start of a daily bar depends on the calendar of its import. */
    public static final String CONTENT =
            ("hash(symbol, time, until, kind, flags & ~%s, if(kind = %s, start, 0), price_decimals,"
                            + " open, high, low, close,"
                            + " size_decimals, volume, turnover_decimals, turnover, trades)")
                    .formatted(BarRecord.IMPORTED, Kind.SPLIT.ordinal());

    /** Whether a row can be computed again, so that its earlier versions are worthless. */
    public static final String DERIVED = "(" + has(BarRecord.COMPUTED) + " OR " + is(Kind.ROLLUP) + ")";

    private static final String BAR =
            "SELECT day, time, symbol, open, high, low, close, volume, trades, buy_volume, sell_volume, turnover";

    /** By name, the views over {@code %1$s}, the current intraday rows, and {@code %2$s}, the current dated rows. */
    public static final Map<String, String> VIEWS = Map.of(
            "bars",
                    BAR
                            + ", period, adjusted_until FROM (%1$s UNION ALL BY NAME SELECT * REPLACE"
                            + " (began::DATE AS day, began AS time) FROM (%2$s) WHERE "
                            + is(Kind.DAILY) + ")",
            "daily_bars",
                    BAR + ", " + is(Kind.DAILY)
                            + " AS official, adjusted_until FROM (%2$s) WHERE close IS NOT NULL AND kind >= "
                            + Kind.DAILY.ordinal() + " QUALIFY kind = min(kind) OVER (PARTITION BY day, symbol)",
            "splits",
                    "SELECT began::DATE AS day, began AS time, symbol, close::BIGINT AS new_shares,"
                            + " volume::BIGINT AS old_shares FROM (%2$s) WHERE "
                            + is(Kind.SPLIT),
            "dividends", "SELECT day, time, symbol, close AS amount FROM (%2$s) WHERE " + is(Kind.DIVIDEND));

    private static final int SIZE_DECIMALS = 9;

    private BarSql() {}

    /** The condition that a row has any of these flags. */
    public static String has(int flags) {
        return "(flags & " + flags + " <> 0)";
    }

    public static String is(Kind kind) {
        return "kind = " + kind.ordinal();
    }

    /** Selects all rows of some files, including superseded ones and tombstones. */
    public static String versions(List<String> files) {
        return files.isEmpty()
                ? "SELECT *, false AS superseded FROM (" + HistorySql.empty(HistoryTable.NEW_BARS, false) + ")"
                : HistorySql.parquet("day, " + COLUMNS + ", superseded", files);
    }

    /** Selects the winning versions of whole partitions, including tombstones. */
    public static String live(List<String> files, String condition) {
        List<String> withRetractions = IntStream.range(1, files.size())
                .filter(at -> HistorySql.day(files.get(at)).equals(HistorySql.day(files.get(at - 1))))
                .mapToObj(files::get)
                .toList();
        String rows = "FROM (" + versions(files) + ") WHERE NOT superseded AND " + condition;
        return withRetractions.isEmpty()
                ? rows
                : "FROM (%s) ANTI JOIN (%s WHERE superseded AND %s) USING (day, symbol, time, kind, version)"
                        .formatted(rows, versions(withRetractions), condition);
    }

    /** The keys of the rows that overlap a higher version. Each row is joined only with those of its minutes. */
    public static String losers(String rows) {
        return """
            WITH spans AS MATERIALIZED (
              SELECT symbol, kind, time, until, version, superseded, unnest(range(
                epoch_ms(time) // 60000, if(%s, until - 1, epoch_ms(time)) // 60000 + 1)) AS minute FROM (%s))
            SELECT DISTINCT o.symbol, o.kind, o.time, o.version FROM spans o JOIN spans n USING (symbol, kind, minute)
            WHERE NOT o.superseded AND n.version > o.version
              AND epoch_ms(n.time) < o.until AND epoch_ms(o.time) < n.until
            """.formatted(is(Kind.INTRADAY), rows);
    }

    /**
     * The keys of the resends in {@code fresh} that take effect. A deletion does if a bar has followed it, because it
     * may be a second one. It may also be part of a retry, so the bar that it removes can be resent in turn.
     *
     * @param stored the earlier rows
     */
    public static String effectiveResends(String stored, String fresh) {
        return """
            WITH seen AS MATERIALIZED (
              SELECT *, %3$s AS deletes, min(version) OVER same AS since,
                coalesce(max(version) FILTER (stored) OVER same, since) AS latest
              FROM (SELECT *, %5$s AS content FROM (SELECT *, true AS stored %1$s UNION ALL SELECT *, false %2$s)
                WHERE symbol IN (SELECT symbol FROM (%1$s UNION ALL %2$s) WHERE %3$s))
              WINDOW same AS (PARTITION BY content))
            SELECT n.symbol, n.kind, n.time, n.version
            FROM (FROM seen WHERE NOT stored AND version > latest AND NOT %4$s) n
            JOIN (SELECT *, if(%4$s, version, since) AS introduced FROM seen) o USING (symbol, kind)
            WHERE o.version < n.version AND o.content <> n.content
              AND epoch_ms(n.time) < o.until AND epoch_ms(o.time) < n.until
            GROUP BY n.symbol, n.kind, n.time, n.version
            HAVING bool_or(o.deletes <> n.deletes AND o.version > n.latest)
              AND bool_and(n.deletes OR o.introduced < n.since)
            """.formatted(stored, fresh, has(BarRecord.DELETED), has(BarRecord.IMPORTED), CONTENT);
    }

    /** Converts the scaled integers of rows to decimals. Prices get {@code decimals} places. */
    public static String readable(String rows, int decimals) {
        List<String> columns = new ArrayList<>();
        for (String price : List.of("open", "high", "low", "close")) {
            columns.add("if(flags & %1$s = %1$s, NULL, %2$s)::DECIMAL(%3$s) AS %4$s"
                    .formatted(
                            TickFlags.VOLUME_ONLY,
                            decimal(price, "price_decimals", decimals),
                            decimals > SIZE_DECIMALS ? "38,20" : "28,9",
                            price));
        }
        for (String size : List.of("volume", "buy_volume", "sell_volume")) {
            columns.add(decimal(size, "size_decimals", SIZE_DECIMALS) + " AS " + size);
        }
        return """
            SELECT day, time, symbol, kind, flags, version, epoch_ms(start) AS began, %s, trades,
              coalesce(try(if(%s, %s, %s)), 0) AS turnover, to_milliseconds(until - epoch_ms(time)) AS period,
              epoch_ms(nullif(adjusted_until, 0)) AS adjusted_until
            FROM (%s) WHERE NOT %s
            """.formatted(
                        String.join(", ", columns),
                        has(BarRecord.HAS_TURNOVER),
                        decimal("turnover", "turnover_decimals", Decimals.MAX_POWER),
                        decimal("(close::HUGEINT * volume)", "(price_decimals + size_decimals)", Decimals.MAX_POWER),
                        rows,
                        has(BarRecord.PARTIAL | BarRecord.MIDS));
    }

    private static String decimal(String units, String decimals, int scale) {
        String factors = IntStream.rangeClosed(0, scale)
                .mapToObj(digits -> "'1e-" + digits + "'")
                .collect(Collectors.joining(","));
        return ("if(%2$s BETWEEN 0 AND %3$s, %1$s::DECIMAL(38,0) * ([%4$s]::DECIMAL(38,%3$s)[])[%2$s + 1],"
                        + " (%1$s || 'e' || -%2$s)::DECIMAL(38,%3$s))")
                .formatted(units, decimals, scale, factors);
    }

    /** The {@link #readable} rows that stand once those from the text files are added. */
    public static String current(String stored, String pending) {
        return """
            FROM (WITH pending AS MATERIALIZED (%2$s)
              FROM (%1$s) ANTI JOIN pending USING (symbol, kind, time) UNION ALL BY NAME
              FROM (FROM (%1$s) SEMI JOIN pending USING (symbol, kind, time) UNION BY NAME FROM pending)
              QUALIFY version = max(version) OVER (PARTITION BY symbol, kind, time)) WHERE NOT %3$s
            """.formatted(stored, pending, has(BarRecord.DELETED));
    }
}
