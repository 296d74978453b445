-- When staff gave a stored home's owner her present number; NULL if it came with the home.
ALTER TABLE owners ADD COLUMN phone_entered_at DATETIME(3) NULL;
-- The same instant, copied to a binding that the number verified.
ALTER TABLE bindings ADD COLUMN phone_entered_at DATETIME(3) NULL;
-- A change of owners sent the binding back for verification.
ALTER TABLE bindings ADD COLUMN was_reopened BOOLEAN NOT NULL DEFAULT FALSE;
UPDATE bindings SET was_reopened = 1
WHERE id IN (SELECT about_id FROM resident_tidings WHERE kind = 'binding_reopened')
OR (status = 'pending' AND answered_at IS NOT NULL)
OR EXISTS (SELECT 1 FROM former_owners f WHERE f.resident_id = bindings.resident_id
AND f.property_id = bindings.property_id AND f.lost_at >= bindings.created_at);
