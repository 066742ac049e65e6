-- Days before this time lack their candles, and the rows of accounts that had more than reporting.max-daily-rows.
ALTER TABLE position ADD thinned_until bigint NOT NULL DEFAULT 0;

-- Writes a partition again, because a DELETE would not give its room back.
CREATE FUNCTION thin_partition(part text, max_rows bigint, needed text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format('CREATE UNLOGGED TABLE reporting.thinned AS SELECT * FROM reporting.%1$I WHERE %3$s OR account IN ('
    'SELECT account FROM reporting.%1$I GROUP BY account HAVING count(*) <= %2$s)', part, max_rows, needed);
  EXECUTE format('TRUNCATE reporting.%I', part);
  EXECUTE format('INSERT INTO reporting.%I SELECT * FROM reporting.thinned', part);
  DROP TABLE reporting.thinned;
END $$;

-- Deletes the executions and ended orders of busy accounts from the days whose ledger is carried.
CREATE FUNCTION thin_carried_days(max_rows bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  since int := (SELECT thinned_until / 86400000000 FROM reporting.position);
  until int := (SELECT carried_until / 86400000000 FROM reporting.position);
  day text;
BEGIN
  FOR day IN SELECT to_char(date '1970-01-01' + n, 'YYYYMMDD') FROM generate_series(since, until - 1) n LOOP
    IF to_regclass('reporting.executions_' || day) IS NOT NULL THEN
      PERFORM reporting.thin_partition('orders_' || day, max_rows, 'ended = 0');
      PERFORM reporting.thin_partition('executions_' || day, max_rows, 'false');
      EXECUTE format('TRUNCATE reporting.%I', 'candles_' || day);
    END IF;
  END LOOP;
  UPDATE reporting.position SET thinned_until = greatest(thinned_until, until * 86400000000);
END $$;
