-- compatible
-- An owner's concern about a lift has its own term. Earlier ones keep that of their category.
ALTER TABLE complaints ADD COLUMN has_concern_term INT NOT NULL DEFAULT 0;
ALTER TABLE complaints ADD COLUMN vote_closes_at DATETIME(3) NULL;
