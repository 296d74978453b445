-- compatible
-- The logged papers of a vote that will not be typed.
ALTER TABLE motions ADD COLUMN write_offs TEXT NULL;
-- Whether a line's papers were typed before it was logged, and why it was logged after counting was due to end.
ALTER TABLE paper_receipts ADD COLUMN already_entered BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE paper_receipts ADD COLUMN late_reason VARCHAR(200) NOT NULL DEFAULT '';
