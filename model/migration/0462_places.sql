-- Homes and estates can be retired, and places renumbered.
ALTER TABLE properties ADD COLUMN retired_at DATETIME(3) NULL;
ALTER TABLE estates ADD COLUMN retired_at DATETIME(3) NULL;
DROP INDEX properties_listed ON properties;
CREATE INDEX properties_listed ON properties (estate_id, sort_key, id, property_use, area, incomplete, label, retired_at);
DROP INDEX properties_of_unit ON properties;
CREATE INDEX properties_of_unit ON properties (unit_id, property_use, floor, id, retired_at);

CREATE TABLE former_labels (
  id CHAR(26) NOT NULL PRIMARY KEY,
  place_type VARCHAR(16) NOT NULL,
  place_id CHAR(26) NOT NULL,
  estate_id CHAR(26) NOT NULL,
  area_code VARCHAR(12) NOT NULL,
  building VARCHAR(64) NOT NULL,
  unit VARCHAR(64) NOT NULL,
  room VARCHAR(64) NOT NULL,
  label VARCHAR(200) NOT NULL,
  ending_id CHAR(26) NOT NULL,
  at DATETIME(3) NOT NULL
);
CREATE INDEX former_labels_of_estate ON former_labels (place_type, estate_id);

-- What a published roll calls the buildings and stairwells of its estate, stored when one of them is renumbered.
CREATE TABLE roll_labels (
  motion_id CHAR(26) NOT NULL,
  place_id CHAR(26) NOT NULL,
  label VARCHAR(64) NOT NULL,
  PRIMARY KEY (motion_id, place_id)
);

-- The retired homes that a vote names as left out of its roll.
CREATE TABLE roll_omissions (
  motion_id CHAR(26) NOT NULL,
  property_id CHAR(26) NOT NULL,
  position INT NOT NULL,
  label VARCHAR(200) NOT NULL,
  PRIMARY KEY (motion_id, property_id)
);
