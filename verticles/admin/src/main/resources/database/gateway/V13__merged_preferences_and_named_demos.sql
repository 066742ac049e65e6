-- The ids of the newest merges into a document, so that a repeated one is not applied again.
ALTER TABLE gateway.preferences ADD COLUMN merges text[] NOT NULL DEFAULT '{}';

-- Saves a document if it is still the one that the gateway has read. The expected content is NULL for a new one.
CREATE FUNCTION gateway.replace_preference(
    owner text, saved text, expected text, expected_merges text[], document text, new_merges text[],
    max_count integer, max_bytes integer)
RETURNS text LANGUAGE plpgsql AS $$
DECLARE
    present gateway.preferences;
BEGIN
    PERFORM FROM gateway.users WHERE name = owner FOR NO KEY UPDATE;
    SELECT * INTO present FROM gateway.preferences WHERE user_name = owner AND name = saved FOR UPDATE;
    IF present.content IS DISTINCT FROM expected OR coalesce(present.merges, '{}') <> expected_merges THEN
        RETURN 'OUTDATED';
    END IF;
    IF NOT gateway.save_preference(owner, saved, document, max_count, max_bytes) THEN
        RETURN 'FULL';
    END IF;
    UPDATE gateway.preferences SET merges = new_merges WHERE user_name = owner AND name = saved;
    RETURN 'SAVED';
END $$;

-- A demo user can choose a second name to sign in with. No name of either kind may belong to two users.
ALTER TABLE gateway.users ADD COLUMN sign_in_name text UNIQUE;

-- The trigger lock_changes lets one transaction at a time get here.
CREATE FUNCTION gateway.refuse_taken_name() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF NEW.content IS NOT NULL AND EXISTS (
        SELECT FROM gateway.users WHERE content IS NOT NULL AND (name = NEW.sign_in_name OR sign_in_name = NEW.name))
    THEN
        RAISE unique_violation USING MESSAGE = 'another user has a name of ' || NEW.name;
    END IF;
    RETURN NEW;
END $$;
CREATE TRIGGER refuse_taken_name BEFORE INSERT OR UPDATE ON gateway.users
    FOR EACH ROW EXECUTE FUNCTION gateway.refuse_taken_name();
