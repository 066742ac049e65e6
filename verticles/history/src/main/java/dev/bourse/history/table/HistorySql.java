package dev.bourse.history.table;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The SQL that reads the files of the history. Paths are quoted, so they may have any characters. */
public final class HistorySql {
    /** Begins a line of a text file that is not a row. */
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
    private static final String VALUE = "try((price::DECIMAL(28,9) * quantity::DECIMAL(28,9))::DECIMAL(33,18))";

    private static final String BAR_KEY = "day, date_trunc('minute', time) AS time, symbol";

    private HistorySql() {}

    /** Selects the rows of text files, with a column {@code day}. */
    public static String journals(HistoryTable table, List<String> paths) {
        String types = table.columns().stream()
                .map(column -> quoted(column.name()) + ": " + quoted(column.type()))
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

    /** Computes one-minute bars of the ticks that a query selects. */
    public static String barsOf(String ticks) {
        return "SELECT " + BAR_KEY + ", arg_min(price, " + ORDER + ") AS open, max(price) AS high, min(price) AS low,"
                + " arg_max(price, " + ORDER + ") AS close, sum(quantity) AS volume, count(*) AS trades,"
                + " sum(if(aggressor = 'buy', quantity, 0)) AS buy_volume,"
                + " sum(if(aggressor = 'sell', quantity, 0)) AS sell_volume,"
                + " coalesce(sum(" + VALUE + "), 0) AS turnover,"
                + " min(" + ORDER + ")::DECIMAL(38,0) AS opened, max(" + ORDER + ")::DECIMAL(38,0) AS closed"
                + " FROM (" + ticks + ") GROUP BY ALL";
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

    /** The view of a recorded table. */
    public static String view(HistoryTable table, HistoryFiles files) {
        List<String> parts = new ArrayList<>();
        String columns = "day, time, " + names(table);
        List<String> parquet = new ArrayList<>(files.merged());
        parquet.addAll(files.parts());
        if (!parquet.isEmpty()) {
            parts.add(parquet(columns, parquet));
        }
        if (!files.journals().isEmpty()) {
            parts.add(journals(table, files.journals()));
        }
        if (parts.isEmpty()) {
            parts.add(empty(table));
        }
        return "CREATE VIEW " + table.word() + " AS " + String.join(" UNION ALL ", parts);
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
        String recent =
                ticks.journals().isEmpty() ? empty(HistoryTable.TICKS) : journals(HistoryTable.TICKS, ticks.journals());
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
        return "CREATE VIEW " + BARS + " AS " + finished + "SELECT * FROM (" + with
                + String.join(" UNION ALL ", selects) + ")" + days;
    }

    /** A list of texts as an SQL literal. */
    public static String list(List<String> texts) {
        return texts.stream().map(HistorySql::quoted).collect(Collectors.joining(", ", "[", "]"));
    }

    /** A text as an SQL literal. */
    public static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private static String day(String path) {
        int slash = path.lastIndexOf('/');
        return HistoryFiles.day(path.substring(path.lastIndexOf('/', slash - 1) + 1, slash))
                .orElseThrow();
    }

    private static String names(HistoryTable table) {
        return table.columns().stream().map(HistoryTable.Column::name).collect(Collectors.joining(", "));
    }

    private static String empty(HistoryTable table) {
        return "SELECT NULL::DATE AS day, NULL::TIMESTAMP AS time, "
                + table.columns().stream()
                        .map(column -> "NULL::" + column.type() + " AS " + column.name())
                        .collect(Collectors.joining(", "))
                + " WHERE false";
    }
}
