-- An owner's paper that replaces a tenant's or relative's phone ballot. Earlier releases would replay it as a conflict.
ALTER TABLE ballots ADD COLUMN outranks BOOLEAN NOT NULL DEFAULT FALSE;
