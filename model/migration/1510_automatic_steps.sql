-- compatible
-- Steps that another act completed, steps that were sent back, and the scheme versions that a ledger was filled from.
ALTER TABLE project_steps ADD COLUMN is_automatic BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE projects ADD COLUMN sent_back TEXT NULL;
ALTER TABLE projects ADD COLUMN copied_schemes TEXT NULL;
