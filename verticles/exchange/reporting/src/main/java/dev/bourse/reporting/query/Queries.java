package dev.bourse.reporting.query;

/** The SQL of the reports. docs/guides/reports.md explains the rules. Executions without an order are allocations. */
final class Queries {
    /** Takes the offset of an execution's id, the conditions and the limit. A cancelled trade keeps its price. */
    static final String TRADES = """
        SELECT e.time, e.output AS sequence, e.account, i.symbol, CASE WHEN e.buy THEN 'buy' ELSE 'sell' END AS side,
          CASE WHEN e.order_id = 0 THEN trim_scale(round(e.value * q.unit / (e.quantity * i.lot_size), 8))
            ELSE coalesce(nullif(a.price, 0), e.price) * reporting.tick_size(i.id, e.output) END::text AS price,
          (coalesce(a.quantity, e.quantity) * i.lot_size)::text AS quantity,
          (coalesce(a.value, e.value) * q.unit)::text AS value, (coalesce(a.fee, e.fee) * q.unit)::text AS fee,
          q.symbol AS asset, e.liquidity, nullif(e.order_id, 0)::text AS "orderId", e.match::text AS match,
          (SELECT true FROM reporting.short_sales WHERE order_id = e.order_id) AS "sellShort",
          CASE WHEN e.order_id <> 0 THEN e.output + %s END::text AS "executionId",
          CASE WHEN a.quantity = 0 THEN 'cancelled' WHEN a.quantity > 0 THEN 'corrected' END AS amendment, a.reason,
          (SELECT true FROM reporting.liquidations WHERE order_id = e.order_id) AS liquidation,
          (SELECT (nullif(f.amount, 0) * b.unit)::text FROM reporting.base_fees f, reporting.assets b
            WHERE f.output = coalesce(a.output, e.output) AND b.id = i.base) AS "baseFee"
        FROM (SELECT * FROM reporting.executions%s ORDER BY time DESC, output DESC LIMIT %d) e
        JOIN reporting.instruments i ON i.id = e.instrument
        JOIN reporting.assets q ON q.id = i.quote
        LEFT JOIN reporting.last_amendments a
          ON a.account = e.account AND a.match = e.match AND a.buy = e.buy AND e.order_id <> 0
        ORDER BY e.time DESC, e.output DESC\
        """;

    /** Takes the conditions and the limit. */
    static final String ORDERS = """
        SELECT o.created AS time, o.id::text AS "orderId", o.account, i.symbol,
          CASE WHEN o.buy THEN 'buy' ELSE 'sell' END AS side, o.type AS "orderType",
          nullif(o.time_in_force, '') AS "timeInForce", (nullif(o.stop_price, 0) * t.size)::text AS "stopPrice",
          (nullif(o.price, 0) * t.size)::text AS price, (o.quantity * i.lot_size)::text AS quantity,
          (o.filled * i.lot_size)::text AS "filledQuantity",
          trim_scale(round(o.value * q.unit / (nullif(o.filled, 0) * i.lot_size), 8))::text AS "averagePrice",
          CASE o.reason WHEN '' THEN 'new' WHEN 'filled' THEN 'filled' ELSE 'cancelled' END AS status,
          nullif(nullif(o.reason, ''), 'filled') AS "cancelReason",
          (SELECT true FROM reporting.short_sales WHERE order_id = o.id) AS "sellShort",
          (SELECT true FROM reporting.liquidations WHERE order_id = o.id) AS liquidation
        FROM (SELECT * FROM reporting.orders%s ORDER BY created DESC, id DESC LIMIT %d) o
        JOIN reporting.instruments i ON i.id = o.instrument
        JOIN reporting.assets q ON q.id = i.quote
        CROSS JOIN reporting.tick_size(i.id, o.changed) AS t (size)
        ORDER BY o.created DESC, o.id DESC\
        """;

