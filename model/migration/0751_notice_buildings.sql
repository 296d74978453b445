-- compatible
ALTER TABLE notices ADD COLUMN buildings VARCHAR(2700) NOT NULL DEFAULT '';
