-- What was done without Gongdi. Older servers must stop: they would not know on what such a lift's agreement rests.
CREATE TABLE outside_records (
  id CHAR(26) NOT NULL PRIMARY KEY,
  kind VARCHAR(16) NOT NULL,
  estate_id CHAR(26) NOT NULL,
  scope_type VARCHAR(16) NOT NULL,
  scope_id CHAR(26) NOT NULL,
  plan_id VARCHAR(26) NOT NULL,
  plan_version INT NOT NULL,
  began_on VARCHAR(10) NOT NULL,
  ended_on VARCHAR(10) NOT NULL,
  organiser VARCHAR(100) NOT NULL,
  company VARCHAR(100) NOT NULL,
  roll_heads BIGINT NOT NULL,
  roll_area BIGINT NOT NULL,
  participating_heads BIGINT NOT NULL,
  participating_area BIGINT NOT NULL,
  agree_heads BIGINT NOT NULL,
  agree_area BIGINT NOT NULL,
  rule_code VARCHAR(16) NOT NULL,
  has_quorum BOOLEAN NOT NULL,
  is_passed BOOLEAN NOT NULL,
  entered_at DATETIME(3) NOT NULL,
  lock_version BIGINT NOT NULL DEFAULT 0
);
CREATE INDEX outside_records_scope ON outside_records (scope_id);
CREATE INDEX outside_records_estate ON outside_records (estate_id);
ALTER TABLE complaints ADD COLUMN outside_record_id VARCHAR(26) NOT NULL DEFAULT '';
CREATE INDEX complaints_of_outside_record ON complaints (outside_record_id);
ALTER TABLE lift_signatures ADD COLUMN is_outside BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE estate_managements ADD COLUMN outside_record_id VARCHAR(26) NOT NULL DEFAULT '';
