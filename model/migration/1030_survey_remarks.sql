-- compatible
-- What became of words that a home wrote in a survey. The id is an HMAC of the survey, the home and the words.
CREATE TABLE survey_remarks (
  id VARCHAR(64) NOT NULL PRIMARY KEY,
  survey_id VARCHAR(26) NOT NULL,
  property_id VARCHAR(26) NOT NULL,
  complaint_id VARCHAR(26) NOT NULL,
  no_danger BOOLEAN NOT NULL
);
CREATE INDEX survey_remarks_home ON survey_remarks (survey_id, property_id);
-- The home at which the answer is passed on, if a case was made of a paper's remark and has no number to ring.
ALTER TABLE complaints ADD COLUMN visit_home_id VARCHAR(26) NOT NULL DEFAULT '';
