-- compatible
-- Since when the clock has postponed a poll's result, and what its seal left out.
ALTER TABLE motions ADD COLUMN postponed_from DATETIME(3) NULL;
ALTER TABLE motions ADD COLUMN left_uncounted TEXT NULL;
-- How a waiting answer's row stood when a clerk decided it. was_flagged is NULL for earlier decisions.
ALTER TABLE waiting_answers ADD COLUMN was_flagged BOOLEAN NULL;
ALTER TABLE waiting_answers ADD COLUMN home_had_answered BOOLEAN NOT NULL DEFAULT FALSE;
CREATE INDEX waiting_answers_entry ON waiting_answers (entry_id);
