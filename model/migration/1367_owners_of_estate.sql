-- Tells with one look-up whether any owner in an estate has an ID number.
ALTER TABLE owners ADD COLUMN home_estate_id VARCHAR(26) NOT NULL DEFAULT '';
UPDATE owners SET home_estate_id = COALESCE((SELECT p.estate_id FROM properties p WHERE p.id = owners.property_id), '');
CREATE INDEX owners_estate_tail ON owners (home_estate_id, document_tail_index);
