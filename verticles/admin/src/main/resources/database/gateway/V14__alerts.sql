-- The alerts of a user, what has fired, and the webhook, as one JSON document. The webhook in it is encrypted.
CREATE TABLE gateway.alerts (
    user_name text PRIMARY KEY REFERENCES gateway.users ON DELETE CASCADE ON UPDATE CASCADE,
    version bigint NOT NULL UNIQUE,
    content text NOT NULL
);

CREATE TABLE gateway.alerts_version (last bigint NOT NULL);
INSERT INTO gateway.alerts_version VALUES (0);

-- The counter stays locked until the commit. Versions therefore appear in their order, and a gateway that asks for
-- those after the last one it knows misses none.
CREATE FUNCTION gateway.number_alerts() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    UPDATE gateway.alerts_version SET last = last + 1 RETURNING last INTO NEW.version;
    RETURN NEW;
END $$;
CREATE TRIGGER number BEFORE INSERT OR UPDATE ON gateway.alerts FOR EACH ROW EXECUTE FUNCTION gateway.number_alerts();

-- Returns the new version, or 0 if the document no longer has the expected one, or if the user is gone.
CREATE FUNCTION gateway.save_alerts(owner text, expected bigint, document text)
RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
    saved bigint;
BEGIN
    PERFORM FROM gateway.users WHERE name = owner AND content IS NOT NULL FOR NO KEY UPDATE;
    IF NOT FOUND THEN
        RETURN 0;
    ELSIF expected = 0 THEN
        INSERT INTO gateway.alerts VALUES (owner, 0, document) ON CONFLICT DO NOTHING RETURNING version INTO saved;
    ELSE
        UPDATE gateway.alerts SET content = document WHERE user_name = owner AND version = expected
        RETURNING version INTO saved;
    END IF;
    RETURN coalesce(saved, 0);
END $$;

-- A removed user keeps a row without content.
CREATE FUNCTION gateway.end_alerts() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM gateway.alerts WHERE user_name = NEW.name;
    RETURN NULL;
END $$;
CREATE TRIGGER end_alerts AFTER UPDATE ON gateway.users
FOR EACH ROW WHEN (NEW.content IS NULL) EXECUTE FUNCTION gateway.end_alerts();
