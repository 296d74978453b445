-- compatible
-- Assemblies and votes with options count as agreeing too: their figures are computed again.
INSERT INTO figure_changes (kind, subject_id, id, delta)
SELECT 'motion', id, 'agreement', '' FROM motions WHERE stage = 'sealed' AND method NOT IN ('', 'yes_no');
