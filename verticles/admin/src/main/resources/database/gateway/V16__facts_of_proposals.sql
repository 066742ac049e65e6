-- The state in which a call was proposed, as JSON. The proposal is only executed in the same state.
ALTER TABLE gateway.proposals ADD COLUMN facts text NOT NULL DEFAULT '';

-- The function without facts stays, because a gateway of the release before can still run.
CREATE FUNCTION gateway.propose(
    who text, now_millis bigint, how text, target text, masked text, encrypted bytea, open_since bigint, max_open integer,
    judged_on text)
RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
    added bigint := gateway.propose(who, now_millis, how, target, masked, encrypted, open_since, max_open);
BEGIN
    UPDATE gateway.proposals SET facts = judged_on WHERE id = added;
    RETURN added;
END $$;
