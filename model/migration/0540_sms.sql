-- A run is one confirmed text to many numbers. due_at is null once it has ended.
CREATE TABLE sms_runs (
  id CHAR(26) NOT NULL PRIMARY KEY,
  motion_id CHAR(26) NOT NULL,
  street VARCHAR(12) NOT NULL,
  kind VARCHAR(16) NOT NULL,
  template_id VARCHAR(32) NOT NULL,
  params TEXT NULL,
  text VARCHAR(500) NOT NULL,
  stamp VARCHAR(200) NOT NULL,
  expires_at DATETIME(3) NOT NULL,
  created_by CHAR(26) NOT NULL,
  created_at DATETIME(3) NOT NULL,
  state VARCHAR(12) NOT NULL,
  cause VARCHAR(32) NOT NULL,
  code VARCHAR(100) NOT NULL,
  failures INT NOT NULL,
  due_at DATETIME(3) NULL,
  lock_version BIGINT NOT NULL DEFAULT 0
);
CREATE INDEX sms_runs_motion ON sms_runs (motion_id);
CREATE INDEX sms_runs_due ON sms_runs (due_at);

-- A test message has its own id as run_id.
CREATE TABLE sms_messages (
  id CHAR(26) NOT NULL PRIMARY KEY,
  run_id CHAR(26) NOT NULL,
  number VARCHAR(200) NOT NULL,
  number_hash VARCHAR(64) NOT NULL,
  state VARCHAR(12) NOT NULL,
  cause VARCHAR(32) NOT NULL,
  code VARCHAR(100) NOT NULL,
  serial_no VARCHAR(100) NOT NULL,
  parts INT NOT NULL,
  send_after DATETIME(3) NOT NULL,
  sent_at DATETIME(3) NULL,
  pull_after DATETIME(3) NULL,
  erase_after DATETIME(3) NULL
);
CREATE UNIQUE INDEX sms_messages_number ON sms_messages (number_hash, run_id);
CREATE INDEX sms_messages_run ON sms_messages (run_id, state, send_after);
CREATE INDEX sms_messages_pull ON sms_messages (pull_after);
CREATE INDEX sms_messages_erase ON sms_messages (erase_after);

-- How many messages a street has sent on a day in Shanghai.
CREATE TABLE sms_days (
  street VARCHAR(12) NOT NULL,
  day VARCHAR(10) NOT NULL,
  sent INT NOT NULL,
  lock_version BIGINT NOT NULL DEFAULT 0,
  PRIMARY KEY (street, day)
);
