ALTER TABLE thing ADD colour text NOT NULL DEFAULT '';
