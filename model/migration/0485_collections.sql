-- A collection asks homes for money. Its pledges and vouchers are those of the estate's ledger.
CREATE TABLE collections (
  id CHAR(26) NOT NULL PRIMARY KEY,
  estate_id CHAR(26) NOT NULL,
  area_code VARCHAR(12) NOT NULL,
  scope_type VARCHAR(12) NOT NULL,
  scope_id CHAR(26) NOT NULL,
  title VARCHAR(400) NOT NULL,
  basis VARCHAR(16) NOT NULL,
  amount BIGINT NOT NULL,
  with_accessories INT NOT NULL,
  due_on VARCHAR(10) NOT NULL,
  target INT NOT NULL,
  stage VARCHAR(12) NOT NULL,
  end_reason VARCHAR(800) NOT NULL,
  created_by CHAR(26) NOT NULL,
  created_at DATETIME(3) NOT NULL,
  published_at DATETIME(3) NULL,
  ended_at DATETIME(3) NULL
);
CREATE INDEX collections_estate ON collections (estate_id);
CREATE INDEX collections_area ON collections (area_code, stage);

CREATE TABLE collection_homes (
  id CHAR(26) NOT NULL PRIMARY KEY,
  collection_id CHAR(26) NOT NULL,
  property_id CHAR(26) NOT NULL,
  area BIGINT NULL,
  standard BIGINT NOT NULL,
  asked BIGINT NOT NULL,
  reason TEXT NOT NULL
);
CREATE UNIQUE INDEX collection_homes_home ON collection_homes (collection_id, property_id);

CREATE TABLE collection_outlays (
  collection_id CHAR(26) NOT NULL,
  voucher_id CHAR(26) NOT NULL,
  source VARCHAR(24) NOT NULL,
  amount BIGINT NOT NULL,
  PRIMARY KEY (collection_id, voucher_id, source)
);
CREATE INDEX collection_outlays_voucher ON collection_outlays (voucher_id);

ALTER TABLE pledges ADD COLUMN collection_id VARCHAR(26) NOT NULL DEFAULT '';
ALTER TABLE pledges ADD COLUMN promised BIGINT NOT NULL DEFAULT 0;
CREATE INDEX pledges_collection ON pledges (collection_id);
