-- The number at the building site that residents call; it is public, like the community's.
ALTER TABLE projects ADD COLUMN contractor_telephone VARCHAR(40) NOT NULL DEFAULT '';
