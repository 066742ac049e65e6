package dev.bourse.reporting.storage;

/**
 * The SQL of the writer. Each statement takes one array for each column, so that any number of rows is one call.
 * {@code unnest} stands after SELECT, because after FROM it would first copy each array into a table.
 */
final class Statements {
    /** Moves the position, unless another writer has moved it. */
    static final String MOVE_POSITION =
            "UPDATE reporting.position SET output = ?, time = ?, checksum = ?, timelines = ? WHERE output = ?";

    static final String ADD_GAP = "INSERT INTO reporting.gaps VALUES (?, ?, ?)";

    static final String ADD_ASSETS = """
        INSERT INTO reporting.assets
        SELECT id, symbol, ('1e-' || decimals)::numeric
        FROM unnest(?::int[], ?::text[], ?::int[]) AS r (id, symbol, decimals)
        ON CONFLICT (id) DO NOTHING\
        """;

    static final String ADD_INSTRUMENTS = """
        INSERT INTO reporting.instruments
        SELECT r.id, r.symbol, r.base, r.quote, r.lot, trim_scale(r.lot * b.unit),
          trim_scale(r.tick * q.unit / (r.lot * b.unit * r.divisor)), r.divisor
        FROM unnest(?::int[], ?::text[], ?::int[], ?::int[], ?::bigint[], ?::bigint[], ?::int[])
          AS r (id, symbol, base, quote, lot, tick, divisor)
        JOIN reporting.assets b ON b.id = r.base
        JOIN reporting.assets q ON q.id = r.quote
        ON CONFLICT (id) DO NOTHING\
        """;

    /** Also converts the candle in progress, to which later trades are added. */
    static final String ADD_FINER_TICKS = """
        WITH finer AS (
          SELECT * FROM unnest(?::bigint[], ?::bigint[], ?::int[], ?::int[], ?::int[])
            AS f (time, output, instrument, divisor, factor)
        ), added AS (
          INSERT INTO reporting.finer_ticks SELECT time, output, instrument, divisor FROM finer
        )
        UPDATE reporting.candles c
        SET open = open * f.factor, high = high * f.factor, low = low * f.factor, close = close * f.factor
        FROM (SELECT instrument, time - time % 60000000 AS minute, max(divisor) / min(divisor / factor) AS factor
          FROM finer GROUP BY 1, 2) f
        WHERE c.instrument = f.instrument AND c.time = f.minute\
        """;

    static final String KEEP_FINER_TICKS = "DELETE FROM reporting.finer_ticks WHERE output > ?";

    /** Takes the name of the table. */
    static final String RENAME = """
        UPDATE reporting.%s t SET symbol = s.symbol FROM unnest(?::int[], ?::text[]) AS s (id, symbol)
        WHERE t.id = s.id AND t.symbol <> s.symbol\
        """;

    static final String ADD_FORMER_SYMBOLS = """
        INSERT INTO reporting.former_symbols SELECT * FROM unnest(?::text[], ?::int[])
        ON CONFLICT (symbol) DO UPDATE SET instrument = excluded.instrument\
        """;

    static final String ADD_FIRM_ACCOUNTS = """
        INSERT INTO reporting.firm_accounts
        SELECT unnest(?::int[]), unnest(?::int[]), unnest(?::text[]), unnest(?::boolean[])
        ON CONFLICT (account) DO NOTHING\
        """;

    static final String ADD_MARKED_ORDERS = """
        INSERT INTO reporting.marked_orders
        SELECT unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::boolean[])
        ON CONFLICT (order_id) DO NOTHING\
        """;

    static final String REWIND_MARKED_ORDERS = "DELETE FROM reporting.marked_orders WHERE output > ?";

    /** An order can be open, or have executions, long after its day. */
    static final String DROP_MARKED_ORDERS = """
        DELETE FROM reporting.marked_orders s WHERE time < $1::bigint * 86400000000
          AND NOT EXISTS (SELECT FROM reporting.orders o WHERE o.id = s.order_id)
          AND NOT EXISTS (SELECT FROM reporting.executions e WHERE e.order_id = s.order_id)\
        """;

    static final String ADD_BASE_FEES = """
        INSERT INTO reporting.base_fees
        SELECT unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[])\
        """;

    static final String REWIND_BASE_FEES = "DELETE FROM reporting.base_fees WHERE output > ?";

