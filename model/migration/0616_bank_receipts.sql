-- One transfer can become several receipts. An earlier release would see only the last, so its servers stop.
CREATE TABLE bank_receipts (
  voucher_id CHAR(26) NOT NULL PRIMARY KEY,
  movement_id CHAR(26) NOT NULL
);
CREATE INDEX bank_receipts_movement ON bank_receipts (movement_id);
CREATE INDEX bank_movements_reference ON bank_movements (reference);
INSERT INTO bank_receipts (voucher_id, movement_id) SELECT m.voucher_id, m.id FROM bank_movements m
  WHERE m.voucher_id <> '' AND NOT EXISTS (SELECT 1 FROM bank_receipts r WHERE r.voucher_id = m.voucher_id);
