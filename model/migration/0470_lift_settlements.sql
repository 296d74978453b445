-- A lift's final accounts, the top-ups that homes accept, and withdrawals that wait for a second person.
CREATE TABLE lift_settlements (
  id CHAR(26) NOT NULL PRIMARY KEY,
  plan_id CHAR(26) NOT NULL,
  number INT NOT NULL,
  stage VARCHAR(12) NOT NULL,
  reason VARCHAR(2000) NOT NULL,
  plan_version INT NOT NULL,
  given_up INT NOT NULL,
  bookings INT NOT NULL,
  outdated INT NOT NULL,
  basis MEDIUMTEXT NOT NULL,
  result MEDIUMTEXT NOT NULL,
  computed_by CHAR(26) NOT NULL,
  computed_at DATETIME(3) NOT NULL,
  confirmed_by VARCHAR(26) NOT NULL,
  confirmed_at DATETIME(3) NULL
);
CREATE INDEX lift_settlements_plan ON lift_settlements (plan_id, stage);

CREATE TABLE top_ups (
  id CHAR(26) NOT NULL PRIMARY KEY,
  settlement_id CHAR(26) NOT NULL,
  pledge_id CHAR(26) NOT NULL,
  part BIGINT NOT NULL,
  resident_id VARCHAR(26) NOT NULL,
  entered_by VARCHAR(26) NOT NULL,
  paper_id VARCHAR(26) NOT NULL,
  accepted_on VARCHAR(10) NOT NULL,
  revoked_at DATETIME(3) NULL
);
CREATE INDEX top_ups_settlement ON top_ups (settlement_id);

CREATE TABLE lift_withdrawals (
  plan_id CHAR(26) NOT NULL PRIMARY KEY,
  version INT NOT NULL,
  reason VARCHAR(2000) NOT NULL,
  requested_by CHAR(26) NOT NULL,
  requested_at DATETIME(3) NOT NULL
);
