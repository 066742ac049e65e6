-- A copy of the cluster's maps of chat and news, a moment behind them.
CREATE TABLE texts (
  -- 'chat' or 'news'.
  map text,
  -- In UTF-8. Vendors choose their ids, and the type text has no room for a zero byte.
  key bytea,
  text text NOT NULL,
  PRIMARY KEY (map, key)
);
