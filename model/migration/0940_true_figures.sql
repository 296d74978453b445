-- A share paid of 0 was stored where nobody had entered one. From now on an entered 0 is marked.
ALTER TABLE projects ADD COLUMN paid_given BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE project_reports ADD COLUMN paid_given BOOLEAN NOT NULL DEFAULT FALSE;

-- A zone's share has its day, and is outdated once a project's share has changed. The days of stored ones are not
-- known, so one that a project has overtaken counts as outdated.
ALTER TABLE zone_budgets ADD COLUMN paid_on VARCHAR(10) NOT NULL DEFAULT '';
ALTER TABLE zone_budgets ADD COLUMN paid_outdated BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE zone_budgets SET paid_outdated = TRUE WHERE EXISTS (SELECT 1 FROM projects p
WHERE p.zone = zone_budgets.zone AND p.street_code = zone_budgets.street_code AND p.paid > zone_budgets.paid);

-- The column's check admitted two modes.
ALTER TABLE estate_managements ADD COLUMN any_mode VARCHAR(12) NOT NULL DEFAULT '';
UPDATE estate_managements SET any_mode = mode;
ALTER TABLE estate_managements DROP COLUMN mode;
ALTER TABLE estate_managements RENAME COLUMN any_mode TO mode;

-- Merged and unassigned cases, and estates that are handed over, count differently.
INSERT INTO figure_changes (kind, subject_id, id, delta)
SELECT kind, subject_id, 'recount', '' FROM figures WHERE kind IN ('cases', 'estate');
