-- The orders that were placed as short sales, or by the exchange to liquidate a position. No order is both. Time and
-- output are those that made it known.
CREATE TABLE marked_orders (
  order_id bigint PRIMARY KEY,
  time bigint NOT NULL,
  output bigint NOT NULL,
  liquidation boolean NOT NULL
);

CREATE VIEW short_sales AS SELECT order_id FROM marked_orders WHERE NOT liquidation;
CREATE VIEW liquidations AS SELECT order_id FROM marked_orders WHERE liquidation;
