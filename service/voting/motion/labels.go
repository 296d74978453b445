package motion

// RollLabelOf is the SQL expression for the label that building b has on the voter roll of motion m, which differs from
// its current label if it was renumbered since. It is NULL if b is not on the roll under a former label and its current
// label means another building there.
const RollLabelOf = `COALESCE((SELECT l.label FROM roll_labels l WHERE l.motion_id = m.id AND l.place_id = b.id),
CASE WHEN NOT EXISTS (SELECT 1 FROM roll_labels l WHERE l.motion_id = m.id AND l.label = b.label) THEN b.label END)`
