package notices

import (
	"context"
	"time"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// disruptionsForHomes selects the published notices of outages and works that are not yet over and begin before a given
// time. It is limited to the notices addressed to the given places, such as an estate or building. An outage or works
// without an end time count as over at the end of their first day.
const disruptionsForHomes = `SELECT * FROM notices WHERE ` + toAudiences + `
AND stage = 'published' AND published_at <= ?
AND kind IN ('outage', 'works') AND happens_from < ?
AND (happens_until > ? OR happens_until IS NULL AND happens_from >= ?) ORDER BY happens_from, id`

// Disruptions lists the notices of utility outages and construction works that are addressed to the given audiences,
// masked, the earliest first. It includes those that have not ended and that begin before the given time.
func (s *Service) Disruptions(ctx context.Context, audiences []string, before time.Time) ([]model.Notice, error) {
	db, now := s.DB.Read(ctx), s.Now()
	today := quantity.DateOf(now).Start().UTC()
	return s.listMasked(db, "outages and works", disruptionsForHomes, audiences, audiences, now, before.UTC(), now, today)
}

const latestAnnouncement = `SELECT * FROM notices WHERE about_type = ? AND about_id = ? AND kind = 'announcement'
AND stage = 'published' AND published_at <= ? AND audience_id IN ? ORDER BY published_at DESC, id DESC LIMIT 1`

// LatestAnnouncement returns the newest published announcement on the given topic that is addressed to one of the
// calling resident's homes, or nil.
func (s *Service) LatestAnnouncement(ctx context.Context, caller model.Caller,
	about model.About) (*model.Notice, error) {
	db := s.DB.Read(ctx)
	audiences, err := s.audiencesOf(db, caller.ID)
	if err != nil || len(audiences) == 0 {
		return nil, err
	}
	return store.First[model.Notice](db, "the announcement about "+about.Type+" "+about.ID, latestAnnouncement, about.Type,
		about.ID, s.Now(), audiences)
}
