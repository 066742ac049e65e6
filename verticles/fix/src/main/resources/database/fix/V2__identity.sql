CREATE TABLE identity (
    -- The journal remembers this number, and so notices a database that was deleted or replaced.
    id        bigint NOT NULL DEFAULT 1 + floor(random() * 9007199254740991),
    -- The exchange that the sessions belong to, with its timelines, and an output that the exchange has reached.
    timelines text NOT NULL DEFAULT '',
    output    bigint NOT NULL DEFAULT 0,
    only_row  boolean PRIMARY KEY DEFAULT true CHECK (only_row)
);
