-- compatible
ALTER TABLE assessment_marks ADD COLUMN note MEDIUMTEXT;
ALTER TABLE assessment_marks ADD COLUMN rounds_half_up BOOLEAN NOT NULL DEFAULT FALSE;
