-- The part of a subsidy that a home advances. Older servers can neither bill it nor print its clause.
ALTER TABLE lift_shares ADD COLUMN advance BIGINT NOT NULL DEFAULT 0;
