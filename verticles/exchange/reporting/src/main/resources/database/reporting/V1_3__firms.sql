-- A block account passes its trades on. Each allocation has two rows in executions, with its id as match, and 0 as
-- order and price. The first has the liquidity 'allocated-away', the opposite side and a negative fee.
CREATE TABLE firm_accounts (
  account int PRIMARY KEY,
  firm int NOT NULL,
  name text NOT NULL,
  block boolean NOT NULL
);
CREATE INDEX accounts_by_firm ON firm_accounts (firm, account);
