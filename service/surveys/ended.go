package surveys

import (
	"context"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/waiting/answercount"
)

const endedWithin = `SELECT v.* FROM surveys v WHERE v.stage = 'published' AND (v.closed_at IS NOT NULL
OR v.closes_at <= @now) AND NOT ` + IsCounting + `
AND (v.audience_type = 'estate' AND v.audience_id = @estate
OR v.audience_type = 'building' AND v.audience_id IN (SELECT b.id FROM buildings b WHERE b.estate_id = @estate)
OR v.audience_type = 'unit' AND v.audience_id IN (SELECT u.id FROM units u WHERE u.estate_id = @estate))
ORDER BY v.closes_at, v.id`

// EndedWithin lists the surveys of an estate, of its buildings and of its stairwells that have their result, in the
// order of their scheduled closing times.
func (s *Service) EndedWithin(ctx context.Context, estateID string) ([]model.Survey, error) {
	values := answercount.Parameters(s.Now())
	values["estate"] = estateID
	return store.All[model.Survey](s.DB.Read(ctx), "the surveys within estate "+estateID, endedWithin, values)
}
