-- The clerk who noted a home's wish for a lift.
ALTER TABLE lift_intents ADD COLUMN noted_by VARCHAR(26) NOT NULL DEFAULT '';
-- Whether a stairwell is waiting for a plan, and why the community has deferred it.
CREATE TABLE lift_requests (
  unit_id VARCHAR(26) NOT NULL PRIMARY KEY,
  requested_at DATETIME(3) NULL,
  deferred_at DATETIME(3) NULL,
  deferred_by VARCHAR(26) NOT NULL,
  deferral_reason VARCHAR(2000) NOT NULL
);
-- A stored request is open unless a plan has answered it, even one that was withdrawn later.
INSERT INTO lift_requests (unit_id, requested_at, deferred_by, deferral_reason)
SELECT c.unit_id, c.started_at, '', '' FROM lift_campaigns c
WHERE NOT EXISTS (SELECT 1 FROM lift_plans l WHERE l.unit_id = c.unit_id
  AND (l.stage = 'open' OR l.updated_at >= c.started_at))
AND NOT EXISTS (SELECT 1 FROM lift_requests r WHERE r.unit_id = c.unit_id);
