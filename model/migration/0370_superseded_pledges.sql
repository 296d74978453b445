-- compatible
-- A refunded pledge that another has replaced is not owed: the figures of lifts with refunds are computed again.
INSERT INTO figure_changes (kind, subject_id, id, delta)
SELECT DISTINCT 'purpose', CONCAT(purpose_type, ':', purpose_id), 'superseded', '' FROM ledger_lines
WHERE purpose_type = 'lift' AND kind = 'refund';
