-- MACs of ballots and motions, holds, voided ballots, and when a server last ran.
ALTER TABLE ballots ADD COLUMN mac VARCHAR(64) NOT NULL DEFAULT '';
ALTER TABLE motions ADD COLUMN mac VARCHAR(64) NOT NULL DEFAULT '';
ALTER TABLE motions ADD COLUMN upgraded_ballots BIGINT NOT NULL DEFAULT 0;
ALTER TABLE motions ADD COLUMN hold_reason VARCHAR(16) NOT NULL DEFAULT '';
ALTER TABLE motions ADD COLUMN hold_from DATETIME(3) NULL;
ALTER TABLE motions ADD COLUMN hold_until DATETIME(3) NULL;
CREATE INDEX motions_held ON motions (hold_reason);

CREATE TABLE voided_ballots (
  id CHAR(26) NOT NULL PRIMARY KEY,
  motion_id CHAR(26) NOT NULL,
  voter_id VARCHAR(26) NOT NULL,
  ref VARCHAR(32) NOT NULL,
  reason VARCHAR(2000) NOT NULL,
  voided_at DATETIME(3) NOT NULL,
  versions MEDIUMTEXT NOT NULL
);
CREATE INDEX voided_ballots_motion ON voided_ballots (motion_id, voided_at);

CREATE TABLE heartbeats (
  name VARCHAR(16) NOT NULL PRIMARY KEY,
  seen_at DATETIME(3) NOT NULL
);
