-- compatible
-- The residents' part in a project's acceptance; without a row it is unknown.
CREATE TABLE resident_reviews (
  project_id CHAR(26) NOT NULL PRIMARY KEY,
  on_date VARCHAR(10) NOT NULL,
  headcount INT NOT NULL CHECK (headcount >= 0),
  verdict VARCHAR(24) NOT NULL,
  names TEXT NOT NULL,
  opinion TEXT NOT NULL,
  entered_at DATETIME(3) NOT NULL
);
ALTER TABLE project_papers ADD COLUMN readers VARCHAR(16) NOT NULL DEFAULT 'all';
