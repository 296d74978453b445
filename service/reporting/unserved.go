package reporting

import (
	"context"
	"fmt"
	"time"

	"gongdi/model"
	"gongdi/service/support/access"
	"gongdi/service/voting/doors"
)

var unservedWork = Job{Code: "unserved", Label: "表决即将截止，表决票尚未全部送达", List: api + "/motions/{id}/service"}

const closingSoon = `SELECT m.id AS motion_id, m.title, m.closes_at, e.id AS estate_id, e.name AS estate, 1 AS count
FROM motions m JOIN estates e ON e.id = m.estate_id
WHERE m.area_code BETWEEN @area AND +m.stage = 'published' AND m.closes_at > @now AND m.closes_at <= @soon
AND m.kind <> 'willingness' ORDER BY m.closes_at, m.id`

// findUnservedJob returns the entry of today's tasks that lists the owners' votes that close soon while some voters
// have not received their ballot (未送达).
func (s *Service) findUnservedJob(ctx context.Context, caller model.Caller) (Job, error) {
	job, db := unservedWork, s.DB.Read(ctx)
	if !caller.May(model.ConductMotions) {
		return job, nil
	}
	var votes []struct {
		Waiting
		ClosesAt time.Time
	}
	err := db.Raw(closingSoon, map[string]any{"area": access.Area(caller.AreaCode), "now": s.Now(),
		"soon": s.Now().Add(doors.UnservedNotice)}).Scan(&votes).Error
	if err != nil {
		return job, fmt.Errorf("find the votes that close soon: %w", err)
	}
	for _, v := range votes {
		unserved, err := s.Voting.Doors.ListUnserved(db, &model.Motion{ID: v.MotionID, ClosesAt: v.ClosesAt})
		if err != nil {
			return job, err
		}
		if len(unserved) > 0 {
			job.Places = append(job.Places, v.Waiting)
		}
	}
	return job.sumPlaces(), nil
}
