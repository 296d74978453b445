-- The call list of a vote: each stated purpose, and each number that it opened.
CREATE TABLE call_sessions (
  id CHAR(26) NOT NULL PRIMARY KEY,
  motion_id CHAR(26) NOT NULL,
  staff_id VARCHAR(26) NOT NULL,
  purpose VARCHAR(500) NOT NULL,
  ends_at DATETIME(3) NOT NULL,
  lock_version BIGINT NOT NULL DEFAULT 0
);
CREATE INDEX call_sessions_motion ON call_sessions (motion_id);

CREATE TABLE phone_calls (
  id CHAR(26) NOT NULL PRIMARY KEY,
  motion_id CHAR(26) NOT NULL,
  staff_id VARCHAR(26) NOT NULL,
  owner_ids MEDIUMTEXT NOT NULL,
  doors VARCHAR(200) NOT NULL,
  phone VARCHAR(200) NOT NULL,
  outcome VARCHAR(16) NOT NULL,
  no_sms INT NOT NULL,
  at DATETIME(3) NOT NULL
);
CREATE INDEX phone_calls_motion ON phone_calls (motion_id, at);
