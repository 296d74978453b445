package voting

import (
	"context"
	"errors"
	"slices"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/voting/roll"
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

// ProposeCoOwner proposes to add a missing co-owner to the voter rolls of a home's running votes.
func (s *Service) ProposeCoOwner(r *endings.Run, propertyID string) error {
	homes := []string{propertyID}
	votes, err := findRunningVotes(r, &registry.Departure{Homes: homes})
	if err != nil {
		return err
	}
	for _, m := range votes {
		if err := s.proposeOwners(r, m.ID, homes, "名册漏列了共有人", "表决“"+m.Title+"”的名册漏列了这位共有人"); err != nil {
			return err
		}
	}
	return nil
}

// FollowSale returns the handler that runs when the sale of a home is registered. It proposes a voter roll correction
// for each running vote that was published after the day of the sale. In a vote published on or before that day, the
// seller remains the voter.
func (s *Service) FollowSale() endings.Consequence {
	return endings.Consequence{Tables: "roll_properties", Apply: registry.WithDeparture(s.followSale),
		Revert: registry.WithDeparture(s.followSaleRevert)}
}

func (s *Service) followSale(r *endings.Run, d *registry.Departure) error {
	votes, err := findRunningVotes(r, d)
	if err != nil {
		return err
	}
	for _, m := range votes {
		if r.HappenedOn >= quantity.DateOf(*m.PublishedAt) {
			r.Describe("正在进行的表决“%s”名册不变，仍由名册上的产权人或其继承人参加", m.Title)
			continue
		}
		reason := "房屋已于" + r.HappenedOn.Words() + "过户，早于表决发布"
		if err := s.proposeOwners(r, m.ID, d.Homes, reason, "过户早于表决“"+m.Title+"”发布"); err != nil {
			return err
		}
	}
	return nil
}

// followSaleRevert runs when a home's sale that was recorded in error is reverted. A running vote's voter roll may
// already have been corrected (名册更正) for that sale. For each such vote, it proposes a further correction to the roll.
func (s *Service) followSaleRevert(r *endings.Run, d *registry.Departure) error {
	votes, err := findRunningVotes(r, d)
	if err != nil {
		return err
	}
	isSoldHome := func(h model.HomeChange) bool { return slices.Contains(d.Homes, h.PropertyID) }
	followedSale := func(c model.RollCorrection) bool {
		return !c.DecidedAt.Before(*r.EffectiveAt) && slices.ContainsFunc(c.Changes, isSoldHome)
	}
	for _, m := range votes {
		applied, err := roll.AppliedTo(r.Tx, m.ID)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(applied, followedSale) {
			continue
		}
		if err := s.proposeOwners(r, m.ID, d.Homes, "产权人变更登记有误，已撤回", "表决“"+m.Title+"”的名册已按这次变更更正"); err != nil {
			return err
		}
	}
	return nil
}

type proposerInContext struct{}

// ApplyCorrectionsAtOnce makes the change record r (变更登记) correct the owners on voter rolls immediately, unless the
// vote has closed or the correction changes more than the owners. Normally a record only proposes such corrections,
// which a second staff member must then confirm. ApplyCorrectionsAtOnce therefore does nothing unless r itself needs or
// has such a confirmation. Needing one is enough, so that a preview of r shows the same effects as the confirmed
// record. Further records that r creates, such as a sale, inherit the choice through r.Ctx.
func ApplyCorrectionsAtOnce(r *endings.Run) {
	if r.ConfirmedBy != "" || r.NeedsSecond {
		r.Ctx = context.WithValue(r.Ctx, proposerInContext{}, r.ProposedBy)
	}
}

// proposeOwners proposes a correction of a vote's voter roll (表决名册), so that the roll lists the current owners of the
// given homes. It may apply the correction at once (see ApplyCorrectionsAtOnce). The argument reason is stored with the
// correction. The argument finding is the opening text of the message shown to the clerk.
func (s *Service) proposeOwners(r *endings.Run, motionID string, homes []string, reason, finding string) error {
	m, err := s.LockMotion(r.Tx, motionID)
	if err != nil {
		return err
	}
	c, err := s.Roll.ProposeIn(r.Ctx, r.Tx, r.Caller, m, homes, reason, nil)
	if refusal, isRefused := errors.AsType[*fault.Error](err); isRefused {
		return r.AddTask(finding+"，但未能提出名册更正（"+refusal.Detail+"），请核对名册", "/motions/"+m.ID)
	}
	if err != nil {
		return err
	}
	// The correction stays a proposal if it goes beyond what the two staff members confirmed: it changes more than the
	// owners (such as an area), or voting has closed and a lost ballot cannot be replaced.
	proposerID, atOnce := r.Ctx.Value(proposerInContext{}).(string)
	if !atOnce || !r.Now.Before(m.ClosesAt) || slices.ContainsFunc(c.Changes, changesMoreThanOwners) {
		r.Describe("%s，提出名册更正；另一名工作人员在表决页面确认后，登记的产权人可以参加", finding)
		return nil
	}
	r.Describe("%s，一并更正表决名册，新产权人可以参加", finding)
	if c.LostBallots > 0 {
		r.Describe("按原名册投的 %d 张票不再计入", c.LostBallots)
	}
	return s.Roll.ApplyAgreed(r.Ctx, r.Tx, r.Caller, m, &c.RollCorrection, proposerID)
}

func changesMoreThanOwners(h model.HomeChange) bool {
	return slices.ContainsFunc(h.Kinds, func(kind model.ChangeKind) bool {
		return kind != model.ChangeOwners && kind != model.ChangeMove
	})
}
