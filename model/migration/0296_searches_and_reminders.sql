-- Each of these answers a list, a search or a job of the clock without reading rows.
CREATE INDEX motions_to_remind ON motions (stage, sealed_at, cancelled_at, opens_at, closes_at, id);
CREATE INDEX motions_of_area ON motions (area_code, created_at, id, stage, opens_at, closes_at, count_until, estate_id, title, scope_label);
CREATE INDEX complaints_department_name ON complaints (department_name);
CREATE INDEX projects_listed ON projects (batch_year DESC, number, id, area_code, party, estate_id, name);
CREATE INDEX ledger_lines_listed ON ledger_lines (area_code, account, at, voucher_id, purpose_type, source, kind, debit, credit);
