-- Lists, statistics and searches of cases and homes read one covering index each.
CREATE INDEX complaints_listed ON complaints (area_code, filed_at, id, status, due_at, danger, department_code, category_code, kind, estate_id, building, department_name);
CREATE INDEX complaints_open_listed ON complaints (status, area_code, due_at, danger, department_code, reopened, alerts, estate_id, building);
CREATE INDEX complaints_counted ON complaints (area_code, filed_at, filed_month, department_code, category_code, estate_id, status, due_at, answered_at, days_taken, returns, reopened, stars, call_back);
DROP INDEX complaints_open ON complaints;
DROP INDEX complaints_searched ON complaints;
DROP INDEX complaints_of_department ON complaints;
DROP INDEX complaints_newest ON complaints;
DROP INDEX complaints_summed ON complaints;
DROP INDEX complaints_department_name ON complaints;
DROP INDEX complaints_by_month ON complaints;
DROP INDEX complaints_month ON complaints;
DROP INDEX complaints_changed ON complaints;
DROP INDEX complaints_part ON complaints;
CREATE INDEX properties_listed ON properties (estate_id, sort_key, id, property_use, area, incomplete, label);
DROP INDEX properties_of_estate ON properties;
