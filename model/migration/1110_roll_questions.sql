-- Earlier releases would publish without the answers, and verify an owner whom a list calls a tenant.
-- One row for each home of an answer to a question of the roll. The answers of an estate are numbered.
CREATE TABLE roll_answers (
  property_id CHAR(26) NOT NULL,
  number INT NOT NULL,
  kind VARCHAR(16) NOT NULL,
  yes BOOLEAN NOT NULL,
  owner_ids TEXT NOT NULL,
  use_before VARCHAR(16) NOT NULL,
  change_id VARCHAR(26) NOT NULL,
  staff_id VARCHAR(26) NOT NULL,
  at DATETIME(3) NOT NULL,
  PRIMARY KEY (property_id, number)
);

-- The stored owners whom a row of an imported list calls tenants or relatives.
CREATE TABLE questioned_owners (
  owner_id CHAR(26) NOT NULL,
  row_digest VARCHAR(100) NOT NULL,
  property_id CHAR(26) NOT NULL,
  import_id CHAR(26) NOT NULL,
  reopened TEXT NOT NULL,
  is_confirmed BOOLEAN NOT NULL,
  PRIMARY KEY (owner_id, row_digest)
);
CREATE INDEX questioned_owners_property ON questioned_owners (property_id);

-- The answers with which a roll was published. Votes of earlier releases have no row.
CREATE TABLE roll_bases (
  motion_id CHAR(26) NOT NULL,
  last_answer INT NOT NULL,
  joined INT NOT NULL,
  left_out INT NOT NULL,
  PRIMARY KEY (motion_id)
);
