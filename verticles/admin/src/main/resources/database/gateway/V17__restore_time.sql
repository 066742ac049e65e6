-- When the database was last restored on purpose, in milliseconds since 1970. A signal service has no journal whose
-- timelines could tell a restore from an accidental rollback.
ALTER TABLE gateway.market ADD restore_time bigint NOT NULL DEFAULT 0;
