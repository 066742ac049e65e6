-- A backup or a late replica lacks the last versions, which gateways and pages still know. A version is therefore at
-- least the time in microseconds, so that none of them is given again.
CREATE OR REPLACE FUNCTION gateway.number_alerts() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE gateway.alerts_version
    SET last = greatest(last + 1, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint)
    RETURNING last INTO NEW.version;
    RETURN NEW;
END $$;
