-- Service of ballots (送达). Only dropping a column drops its CHECK on both databases, and unlike a rename
-- each of these steps can be repeated after a crash.
ALTER TABLE deliveries ADD COLUMN former_way VARCHAR(12) NOT NULL DEFAULT '';
UPDATE deliveries SET former_way = way;
ALTER TABLE deliveries DROP COLUMN way;
ALTER TABLE deliveries ADD COLUMN way VARCHAR(12) NOT NULL DEFAULT '';
UPDATE deliveries SET way = former_way;
ALTER TABLE deliveries DROP COLUMN former_way;

ALTER TABLE deliveries ADD COLUMN opened_as VARCHAR(16) NOT NULL DEFAULT '';
ALTER TABLE deliveries ADD COLUMN tracking_number VARCHAR(255) NOT NULL DEFAULT '';
ALTER TABLE deliveries ADD COLUMN notice_id VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE deliveries ADD COLUMN served_on VARCHAR(10) NOT NULL DEFAULT '';
ALTER TABLE deliveries ADD COLUMN withdrawn_at DATETIME(3) NULL;
ALTER TABLE deliveries ADD COLUMN withdrawn_by VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE deliveries ADD COLUMN withdrawn_cause VARCHAR(12) NOT NULL DEFAULT '';
ALTER TABLE deliveries ADD COLUMN withdrawn_reason VARCHAR(2000) NOT NULL DEFAULT '';

-- Who opened a vote was not stored. In an owners' vote it was an owner, unless the voter ever had an agent.
UPDATE deliveries SET opened_as = 'owner' WHERE way = 'opened'
  AND motion_id IN (SELECT id FROM motions WHERE kind <> 'willingness')
  AND voter_id NOT IN (SELECT p.voter_id FROM grant_properties g JOIN roll_properties p ON p.property_id = g.property_id);

CREATE TABLE service_records (
  motion_id CHAR(26) NOT NULL PRIMARY KEY,
  record TEXT NOT NULL,
  voters MEDIUMTEXT NOT NULL
);
