-- The id is also the session's stream of commands in the exchange. It is random, so that the sessions of a new database
-- do not continue the streams of an old one.
CREATE TABLE sessions (
    id        integer PRIMARY KEY DEFAULT 1 + floor(random() * 2147483647),
    user_name text NOT NULL,
    name      text NOT NULL,
    UNIQUE (user_name, name)
);

-- The journal of each session. A process takes a session by adding the next entry. The previous process then fails to
-- add an entry with the same number, and sends nothing more.
CREATE TABLE entries (
    session          integer NOT NULL,
    number           bigint NOT NULL,
    time             timestamptz NOT NULL DEFAULT now(),
    next_sent        integer NOT NULL, -- MsgSeqNum of the next message to the client
    next_received    integer NOT NULL,
    unconfirmed      integer NOT NULL, -- the client has all messages before this one
    reset_entry      bigint NOT NULL,  -- the first entry with the current sequence numbers
    checkpoint_entry bigint NOT NULL,  -- the last entry whose orders are the whole state, or 0
    reported_output  bigint NOT NULL,
    orders           bytea NOT NULL,   -- a checkpoint, or new requests
    messages         bytea NOT NULL,   -- as they were sent, without session messages and market data
    PRIMARY KEY (session, number)
) WITH (toast_tuple_target = 8160, autovacuum_vacuum_insert_threshold = 10000000, autovacuum_analyze_threshold = 10000000);

-- Compression would cost more time than all the rest of an entry.
ALTER TABLE entries ALTER orders SET STORAGE EXTERNAL, ALTER messages SET STORAGE EXTERNAL;
