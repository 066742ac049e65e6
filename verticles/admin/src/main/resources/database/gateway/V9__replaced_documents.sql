-- A user's files are those that its newest application names. Without this, each application could add ten more.
CREATE FUNCTION gateway.names_document(content json, sha256 text) RETURNS boolean
LANGUAGE sql IMMUTABLE AS $$
    -- A name can have an escape such as that of the character 0, for which the operators of json refuse the whole text.
    SELECT EXISTS (
        SELECT FROM json_array_elements(
                regexp_replace(content::text, '\\u[0-9a-fA-F]{4}', '\\u0020', 'g')::json -> 'claim' -> 'documents') AS document
        WHERE document ->> 'sha256' = sha256)
$$;

CREATE FUNCTION gateway.delete_replaced_documents() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
    DELETE FROM gateway.documents WHERE user_name = NEW.name AND NOT gateway.names_document(NEW.content, sha256);
    RETURN NULL;
END $$;

CREATE TRIGGER delete_replaced_documents AFTER UPDATE ON gateway.users
FOR EACH ROW EXECUTE FUNCTION gateway.delete_replaced_documents();
