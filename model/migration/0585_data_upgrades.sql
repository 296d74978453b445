-- compatible
-- The one-off upgrades of stored data that have finished, by their numbers in api/server/upgrades.go.
CREATE TABLE data_upgrades (
  number INT NOT NULL PRIMARY KEY,
  finished_at DATETIME(3) NOT NULL
);
