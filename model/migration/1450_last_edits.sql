-- The latest save with If-Match of each record. Such a save writes its row first, so that two of them meet on a
-- cluster, even if the record has no row of its own yet.
CREATE TABLE last_edits (
  record VARCHAR(100) NOT NULL PRIMARY KEY,
  staff_id VARCHAR(26) NOT NULL DEFAULT '',
  replaced VARCHAR(400) NOT NULL DEFAULT '',
  version VARCHAR(32) NOT NULL DEFAULT '',
  lock_version INT NOT NULL DEFAULT 0
);
