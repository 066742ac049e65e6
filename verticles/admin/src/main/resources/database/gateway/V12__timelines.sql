ALTER TABLE gateway.market
    -- The journal remembers this number, and so notices a database that was deleted or replaced.
    ADD id bigint NOT NULL DEFAULT 1 + floor(random() * 9007199254740991),
    -- The exchange that the users belong to, with its timelines, and an output that the exchange has reached.
    ADD timelines text NOT NULL DEFAULT '',
    ADD output bigint NOT NULL DEFAULT 0;

-- Prepares the tables for an exchange whose past is another one than they remember. They may be older or newer than its
-- journal. Does nothing if another gateway has stored further timelines in the meantime.
CREATE FUNCTION gateway.leave_timeline(
    earlier text, now_millis bigint, highest_account integer, skipped_accounts integer, skipped_ids bigint)
RETURNS void LANGUAGE plpgsql AS $$
DECLARE
    counter regclass;
BEGIN
    UPDATE gateway.market SET last_account = greatest(last_account, highest_account) + skipped_accounts
    WHERE timelines = earlier;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    PERFORM pg_advisory_xact_lock('gateway.change_number'::regclass::bigint);
    FOREACH counter IN ARRAY ARRAY[
        'gateway.change_number',
        pg_get_serial_sequence('gateway.proposals', 'id'),
        pg_get_serial_sequence('gateway.parent_orders', 'id')]
    LOOP
        PERFORM setval(counter, nextval(counter) + skipped_ids);
    END LOOP;
    -- The journal may have the effect of an open proposal already, and further fills of an open parent order.
    UPDATE gateway.proposals SET status = 'REFUSED', decider = '~gateway', body = NULL WHERE status = 'OPEN';
    UPDATE gateway.parent_orders SET due = NULL, version = version + 1, content = (content::jsonb - 'slice' || CASE
        WHEN content::jsonb ->> 'status' NOT IN ('running', 'paused') THEN '{}'
        ELSE '{"status": "cancelled", "reason": "exchange-restored"}' END::jsonb)::text
    WHERE due IS NOT NULL;
    -- The services may have answered what is open again.
    UPDATE gateway.deliveries SET due = now_millis WHERE due > now_millis;
END $$;
