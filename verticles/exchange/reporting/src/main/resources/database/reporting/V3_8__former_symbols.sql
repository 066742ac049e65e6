-- The symbols that instruments had before. Filters of reports still understand them.
CREATE TABLE former_symbols (
  symbol text PRIMARY KEY,
  instrument int NOT NULL
);
