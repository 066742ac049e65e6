-- Times are microseconds since 1970 UTC. Prices are in ticks, quantities in lots and amounts in the smallest units of
-- their asset. The columns tick_size, lot_size and unit convert them to decimals.

-- The last output of the exchange in these tables. Each transaction that adds rows also changes it.
CREATE TABLE position (
  id int PRIMARY KEY CHECK (id = 1),
  output bigint NOT NULL,
  time bigint NOT NULL,
  checksum bigint NOT NULL,
  -- Ledger entries before this time are only in the table carried.
  carried_until bigint NOT NULL
);
INSERT INTO position VALUES (1, 0, 0, 0, 0);

-- Outputs that the exchange deleted before they were read.
CREATE TABLE gaps (
  first_output bigint PRIMARY KEY,
  last_output bigint NOT NULL,
  time bigint NOT NULL
);

CREATE TABLE assets (
  id int PRIMARY KEY,
  symbol text NOT NULL,
  unit numeric NOT NULL
);

CREATE TABLE instruments (
  id int PRIMARY KEY,
  symbol text NOT NULL UNIQUE,
  base int NOT NULL REFERENCES assets,
  quote int NOT NULL REFERENCES assets,
  lot_base_units bigint NOT NULL,
  lot_size numeric NOT NULL,
  tick_size numeric NOT NULL
);

CREATE TABLE orders (
  created bigint NOT NULL,
  id bigint NOT NULL,
  account int NOT NULL,
  instrument int NOT NULL,
  buy boolean NOT NULL,
  type text NOT NULL,
  price bigint NOT NULL,
  quantity bigint NOT NULL,
  filled bigint NOT NULL,
  -- Traded value, without fees.
  value bigint NOT NULL,
  -- Best prices in the book when the order arrived, 0 for none.
  bid bigint NOT NULL,
  ask bigint NOT NULL,
  -- Whether the order is in the book.
  resting boolean NOT NULL,
  -- Time and reason of the end, 0 and empty for an open order.
  ended bigint NOT NULL,
  reason text NOT NULL,
  PRIMARY KEY (created, id)
) PARTITION BY RANGE (created);
CREATE INDEX orders_by_account ON orders (account, created, id);
CREATE INDEX open_orders ON orders (id) WHERE ended = 0;

-- Each match has two rows, one for each order.
CREATE TABLE executions (
  time bigint NOT NULL,
  output bigint NOT NULL,
  match bigint NOT NULL,
  order_id bigint NOT NULL,
  account int NOT NULL,
  counterparty int NOT NULL,
  instrument int NOT NULL,
  buy boolean NOT NULL,
  liquidity text NOT NULL,
  price bigint NOT NULL,
  quantity bigint NOT NULL,
  value bigint NOT NULL,
  fee bigint NOT NULL,
  PRIMARY KEY (time, output)
) PARTITION BY RANGE (time);
CREATE INDEX executions_by_account ON executions (account, time, output);
CREATE INDEX executions_by_instrument ON executions (instrument, time, output);

-- Each state of each deposit and withdrawal. Only the state paid changes a balance. The kind opening is a difference to
-- the balances of the exchange, after outputs were missed.
CREATE TABLE transfers (
  time bigint NOT NULL,
  output bigint NOT NULL,
  account int NOT NULL,
  asset int NOT NULL,
  amount bigint NOT NULL,
  kind text NOT NULL,
  reference text NOT NULL,
  state text NOT NULL,
  -- Number of the first output of the transfer, and of the transfer that this one corrects, or 0.
  id bigint NOT NULL,
  corrects bigint NOT NULL,
  reason text NOT NULL,
  PRIMARY KEY (time, output, account, asset)
) PARTITION BY RANGE (time);
CREATE INDEX transfers_by_account ON transfers (account, time, output);

-- Candles of one minute.
CREATE TABLE candles (
  time bigint NOT NULL,
  instrument int NOT NULL,
  open bigint NOT NULL,
  high bigint NOT NULL,
  low bigint NOT NULL,
  close bigint NOT NULL,
  quantity bigint NOT NULL,
  trades int NOT NULL,
  PRIMARY KEY (time, instrument)
) PARTITION BY RANGE (time);

