-- Words that this home wrote in the survey have asked for secrecy, so its remarks are no task of the community.
ALTER TABLE survey_homes ADD COLUMN is_secret BOOLEAN NOT NULL DEFAULT 0;
-- The same for a danger in an anonymous survey, which has no home.
ALTER TABLE survey_remarks ADD COLUMN is_secret BOOLEAN NOT NULL DEFAULT 0;
