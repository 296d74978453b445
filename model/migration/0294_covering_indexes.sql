-- The lists of a large county are counted, ordered and summed in an index alone.
CREATE INDEX properties_of_estate ON properties (estate_id, sort_key, id, property_use, area, incomplete);
DROP INDEX properties_order ON properties;
CREATE INDEX complaints_by_month ON complaints (area_code, filed_month, filed_at, id, status, department_code, category_code, kind);
DROP INDEX complaints_area ON complaints;
CREATE INDEX complaint_alerts_of_area ON complaint_alerts (area_code, at, complaint_id, due_at, kind, department_code);
CREATE INDEX complaints_due ON complaints (status, due_at, area_code, danger, department_code, id);
DROP INDEX complaints_list ON complaints;
CREATE INDEX motions_listed ON motions (created_at, id, area_code, stage, opens_at, closes_at, count_until, estate_id);
DROP INDEX motions_newest ON motions;
CREATE INDEX complaints_summed ON complaints (area_code, department_code, status, due_at, answered_at, days_taken, returns, reopened, stars, call_back);
