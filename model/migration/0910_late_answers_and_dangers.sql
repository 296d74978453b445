-- compatible
ALTER TABLE survey_responses ADD COLUMN late BOOLEAN NOT NULL DEFAULT FALSE;
-- When a remark of the home named a danger; NULL again once a clerk has read it.
ALTER TABLE survey_homes ADD COLUMN danger_at DATETIME(3) NULL;
CREATE INDEX survey_homes_danger ON survey_homes (danger_at);