    /** Takes the conditions and the limit. */
    static final String BEST_EXECUTION = """
        SELECT o.created AS time, o.id::text AS "orderId", o.account, i.symbol,
          CASE WHEN o.buy THEN 'buy' ELSE 'sell' END AS side, (o.filled * i.lot_size)::text AS quantity,
          trim_scale(round(a.average, 8))::text AS "averagePrice", a.touch::text AS touch,
          round(CASE WHEN o.buy THEN 1 ELSE -1 END * (a.average - a.touch) / a.touch * 10000, 2)::text AS "costBps"
        FROM (SELECT * FROM reporting.orders%s ORDER BY created DESC, id DESC LIMIT %d) o
        JOIN reporting.instruments i ON i.id = o.instrument
        JOIN reporting.assets q ON q.id = i.quote
        CROSS JOIN LATERAL (SELECT o.value * q.unit / (o.filled * i.lot_size) AS average,
          CASE WHEN o.buy THEN o.ask ELSE o.bid END * reporting.tick_size(i.id, o.accepted) AS touch) a
        ORDER BY o.created DESC, o.id DESC\
        """;

    /** Takes the trading date, the settlement date and the conditions. */
    static final String SETTLEMENT = """
        SELECT '%s' AS date, '%s' AS "settlementDate", l.account, a.symbol AS asset,
          (sum(l.amount) * a.unit)::text AS amount
        FROM (SELECT account, asset, amount FROM reporting.ledger%s) l
        JOIN reporting.assets a ON a.id = l.asset
        GROUP BY l.account, a.symbol, a.unit HAVING sum(l.amount) <> 0
        ORDER BY l.account, a.symbol\
        """;

    /**
     * Takes the conditions. A row without an account has the sums of a firm. Block accounts count only what they have
     * not allocated.
     */
    static final String CUSTOMERS = """
        SELECT f.firm, f.account, f.name, q.symbol AS asset,
          (coalesce(sum(e.value * r.sign - e.base_fee_value) FILTER (WHERE e.buy = (r.sign > 0)), 0) * q.unit)::text
            AS bought,
          (coalesce(sum(e.value * r.sign) FILTER (WHERE e.buy <> (r.sign > 0)), 0) * q.unit)::text AS sold,
          (sum(e.fee + e.base_fee_value) * q.unit)::text AS fees
        FROM (SELECT * FROM reporting.standing_executions%s) e
        JOIN reporting.firm_accounts f ON f.account = e.account
        JOIN reporting.instruments i ON i.id = e.instrument
        JOIN reporting.assets q ON q.id = i.quote
        CROSS JOIN LATERAL (SELECT CASE WHEN e.liquidity = 'allocated-away' THEN -1 ELSE 1 END AS sign) r
        GROUP BY f.firm, q.symbol, q.unit, ROLLUP ((f.account, f.name))
        ORDER BY f.firm, f.account NULLS FIRST, q.symbol\
        """;

