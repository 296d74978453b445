package voting

import (
	"slices"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// isUnsealed is the SQL condition for motions (alias m) whose ballots can still change. Its parameter is the current
// time.
const isUnsealed = "m.stage = 'published' AND (m.count_until > ? OR m.hold_reason <> '')"

func findRunningVotes(r *endings.Run, d *registry.Departure) (votes []model.Motion, err error) {
	return store.All[model.Motion](r.Tx, "the running votes of homes",
		"SELECT m.id, m.kind, m.title, m.published_at FROM motions m WHERE "+isUnsealed+
			" AND m.id IN (SELECT motion_id FROM roll_properties WHERE property_id IN ?) ORDER BY m.id", r.Now, d.Homes)
}

// RequireSecondDuringVote sets r.NeedsSecond, so that a second staff member must confirm, if the person who leaves a
// home is its owner and the home is on the voter roll of a running owners' vote.
func RequireSecondDuringVote(r *endings.Run, d *registry.Departure) error {
	votes, err := findRunningVotes(r, d)
	r.NeedsSecond = d.AsOwner && slices.ContainsFunc(votes, func(m model.Motion) bool { return m.IsOwnersVote() })
	return err
}

// IsRunningAt reports whether a home is on the voter roll of a published vote whose ballots can still change.
func IsRunningAt(r *endings.Run, propertyID string) (bool, error) {
	votes, err := findRunningVotes(r, &registry.Departure{Homes: []string{propertyID}})
	return len(votes) > 0, err
}

// DescribeSale is the step of a change of owners that tells the clerk in which running votes the former owners keep
// their say. FollowRegistry corrects the rolls of the others.
var DescribeSale = endings.Consequence{Tables: "roll_properties", Apply: registry.WithDeparture(describeSale)}

func describeSale(r *endings.Run, d *registry.Departure) error {
	votes, err := findRunningVotes(r, d)
	if err != nil || len(votes) == 0 {
		return err
	}
	if removesTenant, err := registry.RemovesTenant(r, d); err != nil || removesTenant {
		return err
	}
	for _, m := range votes {
		if r.HappenedOn >= quantity.DateOf(*m.PublishedAt) {
			r.Describe("正在进行的表决“%s”名册不变，仍由名册上的产权人或其继承人参加", m.Title)
		}
	}
	return nil
}
