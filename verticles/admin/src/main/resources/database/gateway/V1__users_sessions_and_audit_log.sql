-- Every gateway follows the changes of users, sessions and signatures by their numbers.
CREATE SEQUENCE gateway.change_number;

-- One transaction at a time takes numbers, so no change becomes visible before one with a lower number. The gateways
-- are notified when it is committed.
CREATE FUNCTION gateway.lock_changes() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    PERFORM pg_advisory_xact_lock('gateway.change_number'::regclass::bigint);
    PERFORM pg_notify('gateway_changes', '');
    RETURN NULL;
END $$;

CREATE FUNCTION gateway.number_change() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.change := nextval('gateway.change_number');
    RETURN NEW;
END $$;

CREATE TABLE gateway.users (
    name text PRIMARY KEY,
    version bigint NOT NULL,
    account integer UNIQUE,
    -- Role, password hash, keys and KYC case. NULL after the user was removed.
    content json,
    change bigint NOT NULL UNIQUE
);

CREATE TABLE gateway.sessions (
    id text PRIMARY KEY,
    user_name text NOT NULL,
    refreshes integer NOT NULL,
    expires_millis bigint NOT NULL,
    ended boolean NOT NULL,
    -- The gateway that made the last change.
    gateway text NOT NULL,
    change bigint NOT NULL UNIQUE
);

-- Signatures of accepted requests, 16 bytes of each.
CREATE TABLE gateway.signatures (
    content bytea NOT NULL,
    expires_millis bigint NOT NULL,
    change bigint PRIMARY KEY
);

CREATE TRIGGER lock_changes BEFORE INSERT OR UPDATE ON gateway.users
    FOR EACH STATEMENT EXECUTE FUNCTION gateway.lock_changes();
CREATE TRIGGER lock_changes BEFORE INSERT OR UPDATE ON gateway.sessions
    FOR EACH STATEMENT EXECUTE FUNCTION gateway.lock_changes();
CREATE TRIGGER lock_changes BEFORE INSERT ON gateway.signatures
    FOR EACH STATEMENT EXECUTE FUNCTION gateway.lock_changes();
CREATE TRIGGER number_change BEFORE INSERT OR UPDATE ON gateway.users
    FOR EACH ROW EXECUTE FUNCTION gateway.number_change();
CREATE TRIGGER number_change BEFORE INSERT OR UPDATE ON gateway.sessions
    FOR EACH ROW EXECUTE FUNCTION gateway.number_change();
CREATE TRIGGER number_change BEFORE INSERT ON gateway.signatures
    FOR EACH ROW EXECUTE FUNCTION gateway.number_change();

-- The files of KYC cases, encrypted by the gateway.
CREATE TABLE gateway.documents (
    user_name text NOT NULL REFERENCES gateway.users ON DELETE CASCADE,
    sha256 text NOT NULL,
    content bytea NOT NULL,
    PRIMARY KEY (user_name, sha256)
);

-- Shows whether a gateway has the secret of the others, without the secret.
CREATE TABLE gateway.secret (
    fingerprint text NOT NULL,
    only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row)
);

-- The hash of each entry covers the entry and the hash of the one before.
CREATE TABLE gateway.audit (
    number bigint PRIMARY KEY,
    time timestamptz NOT NULL,
    user_name text NOT NULL,
    role text NOT NULL,
    credential text NOT NULL,
    address text NOT NULL,
    call text NOT NULL,
    parameters json NOT NULL,
    old_value json,
    new_value json,
    -- HTTP status, 0 if the result follows in an entry of its own.
    status integer NOT NULL,
    code text NOT NULL,
    -- Number of the entry whose result this is, otherwise NULL.
    result_of bigint UNIQUE,
    hash text NOT NULL
);
CREATE INDEX audit_time ON gateway.audit (time);
CREATE INDEX audit_user ON gateway.audit (user_name, number);
CREATE INDEX audit_call ON gateway.audit (call, number);

CREATE FUNCTION gateway.refuse_change_of_audit() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF TG_OP = 'DELETE' THEN
        IF OLD.time < now() - interval '1 year' THEN
            RETURN OLD;
        END IF;
        RAISE EXCEPTION 'entry % of the audit log is younger than a year and cannot be deleted', OLD.number;
    END IF;
    RAISE EXCEPTION 'the audit log cannot be changed';
END $$;
CREATE TRIGGER append_only BEFORE UPDATE OR DELETE ON gateway.audit
    FOR EACH ROW EXECUTE FUNCTION gateway.refuse_change_of_audit();
CREATE TRIGGER never_truncated BEFORE TRUNCATE ON gateway.audit
    FOR EACH STATEMENT EXECUTE FUNCTION gateway.refuse_change_of_audit();
