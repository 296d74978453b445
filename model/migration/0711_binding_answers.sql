-- compatible
ALTER TABLE bindings ADD COLUMN answered_at DATETIME(3) NULL;
