-- Calls that wait for a second operator. The body can have a password, so it is encrypted, and only kept while needed.
CREATE TABLE gateway.proposals (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    proposer text NOT NULL,
    created_millis bigint NOT NULL,
    method text NOT NULL,
    path text NOT NULL,
    shown text NOT NULL,
    body bytea,
    status text NOT NULL DEFAULT 'OPEN',
    decider text NOT NULL DEFAULT ''
);

-- What operators have booked alone. A request that is repeated at once has several rows of one time, and counts once.
CREATE TABLE gateway.bookings (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    operator text NOT NULL,
    asset integer NOT NULL,
    request text NOT NULL,
    units bigint NOT NULL,
    time_millis bigint NOT NULL
);
CREATE INDEX ON gateway.bookings (operator, asset, time_millis);

-- Returns the id, or 0 if the operator has no room. The lock keeps parallel calls from passing the limit together.
CREATE FUNCTION gateway.propose(
    who text, now_millis bigint, how text, target text, masked text, encrypted bytea, open_since bigint, max_open integer)
RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
    added bigint;
BEGIN
    PERFORM FROM gateway.users WHERE name = who FOR NO KEY UPDATE;
    INSERT INTO gateway.proposals (proposer, created_millis, method, path, shown, body)
    SELECT who, now_millis, how, target, masked, encrypted FROM gateway.proposals
    WHERE proposer = who AND status = 'OPEN' AND created_millis > open_since
    HAVING count(*) < max_open RETURNING id INTO added;
    RETURN coalesce(added, 0);
END $$;

-- Returns the id of the booking, or 0 if it would exceed the limit, and the sum of the operator's other bookings.
CREATE FUNCTION gateway.count_booking(
    who text, booked_asset integer, booking text, amount bigint, now_millis bigint, since bigint, max_units bigint,
    repeats_since bigint, OUT added bigint, OUT earlier numeric)
LANGUAGE plpgsql AS $$
DECLARE
    first_millis bigint;
BEGIN
    PERFORM FROM gateway.users WHERE name = who FOR NO KEY UPDATE;
    SELECT coalesce(max(time_millis), now_millis) INTO first_millis FROM gateway.bookings
    WHERE operator = who AND asset = booked_asset AND time_millis > repeats_since AND request = booking;
    SELECT coalesce(sum(units), 0) INTO earlier FROM (
        SELECT DISTINCT request, time_millis, units FROM gateway.bookings
        WHERE operator = who AND asset = booked_asset AND time_millis > since
            AND (request, time_millis) <> (booking, first_millis)) AS others;
    added := 0;
    IF earlier + amount <= max_units THEN
        INSERT INTO gateway.bookings (operator, asset, request, units, time_millis)
        VALUES (who, booked_asset, booking, amount, first_millis) RETURNING id INTO added;
    END IF;
END $$;