    /** Takes the limit. Its parameters are start, end and name of the check. */
    static final String COMPLIANCE = """
        WITH volume AS (
          SELECT instrument, sum(quantity) / 2 AS traded FROM reporting.standing_executions
          WHERE time >= $1 AND time < $2 AND order_id <> 0 GROUP BY instrument
        ), forced AS (
          SELECT match FROM reporting.executions JOIN reporting.liquidations USING (order_id)
          WHERE time >= $1 AND time < $2 + 60000000
        ), large AS (
          SELECT 'large-order' AS name, o.created AS time, o.account, NULL::int AS counterparty, o.instrument,
            1::bigint AS orders, o.quantity::numeric AS quantity, o.quantity / v.traded AS ratio
          FROM reporting.orders o JOIN volume v ON v.instrument = o.instrument
          WHERE $3 IN ('all', 'large-order') AND o.created >= $1 AND o.created < $2 AND o.quantity >= v.traded * 0.05
            AND NOT EXISTS (SELECT FROM reporting.liquidations WHERE order_id = o.id)
        ), wash AS (
          SELECT 'wash-trade', b.time, b.account, b.counterparty, b.instrument, 2::bigint, b.quantity::numeric,
            NULL::numeric
          FROM reporting.standing_executions b
          WHERE $3 IN ('all', 'wash-trade') AND b.time >= $1 AND b.time < $2 AND b.buy
            AND b.order_id <> 0 AND b.match NOT IN (SELECT match FROM forced) AND (
            b.account = b.counterparty OR EXISTS (
              SELECT FROM reporting.standing_executions s
              WHERE s.account = b.account AND s.counterparty = b.counterparty AND s.instrument = b.instrument
                AND NOT s.buy AND s.quantity = b.quantity AND s.time >= b.time AND s.time <= b.time + 60000000
                AND s.match NOT IN (SELECT match FROM forced)
                AND s.output > b.output AND s.time >= $1 AND s.time < $2 + 60000000))
        ), layering AS (
          SELECT 'layering', min(o.created), o.account, NULL::int, o.instrument, count(*), sum(o.quantity),
            NULL::numeric
          FROM (SELECT *, created / 60000000 AS minute FROM reporting.orders) o
          WHERE $3 IN ('all', 'layering') AND o.created >= $1 AND o.created < $2 AND o.filled = 0
            AND o.reason IN ('requested', 'account') AND o.ended <= o.created + 60000000
          GROUP BY o.account, o.instrument, o.buy, o.minute
          HAVING count(*) >= 5 AND count(DISTINCT o.price) >= 3 AND EXISTS (
            SELECT FROM reporting.standing_executions e
            WHERE e.account = o.account AND e.instrument = o.instrument AND e.buy <> o.buy
              AND e.order_id <> 0 AND NOT EXISTS (SELECT FROM reporting.liquidations WHERE order_id = e.order_id)
              AND e.time >= o.minute * 60000000 AND e.time < (o.minute + 1) * 60000000)
        ), cancels AS (
          SELECT 'cancel-ratio', min(o.created), o.account, NULL::int, o.instrument, count(*), sum(o.quantity),
            count(*) FILTER (WHERE o.filled = 0 AND o.reason IN ('requested', 'account'))::numeric / count(*)
          FROM reporting.orders o
          WHERE $3 IN ('all', 'cancel-ratio') AND o.created >= $1 AND o.created < $2
          GROUP BY o.account, o.instrument
          HAVING count(*) >= 20
            AND count(*) FILTER (WHERE o.filled = 0 AND o.reason IN ('requested', 'account')) >= 0.9 * count(*)
        ), amended AS (
          SELECT 'amended-trade', b.time, b.account, s.account, b.instrument, 2::bigint, b.old_quantity::numeric,
            b.quantity::numeric / b.old_quantity
          FROM reporting.amended_trades b JOIN reporting.amended_trades s ON s.output = b.output + 1
          WHERE $3 IN ('all', 'amended-trade') AND b.time >= $1 AND b.time < $2 AND b.buy
        )
        SELECT f.name AS "check", f.time, f.account, f.counterparty, i.symbol, f.orders,
          (f.quantity * i.lot_size)::text AS quantity, round(f.ratio, 4)::text AS ratio
        FROM (SELECT * FROM large UNION ALL SELECT * FROM wash UNION ALL SELECT * FROM layering
          UNION ALL SELECT * FROM cancels UNION ALL SELECT * FROM amended) f
        JOIN reporting.instruments i ON i.id = f.instrument
        ORDER BY f.time DESC, f.name, f.account LIMIT %d\
        """;

    /** The odd lots among the transfers in {@code paid}: a fraction in shares, and the money that follows it. */
    private static final String ODD_LOTS = """
        SELECT t.time, t.output, t.id, a.instrument, t.amount AS quantity, coalesce(m.amount, 0) AS amount
        FROM paid t JOIN reporting.adjusted_instruments a ON a.action = t.id
        JOIN reporting.instruments i ON i.id = a.instrument AND i.base = t.asset
        LEFT JOIN paid m ON m.kind = 'fraction' AND m.id = t.id AND m.output > t.output
        WHERE t.kind = 'fraction'\
        """;

