-- compatible
ALTER TABLE motions ADD COLUMN copied_from VARCHAR(26) NOT NULL DEFAULT '';
