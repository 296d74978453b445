package motion

// RollLabelOf is the SQL expression for the label that building b has on the voter roll of motion m; the building may
// have been renumbered since. It is NULL for a later building whose label the roll uses for another building.
const RollLabelOf = `COALESCE((SELECT l.label FROM roll_labels l WHERE l.motion_id = m.id AND l.place_id = b.id),
CASE WHEN NOT EXISTS (SELECT 1 FROM roll_labels l WHERE l.motion_id = m.id AND l.label = b.label) THEN b.label END)`
