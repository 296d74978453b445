package motion

// RollLabelOf is the SQL expression for the label (such as 3栋) that building b has on the voter roll of motion m. A
// roll keeps the old labels when buildings are renumbered, so the result is b's old label if one is recorded. Otherwise
// it is b's current label. If the roll already uses that current label for another building, the result is NULL.
const RollLabelOf = `COALESCE((SELECT l.label FROM roll_labels l WHERE l.motion_id = m.id AND l.place_id = b.id),
CASE WHEN NOT EXISTS (SELECT 1 FROM roll_labels l WHERE l.motion_id = m.id AND l.label = b.label) THEN b.label END)`
