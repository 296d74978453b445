-- An owner's request for the bundle of a result, and the street's answer. Asking again reopens the row.
CREATE TABLE evidence_requests (
  id CHAR(26) NOT NULL PRIMARY KEY,
  motion_id CHAR(26) NOT NULL,
  resident_id CHAR(26) NOT NULL,
  home VARCHAR(400) NOT NULL,
  reason TEXT NOT NULL,
  status VARCHAR(12) NOT NULL CHECK (status IN ('open', 'granted', 'refused')),
  answer VARCHAR(500) NOT NULL,
  answered_by VARCHAR(26) NOT NULL,
  answered_at DATETIME(3) NULL,
  at DATETIME(3) NOT NULL
);
CREATE UNIQUE INDEX evidence_requests_own ON evidence_requests (motion_id, resident_id);
