-- A home's spare phone numbers. Older servers must stop: they would write them into the remark.
ALTER TABLE properties ADD COLUMN spare_phones TEXT;
