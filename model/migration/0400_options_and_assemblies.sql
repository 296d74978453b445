-- Motions with options, assemblies and their questions, the marks on a ballot, and lots.
ALTER TABLE motions ADD COLUMN method VARCHAR(12) NOT NULL DEFAULT 'yes_no';
ALTER TABLE motions ADD COLUMN contest MEDIUMTEXT;
ALTER TABLE motions ADD COLUMN questions MEDIUMTEXT;
ALTER TABLE ballots ADD COLUMN marks TEXT;
ALTER TABLE paper_readings ADD COLUMN marks TEXT;
ALTER TABLE paper_readings ADD COLUMN form_id VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE paper_readings ADD COLUMN by_scrutineer INT NOT NULL DEFAULT 0;

CREATE TABLE assembly_motions (
  id CHAR(26) NOT NULL PRIMARY KEY,
  assembly_id CHAR(26) NOT NULL
);
CREATE INDEX assembly_motions_assembly ON assembly_motions (assembly_id);

CREATE TABLE motion_lots (
  motion_id CHAR(26) NOT NULL PRIMARY KEY,
  vote_id CHAR(26) NOT NULL,
  record TEXT NOT NULL,
  witnesses TEXT NOT NULL
);
CREATE INDEX motion_lots_vote ON motion_lots (vote_id);
