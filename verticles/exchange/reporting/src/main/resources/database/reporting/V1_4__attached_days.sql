-- A new day is attached, which does not lock out readers. Created as a partition, it could deadlock with a report.
CREATE OR REPLACE FUNCTION create_day(day bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  parent text;
  part text;
BEGIN
  FOREACH parent IN ARRAY ARRAY['orders', 'executions', 'transfers', 'candles'] LOOP
    part := parent || '_' || to_char(date '1970-01-01' + day::int, 'YYYYMMDD');
    IF to_regclass('reporting.' || part) IS NULL THEN
      EXECUTE format('CREATE TABLE reporting.%I (LIKE reporting.%I INCLUDING ALL)', part, parent);
      EXECUTE format('ALTER TABLE reporting.%I ATTACH PARTITION reporting.%I FOR VALUES FROM (%s) TO (%s)',
        parent, part, day * 86400000000, (day + 1) * 86400000000);
    END IF;
  END LOOP;
END $$;
