-- The ticks of an instrument can become finer. Rows are not converted, so the column tick_size of instruments only
-- describes the listing. An execution counts in the ticks of its output, the price of an order in those of the output
-- that changed it last, its bid and ask in those of the output that accepted it, and a candle in those at its end.
ALTER TABLE instruments ADD tick_divisor int NOT NULL DEFAULT 1;

CREATE TABLE finer_ticks (
    time bigint NOT NULL,
    output bigint PRIMARY KEY,
    instrument int NOT NULL,
    divisor int NOT NULL
);
CREATE INDEX finer_ticks_by_instrument ON finer_ticks (instrument, output);

-- The price of one tick of an instrument at an output.
CREATE FUNCTION tick_size(instrument int, output bigint) RETURNS numeric LANGUAGE sql STABLE AS $$
    SELECT coalesce(trim_scale(i.tick_size * i.tick_divisor / (
        SELECT max(f.divisor) FROM reporting.finer_ticks f WHERE f.instrument = $1 AND f.output <= $2)), i.tick_size)
    FROM reporting.instruments i WHERE i.id = $1
$$;

-- The same for the candle of a minute.
CREATE FUNCTION candle_tick_size(instrument int, minute bigint) RETURNS numeric LANGUAGE sql STABLE AS $$
    SELECT reporting.tick_size($1, coalesce(max(f.output), 0))
    FROM reporting.finer_ticks f WHERE f.instrument = $1 AND f.time < $2 + 60000000
$$;

-- The function rewind converts prices with the tick of the listing.
CREATE FUNCTION price_abandoned() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF NEW.price IS NOT NULL THEN
        NEW.price := (NEW.original ->> 'price')::bigint
            * reporting.tick_size((NEW.original ->> 'instrument')::int, NEW.output);
    END IF;
    RETURN NEW;
END $$;
CREATE TRIGGER price_abandoned BEFORE INSERT ON abandoned FOR EACH ROW EXECUTE FUNCTION price_abandoned();
