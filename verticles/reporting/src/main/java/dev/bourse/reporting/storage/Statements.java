package dev.bourse.reporting.storage;

/**
 * The SQL of the writer. Each statement takes one array for each column, so that any number of rows is one call.
 * {@code unnest} stands after SELECT, because after FROM it would first copy each array into a table.
 */
final class Statements {
    /** Moves the position, unless another writer has moved it. */
    static final String MOVE_POSITION =
            "UPDATE reporting.position SET output = $2, time = $3, checksum = $4 WHERE output = $1";

    static final String ADD_GAP = "INSERT INTO reporting.gaps VALUES ($1, $2, $3)";

    static final String ADD_ASSETS = """
        INSERT INTO reporting.assets
        SELECT id, symbol, ('1e-' || decimals)::numeric
        FROM unnest($1::int[], $2::text[], $3::int[]) AS r (id, symbol, decimals)
        ON CONFLICT (id) DO NOTHING\
        """;

    static final String ADD_INSTRUMENTS = """
        INSERT INTO reporting.instruments
        SELECT r.id, r.symbol, r.base, r.quote, r.lot, trim_scale(r.lot * b.unit),
          trim_scale(r.tick * q.unit / (r.lot * b.unit))
        FROM unnest($1::int[], $2::text[], $3::int[], $4::int[], $5::bigint[], $6::bigint[])
          AS r (id, symbol, base, quote, lot, tick)
        JOIN reporting.assets b ON b.id = r.base
        JOIN reporting.assets q ON q.id = r.quote
        ON CONFLICT (id) DO NOTHING\
        """;

    static final String ADD_FIRM_ACCOUNTS = """
        INSERT INTO reporting.firm_accounts
        SELECT unnest($1::int[]), unnest($2::int[]), unnest($3::text[]), unnest($4::boolean[])
        ON CONFLICT (account) DO NOTHING\
        """;

    static final String ADD_ORDERS = """
        INSERT INTO reporting.orders
        SELECT unnest($1::bigint[]), unnest($2::bigint[]), unnest($3::int[]), unnest($4::int[]),
          unnest($5::boolean[]), unnest($6::text[]), unnest($7::bigint[]), unnest($8::bigint[]),
          unnest($9::bigint[]), unnest($10::bigint[]), unnest($11::bigint[]), unnest($12::bigint[]),
          unnest($13::boolean[]), unnest($14::bigint[]), unnest($15::text[]), unnest($16::bigint[]),
          unnest($17::text[])
        """;

    /** Costs more than a plain insert, even without a conflict. */
    static final String PUT_ORDERS = ADD_ORDERS + """
        ON CONFLICT (created, id) DO UPDATE SET price = excluded.price, quantity = excluded.quantity,
          filled = excluded.filled, value = excluded.value, resting = excluded.resting, ended = excluded.ended,
          reason = excluded.reason, type = excluded.type, stop_price = excluded.stop_price\
        """;

    static final String ADD_EXECUTIONS = """
        INSERT INTO reporting.executions
        SELECT unnest($1::bigint[]), unnest($2::bigint[]), unnest($3::bigint[]), unnest($4::bigint[]),
          unnest($5::int[]), unnest($6::int[]), unnest($7::int[]), unnest($8::boolean[]), unnest($9::text[]),
          unnest($10::bigint[]), unnest($11::bigint[]), unnest($12::bigint[]), unnest($13::bigint[])\
        """;

    static final String ADD_TRANSFERS = """
        INSERT INTO reporting.transfers
        SELECT unnest($1::bigint[]), unnest($2::bigint[]), unnest($3::int[]), unnest($4::int[]),
          unnest($5::bigint[]), unnest($6::text[]), unnest($7::text[]), unnest($8::text[]),
          unnest($9::bigint[]), unnest($10::bigint[]), unnest($11::text[])\
        """;

    static final String CHANGE_BALANCES = """
        INSERT INTO reporting.balances AS b
        SELECT unnest($1::int[]), unnest($2::int[]), unnest($3::bigint[])
        ON CONFLICT (account, asset) DO UPDATE SET amount = b.amount + excluded.amount\
        """;

    static final String MERGE_CANDLES = """
        INSERT INTO reporting.candles AS c
        SELECT unnest($1::bigint[]), unnest($2::int[]), unnest($3::bigint[]), unnest($4::bigint[]),
          unnest($5::bigint[]), unnest($6::bigint[]), unnest($7::bigint[]), unnest($8::int[])
        ON CONFLICT (time, instrument) DO UPDATE SET high = greatest(c.high, excluded.high),
          low = least(c.low, excluded.low), close = excluded.close, quantity = c.quantity + excluded.quantity,
          trades = c.trades + excluded.trades\
        """;

    /** Turns the differences to the exchange's balances into transfers. Takes the balances, time and output. */
    static final String ADJUST_BALANCES = """
        WITH different AS (
          SELECT coalesce(s.account, b.account) AS account, coalesce(s.asset, b.asset) AS asset,
            coalesce(s.amount, 0) - coalesce(b.amount, 0) AS amount
          FROM unnest($1::int[], $2::int[], $3::bigint[]) AS s (account, asset, amount)
          FULL JOIN reporting.balances b ON b.account = s.account AND b.asset = s.asset
          WHERE coalesce(s.amount, 0) <> coalesce(b.amount, 0)
        ), added AS (
          INSERT INTO reporting.transfers
          SELECT $4::bigint, $5::bigint, account, asset, amount, 'opening', '', 'paid', $5::bigint, 0, '' FROM different
        )
        INSERT INTO reporting.balances AS b SELECT * FROM different
        ON CONFLICT (account, asset) DO UPDATE SET amount = b.amount + excluded.amount\
        """;

    static final String CREATE_DAY = "SELECT reporting.create_day($1)";
    static final String CARRY = "SELECT reporting.carry_until($1)";
    static final String DROP_DAYS = "SELECT reporting.drop_before($1)";

    /** Only one process writes. The server releases the lock when the connection ends. */
    static final String LOCK = "SELECT pg_try_advisory_lock(hashtext('dev.bourse.reporting'))";

    static final String POSITION = "SELECT output, checksum, time FROM reporting.position";
    static final String INSTRUMENTS = "SELECT id, base, quote, lot_base_units FROM reporting.instruments";
    static final String OPEN_ORDERS = """
        SELECT created, id, account, instrument, buy, type, price, quantity, filled, value, bid, ask, resting,
          stop_price, time_in_force
        FROM reporting.orders WHERE ended = 0\
        """;

    private Statements() {}
}
