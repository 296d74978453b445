-- compatible
-- The lists of doors, of bindings and of units read one covering index each.
CREATE INDEX survey_homes_listed ON survey_homes (survey_id, estate_id, building_id, unit_id, property_id, visit);
CREATE INDEX bindings_listed ON bindings (estate_id, status, until_at, created_at, id);
DROP INDEX bindings_queue ON bindings;
CREATE INDEX properties_of_unit ON properties (unit_id, property_use, floor, id);
DROP INDEX properties_unit ON properties;
CREATE INDEX roll_voters_listed ON roll_voters (motion_id, position, building, unit, channel, choice, invalid_reason, area, unconfirmed, open_conflict);
DROP INDEX roll_voters_walk ON roll_voters;
