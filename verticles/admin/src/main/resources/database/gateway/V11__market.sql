-- What the gateways know about their market together.
CREATE TABLE gateway.market (
    -- The first gateway decides it for good: users of play money have had fewer checks.
    simulated boolean NOT NULL,
    -- The last account number that was given out.
    last_account integer NOT NULL DEFAULT 0,
    -- The values of the market file that was last applied. They show what has changed in the next one.
    applied json NOT NULL DEFAULT '{}',
    only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row)
);
