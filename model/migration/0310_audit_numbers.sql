-- A job numbers the audit log's lines, so that a deleted line leaves a gap. 0 is not yet numbered.
ALTER TABLE audit_log ADD COLUMN number BIGINT NOT NULL DEFAULT 0;
ALTER TABLE audit_log ADD COLUMN number_mac VARCHAR(64) NOT NULL DEFAULT '';
CREATE INDEX audit_log_number ON audit_log (number, id);
CREATE INDEX audit_log_actor ON audit_log (actor_id, area_code);

-- One row: the last number given out.
CREATE TABLE audit_checkpoint (
  id INT NOT NULL PRIMARY KEY,
  number BIGINT NOT NULL,
  mac VARCHAR(64) NOT NULL
);
