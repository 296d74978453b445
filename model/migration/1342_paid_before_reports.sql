-- compatible
ALTER TABLE project_reports ADD COLUMN paid_before INT NULL;
