-- compatible
-- Departures from procedure that were known at the seal, as JSON. NULL for a result of an earlier release.
ALTER TABLE results ADD COLUMN irregularities TEXT;