-- What each account owns at the position, held amounts included. Account 0 belongs to the exchange.
CREATE TABLE balances (
  account int NOT NULL,
  asset int NOT NULL,
  amount bigint NOT NULL,
  PRIMARY KEY (account, asset)
);

-- Sums of the ledger before position.carried_until.
CREATE TABLE carried (
  account int NOT NULL,
  asset int NOT NULL,
  amount numeric NOT NULL,
  PRIMARY KEY (account, asset)
);

-- Each change of a balance with its cause.
CREATE VIEW ledger AS
SELECT time, output, account, asset, amount, kind, reference FROM transfers WHERE state = 'paid'
UNION ALL
SELECT e.time, e.output, e.account, i.base, CASE WHEN e.buy THEN 1 ELSE -1 END * e.quantity * i.lot_base_units,
  'trade', e.match::text
FROM executions e JOIN instruments i ON i.id = e.instrument
UNION ALL
SELECT e.time, e.output, e.account, i.quote, CASE WHEN e.buy THEN -1 ELSE 1 END * e.value, 'trade', e.match::text
FROM executions e JOIN instruments i ON i.id = e.instrument
UNION ALL
SELECT e.time, e.output, e.account, i.quote, -e.fee, 'fee', e.match::text
FROM executions e JOIN instruments i ON i.id = e.instrument WHERE e.fee <> 0
UNION ALL
SELECT e.time, e.output, 0, i.quote, e.fee, 'fee', e.match::text
FROM executions e JOIN instruments i ON i.id = e.instrument WHERE e.fee <> 0;

-- Creates the partitions of a day, given in days since 1970 UTC.
CREATE FUNCTION create_day(day bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  parent text;
  part text;
BEGIN
  FOREACH parent IN ARRAY ARRAY['orders', 'executions', 'transfers', 'candles'] LOOP
    part := parent || '_' || to_char(date '1970-01-01' + day::int, 'YYYYMMDD');
    IF to_regclass('reporting.' || part) IS NULL THEN
      EXECUTE format('CREATE TABLE reporting.%I PARTITION OF reporting.%I FOR VALUES FROM (%s) TO (%s)',
        part, parent, day * 86400000000, (day + 1) * 86400000000);
    END IF;
  END LOOP;
END $$;

-- Adds the ledger before a day to the carried sums, so that its rows are no longer needed for balances.
CREATE FUNCTION carry_until(day bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  since bigint := (SELECT carried_until FROM reporting.position);
  until bigint := day * 86400000000;
BEGIN
  IF until > since THEN
    INSERT INTO reporting.carried AS c
    SELECT account, asset, sum(amount) FROM reporting.ledger WHERE time >= since AND time < until
    GROUP BY account, asset
    ON CONFLICT (account, asset) DO UPDATE SET amount = c.amount + excluded.amount;
    UPDATE reporting.position SET carried_until = until;
  END IF;
END $$;

-- Drops the partitions before a day. Partitions with open orders stay.
CREATE FUNCTION drop_before(day bigint) RETURNS int LANGUAGE plpgsql AS $$
DECLARE
  part text;
  used boolean;
  dropped int := 0;
BEGIN
  FOR part IN
    SELECT c.relname FROM pg_inherits h JOIN pg_class c ON c.oid = h.inhrelid
    WHERE h.inhparent IN ('reporting.orders'::regclass, 'reporting.executions'::regclass,
        'reporting.transfers'::regclass, 'reporting.candles'::regclass)
      -- The server may look at the names of other tables, too.
      AND CASE WHEN c.relname ~ '_[0-9]{8}$' THEN to_date(right(c.relname, 8), 'YYYYMMDD') END
        < date '1970-01-01' + day::int
    ORDER BY c.relname
  LOOP
    used := false;
    IF part LIKE 'orders%' THEN
      EXECUTE format('SELECT EXISTS (SELECT FROM reporting.%I WHERE ended = 0)', part) INTO used;
    END IF;
    IF NOT used THEN
      EXECUTE format('DROP TABLE reporting.%I', part);
      dropped := dropped + 1;
    END IF;
  END LOOP;
  RETURN dropped;
END $$;
