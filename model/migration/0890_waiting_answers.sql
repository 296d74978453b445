-- Answers of residents who are not verified. Older servers must stop: they would show an accepted answer to its clerk.
CREATE TABLE waiting_answers (
  id CHAR(26) NOT NULL PRIMARY KEY,
  motion_id VARCHAR(26) NOT NULL,
  survey_id VARCHAR(26) NOT NULL,
  resident_id VARCHAR(26) NOT NULL,
  property_id CHAR(26) NOT NULL,
  binding_id VARCHAR(26) NOT NULL,
  state VARCHAR(12) NOT NULL,
  content MEDIUMTEXT NOT NULL,
  answered_at DATETIME(3) NOT NULL,
  decided_at DATETIME(3) NULL,
  decided_by VARCHAR(26) NOT NULL,
  entry_id VARCHAR(26) NOT NULL,
  relation VARCHAR(12) NOT NULL,
  name VARCHAR(800) NOT NULL,
  phone VARCHAR(400) NOT NULL,
  name_matched BOOLEAN NOT NULL,
  lock_version BIGINT NOT NULL DEFAULT 0
);
CREATE INDEX waiting_answers_motion ON waiting_answers (motion_id, state);
CREATE INDEX waiting_answers_survey ON waiting_answers (survey_id, state);
CREATE INDEX waiting_answers_resident ON waiting_answers (resident_id, property_id);
CREATE INDEX waiting_answers_state ON waiting_answers (state, property_id);
ALTER TABLE bindings ADD COLUMN to_answer BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE paper_receipts ADD COLUMN of_answers BOOLEAN NOT NULL DEFAULT FALSE;
