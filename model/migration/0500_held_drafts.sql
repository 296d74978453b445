-- A write with If-Match holds its draft's row, so that two of them meet on a cluster.
ALTER TABLE notices ADD COLUMN lock_version INT NOT NULL DEFAULT 0;
ALTER TABLE collections ADD COLUMN lock_version INT NOT NULL DEFAULT 0;
