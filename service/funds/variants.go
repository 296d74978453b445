package funds

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// NotAsked is the reason why a home is not asked to pay a pledge. It does not in itself stop payments from being
// booked.
type NotAsked string

// The reasons why a home is not asked to pay a valid pledge (认缴).
const (
	NotAskedOtherVariant NotAsked = "other_variant" // the home has since chosen another lift plan of its stairwell
	// NotAskedJoining means that a home is not yet asked to pay, because it joins the lift later (后加入) and the plan
	// version that adds it is not fully signed.
	NotAskedJoining    NotAsked = "joining_pending"
	NotAskedPaused     NotAsked = "paused"          // the pledge's collection is paused
	NotAskedChallenged NotAsked = "vote_challenged" // the lift is suspended because its vote is challenged
)

func (s *planState) findNotAsked(p *model.Pledge) NotAsked {
	switch {
	case s == nil || p.IsGift() || s.HasEnded():
		return ""
	case s.Earlier != nil && s.shareOf(p.PropertyID).Pays() && !s.PaysEarlier(p.PropertyID):
		return NotAskedJoining
	case s.SignedOtherLast(p.PropertyID):
		return NotAskedOtherVariant
	}
	return ""
}

const pledgedAgainSince = `SELECT p.id FROM pledges p WHERE p.id IN ? AND EXISTS (SELECT 1 FROM pledges o
JOIN lift_plans l ON l.id = o.purpose_id AND l.version = o.plan_version AND l.stage = 'open'
WHERE o.property_id = p.property_id AND o.purpose_id <> p.purpose_id AND o.gift = 0 AND o.stage <> 'withdrawn'
AND o.lapse = '' AND o.due_on <> '' AND (o.created_at > p.created_at OR o.created_at = p.created_at AND o.id > p.id))`

// askForLatestPledge keeps a home from being asked to pay for several rival plans for the same lift. It marks a pledge
// (认缴) as NotAskedOtherVariant if the home has a later pledge on another plan that has a due date and still stands. It
// ignores gifts, and never marks a share that the home has signed for.
func askForLatestPledge(tx *gorm.DB, all []PledgeView) error {
	var unsigned []string
	for i := range all {
		p := &all[i]
		if p.IsLiftShare() && !p.signed && !p.Standing.Ended {
			unsigned = append(unsigned, p.ID)
		}
	}
	ids, err := store.AllByIDs[string](tx, "the pledges to other variants", pledgedAgainSince, unsigned)
	for i := range all {
		if slices.Contains(ids, all[i].ID) {
			all[i].Standing.NotAsked = NotAskedOtherVariant
		}
	}
	return err
}
