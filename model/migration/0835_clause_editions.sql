-- The edition of the standard clauses in a version's agreement. Every version so far has the first.
-- An earlier release would print the first edition under any digest.
ALTER TABLE lift_plan_versions ADD COLUMN edition INT NOT NULL DEFAULT 1;
