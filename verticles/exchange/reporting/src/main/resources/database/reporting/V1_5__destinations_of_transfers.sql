-- The id of a withdrawal's destination, 0 for none. The gateway has its details.
ALTER TABLE transfers ADD destination bigint NOT NULL DEFAULT 0;
