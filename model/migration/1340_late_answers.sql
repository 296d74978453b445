-- The office whose late answer was reopened. Earlier reopenings did not store the deadline that they replaced.
ALTER TABLE complaints ADD COLUMN late_department VARCHAR(32) NOT NULL DEFAULT '';
DROP INDEX complaints_statistics ON complaints;
CREATE INDEX complaints_statistics ON complaints (area_code, filed_at, filed_month, department_code, category_code, estate_id, status, due_at, answered_at, days_taken, returns, reopened, stars, call_back, rated_department, late_department);
