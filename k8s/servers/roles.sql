-- The roles of Bourse in PostgreSQL. Each group that stores something has a role, which owns the schema of the group
-- and may use nothing else. Run this as an administrator, connected to the database of Bourse. It can be run again.
-- A role cannot sign in until you give it a password.
DO $$
DECLARE
    grp text;
    login text;
BEGIN
    EXECUTE format('REVOKE ALL ON DATABASE %I FROM PUBLIC', current_database());
    REVOKE ALL ON SCHEMA public FROM PUBLIC;
    FOREACH grp IN ARRAY ARRAY['gateway', 'reporting', 'web'] LOOP
        login := 'bourse_' || grp;
        IF to_regrole(login) IS NULL THEN
            -- The limit keeps connections free for the gateway. Raise it if you run more than three processes of a group.
            EXECUTE format('CREATE ROLE %I LOGIN NOSUPERUSER NOCREATEDB NOCREATEROLE CONNECTION LIMIT %s',
                login, CASE grp WHEN 'gateway' THEN -1 ELSE 30 END);
        END IF;
        -- The administrator of a hosted server is no superuser, and can give a schema only to a role that it is in.
        EXECUTE format('GRANT %I TO CURRENT_USER', login);
        EXECUTE format('GRANT CONNECT ON DATABASE %I TO %I', current_database(), login);
        EXECUTE format('CREATE SCHEMA IF NOT EXISTS %I AUTHORIZATION %I', grp, login);
    END LOOP;
END
$$;
