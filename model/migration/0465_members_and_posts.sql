-- Committee members who were entered in error, and the areas in which an account worked before.
ALTER TABLE body_members ADD COLUMN in_error INT NOT NULL DEFAULT 0;
ALTER TABLE staff ADD COLUMN former_areas TEXT;
