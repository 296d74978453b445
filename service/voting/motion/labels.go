package motion

// RollLabelOf is the SQL expression for the label (such as 3栋) of building b on the voter roll of motion m. A roll
// keeps the old labels when buildings are renumbered. If no old label is recorded for b, the result is its current
// label, or NULL if the roll uses that label for another building.
const RollLabelOf = `COALESCE((SELECT l.label FROM roll_labels l WHERE l.motion_id = m.id AND l.place_id = b.id),
CASE WHEN NOT EXISTS (SELECT 1 FROM roll_labels l WHERE l.motion_id = m.id AND l.label = b.label) THEN b.label END)`
