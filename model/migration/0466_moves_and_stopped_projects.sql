-- A stopped project leaves its place in the batch to a new one.
ALTER TABLE projects ADD COLUMN stopped_on VARCHAR(10) NOT NULL DEFAULT '';
ALTER TABLE projects ADD COLUMN stop_id VARCHAR(26) NOT NULL DEFAULT '';
CREATE UNIQUE INDEX projects_in_batch ON projects (estate_id, batch_year, stop_id);
DROP INDEX projects_estate ON projects;

-- Set from a move until the rows that were written during it have followed.
ALTER TABLE estates ADD COLUMN moving_since DATETIME(3) NULL;
