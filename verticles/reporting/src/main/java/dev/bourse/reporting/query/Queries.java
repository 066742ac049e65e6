package dev.bourse.reporting.query;

/** The SQL of the reports. docs/guides/reports.md explains the rules. Executions without an order are allocations. */
final class Queries {
    /** Takes the conditions and the limit. */
    static final String TRADES = """
        SELECT e.time, e.output AS sequence, e.account, i.symbol, CASE WHEN e.buy THEN 'buy' ELSE 'sell' END AS side,
          CASE WHEN e.order_id = 0 THEN trim_scale(round(e.value * q.unit / (e.quantity * i.lot_size), 8))
            ELSE e.price * i.tick_size END::text AS price, (e.quantity * i.lot_size)::text AS quantity,
          (e.value * q.unit)::text AS value, (e.fee * q.unit)::text AS fee, q.symbol AS asset, e.liquidity,
          nullif(e.order_id, 0)::text AS "orderId", e.match::text AS match
        FROM (SELECT * FROM reporting.executions%s ORDER BY time DESC, output DESC LIMIT %d) e
        JOIN reporting.instruments i ON i.id = e.instrument
        JOIN reporting.assets q ON q.id = i.quote
        ORDER BY e.time DESC, e.output DESC\
        """;

    /** Takes the conditions and the limit. */
    static final String ORDERS = """
        SELECT o.created AS time, o.id::text AS "orderId", o.account, i.symbol,
          CASE WHEN o.buy THEN 'buy' ELSE 'sell' END AS side, o.type AS "orderType",
          nullif(o.time_in_force, '') AS "timeInForce", (nullif(o.stop_price, 0) * i.tick_size)::text AS "stopPrice",
          (nullif(o.price, 0) * i.tick_size)::text AS price, (o.quantity * i.lot_size)::text AS quantity,
          (o.filled * i.lot_size)::text AS "filledQuantity",
          trim_scale(round(o.value * q.unit / (nullif(o.filled, 0) * i.lot_size), 8))::text AS "averagePrice",
          CASE o.reason WHEN '' THEN 'new' WHEN 'filled' THEN 'filled' ELSE 'cancelled' END AS status,
          nullif(nullif(o.reason, ''), 'filled') AS "cancelReason"
        FROM (SELECT * FROM reporting.orders%s ORDER BY created DESC, id DESC LIMIT %d) o
        JOIN reporting.instruments i ON i.id = o.instrument
        JOIN reporting.assets q ON q.id = i.quote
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
          CASE WHEN o.buy THEN o.ask ELSE o.bid END * i.tick_size AS touch) a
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

    /** Takes the conditions. A row without an account has the sums of a firm. Block accounts count what is left. */
    static final String CUSTOMERS = """
        SELECT f.firm, f.account, f.name, q.symbol AS asset,
          (coalesce(sum(e.value * r.sign) FILTER (WHERE e.buy = (r.sign > 0)), 0) * q.unit)::text AS bought,
          (coalesce(sum(e.value * r.sign) FILTER (WHERE e.buy <> (r.sign > 0)), 0) * q.unit)::text AS sold,
          (sum(e.fee) * q.unit)::text AS fees
        FROM (SELECT * FROM reporting.executions%s) e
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
          SELECT instrument, sum(quantity) / 2 AS traded FROM reporting.executions
          WHERE time >= $1 AND time < $2 AND order_id <> 0 GROUP BY instrument
        ), large AS (
          SELECT 'large-order' AS name, o.created AS time, o.account, NULL::int AS counterparty, o.instrument,
            1::bigint AS orders, o.quantity::numeric AS quantity, o.quantity / v.traded AS ratio
          FROM reporting.orders o JOIN volume v ON v.instrument = o.instrument
          WHERE $3 IN ('all', 'large-order') AND o.created >= $1 AND o.created < $2 AND o.quantity >= v.traded * 0.05
        ), wash AS (
          SELECT 'wash-trade', b.time, b.account, b.counterparty, b.instrument, 2::bigint, b.quantity::numeric,
            NULL::numeric
          FROM reporting.executions b
          WHERE $3 IN ('all', 'wash-trade') AND b.time >= $1 AND b.time < $2 AND b.buy
            AND b.order_id <> 0 AND (
            b.account = b.counterparty OR EXISTS (
              SELECT FROM reporting.executions s
              WHERE s.account = b.account AND s.counterparty = b.counterparty AND s.instrument = b.instrument
                AND NOT s.buy AND s.quantity = b.quantity AND s.time >= b.time AND s.time <= b.time + 60000000
                AND s.output > b.output AND s.time >= $1 AND s.time < $2 + 60000000))
        ), layering AS (
          SELECT 'layering', min(o.created), o.account, NULL::int, o.instrument, count(*), sum(o.quantity),
            NULL::numeric
          FROM (SELECT *, created / 60000000 AS minute FROM reporting.orders) o
          WHERE $3 IN ('all', 'layering') AND o.created >= $1 AND o.created < $2 AND o.filled = 0
            AND o.reason IN ('requested', 'account') AND o.ended <= o.created + 60000000
          GROUP BY o.account, o.instrument, o.buy, o.minute
          HAVING count(*) >= 5 AND count(DISTINCT o.price) >= 3 AND EXISTS (
            SELECT FROM reporting.executions e
            WHERE e.account = o.account AND e.instrument = o.instrument AND e.buy <> o.buy
              AND e.order_id <> 0
              AND e.time >= o.minute * 60000000 AND e.time < (o.minute + 1) * 60000000)
        ), cancels AS (
          SELECT 'cancel-ratio', min(o.created), o.account, NULL::int, o.instrument, count(*), sum(o.quantity),
            count(*) FILTER (WHERE o.filled = 0 AND o.reason IN ('requested', 'account'))::numeric / count(*)
          FROM reporting.orders o
          WHERE $3 IN ('all', 'cancel-ratio') AND o.created >= $1 AND o.created < $2
          GROUP BY o.account, o.instrument
          HAVING count(*) >= 20
            AND count(*) FILTER (WHERE o.filled = 0 AND o.reason IN ('requested', 'account')) >= 0.9 * count(*)
        )
        SELECT f.name AS "check", f.time, f.account, f.counterparty, i.symbol, f.orders,
          (f.quantity * i.lot_size)::text AS quantity, round(f.ratio, 4)::text AS ratio
        FROM (SELECT * FROM large UNION ALL SELECT * FROM wash UNION ALL SELECT * FROM layering
          UNION ALL SELECT * FROM cancels) f
        JOIN reporting.instruments i ON i.id = f.instrument
        ORDER BY f.time DESC, f.name, f.account LIMIT %d\
        """;

    /**
     * The purchases, sales and transfers of an account until a time, oldest first. The trades of a block account are
     * not its own.
     */
    static final String MOVEMENTS = """
        SELECT e.time, e.output, e.instrument, CASE WHEN e.buy THEN 'buy' ELSE 'sell' END AS kind,
          e.quantity * i.lot_base_units AS quantity, CASE WHEN e.buy THEN e.value + e.fee ELSE e.value - e.fee END
        FROM reporting.executions e JOIN reporting.instruments i ON i.id = e.instrument
        WHERE e.account = $1 AND e.time < $2
          AND NOT EXISTS (SELECT FROM reporting.firm_accounts WHERE account = $1 AND block)
        UNION ALL
        SELECT t.time, t.output, i.id, CASE WHEN t.amount > 0 THEN 'buy' ELSE 'withdraw' END, abs(t.amount), 0
        FROM reporting.transfers t JOIN reporting.instruments i ON i.base = t.asset
        WHERE t.account = $1 AND t.time < $2 AND t.state = 'paid'
        ORDER BY time, output\
        """;

    /** The symbols and units of all instruments. */
    static final String UNITS = """
        SELECT i.id, i.symbol, q.symbol, b.unit::text, q.unit::text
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
