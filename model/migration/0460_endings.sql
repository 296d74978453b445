-- Endings and corrections as stored facts, and the tasks that they leave for the street.
CREATE TABLE endings (
  id CHAR(26) NOT NULL PRIMARY KEY,
  kind VARCHAR(32) NOT NULL,
  subject_id VARCHAR(64) NOT NULL,
  page_type VARCHAR(16) NOT NULL,
  page_id VARCHAR(26) NOT NULL,
  label VARCHAR(300) NOT NULL,
  estate_id VARCHAR(26) NOT NULL,
  area_code VARCHAR(12) NOT NULL,
  cause VARCHAR(32) NOT NULL,
  happened_on VARCHAR(10) NOT NULL,
  status VARCHAR(12) NOT NULL CHECK (status IN ('proposed', 'effective', 'declined', 'reverted')),
  requested_by VARCHAR(26) NOT NULL,
  proposed_by VARCHAR(26) NOT NULL,
  confirmed_by VARCHAR(26) NOT NULL,
  effective_at DATETIME(3) NULL,
  content MEDIUMTEXT NOT NULL,
  lock_version INT NOT NULL DEFAULT 0
);
CREATE INDEX endings_subject ON endings (subject_id, kind, status);
CREATE INDEX endings_page ON endings (page_id);
CREATE INDEX endings_estate ON endings (estate_id, kind);
CREATE INDEX endings_waiting ON endings (requested_by);

CREATE TABLE ending_tasks (
  id CHAR(26) NOT NULL PRIMARY KEY,
  ending_id CHAR(26) NOT NULL,
  text VARCHAR(500) NOT NULL,
  link VARCHAR(100) NOT NULL,
  done_at DATETIME(3) NULL
);
CREATE INDEX ending_tasks_ending ON ending_tasks (ending_id);
CREATE INDEX ending_tasks_open ON ending_tasks (done_at);
