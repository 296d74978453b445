-- compatible
ALTER TABLE notices ADD COLUMN issuer VARCHAR(120) NOT NULL DEFAULT '';
