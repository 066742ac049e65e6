-- Orders that the gateways route and slice. Times are microseconds since 1970 UTC.
CREATE TABLE gateway.parent_orders (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    account integer NOT NULL,
    firm integer,
    client_order_id text,
    request text NOT NULL,
    content text NOT NULL,
    created bigint NOT NULL,
    -- The time of the next step, NULL after the last one.
    due bigint,
    version bigint NOT NULL DEFAULT 0,
    UNIQUE (account, client_order_id)
);
CREATE INDEX ON gateway.parent_orders (account, id);
CREATE INDEX ON gateway.parent_orders (firm, id) WHERE firm IS NOT NULL;
CREATE INDEX ON gateway.parent_orders (account) WHERE due IS NOT NULL;
CREATE INDEX ON gateway.parent_orders (due) WHERE due IS NOT NULL;
CREATE INDEX ON gateway.parent_orders (created) WHERE due IS NULL;

-- The content is text, because the seal covers its bytes.
CREATE TABLE gateway.routing_decisions (
    parent bigint NOT NULL REFERENCES gateway.parent_orders ON DELETE CASCADE,
    number integer NOT NULL,
    content text NOT NULL,
    seal text NOT NULL,
    results text NOT NULL,
    PRIMARY KEY (parent, number)
);

-- Returns no parent if the account has no room. The lock keeps parallel calls from passing the limit together.
CREATE FUNCTION gateway.add_parent_order(
    owner integer, client_id text, fields text, document text, micros bigint, max_open integer, owner_firm integer,
    OUT parent bigint, OUT earlier_request text)
LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('gateway.parent_orders'), owner);
    SELECT id, request INTO parent, earlier_request FROM gateway.parent_orders
    WHERE account = owner AND client_order_id = client_id;
    IF NOT FOUND THEN
        INSERT INTO gateway.parent_orders (account, firm, client_order_id, request, content, created, due)
        SELECT owner, owner_firm, client_id, fields, document, micros, micros + 1000000
        FROM gateway.parent_orders WHERE account = owner AND due IS NOT NULL HAVING count(*) < max_open
        RETURNING id INTO parent;
    END IF;
END $$;
