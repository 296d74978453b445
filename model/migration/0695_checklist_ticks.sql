-- compatible
ALTER TABLE motions ADD COLUMN ticks TEXT;
ALTER TABLE surveys ADD COLUMN ticks TEXT;
-- A running vote whose papers are all printed has that line ticked.
UPDATE motions SET ticks = '{"print_papers":{}}' WHERE stage = 'published'
AND roll_heads <= (SELECT COUNT(DISTINCT p.voter_id) FROM sheet_ballots p WHERE p.motion_id = motions.id);
