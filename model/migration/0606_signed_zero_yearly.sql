-- Earlier releases printed a running cost that was left out as 0.00. A version signed in those words keeps them.
ALTER TABLE lift_plan_versions ADD COLUMN signed_blank_as_zero BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE lift_plan_versions SET signed_blank_as_zero = TRUE WHERE EXISTS (SELECT 1 FROM lift_signatures s
WHERE s.plan_id = lift_plan_versions.plan_id AND s.version = lift_plan_versions.version);
