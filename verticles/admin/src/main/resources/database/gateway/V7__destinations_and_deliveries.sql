-- Where withdrawals go. A removed destination stays, because past and open withdrawals refer to it.
CREATE TABLE gateway.destinations (
    id bigint PRIMARY KEY,
    account integer NOT NULL,
    -- Microseconds since 1970 UTC.
    created bigint NOT NULL,
    removed boolean NOT NULL DEFAULT false,
    -- Encrypted by the gateway.
    content bytea NOT NULL
);
CREATE INDEX ON gateway.destinations (account);

-- Returns false if the account has no room. A destination of the last 24 hours counts even if it was removed, which
-- bounds the growth of the table. The lock keeps parallel calls from passing the limit together.
CREATE FUNCTION gateway.add_destination(added bigint, owner integer, micros bigint, document bytea, max_count integer)
RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('gateway.destinations'), owner);
    INSERT INTO gateway.destinations (id, account, created, content)
    SELECT added, owner, micros, document FROM gateway.destinations
    WHERE account = owner AND (NOT removed OR created > micros - 86400000000) HAVING count(*) < max_count;
    RETURN FOUND;
END $$;

-- When each webhook is sent next, in milliseconds since 1970 UTC.
CREATE TABLE gateway.deliveries (
    id text PRIMARY KEY,
    attempts integer NOT NULL,
    due bigint NOT NULL
);
CREATE INDEX ON gateway.deliveries (due);
