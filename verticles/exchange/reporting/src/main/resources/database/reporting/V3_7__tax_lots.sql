-- The table transfers also has each change of a balance without an order or a transfer. Its kind is the cause, such as
-- split, fraction, dividend or trade-cancelled, and its id is that of the corporate action or of the match.

-- What the shares of a paid deposit have cost, in the quote asset of their first instrument.
CREATE TABLE deposit_costs (
  output bigint PRIMARY KEY,
  time bigint NOT NULL,
  cost bigint NOT NULL
);

-- One row for each split and dividend, with the instrument that it names. It concerns all instruments of that asset.
-- For a dividend, both numbers of shares are 1.
CREATE TABLE adjusted_instruments (
  output bigint PRIMARY KEY,
  time bigint NOT NULL,
  action bigint NOT NULL,
  instrument int NOT NULL,
  new_shares bigint NOT NULL,
  old_shares bigint NOT NULL
);
CREATE INDEX adjusted_by_action ON adjusted_instruments (action);

-- One row for each side of a trade that was cancelled or corrected, with its terms before and after. The rows of
-- executions never change. The terms of a cancelled trade are 0.
CREATE TABLE amended_trades (
  output bigint PRIMARY KEY,
  time bigint NOT NULL,
  match bigint NOT NULL,
  trade_time bigint NOT NULL,
  account int NOT NULL,
  instrument int NOT NULL,
  buy boolean NOT NULL,
  old_quantity bigint NOT NULL,
  old_value bigint NOT NULL,
  old_fee bigint NOT NULL,
  quantity bigint NOT NULL,
  value bigint NOT NULL,
  fee bigint NOT NULL,
  price bigint NOT NULL,
  reason text NOT NULL
);
CREATE INDEX amended_by_account ON amended_trades (account, match);

-- The latest amendment of each side.
CREATE VIEW last_amendments AS
SELECT DISTINCT ON (account, match, buy) * FROM amended_trades ORDER BY account, match, buy, output DESC;

-- The executions that were not cancelled, with their latest terms.
CREATE VIEW standing_executions AS
SELECT e.time, e.output, e.match, e.order_id, e.account, e.counterparty, e.instrument, e.buy, e.liquidity,
  coalesce(a.price, e.price) AS price, coalesce(a.quantity, e.quantity) AS quantity,
  coalesce(a.value, e.value) AS value, coalesce(a.fee, e.fee) AS fee
FROM executions e
LEFT JOIN last_amendments a ON a.account = e.account AND a.match = e.match AND a.buy = e.buy AND e.order_id <> 0
WHERE a.quantity IS DISTINCT FROM 0;

-- Computes the candle of a trade again, in the ticks at its end.
CREATE FUNCTION restate_candle(of_instrument int, trade_time bigint) RETURNS void LANGUAGE sql AS $$
  DELETE FROM reporting.candles WHERE instrument = $1 AND time = $2 - $2 % 60000000;
  INSERT INTO reporting.candles
  SELECT $2 - $2 % 60000000, $1, (array_agg(ticks ORDER BY output))[1], max(ticks), min(ticks),
    (array_agg(ticks ORDER BY output DESC))[1], sum(quantity), count(*)
  FROM (
    SELECT output, quantity,
      price * reporting.tick_size($1, output) / reporting.candle_tick_size($1, $2 - $2 % 60000000) AS ticks
    FROM reporting.standing_executions
    WHERE instrument = $1 AND time >= $2 - $2 % 60000000 AND time < $2 - $2 % 60000000 + 60000000
      AND (liquidity = 'maker' OR (liquidity = 'auction' AND NOT buy))
  ) trades
  HAVING count(*) > 0
$$;

-- Takes back the amendments after an output. Call it after rewind, which has computed the candle of the minute since
-- from the trades as they were matched.
CREATE FUNCTION rewind_amendments(kept bigint, since bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  affected reporting.amended_trades[] := ARRAY(
    SELECT a FROM reporting.amended_trades a WHERE a.output > kept OR a.trade_time >= since - since % 60000000);
BEGIN
  DELETE FROM reporting.amended_trades WHERE output > kept;
  PERFORM reporting.restate_candle(instrument, trade_time) FROM unnest(affected);
END $$;
