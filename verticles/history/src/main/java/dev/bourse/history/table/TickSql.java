package dev.bourse.history.table;

import dev.bourse.market.message.TickFlags;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The SQL that separates the recorded ticks by their {@code kind}: null for a trade, else {@code bid}, {@code ask},
 * {@code cancel} or {@code split}. Each method takes a query that selects recorded ticks.
 */
public final class TickSql {
    /** Name of the view of all recorded ticks. */
    public static final String RAW = "raw_ticks";

    /** The queries of the views of ticks, by their names. */
    public static final Map<String, UnaryOperator<String>> VIEWS = Map.of(
            RAW,
            UnaryOperator.identity(),
            "ticks",
            TickSql::trades,
            "quotes",
            TickSql::quotes,
            "splits",
            TickSql::splits);

    private TickSql() {}

    /** The trades that were not cancelled. Of equal trades, a cancel removes the newest one before it. */
    public static String standing(String ticks) {
        return """
            SELECT * FROM (%1$s) ANTI JOIN (
              SELECT day, time, symbol, sequence FROM (%1$s) JOIN (
                SELECT day, time, symbol, price, quantity, count(*) AS cancels, max(sequence) AS newest
                FROM (%1$s) WHERE kind = 'cancel' GROUP BY ALL
              ) USING (day, time, symbol, price, quantity)
              WHERE kind IS NULL AND sequence < newest
              QUALIFY cancels >= row_number() OVER (
                PARTITION BY day, time, symbol, price, quantity ORDER BY sequence DESC)
            ) USING (day, time, symbol, sequence)
            WHERE kind IS NULL
            """.formatted(ticks);
    }

    /** The prices of a feed's bars are not trades. They appear only in the bars. */
    private static String trades(String ticks) {
        return """
            SELECT day, time, symbol, sequence, price, quantity, aggressor,
              %s AS sets_high_low, %s AS sets_last, %s AS counts_volume
            FROM (%s) WHERE %s
            """.formatted(
                        without(TickFlags.NO_HIGH_LOW),
                        without(TickFlags.NO_LAST),
                        without(TickFlags.NO_VOLUME),
                        standing(ticks),
                        without(TickFlags.BAR_PART | TickFlags.BAR_CLOSE));
    }

    /** Both sides after each change. A side is a struct, so that an empty one replaces the one before. */
    private static String quotes(String ticks) {
        return """
            SELECT day, time, symbol, sequence, b.price AS bid, b.quantity AS bid_quantity,
              a.price AS ask, a.quantity AS ask_quantity, (bid + ask) * 0.5 AS mid, ask - bid AS spread
            FROM (
              SELECT *, last_value(if(kind = 'bid', struct_pack(price, quantity), NULL) IGNORE NULLS) OVER so_far AS b,
                last_value(if(kind = 'ask', struct_pack(price, quantity), NULL) IGNORE NULLS) OVER so_far AS a
              FROM (%s) WHERE kind IN ('bid', 'ask')
              WINDOW so_far AS (PARTITION BY day, symbol ORDER BY time, sequence)
            ) WHERE %s
            """.formatted(ticks, without(TickFlags.ASK_FOLLOWS));
    }

    /** A split that was sent twice counts once. */
    private static String splits(String ticks) {
        return """
            SELECT DISTINCT day, time, symbol, price::BIGINT AS new_shares, quantity::BIGINT AS old_shares
            FROM (%s) WHERE kind = 'split' AND price > 0 AND quantity > 0
            """.formatted(ticks);
    }

    /** A symbol's mids as trades without volume, from the view of quotes. */
    public static String mids(String symbol) {
        return "SELECT day, time, symbol, sequence, mid AS price, 0 AS quantity, '' AS aggressor, NULL AS kind, "
                + TickFlags.NO_VOLUME + " AS flags FROM quotes WHERE mid IS NOT NULL AND symbol = "
                + HistorySql.quoted(symbol);
    }

    /**
     * The bars with all cancels applied. The view of bars does not reflect cancels that are still only in text files.
     *
     * @param where a clause that selects the ticks of one symbol
     */
    public static String barsAfterCancels(String where) {
        String minutes = "(SELECT date_trunc('minute', time) FROM " + RAW + where + " AND kind = 'cancel')";
        return "WITH affected AS MATERIALIZED (FROM " + RAW + where + " AND date_trunc('minute', time) IN " + minutes
                + ") FROM bars WHERE time NOT IN " + minutes + " UNION ALL BY NAME "
                + HistorySql.barsOf(standing("FROM affected"));
    }

    /** The condition that a tick has none of these flags. */
    static String without(int flags) {
        return "(coalesce(flags, 0) & " + flags + " = 0)";
    }
}
