-- Denials, and decisions on doubts. An earlier release would seal a vote over an open denial, so its servers stop.
CREATE TABLE doubts (
  id VARCHAR(64) NOT NULL PRIMARY KEY,
  estate_id CHAR(26) NOT NULL,
  motion_id VARCHAR(26) NOT NULL,
  cause VARCHAR(16) NOT NULL,
  status VARCHAR(8) NOT NULL,
  acts MEDIUMTEXT NOT NULL,
  why VARCHAR(100) NOT NULL,
  resident_id VARCHAR(26) NOT NULL,
  recorded_by VARCHAR(26) NOT NULL,
  name VARCHAR(1000) NOT NULL,
  words TEXT NOT NULL,
  raised_at DATETIME(3) NOT NULL,
  ending_id VARCHAR(26) NOT NULL,
  answer TEXT NOT NULL,
  by_involved INT NOT NULL,
  decided_at DATETIME(3) NULL
);

CREATE INDEX doubts_estate ON doubts (estate_id);

CREATE INDEX doubts_motion ON doubts (motion_id);

ALTER TABLE sms_refusals ADD COLUMN resident_id VARCHAR(26) NOT NULL DEFAULT '';

ALTER TABLE pledges ADD COLUMN promised_at DATETIME(3) NULL;
