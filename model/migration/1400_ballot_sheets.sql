-- The number of a voter's further sheet, from 2. Earlier releases would replay such a paper as a correction.
ALTER TABLE ballots ADD COLUMN sheet_number INTEGER NOT NULL DEFAULT 0;
