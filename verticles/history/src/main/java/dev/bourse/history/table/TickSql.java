package dev.bourse.history.table;

import dev.bourse.market.bar.BarRecord;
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
    public static final Map<String, UnaryOperator<String>> VIEWS =
            Map.of(RAW, UnaryOperator.identity(), "ticks", TickSql::trades, "quotes", TickSql::quotes);

    /** A number that sorts the ticks of an instrument by time, then by arrival. */
    private static final String ORDER = "(epoch_us(time)::HUGEINT * 1000000000000 + sequence)";

    /** The value of a tick. From 10^15 on it is null, so that no sum can stop the conversion by an overflow. */
    private static final String VALUE = "coalesce(try((price * counted)::DECIMAL(33,18)),"
            + " try((price::DECIMAL(28,9) * counted)::DECIMAL(33,18)))";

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

    /** The splits that exist only as ticks. One that was sent twice counts once. */
    public static String splits(String ticks) {
        return """
            SELECT DISTINCT day, time, symbol, price::BIGINT AS new_shares, quantity::BIGINT AS old_shares
            FROM (%s) WHERE kind = 'split' AND price > 0 AND quantity > 0 AND %s
            """.formatted(ticks, without(TickFlags.RECORD));
    }

    /** The symbols and minutes of some ticks. */
    public static String minutes(String ticks) {
        return "SELECT symbol, date_trunc('minute', time) AS minute, bool_or(kind IS NULL OR kind ="
                + " 'cancel') AS traded FROM ("
                + ticks + ") GROUP BY ALL";
    }

    /**
     * Computes the bars of some {@link #minutes} from all ticks, with the flags of a {@link BarRecord}. A minute
     * without remaining trades gets a tombstone, and a symbol without trades gets bars of its mids. A trade that sets
     * only high and low ranks behind all others for open and close.
     */
    public static String bars(String ticks, String minutes) {
        return """
        WITH minutes AS MATERIALIZED (%1$s),
        touched AS NOT MATERIALIZED (
          FROM (SELECT *, date_trunc('minute', time) AS minute FROM (%2$s)) SEMI JOIN minutes USING (symbol, minute)),
        priced AS (%3$s UNION ALL BY NAME
          SELECT time, date_trunc('minute', time) AS minute, symbol, sequence, cast_to_type(mid, bid) AS price,
            0 AS quantity, %4$s AS flags, true AS is_mid FROM (%5$s) WHERE mid IS NOT NULL),
        cuts AS (SELECT symbol, minute, list(struct_pack(place := %6$s, t := epoch_ms(time)) ORDER BY time) AS splits
          FROM touched WHERE kind = 'split' GROUP BY ALL),
        parts AS (%7$s)
        SELECT minute AS time, symbol, coalesce(min(first), min(latest), epoch_ms(minute)) AS first,
          coalesce(max(last), max(latest), epoch_ms(minute)) AS last,
          coalesce(bit_and(flags), %8$s) | if(grouping(part) = 0, %9$s, 0) AS flags,
          arg_min(open, opened) AS open, max(high) AS high, min(low) AS low, arg_max(close, closed) AS close,
          arg_max(price, latest) AS price, sum(volume) AS volume, sum(buy_volume) AS buy_volume,
          sum(sell_volume) AS sell_volume, coalesce(sum(turnover), 0) AS turnover, sum(trades)::BIGINT AS trades,
          bit_or(any_flags) AS any_flags, max(seconds) AS seconds
        FROM (FROM minutes WHERE traded) FULL JOIN parts USING (symbol, minute)
        GROUP BY GROUPING SETS ((symbol, minute), (symbol, minute, part))
        QUALIFY grouping(part) = 1 OR count(*) OVER (PARTITION BY symbol, minute) > 2
        """.formatted(
                        minutes,
                        ticks,
                        standing("FROM touched"),
                        TickFlags.NO_VOLUME,
                        quotes("FROM touched ANTI JOIN (FROM minutes WHERE traded) USING (symbol) WHERE "
                                + without(TickFlags.NO_LAST)),
                        ORDER,
                        parts(),
                        BarRecord.DELETED,
                        BarRecord.PARTIAL);
    }

    /**
     * Aggregates each {@linkplain BarRecord#PARTIAL part} of a minute. One before a split ends before the split's
     * millisecond.
     */
    private static String parts() {
        return """
        SELECT symbol, minute, (coalesce(len(later), 0) << 32) + (coalesce(flags, 0) & %5$s) AS part,
          arg_min(price, opening) AS open, max(extreme) AS high, min(extreme) AS low, arg_max(price, closing) AS close,
          arg_max(price, place) AS price, sum(counted) AS volume, count_if(%6$s) AS trades,
          sum(if(aggressor = 'buy', counted, 0)) AS buy_volume, sum(if(aggressor = 'sell', counted, 0)) AS sell_volume,
          sum(%7$s) AS turnover, min(opening) AS opened, max(closing) AS closed,
          min(if(%3$s, millis, NULL)) AS first, max(if(%3$s, millis, NULL)) AS last, max(millis) AS latest,
          bit_and((coalesce(flags, 0) & %8$s) | if(is_mid, %9$s, 0)) AS flags, bit_or(flags) AS any_flags,
          max(if(%4$s, NULL, quantity)) AS seconds
        FROM (
          SELECT *, %1$s AS place, list_filter(splits, lambda cut: cut.place > %1$s) AS later,
            least(epoch_ms(time), later[1].t - 1) AS millis, if(%2$s, price, NULL) AS extreme,
            if(%4$s, quantity, 0) AS counted, CASE WHEN %3$s THEN place WHEN %2$s THEN -place END AS closing,
            CASE WHEN %3$s THEN place WHEN %2$s THEN place + 1e32::HUGEINT END AS opening
          FROM priced LEFT JOIN cuts USING (symbol, minute) WHERE price IS NOT NULL AND (%2$s OR %3$s OR %4$s))
        GROUP BY 1, 2, 3
        """.formatted(
                        ORDER,
                        without(TickFlags.NO_HIGH_LOW),
                        without(TickFlags.NO_LAST),
                        without(TickFlags.NO_VOLUME),
                        TickFlags.REGULAR_HOURS | TickFlags.FORM_T,
                        without(TickFlags.NO_VOLUME | TickFlags.NO_COUNT),
                        VALUE,
                        BarRecord.CONDITIONS,
                        BarRecord.MIDS);
    }

    /** The condition that a tick has none of these flags. */
    static String without(int flags) {
        return "(coalesce(flags, 0) & " + flags + " = 0)";
    }
}
