-- The owner who leads a stairwell's lift, or has volunteered to.
CREATE TABLE lift_organisers (
  unit_id VARCHAR(26) NOT NULL PRIMARY KEY,
  resident_id VARCHAR(26) NOT NULL,
  property_id VARCHAR(26) NOT NULL,
  binding_id VARCHAR(26) NOT NULL,
  shows_phone BOOLEAN NOT NULL,
  volunteered_at DATETIME(3) NOT NULL,
  confirmed_by VARCHAR(26) NOT NULL,
  confirmed_at DATETIME(3) NULL,
  lock_version BIGINT NOT NULL DEFAULT 0
);
CREATE INDEX lift_organisers_resident ON lift_organisers (resident_id);
-- The estimate that an organiser has handed to the community.
CREATE TABLE lift_trials (
  unit_id VARCHAR(26) NOT NULL PRIMARY KEY,
  cost BIGINT NOT NULL,
  subsidy BIGINT NOT NULL,
  preset_id VARCHAR(26) NOT NULL,
  preset_name VARCHAR(200) NOT NULL,
  sharing TEXT NOT NULL,
  proposed_at DATETIME(3) NOT NULL
);
