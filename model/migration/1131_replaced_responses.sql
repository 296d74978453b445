-- compatible
-- Survey responses in whose place staff entered another, so that taking that entry back restores them.
CREATE TABLE replaced_responses (
  id CHAR(26) NOT NULL PRIMARY KEY,
  survey_id CHAR(26) NOT NULL,
  property_id CHAR(26) NOT NULL,
  response_id CHAR(26) NOT NULL,
  resident_id VARCHAR(26) NOT NULL,
  relation VARCHAR(12) NOT NULL,
  channel VARCHAR(16) NOT NULL,
  answers MEDIUMTEXT NOT NULL,
  sealed MEDIUMTEXT NOT NULL,
  version INT NOT NULL,
  late BOOLEAN NOT NULL,
  entered_by VARCHAR(26) NOT NULL,
  answered_at DATETIME(3) NOT NULL,
  scan_ids TEXT NOT NULL
);
CREATE INDEX replaced_responses_home ON replaced_responses (survey_id, property_id);
CREATE INDEX replaced_responses_resident ON replaced_responses (resident_id);
