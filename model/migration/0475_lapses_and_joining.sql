-- Stored lapses, and versions that only let homes join. Older rows get their lapse before their plan next changes.
ALTER TABLE pledges ADD COLUMN lapse VARCHAR(24) NOT NULL DEFAULT '';
ALTER TABLE pledges ADD COLUMN lapsed_by VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE lift_signatures ADD COLUMN lapsed_by VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE lift_plan_versions ADD COLUMN came_into_force INT;
ALTER TABLE lift_plan_versions ADD COLUMN voted_version INT NOT NULL DEFAULT 0;
ALTER TABLE lift_plan_versions ADD COLUMN joining TEXT;
ALTER TABLE lift_revisions ADD COLUMN judgment VARCHAR(200) NOT NULL DEFAULT '';
ALTER TABLE lift_revisions ADD COLUMN only_joining INT NOT NULL DEFAULT 0;

-- Of a stairwell's variants only one is owed: their figures are computed again.
INSERT INTO figure_changes (kind, subject_id, id, delta)
SELECT 'purpose', CONCAT('lift:', p.id), 'one_variant', '' FROM lift_plans p WHERE p.stage = 'open'
AND EXISTS (SELECT 1 FROM lift_plans o WHERE o.unit_id = p.unit_id AND o.id <> p.id AND o.stage = 'open');
