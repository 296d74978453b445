-- The version of a lift's plan under which its account is settled and nothing is owed either way; else 0.
-- An earlier release would not reset it.
ALTER TABLE ledgers ADD COLUMN balanced_version INT NOT NULL DEFAULT 0;
