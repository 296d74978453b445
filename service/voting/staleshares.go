package voting

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/service/registry"
	"gongdi/service/voting/motion"
)

// ErrStaleShares refuses to put a lift plan to the vote while its shares rest on data that the registry has corrected.
var ErrStaleShares = fault.New(fault.Conflict, "lift_shares_stale",
	"电梯方案编制以后，房屋的面积、楼层或户数有更正；请修改方案，或者确认仍按原方案")

// StaleShares lists the lift plans of a vote whose shares rest on data that the registry has since corrected.
type StaleShares struct {
	Digest string      `json:"digest" doc:"identifies these differences; send it as keep_shares to keep the plans as they are" example:"5f2b7c1e9a0d4e36"`
	Plans  []StalePlan `json:"plans" doc:"the plans whose shares would differ today"`
}

// StalePlan is a version of a lift plan with the homes that have changed since its shares were computed.
type StalePlan struct {
	PlanID     string                  `json:"plan_id"`
	UnitID     string                  `json:"unit_id"`
	Title      string                  `json:"title"`
	Version    int                     `json:"version" doc:"the version of the lift plan that is voted on"`
	IsOutdated bool                    `json:"outdated" doc:"true if the plan has since been changed, withdrawn or linked to another vote"`
	Homes      []registry.OutdatedHome `json:"homes" doc:"the changed homes, with their old and new values"`
}

// CompareShares compares a version of a lift plan with the registry. The result has no homes if the shares still hold.
type CompareShares func(db *gorm.DB, planID string, version int) (StalePlan, error)

// NewStaleShares returns those of the plans that have changed homes, or nil if none has.
func NewStaleShares(plans ...StalePlan) *StaleShares {
	var stale StaleShares
	var seen []byte
	for _, p := range plans {
		if len(p.Homes) > 0 {
			stale.Plans = append(stale.Plans, p)
			seen = fmt.Appendf(seen, "%s %d %q\n", p.PlanID, p.Version, p.Homes)
		}
	}
	if len(stale.Plans) == 0 {
		return nil
	}
	digest := sha256.Sum256(seen)
	stale.Digest = hex.EncodeToString(digest[:8])
	return &stale
}

// Keep accepts the clerk's decision to keep the shares, and has audit record it. It returns ErrStaleShares unless
// digest names exactly the present differences. It does nothing if s is nil.
func (s *StaleShares) Keep(digest string, audit func(verb, reason string) error) error {
	if s == nil {
		return nil
	}
	if digest != s.Digest {
		return ErrStaleShares.WithExtra("stale_shares", s)
	}
	var changes []string
	for _, p := range s.Plans {
		for _, h := range p.Homes {
			changes = append(changes, h.Label+h.Message)
		}
	}
	return audit("keep_shares", store.FitColumn(strings.Join(changes, "；"), 500))
}

func (s *Service) findStaleShares(db *gorm.DB, lifts []motion.VotedLift) (*StaleShares, error) {
	plans := make([]StalePlan, len(lifts))
	for i, l := range lifts { // There are only a few plans.
		var err error
		if plans[i], err = s.CompareShares(db, l.Version.PlanID, l.Version.Version); err != nil {
			return nil, err
		}
		plans[i].IsOutdated = l.Outdated
	}
	return NewStaleShares(plans...), nil
}