    static final String ADD_DEPOSIT_COSTS =
            "INSERT INTO reporting.deposit_costs SELECT unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[])";

    static final String ADD_ADJUSTED_INSTRUMENTS = """
        INSERT INTO reporting.adjusted_instruments
        SELECT unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::int[]),
          unnest(?::bigint[]), unnest(?::bigint[])\
        """;

    static final String ADD_AMENDED_TRADES = """
        INSERT INTO reporting.amended_trades
        SELECT unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[]),
          unnest(?::int[]), unnest(?::int[]), unnest(?::boolean[]), unnest(?::bigint[]), unnest(?::bigint[]),
          unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[]),
          unnest(?::bigint[]), unnest(?::text[])\
        """;

    /** Takes the last output before the batch. */
    static final String RESTATE_CANDLES =
            "SELECT reporting.restate_candle(instrument, trade_time) FROM reporting.amended_trades WHERE output > ?"
                    + " AND trade_time >= (SELECT thinned_until FROM reporting.position)";

    /** Takes the output to go back to, and its time. */
    static final String REWIND_AMENDMENTS = "SELECT reporting.rewind_amendments(?, ?)";

    static final String PUT_ORDERS = """
        INSERT INTO reporting.orders
        SELECT unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::int[]), unnest(?::int[]),
          unnest(?::boolean[]), unnest(?::text[]), unnest(?::bigint[]), unnest(?::bigint[]),
          unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[]),
          unnest(?::boolean[]), unnest(?::bigint[]), unnest(?::text[]), unnest(?::bigint[]),
          unnest(?::text[]), unnest(?::bigint[]), unnest(?::bigint[])
        ON CONFLICT (created, id) DO UPDATE SET price = excluded.price, quantity = excluded.quantity,
          filled = excluded.filled, value = excluded.value, resting = excluded.resting, ended = excluded.ended,
          reason = excluded.reason, type = excluded.type, stop_price = excluded.stop_price,
          bid = excluded.bid, ask = excluded.ask, changed = excluded.changed\
        """;

    static final String CHANGE_BALANCES = """
        INSERT INTO reporting.balances AS b
        SELECT unnest(?::int[]), unnest(?::int[]), unnest(?::bigint[])
        ON CONFLICT (account, asset) DO UPDATE SET amount = b.amount + excluded.amount\
        """;

    static final String MERGE_CANDLES = """
        INSERT INTO reporting.candles AS c
        SELECT unnest(?::bigint[]), unnest(?::int[]), unnest(?::bigint[]), unnest(?::bigint[]),
          unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::int[])
        ON CONFLICT (time, instrument) DO UPDATE SET high = greatest(c.high, excluded.high),
          low = least(c.low, excluded.low), close = excluded.close, quantity = c.quantity + excluded.quantity,
          trades = c.trades + excluded.trades\
        """;

    /**
     * Turns the differences to the exchange's balances into transfers. Takes the balances, the time, and the number of
     * the output in two parameters.
     */
    static final String ADJUST_BALANCES = """
        WITH different AS (
          SELECT coalesce(s.account, b.account) AS account, coalesce(s.asset, b.asset) AS asset,
            coalesce(s.amount, 0) - coalesce(b.amount, 0) AS amount
          FROM unnest(?::int[], ?::int[], ?::bigint[]) AS s (account, asset, amount)
          FULL JOIN reporting.balances b ON b.account = s.account AND b.asset = s.asset
          WHERE coalesce(s.amount, 0) <> coalesce(b.amount, 0)
        ), added AS (
          INSERT INTO reporting.transfers
          SELECT ?::bigint, ?::bigint, account, asset, amount, 'opening', '', 'paid', ?::bigint, 0, '' FROM different
        )
        INSERT INTO reporting.balances AS b SELECT * FROM different
        ON CONFLICT (account, asset) DO UPDATE SET amount = b.amount + excluded.amount\
        """;

    /** Takes the output to go back to, the fork, the time of that output and the abandoned timeline. */
    static final String REWIND = "SELECT reporting.rewind(?, ?, ?, ?)";

    /**
     * Restores the earlier values of the orders that a rewind has reopened. The parameters are these values and the
     * output.
     */
    static final String RESTATE_ORDERS = """
        UPDATE reporting.orders o SET price = s.price, quantity = s.quantity, filled = s.filled, resting = s.resting,
          stop_price = CASE s.stop WHEN 0 THEN o.stop_price ELSE s.stop END
        FROM unnest(?::bigint[], ?::bigint[], ?::bigint[], ?::bigint[], ?::boolean[], ?::bigint[])
          AS s (id, price, quantity, filled, resting, stop)
        WHERE o.ended = 0 AND o.id = s.id AND o.changed = ?\
        """;

