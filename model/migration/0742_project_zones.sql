-- Projects of one zone (片区) share a number and a budget. Older servers must stop: they find a project by its number.
ALTER TABLE projects ADD COLUMN zone VARCHAR(100) NOT NULL DEFAULT '';
ALTER TABLE projects ADD COLUMN number_slot VARCHAR(26) NOT NULL DEFAULT '';
CREATE UNIQUE INDEX projects_number_in_slot ON projects (number, street_code, number_slot);
DROP INDEX projects_number_in_street ON projects;
CREATE INDEX projects_zone ON projects (zone, street_code);
CREATE TABLE zone_budgets (
  street_code VARCHAR(9) NOT NULL,
  zone VARCHAR(100) NOT NULL,
  total BIGINT NOT NULL,
  money VARCHAR(1000) NOT NULL,
  PRIMARY KEY (zone, street_code)
);
