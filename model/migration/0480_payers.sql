-- Who promised and who paid. Older rows stay empty: their payer is read from the home's encrypted history.
ALTER TABLE pledges ADD COLUMN payer VARCHAR(3000) NOT NULL DEFAULT '';
ALTER TABLE vouchers ADD COLUMN payer VARCHAR(3000) NOT NULL DEFAULT '';
-- The former owners who still owe a share and get its refunds, as agreed with the buyer.
ALTER TABLE pledges ADD COLUMN kept_by VARCHAR(3000) NOT NULL DEFAULT '';
ALTER TABLE pledges ADD COLUMN gift INT NOT NULL DEFAULT 0;

UPDATE pledges SET gift = 1 WHERE purpose_type = 'estate' AND property_id <> ''
AND EXISTS (SELECT 1 FROM pledge_parts t WHERE t.pledge_id = pledges.id AND t.source <> 'maintenance_fund');
UPDATE pledges SET gift = 1 WHERE purpose_type = 'lift' AND property_id <> '' AND (
  EXISTS (SELECT 1 FROM lift_shares s WHERE s.plan_id = pledges.purpose_id AND s.version = pledges.plan_version
    AND s.property_id = pledges.property_id AND s.fen = 0)
  OR NOT EXISTS (SELECT 1 FROM pledge_parts t WHERE t.pledge_id = pledges.id AND t.source <> 'donation')
  AND NOT EXISTS (SELECT 1 FROM lift_signatures g WHERE g.plan_id = pledges.purpose_id
    AND g.version = pledges.plan_version AND g.property_id = pledges.property_id AND g.kind = 'agreement'));

-- The accounts with which former owners see their own payments.
CREATE TABLE seller_accounts (
  property_id CHAR(26) NOT NULL,
  owner_id CHAR(26) NOT NULL,
  resident_id CHAR(26) NOT NULL,
  PRIMARY KEY (property_id, owner_id, resident_id)
);
INSERT INTO seller_accounts (property_id, owner_id, resident_id)
SELECT property_id, owner_id, resident_id FROM former_owners
WHERE resident_id <> '' AND property_id IN (SELECT property_id FROM pledges);
