package count

// JoinFirstBallot is the SQL join that adds to each participating voter (alias v) the voter's first valid ballot
// version that was not retracted (alias b).
const JoinFirstBallot = `
JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id AND b.version = COALESCE(
(SELECT MIN(f.version) FROM ballots f WHERE f.motion_id = v.motion_id AND f.voter_id = v.id
AND f.version < v.current_version AND f.word = '' AND f.confirms = 0 AND f.choice IN ('agree', 'oppose', 'abstain')
AND NOT EXISTS (SELECT 1 FROM ballots r WHERE r.motion_id = f.motion_id AND r.voter_id = f.voter_id
AND r.word = 'retract' AND r.confirms = f.version)), v.current_version)
AND v.choice IN ('agree', 'oppose', 'abstain')`