    /**
     * After a rewind into days that retention has thinned out, their rows cannot give the balances, so those of the
     * exchange are used.
     */
    static final String REFILL_BALANCES = """
        WITH lacking AS (
          SELECT account, asset, coalesce(s.amount, 0) - coalesce(b.amount, 0) AS amount
          FROM unnest(?::int[], ?::int[], ?::bigint[]) AS s (account, asset, amount)
          FULL JOIN reporting.balances b USING (account, asset)
          WHERE (SELECT time < thinned_until FROM reporting.position)
        ), of_balances AS (
          INSERT INTO reporting.balances AS b SELECT * FROM lacking
          ON CONFLICT (account, asset) DO UPDATE SET amount = b.amount + excluded.amount
        )
        INSERT INTO reporting.carried AS c SELECT * FROM lacking
        ON CONFLICT (account, asset) DO UPDATE SET amount = c.amount + excluded.amount\
        """;

    /** Adds the orders that are open again after such a rewind. {@link #RESTATE_ORDERS} gives them their values. */
    static final String REFILL_ORDERS = """
        INSERT INTO reporting.orders
        SELECT p.time, s.id, s.account, s.instrument, s.buy, s.type, 0, 0, 0, 0, 0, 0, false, 0, '', 0, '',
          p.output, p.output
        FROM reporting.position p, unnest(?::bigint[], ?::int[], ?::int[], ?::boolean[], ?::text[])
          AS s (id, account, instrument, buy, type)
        WHERE p.time < p.thinned_until
          AND NOT EXISTS (SELECT FROM reporting.orders o WHERE o.ended = 0 AND o.id = s.id)\
        """;

    static final String REWIND_THINNING = "UPDATE reporting.position SET thinned_until = least(thinned_until, time)";

    /** Both parameters are the output to go back to. */
    static final String REWIND_TAX_LOTS = """
        WITH costs AS (DELETE FROM reporting.deposit_costs WHERE output > ?)
        DELETE FROM reporting.adjusted_instruments WHERE output > ?\
        """;

    /** A split is deleted with the trades before it, because the balance that they leave is already in new shares. */
    static final String DROP_TAX_LOTS = """
        WITH costs AS (DELETE FROM reporting.deposit_costs WHERE time < $1::bigint * 86400000000),
          fees AS (DELETE FROM reporting.base_fees WHERE time < $1::bigint * 86400000000),
          trades AS (DELETE FROM reporting.amended_trades WHERE time < $1::bigint * 86400000000)
        DELETE FROM reporting.adjusted_instruments WHERE time < $1::bigint * 86400000000\
        """;

    static final String KEEP_INSTRUMENTS = "DELETE FROM reporting.instruments WHERE id <> ALL (?::int[])";
    static final String KEEP_ASSETS = "DELETE FROM reporting.assets WHERE id <> ALL (?::int[])";
    static final String KEEP_FIRM_ACCOUNTS = "DELETE FROM reporting.firm_accounts WHERE account <> ALL (?::int[])";

    static final String CREATE_DAY = "SELECT reporting.create_day($1)";
    static final String THIN = "SELECT reporting.thin_carried_days($1)";
    static final String CARRY = "SELECT reporting.carry_until($1)";
    static final String DROP_DAYS = "SELECT reporting.drop_before($1)";

    /** Only one process writes. The server releases the lock when the connection ends. */
    static final String LOCK = "SELECT pg_try_advisory_lock(hashtext('dev.bourse.reporting'))";

    static final String POSITION = "SELECT output, checksum, time, timelines FROM reporting.position";
    static final String GAPS = "SELECT first_output, last_output FROM reporting.gaps ORDER BY 1";
    static final String INSTRUMENTS = "SELECT id, base, quote, lot_base_units FROM reporting.instruments";
    static final String OPEN_ORDERS = """
        SELECT created, id, account, instrument, buy, type, price, quantity, filled, value, bid, ask, resting,
          stop_price, time_in_force, accepted, changed
        FROM reporting.orders WHERE ended = 0\
        """;

    private Statements() {}
}
