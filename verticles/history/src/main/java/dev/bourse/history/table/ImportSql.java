package dev.bourse.history.table;

import java.util.List;

/**
 * The SQL of imported ticks. It adds them to the recorded ones, and decides which rows are replaced when two sources
 * cover the same time, so that nothing counts twice.
 */
public final class ImportSql {

    /** Trades, quotes and splits often come in separate files, so each kind replaces only rows of the same kind. */
    private static final String FAMILY =
            "CASE WHEN kind IS NULL OR kind = 'cancel' THEN 'trade' WHEN kind = 'ask' THEN 'bid' ELSE kind END";

    private ImportSql() {}

    /**
     * Adds files of imported ticks to a query of the recorded ones. A feed that resends a minute hides its import.
     *
     * @param fine whether prices have 20 decimals
     */
    public static String withTicks(String recorded, List<String> files, boolean fine) {
        String columns = "day, time, " + HistorySql.names(HistoryTable.TICKS);
        if (files.isEmpty()) {
            return recorded;
        }
        String keys = "date_trunc('minute', time) AS minute, " + FAMILY + " AS family";
        String imported = "SELECT " + columns + " FROM (" + HistorySql.parquet(columns + ", " + keys, files)
                + ") ANTI JOIN (SELECT DISTINCT day, symbol, " + keys + " FROM (" + recorded
                + ")) USING (day, symbol, minute, family)";
        String select = "SELECT * REPLACE (price::"
                + new HistoryTable.Column("price", HistoryTable.Column.DECIMAL).type(fine) + " AS price) FROM (";
        return select + recorded + ") UNION ALL " + select + imported + ")";
    }

    /** The clause that reads files as they are. */
    public static String stored(List<String> files) {
        return " FROM read_parquet(" + HistorySql.list(files) + ", hive_partitioning=false)";
    }

    /**
     * Adds to the ticks of one day their {@code family}, and the first and last time of that family for their symbol.
     */
    public static String withSpans(String ticks) {
        return """
            SELECT * FROM (SELECT *, %2$s AS family FROM %1$s) JOIN (
              SELECT symbol, %2$s AS family, min(time) AS span_start, max(time) AS span_end FROM %1$s GROUP BY ALL
            ) USING (symbol, family)
            """.formatted(ticks, FAMILY);
    }

    /**
     * The ticks of earlier imports that are kept: those outside the span of the new ones. If one import ends exactly
     * when the other begins, they are parts of one recording, and both are kept. Both arguments have spans.
     */
    public static String ticksBeside(String earlier, String newer) {
        return """
            SELECT o.* FROM (%s) o LEFT JOIN (SELECT DISTINCT symbol, family, span_start, span_end FROM %s) n
              ON o.symbol = n.symbol AND o.family = n.family
            WHERE n.symbol IS NULL OR o.time NOT BETWEEN n.span_start AND n.span_end
              OR (n.span_start < n.span_end AND o.span_start < o.span_end
                AND (o.span_end = n.span_start OR o.span_start = n.span_end))
            """.formatted(earlier, newer);
    }
}
