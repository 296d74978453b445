-- compatible
-- The day on which a resident said 我交了; empty again once a receipt is entered.
ALTER TABLE pledges ADD COLUMN said_paid_on VARCHAR(10) NOT NULL DEFAULT '';
CREATE INDEX pledges_said_paid ON pledges (said_paid_on);
-- The owner who declined a collection for the home (这次不出).
ALTER TABLE collection_homes ADD COLUMN declined_by VARCHAR(64) NOT NULL DEFAULT '';
