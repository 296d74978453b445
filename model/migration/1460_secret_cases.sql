-- Not compatible: an earlier release would show a secret reporter to the community, and her held words to departments.
ALTER TABLE complaints ADD COLUMN danger_shows_door BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE complaints ADD COLUMN report_held BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE complaints ADD COLUMN held_since DATETIME(3) NULL;
ALTER TABLE complaint_steps ADD COLUMN held BOOLEAN NOT NULL DEFAULT FALSE;
-- What the street wrote in place of a reporter's later words; encrypted.
ALTER TABLE complaint_steps ADD COLUMN outward_text TEXT;
UPDATE complaint_steps SET outward_text = '';
CREATE INDEX complaints_secret ON complaints (secret, area_code);
CREATE INDEX complaints_held ON complaints (held_since, area_code);
-- A stored danger shows the door if the report raised it, or the reporter or the street marked it after any lifting.
UPDATE complaints SET danger_shows_door = TRUE WHERE danger <> '' AND (
  NOT EXISTS (SELECT 1 FROM complaint_steps s WHERE s.complaint_id = complaints.id
    AND (s.step = 'lift-danger' OR s.step = 'mark-danger' AND complaints.filed_danger = ''))
  OR EXISTS (SELECT 1 FROM complaint_steps s WHERE s.complaint_id = complaints.id AND s.step = 'mark-danger'
    AND s.detail NOT LIKE '随并入的诉求%'
    AND (s.actor_id = complaints.resident_id OR s.actor_id IN (SELECT id FROM staff WHERE role = 'street'))
    AND NOT EXISTS (SELECT 1 FROM complaint_steps l WHERE l.complaint_id = s.complaint_id AND l.step = 'lift-danger'
      AND l.number > s.number)));
