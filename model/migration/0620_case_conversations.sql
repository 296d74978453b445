-- compatible
-- Messages, suspected dangers, split cases, replies typed for a department and withdrawn answers.
ALTER TABLE complaints ADD COLUMN filed_danger VARCHAR(16) NOT NULL DEFAULT '';
ALTER TABLE complaints ADD COLUMN suspected_danger VARCHAR(16) NOT NULL DEFAULT '';
ALTER TABLE complaints ADD COLUMN last_message_by VARCHAR(12) NOT NULL DEFAULT '';
ALTER TABLE complaints ADD COLUMN split_from VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE complaint_steps ADD COLUMN typed_office VARCHAR(100) NOT NULL DEFAULT '';
ALTER TABLE complaint_steps ADD COLUMN withdrawn_at DATETIME(3) NULL;
ALTER TABLE complaint_joins ADD COLUMN origin VARCHAR(8) NOT NULL DEFAULT '';
CREATE INDEX complaints_merged ON complaints (merged_into);
CREATE INDEX complaints_split ON complaints (split_from);
CREATE INDEX complaint_steps_kind ON complaint_steps (step, complaint_id);
