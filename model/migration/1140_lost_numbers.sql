-- compatible
-- The binding ended because staff took back the number that had verified it.
ALTER TABLE bindings ADD COLUMN lost_number BOOLEAN NOT NULL DEFAULT FALSE;
