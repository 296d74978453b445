-- compatible
ALTER TABLE survey_responses ADD COLUMN unread_since DATETIME(3) NULL;
CREATE INDEX survey_responses_unread ON survey_responses (unread_since);
