package dev.bourse.history.table;

import dev.bourse.market.message.TickFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The SQL that reads the files of the history. Paths are quoted, so they may have any characters. */
public final class HistorySql {
    /** The prefix of a line in a text file that is not a row. */
    public static final char COMMENT = '\u0001';
    /** The last column of each complete row in a text file. A process may have died while it wrote the last row. */
    public static final String COMPLETE = ".";

    /** Name of the table of one-minute bars, which is computed from the ticks. */
    public static final String BARS = "bars";

    /**
     * A number that sorts the ticks of an instrument by time, then by arrival. Parquet has no 128-bit integers, so it
     * is stored as a decimal.
     */
    private static final String ORDER = "(epoch_us(time)::HUGEINT * 1000000000000 + sequence)";

    /** The value of a tick. From 10^15 on it is null, so that no sum can stop the conversion by an overflow. */
    private static final String VALUE = "coalesce(try((price * counted)::DECIMAL(33,18)),"
            + " try((price::DECIMAL(28,9) * counted)::DECIMAL(33,18)))";

    private static final String BAR_KEY = "day, date_trunc('minute', time) AS time, symbol";

    private HistorySql() {}

    /** Selects the rows of text files, with a column {@code day}. */
    public static String journals(HistoryTable table, List<String> paths, boolean fine) {
        String types = table.columns().stream()
                .map(column -> quoted(column.name()) + ": " + quoted(column.type(fine)))
                .collect(Collectors.joining(", "));
        return "SELECT make_timestamp(time)::DATE AS day, make_timestamp(time) AS time, " + names(table)
                + " FROM read_csv(" + list(paths)
                + ", auto_detect=false, header=false, delim='\t', quote='', escape='',"
                + " comment='" + COMMENT + "', null_padding=true, columns={'time': 'BIGINT', " + types
                + ", 'complete': 'VARCHAR'}) WHERE complete = " + quoted(COMPLETE);
    }

    /** Selects the rows of Parquet files, with a column {@code day} from the name of the folder. */
    public static String parquet(String columns, List<String> paths) {
        return "SELECT " + columns + " FROM read_parquet(" + list(paths)
                + ", hive_partitioning=true, hive_types={'day': DATE})";
    }

    /**
     * Computes one-minute bars of the trades among the ticks that a query selects. A trade that sets only high and low
     * ranks behind all others for open and close.
     */
    public static String barsOf(String ticks) {
        String trades = """
            SELECT *, if(%2$s, price, NULL) AS extreme, if(%4$s, quantity, 0) AS counted,
              CASE WHEN %3$s THEN %1$s WHEN %2$s THEN %1$s + 1e32::HUGEINT END AS opening,
              CASE WHEN %3$s THEN %1$s WHEN %2$s THEN -%1$s END AS closing
            FROM (%5$s) WHERE kind IS NULL AND (%2$s OR %3$s OR %4$s)
            """.formatted(
                        ORDER,
                        TickSql.without(TickFlags.NO_HIGH_LOW),
                        TickSql.without(TickFlags.NO_LAST),
                        TickSql.without(TickFlags.NO_VOLUME),
                        ticks);
        return """
            SELECT %s, arg_min(price, opening) AS open, max(extreme) AS high, min(extreme) AS low,
              arg_max(price, closing) AS close, sum(counted) AS volume, count_if(%s)::BIGINT AS trades,
              sum(if(aggressor = 'buy', counted, 0)) AS buy_volume,
              sum(if(aggressor = 'sell', counted, 0)) AS sell_volume, coalesce(sum(%s), 0) AS turnover,
              min(opening)::DECIMAL(38,0) AS opened, max(closing)::DECIMAL(38,0) AS closed
            FROM (%s) GROUP BY ALL
            """.formatted(BAR_KEY, TickSql.without(TickFlags.NO_VOLUME | TickFlags.NO_COUNT), VALUE, trades);
    }

    /** Joins the bars of different ticks in the same minute. */
    public static String joinedBars(String bars) {
        return "SELECT day, time, symbol, arg_min(open, opened) AS open, max(high) AS high, min(low) AS low,"
                + " arg_max(close, closed) AS close, sum(volume)::DECIMAL(38,9) AS volume,"
                + " sum(trades)::BIGINT AS trades, sum(buy_volume)::DECIMAL(38,9) AS buy_volume,"
                + " sum(sell_volume)::DECIMAL(38,9) AS sell_volume, sum(turnover)::DECIMAL(38,18) AS turnover,"
                + " min(opened) AS opened, max(closed) AS closed"
                + " FROM (" + bars + ") GROUP BY day, time, symbol";
    }

