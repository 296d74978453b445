-- Answers by a community, the question that follows a danger, and ratings that outlast their answer.
ALTER TABLE complaints ADD COLUMN about_community INT NOT NULL DEFAULT 0;
ALTER TABLE complaints ADD COLUMN danger_asked INT NOT NULL DEFAULT 0;
ALTER TABLE complaints ADD COLUMN danger_lowerable INT NOT NULL DEFAULT 0;
ALTER TABLE complaints ADD COLUMN rated_department VARCHAR(32) NOT NULL DEFAULT '';
DROP INDEX complaints_counted ON complaints;
CREATE INDEX complaints_statistics ON complaints (area_code, filed_at, filed_month, department_code, category_code, estate_id, status, due_at, answered_at, days_taken, returns, reopened, stars, call_back, rated_department);
