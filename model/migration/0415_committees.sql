-- Named members and terms of residents' bodies, and the file of a committee's founding.
-- What is stored already was entered from papers.
ALTER TABLE estates ADD COLUMN lock_version INT NOT NULL DEFAULT 0;
ALTER TABLE estate_managements ADD COLUMN source VARCHAR(12) NOT NULL DEFAULT 'papers';
ALTER TABLE resident_bodies ADD COLUMN source VARCHAR(12) NOT NULL DEFAULT 'papers';
ALTER TABLE resident_bodies ADD COLUMN term_ends_on VARCHAR(10) NOT NULL DEFAULT '';

CREATE TABLE body_members (
  id CHAR(26) NOT NULL PRIMARY KEY,
  body_id CHAR(26) NOT NULL,
  estate_id CHAR(26) NOT NULL,
  position INT NOT NULL,
  name TEXT NOT NULL,
  property_id VARCHAR(26) NOT NULL,
  owner_id VARCHAR(26) NOT NULL,
  office VARCHAR(12) NOT NULL CHECK (office IN ('director', 'deputy', 'member', 'alternate')),
  first_office VARCHAR(12) NOT NULL,
  motion_id VARCHAR(26) NOT NULL,
  option_code VARCHAR(64) NOT NULL,
  since_on VARCHAR(10) NOT NULL,
  left_on VARCHAR(10) NOT NULL
);
CREATE INDEX body_members_estate ON body_members (estate_id);

CREATE TABLE foundings (
  id CHAR(26) NOT NULL PRIMARY KEY,
  estate_id CHAR(26) NOT NULL,
  area_code VARCHAR(12) NOT NULL,
  stage VARCHAR(12) NOT NULL CHECK (stage IN ('open', 'filed', 'abandoned')),
  applied_on VARCHAR(10) NOT NULL,
  prepared_on VARCHAR(10) NOT NULL,
  preparers TEXT NOT NULL,
  posted_on VARCHAR(10) NOT NULL,
  convened_on VARCHAR(10) NOT NULL,
  elected_on VARCHAR(10) NOT NULL,
  body_id VARCHAR(26) NOT NULL,
  place VARCHAR(100) NOT NULL,
  minutes TEXT NOT NULL,
  opened_at DATETIME(3) NOT NULL,
  closed_at DATETIME(3)
);
CREATE INDEX foundings_estate ON foundings (estate_id);
