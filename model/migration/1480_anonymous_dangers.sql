-- compatible
-- Words of an anonymous survey that name a danger are a task, without a home, from danger_at until staff decide.
ALTER TABLE survey_remarks ADD COLUMN danger_at DATETIME(3) NULL;
CREATE INDEX survey_remarks_danger ON survey_remarks (danger_at);
-- The words of this anonymous survey have been searched for dangers.
ALTER TABLE surveys ADD COLUMN dangers_raised BOOLEAN NOT NULL DEFAULT 0;
