-- compatible
-- A cancelled vote leaves no denial to decide.
UPDATE doubts SET status = 'unneeded', decided_at = (SELECT m.cancelled_at FROM motions m WHERE m.id = doubts.motion_id)
WHERE status = 'open' AND motion_id IN (SELECT id FROM motions WHERE stage = 'cancelled');
