-- Several streets: which were added after the first, what each sets for itself, and the county's profile.
ALTER TABLE areas ADD COLUMN added_later INT NOT NULL DEFAULT 0;

CREATE TABLE area_settings (
  area_code VARCHAR(12) NOT NULL,
  kind VARCHAR(24) NOT NULL,
  code VARCHAR(128) NOT NULL,
  content TEXT NOT NULL,
  PRIMARY KEY (area_code, kind, code)
);

-- Each street numbers its projects by itself.
ALTER TABLE projects ADD COLUMN street_code VARCHAR(9) NOT NULL DEFAULT '';
UPDATE projects SET street_code = SUBSTR(area_code, 1, 9);
CREATE UNIQUE INDEX projects_number_in_street ON projects (number, street_code);
DROP INDEX projects_number ON projects;

-- The policy that a survey of wishes cites.
ALTER TABLE motions ADD COLUMN policy VARCHAR(300) NOT NULL DEFAULT '';