    /**
     * All events that change the tax lots of an account up to a time, oldest first. It goes on to the last correction,
     * which can change the lots of earlier sales. The trades of a block account are not its own.
     *
     * <p>{@code until} is the output of a row's last correction. The first rows are the balances carried over from
     * deleted days.
     */
    static final String MOVEMENTS = """
        WITH firsts AS (
          SELECT base AS asset, min(id) AS instrument FROM reporting.instruments GROUP BY base
        ), paid AS (
          SELECT * FROM reporting.transfers WHERE account = $1 AND state = 'paid'
        ), corrections AS (
          SELECT corrects AS id, max(output) AS until, max(time) AS time FROM paid WHERE corrects <> 0 GROUP BY 1
        ), amendments AS (
          SELECT match, max(output) AS until, max(time) AS time FROM reporting.amended_trades
          WHERE account = $1 GROUP BY match
        ), odd_lots AS (%s
        ), income AS (
          SELECT t.time, t.output, t.kind, t.id, t.amount, a.instrument
          FROM paid t JOIN reporting.adjusted_instruments a ON a.action = t.id WHERE t.kind IN ('dividend', 'fraction')
            AND NOT EXISTS (SELECT FROM odd_lots o WHERE o.id = t.id AND o.output <= t.output)
        ), trader AS (
          SELECT WHERE NOT EXISTS (SELECT FROM reporting.firm_accounts WHERE account = $1 AND block)
        ), deleted AS (
          SELECT asset, sum(amount)::bigint AS amount FROM (
            SELECT asset, amount FROM reporting.carried WHERE account = $1
            UNION ALL
            SELECT asset, -amount FROM reporting.ledger
            WHERE account = $1 AND time < (SELECT carried_until FROM reporting.position)
          ) entries GROUP BY asset HAVING sum(amount) <> 0
        )
        SELECT * FROM (
          SELECT 0::bigint AS time, 0::bigint AS output, f.instrument, 'start' AS kind, 0::bigint AS id,
            d.amount AS quantity, 0::bigint AS amount, 0::bigint AS old_quantity, 0::bigint AS old_amount,
            0::bigint AS corrects, 0::bigint AS until
          FROM deleted d JOIN firsts f USING (asset), trader
          UNION ALL
          SELECT e.time, e.output, e.instrument, CASE WHEN e.buy THEN 'buy' ELSE 'sell' END,
            CASE WHEN e.order_id = 0 THEN 0 ELSE e.match END, e.quantity * i.lot_base_units - coalesce(f.amount, 0),
            CASE WHEN e.buy THEN e.value + e.fee ELSE e.value - e.fee END, 0, 0, 0, coalesce(a.until, 0)
          FROM reporting.executions e JOIN reporting.instruments i ON i.id = e.instrument
          LEFT JOIN reporting.base_fees f ON f.output = e.output
          LEFT JOIN amendments a ON a.match = e.match AND e.order_id <> 0
          WHERE e.account = $1 AND EXISTS (SELECT FROM trader)
          UNION ALL
          SELECT a.time, a.output, a.instrument, CASE WHEN a.buy THEN 'amended-buy' ELSE 'amended-sell' END, a.match,
            a.quantity * i.lot_base_units - coalesce(f.amount, 0),
            CASE WHEN a.buy THEN a.value + a.fee ELSE a.value - a.fee END,
            a.old_quantity * i.lot_base_units - coalesce(f.old_amount, 0),
            CASE WHEN a.buy THEN a.old_value + a.old_fee ELSE a.old_value - a.old_fee END, 0, 0
          FROM reporting.amended_trades a JOIN reporting.instruments i ON i.id = a.instrument
          LEFT JOIN reporting.base_fees f ON f.output = a.output
          WHERE a.account = $1 AND EXISTS (SELECT FROM trader)
          UNION ALL
          SELECT t.time, t.output, f.instrument, 'transfer', t.id, t.amount, coalesce(d.cost, 0), 0, 0, t.corrects,
            coalesce(c.until, 0)
          FROM paid t JOIN firsts f USING (asset) LEFT JOIN corrections c USING (id)
          LEFT JOIN reporting.deposit_costs d ON d.output = t.output
          WHERE t.kind NOT IN ('split', 'fraction', 'dividend', 'trade-cancelled', 'trade-corrected')
          UNION ALL
          SELECT time, output, instrument, kind, id, 0, amount, 0, 0, 0, 0 FROM income WHERE kind = 'dividend'
          UNION ALL
          SELECT time, output, instrument, 'odd-lot', id, quantity, amount, 0, 0, 0, 0 FROM odd_lots
          UNION ALL
          SELECT a.time, a.output, a.instrument, 'split', a.action, a.new_shares, coalesce(f.amount, 0),
            a.old_shares, 0, 0, 0
          FROM reporting.adjusted_instruments a LEFT JOIN income f ON f.id = a.action
          WHERE a.new_shares <> a.old_shares
        ) movements
        WHERE time < greatest($2::bigint, (SELECT max(time) + 1 FROM corrections),
          (SELECT max(time) + 1 FROM amendments))
        ORDER BY time, output\
        """.formatted(ODD_LOTS);

