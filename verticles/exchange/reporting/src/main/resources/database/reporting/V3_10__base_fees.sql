-- The fees of buys that pay in the received asset, in smallest units of the base asset. The output is that of a row of
-- executions, or of amended_trades, whose fee before the amendment is old_amount.
CREATE TABLE base_fees (
  output bigint PRIMARY KEY,
  time bigint NOT NULL,
  amount bigint NOT NULL,
  old_amount bigint NOT NULL
);

CREATE OR REPLACE VIEW ledger AS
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
FROM executions e JOIN instruments i ON i.id = e.instrument WHERE e.fee <> 0
UNION ALL
SELECT e.time, e.output, e.account, i.base, -f.amount, 'fee', e.match::text
FROM executions e JOIN base_fees f ON f.output = e.output JOIN instruments i ON i.id = e.instrument
UNION ALL
SELECT e.time, e.output, 0, i.base, f.amount, 'fee', e.match::text
FROM executions e JOIN base_fees f ON f.output = e.output JOIN instruments i ON i.id = e.instrument;

-- base_fee_value is the part of the value that has paid for base_fee.
CREATE OR REPLACE VIEW standing_executions AS
SELECT e.time, e.output, e.match, e.order_id, e.account, e.counterparty, e.instrument, e.buy, e.liquidity,
  coalesce(a.price, e.price) AS price, coalesce(a.quantity, e.quantity) AS quantity,
  coalesce(a.value, e.value) AS value, coalesce(a.fee, e.fee) AS fee, coalesce(f.amount, 0) AS base_fee,
  coalesce(div(coalesce(a.value, e.value)::numeric * f.amount, coalesce(a.quantity, e.quantity) * i.lot_base_units),
    0)::bigint AS base_fee_value
FROM executions e
LEFT JOIN last_amendments a ON a.account = e.account AND a.match = e.match AND a.buy = e.buy AND e.order_id <> 0
LEFT JOIN base_fees f ON f.output = coalesce(a.output, e.output)
LEFT JOIN instruments i ON i.id = e.instrument
WHERE a.quantity IS DISTINCT FROM 0;
