-- compatible
-- The gates and the board read each estate's surveys, also those of its community or street.
CREATE INDEX surveys_audience ON surveys (audience_type, audience_id);
CREATE INDEX survey_responses_estate ON survey_responses (survey_id, estate_id);
