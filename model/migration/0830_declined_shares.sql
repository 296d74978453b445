-- compatible
-- The plan versions whose share a home's owner would not pay.
ALTER TABLE lift_intents ADD COLUMN declined VARCHAR(4000) NOT NULL DEFAULT '{}';
