-- compatible
ALTER TABLE collections ADD COLUMN whole_yuan INT NOT NULL DEFAULT 0;
