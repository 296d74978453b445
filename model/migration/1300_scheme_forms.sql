-- compatible
ALTER TABLE sheets ADD COLUMN has_large_boxes BOOLEAN NOT NULL DEFAULT FALSE;
