-- Annulled and replaced decisions, and willingness votes on another matter.
ALTER TABLE motions ADD COLUMN decision_ends TEXT;
ALTER TABLE motions ADD COLUMN other_matter INT NOT NULL DEFAULT 0;

-- A questionnaire stayed with the old community when its draft vote was moved.
UPDATE surveys SET
  area_code = (SELECT m.area_code FROM motions m WHERE m.id = surveys.motion_id),
  audience_type = (SELECT m.scope_type FROM motions m WHERE m.id = surveys.motion_id),
  audience_id = (SELECT m.scope_id FROM motions m WHERE m.id = surveys.motion_id),
  audience_label = (SELECT m.scope_label FROM motions m WHERE m.id = surveys.motion_id)
WHERE EXISTS (SELECT 1 FROM motions m WHERE m.id = surveys.motion_id AND m.area_code <> surveys.area_code);
