-- compatible
ALTER TABLE estates ADD COLUMN order_version BIGINT NOT NULL DEFAULT 0;
