-- compatible
-- The departments that the street has named for a project, and which of them filed a paper.
CREATE TABLE project_departments (
  project_id CHAR(26) NOT NULL,
  department VARCHAR(32) NOT NULL,
  PRIMARY KEY (project_id, department)
);
CREATE INDEX project_departments_department ON project_departments (department, project_id);
ALTER TABLE project_papers ADD COLUMN department VARCHAR(32) NOT NULL DEFAULT '';
