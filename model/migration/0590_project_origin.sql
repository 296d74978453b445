-- compatible
-- Whether a project was entered or imported. Of earlier projects it is unknown.
ALTER TABLE projects ADD COLUMN origin VARCHAR(16) NOT NULL DEFAULT '';
