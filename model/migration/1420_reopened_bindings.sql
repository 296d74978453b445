ALTER TABLE bindings ADD COLUMN reopened_for VARCHAR(16) NOT NULL DEFAULT '';
CREATE INDEX bindings_reopened ON bindings (reopened_for, estate_id);
-- A seller who left no name cannot be verified as anybody.
UPDATE bindings SET reopened_for = 'sale' WHERE status = 'pending' AND was_reopened = 1 AND relation = 'owner'
AND name = '' AND EXISTS (SELECT 1 FROM former_owners f WHERE f.property_id = bindings.property_id
AND f.resident_id = bindings.resident_id);
ALTER TABLE wrong_numbers ADD COLUMN reopened TEXT NULL;
