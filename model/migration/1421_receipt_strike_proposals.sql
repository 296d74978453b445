ALTER TABLE paper_receipts ADD COLUMN strike_proposed_by VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE paper_receipts ADD COLUMN proposed_reason VARCHAR(500) NOT NULL DEFAULT '';
