-- An owner's objection to a lift plan. Older servers must stop: they would drop a plan's drawings when they revise it.
ALTER TABLE complaints ADD COLUMN lift_plan_id VARCHAR(26) NOT NULL DEFAULT '';
CREATE INDEX complaints_of_lift_plan ON complaints (lift_plan_id);
