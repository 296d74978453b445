-- The encrypted telephone number on an objection on paper.
ALTER TABLE objections ADD COLUMN phone VARCHAR(400) NOT NULL DEFAULT '';
