-- The project ledger's values by date, for the reports of past months. Older servers must stop: they record none.
CREATE TABLE project_readings (
  project_id CHAR(26) NOT NULL,
  id CHAR(26) NOT NULL,
  on_date CHAR(10) NOT NULL,
  zone VARCHAR(100) NOT NULL,
  total BIGINT NOT NULL,
  works MEDIUMTEXT NOT NULL,
  sets_progress BOOLEAN NOT NULL,
  works_done INT NOT NULL,
  paid INT NULL,
  PRIMARY KEY (project_id, id)
);
CREATE TABLE zone_readings (
  street_code VARCHAR(9) NOT NULL,
  zone VARCHAR(100) NOT NULL,
  on_date CHAR(10) NOT NULL,
  total BIGINT NOT NULL,
  paid INT NULL,
  PRIMARY KEY (street_code, zone, on_date)
);
-- The overview's money no longer includes labour and goods.
INSERT INTO figure_changes (kind, subject_id, id, delta)
SELECT kind, subject_id, 'in_kind', '' FROM figures WHERE kind = 'purpose';
