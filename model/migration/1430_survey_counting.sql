-- Older servers must stop: they would store an anonymous survey's final total while its papers are still typed.
ALTER TABLE surveys ADD COLUMN has_papers BOOLEAN NOT NULL DEFAULT FALSE;
ALTER TABLE surveys ADD COLUMN ended_uncounted BOOLEAN NOT NULL DEFAULT FALSE;
