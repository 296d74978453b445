package motion

// RollLabelOf is the SQL for what the roll of a motion m calls a building b, which may have been renumbered since.
// It is NULL for a later building that has taken a label which the roll uses for another.
const RollLabelOf = `COALESCE((SELECT l.label FROM roll_labels l WHERE l.motion_id = m.id AND l.place_id = b.id),
CASE WHEN NOT EXISTS (SELECT 1 FROM roll_labels l WHERE l.motion_id = m.id AND l.label = b.label) THEN b.label END)`
