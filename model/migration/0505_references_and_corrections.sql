-- A notice's document number (文号), and the history of corrected records.
ALTER TABLE notices ADD COLUMN reference VARCHAR(50) NOT NULL DEFAULT '';
ALTER TABLE notice_versions ADD COLUMN reference VARCHAR(50) NOT NULL DEFAULT '';
ALTER TABLE notice_revisions ADD COLUMN reference VARCHAR(50) NOT NULL DEFAULT '';

CREATE TABLE record_corrections (
  id CHAR(26) NOT NULL PRIMARY KEY,
  kind VARCHAR(24) NOT NULL,
  record_id VARCHAR(26) NOT NULL,
  content MEDIUMTEXT NOT NULL,
  staff_id VARCHAR(26) NOT NULL,
  at DATETIME(3) NOT NULL
);
CREATE INDEX record_corrections_record ON record_corrections (record_id);
