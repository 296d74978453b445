ALTER TABLE survey_responses ADD COLUMN entry_id VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE replaced_responses ADD COLUMN removed_by VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE replaced_responses ADD COLUMN is_listed BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE replaced_responses ADD COLUMN unread_since DATETIME(3) NULL;
CREATE INDEX replaced_responses_unread ON replaced_responses (unread_since);
ALTER TABLE survey_homes ADD COLUMN is_added BOOLEAN NOT NULL DEFAULT FALSE;
