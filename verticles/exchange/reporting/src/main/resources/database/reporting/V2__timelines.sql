-- The exchange's id and its timelines up to the position, as number:id@fork. Empty before the first output.
ALTER TABLE position ADD timelines text NOT NULL DEFAULT '';

-- The outputs that accepted an order and that changed it last. They tell what a restore takes back.
ALTER TABLE orders ADD accepted bigint NOT NULL DEFAULT 0, ADD changed bigint NOT NULL DEFAULT 0;

-- Rows of outputs that a restore has abandoned. No report reads this table, and nothing deletes from it.
CREATE TABLE abandoned (
  -- The timeline of the row, and the last output that the restore has kept.
  timeline int NOT NULL,
  fork bigint NOT NULL,
  -- One of order, execution and transfer. An order may be older than the fork, if it was changed or ended after it.
  kind text NOT NULL,
  account int NOT NULL,
  time bigint NOT NULL,
  output bigint NOT NULL,
  -- The id of the order, trade or transfer, and the symbol of its instrument or asset.
  id bigint NOT NULL,
  symbol text NOT NULL,
  -- Decimals, not lots and ticks. The quantity of a sale or a withdrawal is negative.
  quantity numeric NOT NULL,
  price numeric,
  -- All columns of the row as it was.
  original jsonb NOT NULL
);
CREATE INDEX abandoned_by_account ON abandoned (account, time, output);

-- Takes back all outputs after kept. Those after fork are set aside, and the others are read again. The caller then
-- gives the orders that were open after kept their values of that moment. No later output is older than since.
CREATE FUNCTION rewind(kept bigint, fork bigint, since bigint, timeline int) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  carried_before bigint := (SELECT carried_until FROM reporting.position);
  minute bigint := since - since % 60000000;
BEGIN
  INSERT INTO reporting.abandoned
  SELECT timeline, fork, 'order', o.account, greatest(o.created, o.ended), o.changed, o.id, i.symbol,
    CASE WHEN o.buy THEN 1 ELSE -1 END * o.quantity * i.lot_size, nullif(o.price, 0) * i.tick_size, to_jsonb(o)
  FROM reporting.orders o JOIN reporting.instruments i ON i.id = o.instrument WHERE o.changed > fork
  UNION ALL
  SELECT timeline, fork, 'execution', e.account, e.time, e.output, e.match, i.symbol,
    CASE WHEN e.buy THEN 1 ELSE -1 END * e.quantity * i.lot_size, nullif(e.price, 0) * i.tick_size, to_jsonb(e)
  FROM reporting.executions e JOIN reporting.instruments i ON i.id = e.instrument
  WHERE e.time >= since AND e.output > fork
  UNION ALL
  SELECT timeline, fork, 'transfer', t.account, t.time, t.output, t.id, a.symbol, t.amount * a.unit, NULL, to_jsonb(t)
  FROM reporting.transfers t JOIN reporting.assets a ON a.id = t.asset WHERE t.time >= since AND t.output > fork;

  WITH taken AS (
    SELECT account, asset, sum(amount) AS amount, sum(amount) FILTER (WHERE time < carried_before) AS old
    FROM reporting.ledger WHERE time >= since AND output > kept GROUP BY account, asset
  ), of_balances AS (
    UPDATE reporting.balances b SET amount = b.amount - t.amount
    FROM taken t WHERE b.account = t.account AND b.asset = t.asset
  )
  UPDATE reporting.carried c SET amount = c.amount - t.old
  FROM taken t WHERE c.account = t.account AND c.asset = t.asset AND t.old IS NOT NULL;

  -- The outputs that are read again may be older than the carried sums, which therefore go back as well.
  IF since < carried_before THEN
    UPDATE reporting.carried c SET amount = c.amount - t.amount
    FROM (
      SELECT account, asset, sum(amount) AS amount FROM reporting.ledger
      WHERE time >= since AND time < carried_before AND output <= kept GROUP BY account, asset
    ) t WHERE c.account = t.account AND c.asset = t.asset;
    UPDATE reporting.position SET carried_until = since;
  END IF;

  DELETE FROM reporting.orders WHERE accepted > kept;
  WITH taken AS (
    DELETE FROM reporting.executions WHERE time >= since AND output > kept RETURNING order_id, value
  ), sums AS (
    SELECT order_id, sum(value) AS value FROM taken GROUP BY order_id
  )
  UPDATE reporting.orders o SET value = o.value - s.value FROM sums s WHERE o.changed > kept AND o.id = s.order_id;
  UPDATE reporting.orders SET ended = 0, reason = '', changed = kept WHERE changed > kept;
  DELETE FROM reporting.transfers WHERE time >= since AND output > kept;
  DELETE FROM reporting.gaps WHERE first_output > kept;

  DELETE FROM reporting.candles WHERE time >= minute;
  INSERT INTO reporting.candles
  SELECT minute, instrument, (array_agg(price ORDER BY output))[1], max(price), min(price),
    (array_agg(price ORDER BY output DESC))[1], sum(quantity), count(*)
  FROM reporting.executions
  WHERE time >= minute AND (liquidity = 'maker' OR (liquidity = 'auction' AND NOT buy))
  GROUP BY instrument;
END $$;
