-- Most balances change in each transaction. With room in its page, a row changes without a new entry in the index.
ALTER TABLE balances SET (fillfactor = 45);