    /** Selects all rows of a recorded table. */
    public static String rows(HistoryTable table, HistoryFiles files) {
        List<String> parts = new ArrayList<>();
        String columns = "day, time, " + names(table);
        List<String> parquet = new ArrayList<>(files.merged());
        parquet.addAll(files.parts());
        if (!parquet.isEmpty()) {
            parts.add(parquet(columns, parquet));
        }
        if (!files.journals().isEmpty()) {
            parts.add(journals(table, files.journals(), files.hasTypes()));
        }
        if (parts.isEmpty()) {
            parts.add(empty(table, false));
        }
        return String.join(" UNION ALL ", parts);
    }

    /**
     * The view of one-minute bars. Bars are read as they are, unless several files have ticks of their minute. Text
     * files count only after the last finished day, so a query of such a day does not read them.
     *
     * @param bars the Parquet files of the bars
     * @param ticks the files of the ticks, whose text files have no bars yet
     */
    public static String barsView(HistoryFiles bars, HistoryFiles ticks) {
        String columns = "day, time, symbol, open, high, low, close, volume, trades, buy_volume, sell_volume, turnover";
        String recent = ticks.journals().isEmpty()
                ? empty(HistoryTable.TICKS, ticks.hasTypes())
                : journals(HistoryTable.TICKS, ticks.journals(), ticks.hasTypes());
        String finished = "";
        String days = "";
        if (!bars.merged().isEmpty()) {
            String last = day(bars.merged().getLast());
            finished = parquet(columns, bars.merged()) + " UNION ALL ";
            recent = "SELECT * FROM (" + recent + ") WHERE day > DATE " + quoted(last);
            // This condition removes no row, but lets DuckDB see that it can skip all the rest.
            boolean inOrder = bars.parts().stream()
                    .allMatch(part ->
                            day(part).compareTo(last) > 0 || bars.merged().contains(part));
            days = inOrder ? " WHERE day > DATE " + quoted(last) : "";
        }
        List<String> selects = new ArrayList<>();
        String divided = barsOf(recent);
        String with = "";
        if (!bars.parts().isEmpty()) {
            with = "WITH divided AS (" + parquet("time", bars.parts())
                    + " GROUP BY time HAVING min(file_index) < max(file_index)"
                    + " UNION SELECT date_trunc('minute', time) FROM (" + recent + ")) ";
            selects.add(parquet(columns, bars.parts()) + " ANTI JOIN divided USING (time)");
            divided += " UNION ALL BY NAME " + parquet("*", bars.parts()) + " SEMI JOIN divided USING (time)";
        }
        selects.add("SELECT " + columns + " FROM (" + joinedBars(divided) + ")");
        return finished + "SELECT * FROM (" + with + String.join(" UNION ALL ", selects) + ")" + days;
    }

    /** The trades that were not cancelled, with their latest terms. Both arguments select all rows of their table. */
    public static String standingTrades(String trades, String amendments) {
        return """
    SELECT t.* REPLACE (coalesce(a.price, t.price) AS price, coalesce(a.quantity, t.quantity) AS quantity,
      coalesce(a.price_ticks, t.price_ticks) AS price_ticks,
      coalesce(a.quantity_lots, t.quantity_lots) AS quantity_lots)
    FROM (%s) t LEFT JOIN (
      SELECT * FROM (%s) QUALIFY row_number() OVER (PARTITION BY match ORDER BY number DESC) = 1
    ) a ON a.match = t.match
    WHERE a.quantity_lots IS DISTINCT FROM 0
    """.formatted(trades, amendments);
    }

    /**
     * Adds the column {@code id}, which equals {@link dev.bourse.market.message.Signal#id()}, to a query of signals.
     */
    public static String withSignalIds(String signals) {
        return "SELECT *, concat_ws(':', symbol, engine, version, class, epoch_ms(time), sequence) AS id FROM ("
                + signals + ")";
    }

    /** A list of texts as an SQL literal. */
    public static String list(List<String> texts) {
        return texts.stream().map(HistorySql::quoted).collect(Collectors.joining(", ", "[", "]"));
    }

    /** A text as an SQL literal. */
    public static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** The day of a Parquet file, such as {@code 2026-12-22}. */
    public static String day(String path) {
        int slash = path.lastIndexOf('/');
        return HistoryFiles.day(path.substring(path.lastIndexOf('/', slash - 1) + 1, slash))
                .orElseThrow();
    }

    static String names(HistoryTable table) {
        return table.columns().stream().map(HistoryTable.Column::name).collect(Collectors.joining(", "));
    }

    /** Selects the columns of a table, without rows. */
    public static String empty(HistoryTable table, boolean fine) {
        return "SELECT NULL::DATE AS day, NULL::TIMESTAMP AS time, "
                + table.columns().stream()
                        .map(column -> "NULL::" + column.type(fine) + " AS " + column.name())
                        .collect(Collectors.joining(", "))
                + " WHERE false";
    }
}
