package authority

import (
	"context"
	"time"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/voting/motion"
)

// Scrutiny is a published motion, without a final result yet, for which a resident is a scrutineer (监票人).
type Scrutiny struct {
	MotionID   string
	Papers     int // the number of paper ballots that await their check
	CountUntil time.Time
}

const scrutiniesOfResident = `SELECT m.id AS motion_id, m.count_until,
(SELECT COUNT(*) FROM roll_voters v WHERE v.motion_id = m.id AND ` + motion.AwaitsCheck + `) AS papers
FROM scrutineers s JOIN motions m ON m.id = s.motion_id
WHERE s.resident_id = ? AND s.dismissed_at IS NULL AND m.stage = ? AND (m.count_until > ? OR m.hold_reason <> '')
ORDER BY m.count_until, m.id`

// ScrutiniesOf returns the running motions in which the caller is a scrutineer (监票人), each with the number of paper
// ballots that await checking.
func (s *Service) ScrutiniesOf(ctx context.Context, caller model.Caller) ([]Scrutiny, error) {
	return store.All[Scrutiny](s.DB.Read(ctx), "the motions of a scrutineer", scrutiniesOfResident, caller.ID,
		model.StagePublished, s.Now())
}
