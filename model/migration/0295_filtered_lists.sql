-- Whatever narrows a list of cases is answered from an index alone, within the reader's areas.
CREATE INDEX complaints_open ON complaints (status, area_code, due_at, danger, department_code, category_code, kind, reopened, alerts, id);
DROP INDEX complaints_due ON complaints;
CREATE INDEX complaints_of_department ON complaints (department_code, area_code, filed_month, filed_at, id, status, category_code, kind, due_at);
DROP INDEX complaints_department ON complaints;
DROP INDEX complaints_department_filed ON complaints;
CREATE INDEX complaints_searched ON complaints (area_code, filed_month, filed_at, id, status, department_code, due_at, estate_id, building, ticket, department_name);
CREATE INDEX project_steps_by_step ON project_steps (step, project_id);
