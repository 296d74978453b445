-- compatible
-- Existing homes count as asked, so that no message goes out about an old vote. A later seal clears the mark first.
ALTER TABLE lift_shares ADD COLUMN asked_to_sign INT NOT NULL DEFAULT 0;
UPDATE lift_shares SET asked_to_sign = 1;