    /**
     * The events that changed the equity of account $1 up to the time $2, in decimals. A trade has its latest terms.
     * Transferred shares have the price of the last trade since the last split, or else of the next one. The correction
     * of a transfer counts at the time of that transfer, unless a split lies between them.
     */
    static final String JOURNAL = """
        WITH RECURSIVE units AS (
          SELECT i.id, i.base, i.quote, i.lot_size, i.lot_base_units, b.unit AS share, q.unit AS money
          FROM reporting.instruments i JOIN reporting.assets q ON q.id = i.quote
          JOIN reporting.assets b ON b.id = i.base
        ), paid AS (
          SELECT * FROM reporting.transfers WHERE account = $1 AND state = 'paid'
        ), deleted AS (
          SELECT asset, sum(amount) AS amount FROM (
            SELECT asset, amount FROM reporting.carried WHERE account = $1
            UNION ALL
            SELECT asset, -amount FROM reporting.ledger
            WHERE account = $1 AND time < (SELECT carried_until FROM reporting.position)
          ) entries GROUP BY asset
        ), transferred AS (
          SELECT * FROM paid WHERE kind NOT IN ('split', 'fraction', 'dividend', 'trade-cancelled', 'trade-corrected')
        ), dated AS (
          SELECT id, time, output, asset, amount FROM transferred t
          WHERE NOT EXISTS (SELECT FROM transferred first WHERE t.corrects <> 0 AND first.id = t.corrects)
          UNION ALL
          SELECT t.id, CASE WHEN split THEN t.time ELSE d.time END, CASE WHEN split THEN t.output ELSE d.output END,
            t.asset, t.amount
          FROM transferred t JOIN dated d ON t.corrects <> 0 AND d.id = t.corrects, LATERAL (SELECT EXISTS (
            SELECT FROM reporting.adjusted_instruments a JOIN units u ON u.id = a.instrument
            WHERE u.base = t.asset AND a.new_shares <> a.old_shares AND a.output BETWEEN d.output AND t.output
          ) AS split) since
        ), moved AS (
          SELECT m.time, m.output, m.asset, a.symbol, m.amount * a.unit AS amount,
            CASE WHEN NOT EXISTS (SELECT FROM units WHERE quote = a.id)
              THEN (SELECT min(id) FROM units WHERE base = a.id) END AS instrument
          FROM (
            SELECT time, output, asset, sum(amount) AS amount FROM dated GROUP BY time, output, asset
            UNION ALL
            SELECT coalesce(least((SELECT min(time) FROM paid),
              (SELECT min(time) FROM reporting.executions WHERE account = $1)), $2), 0, asset, amount
            FROM deleted
          ) m JOIN reporting.assets a ON a.id = m.asset WHERE m.amount <> 0
        ), odd_lots AS (%s
        ), income AS (
          SELECT t.time, t.output, t.kind, t.id, t.amount * q.unit AS amount, a.instrument
          FROM paid t JOIN reporting.assets q ON q.id = t.asset
          JOIN reporting.adjusted_instruments a ON a.action = t.id WHERE t.kind IN ('dividend', 'fraction')
            AND NOT EXISTS (SELECT FROM odd_lots o WHERE o.id = t.id AND o.output <= t.output)
        )
        SELECT time, kind, instrument, asset, quantity::text, amount::text, other::text FROM (
          SELECT e.time, e.output, 'trade' AS kind, e.instrument, '' AS asset,
            CASE WHEN e.buy THEN 1 ELSE -1 END * e.quantity * u.lot_size - e.base_fee * u.share AS quantity,
            (e.value - e.base_fee_value) * u.money AS amount, (e.fee + e.base_fee_value) * u.money AS other
          FROM reporting.standing_executions e JOIN units u ON u.id = e.instrument
          WHERE e.account = $1 AND e.base_fee < e.quantity * u.lot_base_units
          UNION ALL
          SELECT time, output, 'money', 0, symbol, 0, amount, 0 FROM moved WHERE instrument IS NULL
          UNION ALL
          SELECT m.time, m.output, 'shares', m.instrument, '', m.amount, coalesce(
            (SELECT e.price * reporting.tick_size(e.instrument, e.output) FROM reporting.executions e
              WHERE e.instrument = m.instrument AND e.time <= m.time AND e.order_id <> 0 AND e.time >= (
                SELECT coalesce(max(a.time), 0) FROM reporting.adjusted_instruments a
                JOIN units u ON u.id = a.instrument
                WHERE u.base = m.asset AND a.new_shares <> a.old_shares AND a.output < m.output)
              ORDER BY e.time DESC, e.output DESC LIMIT 1),
            (SELECT e.price * reporting.tick_size(e.instrument, e.output) FROM reporting.executions e
              WHERE e.instrument = m.instrument AND e.time > m.time AND e.order_id <> 0
              ORDER BY e.time, e.output LIMIT 1), 0), 0
          FROM moved m WHERE m.instrument IS NOT NULL
          UNION ALL
          SELECT time, output, kind, instrument, '', 0, amount, 0 FROM income WHERE kind = 'dividend'
          UNION ALL
          SELECT o.time, o.output, 'trade', o.instrument, '', o.quantity * u.share, abs(o.amount) * u.money, 0
          FROM odd_lots o JOIN units u ON u.id = o.instrument
          UNION ALL
          SELECT a.time, a.output, 'split', a.instrument, '', a.new_shares, coalesce(f.amount, 0), a.old_shares
          FROM reporting.adjusted_instruments a LEFT JOIN income f ON f.id = a.action
          WHERE a.new_shares <> a.old_shares
        ) movements
        WHERE time <= $2::bigint ORDER BY time, output\
        """.formatted(ODD_LOTS);

