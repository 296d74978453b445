-- compatible
ALTER TABLE scheme_versions ADD COLUMN homes INT NOT NULL DEFAULT 0;
ALTER TABLE scheme_versions ADD COLUMN collection_passed_over INT NOT NULL DEFAULT 0;
