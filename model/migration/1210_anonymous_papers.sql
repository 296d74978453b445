-- A paper of an anonymous survey, which is entered without a door.
CREATE TABLE survey_papers (
  id CHAR(26) NOT NULL PRIMARY KEY,
  survey_id CHAR(26) NOT NULL,
  content MEDIUMTEXT NOT NULL,
  entered_by VARCHAR(26) NOT NULL,
  entered_at DATETIME(3) NOT NULL
);
CREATE INDEX survey_papers_survey ON survey_papers (survey_id, entered_at);

-- Earlier releases entered papers by door, and stored them among the phone answers.
ALTER TABLE surveys ADD COLUMN earlier_papers INT NOT NULL DEFAULT 0;
UPDATE surveys SET earlier_papers = (SELECT COUNT(*) FROM survey_homes h
WHERE h.survey_id = surveys.id AND h.visit = 'answered') WHERE anonymous = TRUE;

-- From now on, released marks an answer that counts however few came by phone: one of a survey that has ended, or one
-- that cannot be told from a paper.
UPDATE survey_answers SET released = CASE WHEN survey_id IN (SELECT id FROM surveys
WHERE earlier_papers > 0 OR closed_at IS NOT NULL OR closes_at <= CURRENT_TIMESTAMP) THEN 1 ELSE 0 END;

-- From now on, an anonymous survey's stored total is final. Where all answers are still stored, it is counted again
-- after the close. The totals by place stay.
DELETE FROM survey_tallies WHERE id IN (SELECT CONCAT(s.id, '/all') FROM surveys s WHERE s.anonymous = TRUE
AND (SELECT COUNT(*) FROM survey_answers a WHERE a.survey_id = s.id)
= (SELECT COUNT(*) FROM survey_participants p WHERE p.survey_id = s.id));
