package authority

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/roll"
)

const currentOnly = ` AND (stage = 'published' OR sealed_at > ? OR cancelled_at > ?)
ORDER BY stage = 'published' DESC, opens_at > ?, created_at DESC, id DESC LIMIT 100`

var motionsConcerning = "SELECT DISTINCT m.id FROM " + registry.ResidentLinks(ofResident) + ` t
CROSS JOIN roll_properties p ON p.property_id = t.property_id CROSS JOIN motions m ON m.id = p.motion_id
WHERE p.motion_id IN ? AND (` + roll.IsOwner + ` OR t.relation <> 'owner' AND m.kind = 'willingness'
OR t.relation = 'owner' AND t.former = 0 AND m.stage <> 'published')
UNION SELECT m.id FROM grants g CROSS JOIN motions m ON m.estate_id = g.estate_id
WHERE g.agent_id = ? AND m.id IN ? AND m.stage <> 'published' AND ` + helpedIn

// ListCurrent returns up to 100 motions that the resident may see and that are still running, or were sealed or
// cancelled after endedAfter.
func (s *Service) ListCurrent(ctx context.Context, caller model.Caller, endedAfter time.Time) ([]model.Motion, error) {
	return s.listCurrent(ctx, motionsOfResident, s.valuesOfOwnMotions(caller.ID), endedAfter)
}

// ListCurrentIn returns up to 100 running and recently ended motions of the given estates. Callers can use it instead
// of ListCurrent for a resident of those estates. They must not do so for a proxy (代理人) or a former owner, who may have
// votes in other estates.
func (s *Service) ListCurrentIn(ctx context.Context, estateIDs []string, endedAfter time.Time) ([]model.Motion, error) {
	if len(estateIDs) == 0 {
		return nil, nil
	}
	from := "FROM motions" + s.DB.ForceIndex("motions_estate") + " WHERE stage <> 'draft' AND estate_id IN ?"
	return s.listCurrent(ctx, from, []any{estateIDs}, endedAfter)
}

func (s *Service) listCurrent(ctx context.Context, from string, args []any,
	endedAfter time.Time) ([]model.Motion, error) {
	args = append(args, endedAfter, endedAfter, s.Now())
	return store.All[model.Motion](s.DB.Read(ctx), "a resident's current motions", "SELECT * "+from+currentOnly, args...)
}

// FilterConcerning keeps only the motions that concern the calling resident, and modifies the given slice. It uses the
// same rule as ResidentsToNotify, and keeps:
//   - motions in which the resident may vote for a home linked to their account (绑定);
//   - finished motions for a home that the resident now owns, or in which the resident was a voting agent.
func (s *Service) FilterConcerning(ctx context.Context, caller model.Caller,
	motions []model.Motion) ([]model.Motion, error) {
	if len(motions) == 0 {
		return nil, nil
	}
	ids := slicex.Map(motions, func(m model.Motion) string { return m.ID })
	var own []string
	err := s.DB.Read(ctx).Raw(motionsConcerning, caller.ID, s.Now(), caller.ID, ids, caller.ID, ids).Scan(&own).Error
	if err != nil {
		return nil, fmt.Errorf("find the motions that concern a resident: %w", err)
	}
	return slices.DeleteFunc(motions, func(m model.Motion) bool { return !slices.Contains(own, m.ID) }), nil
}
