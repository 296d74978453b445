-- Not compatible: an earlier release would show a secret reporter to departments.
ALTER TABLE complaints ADD COLUMN secret BOOLEAN NOT NULL DEFAULT FALSE;
-- What the assigning clerk wrote in place of the proposed outward text and place; encrypted.
ALTER TABLE complaints ADD COLUMN outward_text TEXT;
ALTER TABLE complaints ADD COLUMN outward_place TEXT;
UPDATE complaints SET outward_text = '', outward_place = '';
-- A case that was made of a survey's remark is anonymous although nobody asked for secrecy.
UPDATE complaints SET secret = TRUE, anonymous = TRUE
  WHERE about_community = TRUE OR (anonymous = TRUE AND filed_by <> '' AND visit_home_id = '');
