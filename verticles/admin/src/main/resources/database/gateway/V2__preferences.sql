-- Documents that a user's page keeps, such as layouts. The gateway does not interpret them.
CREATE TABLE gateway.preferences (
    user_name text NOT NULL REFERENCES gateway.users ON DELETE CASCADE,
    name text NOT NULL,
    content text NOT NULL,
    PRIMARY KEY (user_name, name)
);

-- Returns false if the user has no room. The lock keeps parallel calls from passing the limits together.
CREATE FUNCTION gateway.save_preference(owner text, saved text, document text, max_count integer, max_bytes integer)
RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
    PERFORM FROM gateway.users WHERE name = owner AND content IS NOT NULL FOR NO KEY UPDATE;
    IF NOT FOUND THEN
        RETURN false;
    END IF;
    INSERT INTO gateway.preferences
    SELECT owner, saved, document FROM gateway.preferences WHERE user_name = owner AND name <> saved
    HAVING count(*) < max_count AND coalesce(sum(octet_length(content)), 0) + octet_length(document) <= max_bytes
    ON CONFLICT (user_name, name) DO UPDATE SET content = excluded.content;
    RETURN FOUND;
END $$;
