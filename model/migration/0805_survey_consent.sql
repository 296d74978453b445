-- An anonymous survey's yes opens no gate, unless the survey ended before this rule. An earlier release would open it.
ALTER TABLE surveys ADD COLUMN anonymous_yes_counts BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE surveys SET anonymous_yes_counts = TRUE WHERE anonymous = TRUE AND stage = 'published'
AND (closed_at IS NOT NULL OR closes_at <= CURRENT_TIMESTAMP);

-- A case in which an owner denies the answer that staff entered for her home.
ALTER TABLE complaints ADD COLUMN survey_id VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE complaints ADD COLUMN response_id VARCHAR(26) NOT NULL DEFAULT '';
