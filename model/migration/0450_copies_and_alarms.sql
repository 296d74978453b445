-- compatible
-- What a backup found damaged, and how many older ones it removed for room.
ALTER TABLE backups ADD COLUMN damaged VARCHAR(2000) NOT NULL DEFAULT '';
ALTER TABLE backups ADD COLUMN displaced INTEGER NOT NULL DEFAULT 0;
-- Its second copy: a digest of the place, how far it is, and when a replica may next take it up.
ALTER TABLE backups ADD COLUMN copy_place VARCHAR(16) NOT NULL DEFAULT '';
ALTER TABLE backups ADD COLUMN copy_state VARCHAR(16) NOT NULL DEFAULT '';
ALTER TABLE backups ADD COLUMN copy_after DATETIME(3) NULL;
-- The last alarm of each cause. robot_after is null once the group robot has it.
CREATE TABLE alarms (
  cause VARCHAR(32) NOT NULL PRIMARY KEY,
  raised_at DATETIME(3) NOT NULL,
  text VARCHAR(500) NOT NULL,
  robot_after DATETIME(3) NULL,
  robot_problem VARCHAR(200) NOT NULL
);
