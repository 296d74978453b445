-- What a settlement rests on, and declined top-ups. An earlier release would read a refusal as an acceptance, so its
-- servers stop. lift_end is NULL until the data upgrade has filled it in.
ALTER TABLE lift_settlements ADD COLUMN lift_end VARCHAR(16) NULL;

ALTER TABLE lift_settlements ADD COLUMN lapsed_by VARCHAR(26) NOT NULL DEFAULT '';

ALTER TABLE lift_settlements ADD COLUMN struck INT NOT NULL DEFAULT 0;

ALTER TABLE top_ups ADD COLUMN declined INT NOT NULL DEFAULT 0;

ALTER TABLE ledgers ADD COLUMN needs_settlement INT NOT NULL DEFAULT 0;
