-- compatible
-- The share paid of a zone's budget, in hundredths of a percent; NULL until somebody gives it.
ALTER TABLE zone_budgets ADD COLUMN paid INT;
