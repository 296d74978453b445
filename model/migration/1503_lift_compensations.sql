-- The answers of homes on their compensation for a lift.
CREATE TABLE lift_compensations (
  id VARCHAR(26) NOT NULL PRIMARY KEY,
  plan_id VARCHAR(26) NOT NULL,
  version INT NOT NULL,
  property_id VARCHAR(26) NOT NULL,
  amount BIGINT NOT NULL,
  accept BOOLEAN NOT NULL,
  resident_id VARCHAR(26) NOT NULL,
  entered_by VARCHAR(26) NOT NULL,
  answered_on VARCHAR(10) NOT NULL,
  case_id VARCHAR(26) NOT NULL,
  ending_id VARCHAR(26) NOT NULL,
  at DATETIME(3) NOT NULL
);
CREATE INDEX lift_compensations_plan ON lift_compensations (plan_id, property_id);
CREATE INDEX lift_compensations_property ON lift_compensations (property_id);
CREATE INDEX lift_compensations_resident ON lift_compensations (resident_id);
-- The home whose compensation an expense pays out.
ALTER TABLE vouchers ADD COLUMN compensated_id VARCHAR(26) NOT NULL DEFAULT '';
