ALTER TABLE orders
  -- The latest stop price, 0 for none.
  ADD stop_price bigint NOT NULL DEFAULT 0,
  -- Empty in older rows.
  ADD time_in_force text NOT NULL DEFAULT '';
