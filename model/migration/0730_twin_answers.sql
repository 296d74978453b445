-- Whether two records are the same payment. Older servers must stop: they would book an answered bank row again.
CREATE TABLE twin_answers (
  subject_id CHAR(26) NOT NULL,
  twin_id CHAR(26) NOT NULL,
  is_same BOOLEAN NOT NULL,
  staff_id CHAR(26) NOT NULL,
  at DATETIME(3) NOT NULL,
  PRIMARY KEY (subject_id, twin_id)
);
CREATE INDEX twin_answers_twin ON twin_answers (twin_id);
