-- A second checker's reading of a paper that differs from its entry (复核不一致).
CREATE TABLE paper_readings (
  id CHAR(26) NOT NULL PRIMARY KEY,
  motion_id CHAR(26) NOT NULL,
  voter_id CHAR(26) NOT NULL,
  version INT NOT NULL,
  entered_by VARCHAR(26) NOT NULL,
  read_by VARCHAR(26) NOT NULL,
  choice VARCHAR(12) NOT NULL,
  items TEXT,
  read_at DATETIME(3) NOT NULL
);
CREATE UNIQUE INDEX paper_readings_once ON paper_readings (motion_id, voter_id, version, read_by);
