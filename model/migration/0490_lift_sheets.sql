-- One signed sheet carries the signatures of several homes.
ALTER TABLE lift_signatures ADD COLUMN sheet_id VARCHAR(26) NOT NULL DEFAULT '';
