-- Where the history of a withdrawn record is shown, and when a text that residents read was last corrected.
ALTER TABLE record_corrections ADD COLUMN parent_id VARCHAR(26) NOT NULL DEFAULT '';
CREATE INDEX record_corrections_parent ON record_corrections (parent_id);
ALTER TABLE complaint_steps ADD COLUMN corrected_at DATETIME(3) NULL;
ALTER TABLE objection_steps ADD COLUMN corrected_at DATETIME(3) NULL;
ALTER TABLE suggestions ADD COLUMN corrected_at DATETIME(3) NULL;
ALTER TABLE project_reports ADD COLUMN corrected_at DATETIME(3) NULL;
