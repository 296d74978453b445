-- Who lives in a home, where its owners get letters, and two marks on telephone numbers, which are stored as HMACs.
ALTER TABLE properties ADD COLUMN occupancy VARCHAR(16) NOT NULL DEFAULT '';
ALTER TABLE owners ADD COLUMN address VARCHAR(1700) NOT NULL DEFAULT '';

CREATE TABLE wrong_numbers (
  owner_id CHAR(26) NOT NULL,
  phone_index VARCHAR(64) NOT NULL,
  at DATETIME(3) NOT NULL,
  PRIMARY KEY (owner_id, phone_index)
);

CREATE TABLE sms_refusals (
  phone_index VARCHAR(64) NOT NULL PRIMARY KEY,
  at DATETIME(3) NOT NULL
);
