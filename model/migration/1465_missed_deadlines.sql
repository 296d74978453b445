-- compatible
-- A deadline that had passed when its danger was lifted, or when the case was split off.
ALTER TABLE complaints ADD COLUMN missed_due_at DATETIME(3) NULL;