    /** For each instrument in $1, the last trade that was not amended, up to the time at the same index in $2. */
    static final String PRICES = """
        SELECT last.time, (last.price * reporting.tick_size(wanted.instrument, last.output))::text AS price
        FROM unnest($1::int[], $2::bigint[]) WITH ORDINALITY AS wanted (instrument, time, place)
        LEFT JOIN LATERAL (
          SELECT e.time, e.output, e.price FROM reporting.executions e
          WHERE e.instrument = wanted.instrument AND e.time <= wanted.time AND e.order_id <> 0 AND NOT EXISTS (
            SELECT FROM reporting.amended_trades a WHERE a.account = e.account AND a.match = e.match)
          ORDER BY e.time DESC, e.output DESC LIMIT 1
        ) last ON true
        ORDER BY wanted.place\
        """;

    /** Finds an instrument by its current symbol, or else by a former one. */
    static final String INSTRUMENT = """
        SELECT id FROM reporting.instruments
        WHERE symbol = $1 OR id = (SELECT instrument FROM reporting.former_symbols WHERE symbol = $1)
        ORDER BY symbol = $1 DESC\
        """;

    /** The symbols and units of all instruments. */
    static final String UNITS = """
        SELECT i.id, i.symbol, q.symbol, b.unit::text, q.unit::text, b.id, q.id, b.symbol
        FROM reporting.instruments i
        JOIN reporting.assets b ON b.id = i.base
        JOIN reporting.assets q ON q.id = i.quote\
        """;

    /**
     * Compares the balances at an output. Its parameters are accounts, assets and amounts according to the exchange,
     * the number of the output, and whether to list equal balances, too.
     */
    static final String RECONCILIATION = """
        WITH exchange AS (
          SELECT * FROM unnest($1::int[], $2::int[], $3::bigint[]) AS s (account, asset, amount)
        ), entries AS (
          SELECT account, asset, sum(amount) AS total, coalesce(sum(amount) FILTER (WHERE output > $4), 0) AS later,
            sum(amount) FILTER (WHERE kind = 'opening' AND output <= $4) AS opening
          FROM reporting.ledger WHERE time >= (SELECT carried_until FROM reporting.position)
          GROUP BY account, asset
        ), compared AS (
          SELECT account, asset, coalesce(x.amount, 0) AS exchange,
            coalesce(c.amount, 0) + coalesce(l.total, 0) - coalesce(l.later, 0) - coalesce(l.opening, 0) AS ledger,
            coalesce(b.amount, 0) - coalesce(l.later, 0) AS reports
          FROM exchange x
          FULL JOIN reporting.balances b USING (account, asset)
          FULL JOIN entries l USING (account, asset)
          FULL JOIN reporting.carried c USING (account, asset)
        )
        SELECT c.account, a.symbol AS asset, (c.exchange * a.unit)::text AS exchange,
          (c.ledger * a.unit)::text AS ledger, (c.reports * a.unit)::text AS reports,
          ((greatest(c.exchange, c.ledger, c.reports) - least(c.exchange, c.ledger, c.reports)) * a.unit)::text
            AS difference
        FROM compared c JOIN reporting.assets a ON a.id = c.asset
        WHERE $5 OR c.exchange <> c.ledger OR c.exchange <> c.reports
        ORDER BY c.account, a.symbol LIMIT %d\
        """;

    static final String MISSING_OUTPUTS =
            "SELECT coalesce(sum(last_output - first_output + 1), 0)::bigint FROM reporting.gaps";

    private Queries() {}
}
