-- The last six of a 15-digit resident number. Older servers must stop: they index names and numbers differently.
ALTER TABLE owners ADD COLUMN old_tail_index VARCHAR(64) NOT NULL DEFAULT '';
