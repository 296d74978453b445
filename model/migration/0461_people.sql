-- ending_id names the ending that took a row out of effect.
ALTER TABLE bindings ADD COLUMN ending_id VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE former_owners ADD COLUMN ending_id VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE lift_intents ADD COLUMN ending_id VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE lift_signatures ADD COLUMN ending_id VARCHAR(26) NOT NULL DEFAULT '';
-- The owners who inherited from a former owner, by comma. They cast where a roll names that one.
ALTER TABLE former_owners ADD COLUMN heir_ids VARCHAR(8000) NOT NULL DEFAULT '';
ALTER TABLE representations ADD COLUMN died_on VARCHAR(10) NOT NULL DEFAULT '';

-- Owners who have died. One ending covers all homes that the person had in an estate.
CREATE TABLE deaths (
  owner_id CHAR(26) NOT NULL PRIMARY KEY,
  ending_id CHAR(26) NOT NULL,
  died_on VARCHAR(10) NOT NULL
);
