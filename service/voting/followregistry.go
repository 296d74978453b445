package voting

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/voting/roll"
)

// FollowRegistry compares the rolls of an estate's unsealed votes with the registry, and proposes one correction for
// each vote whose roll the change has made wrong.
func (s *Service) FollowRegistry(ctx context.Context, tx *gorm.DB,
	change registry.HomesChange) (proposals []registry.RollProposal, _ error) {
	// A draft that is being published either waits for this change, or is published before the votes are read.
	err := s.DB.LockRows(tx, "motions", "estate_id = ? AND stage IN ('draft', 'published')", change.EstateID)
	if err != nil {
		return nil, err
	}
	votes, err := store.All[model.Motion](tx, "the running votes of estate "+change.EstateID,
		"SELECT * FROM motions WHERE estate_id = ? AND stage = 'published' ORDER BY id", change.EstateID)
	if err != nil {
		return nil, err
	}
	for i := range votes {
		m := &votes[i]
		c, err := s.Roll.Follow(ctx, tx, change.Caller, m, change.AuthorID)
		if err != nil {
			return nil, err
		}
		if c == nil {
			continue
		}
		message, err := s.applyIfAgreed(ctx, tx, change.Caller, m, c)
		if err != nil {
			return nil, err
		}
		proposals = append(proposals,
			registry.RollProposal{MotionID: m.ID, Title: m.Title, Homes: len(c.Changes), Message: message})
	}
	return proposals, nil
}

// ProposeCoOwner proposes to add a missing co-owner to the voter rolls of a home's running votes. The registry alone
// does not show that she was an owner on the day of publication.
func (s *Service) ProposeCoOwner(r *endings.Run, propertyID string) error {
	homes := []string{propertyID}
	votes, err := findRunningVotes(r, &registry.Departure{Homes: homes})
	if err != nil {
		return err
	}
	for _, vote := range votes {
		if err := s.proposeCoOwner(r, vote.ID, homes); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) proposeCoOwner(r *endings.Run, motionID string, homes []string) error {
	m, err := s.LockMotion(r.Tx, motionID)
	if err != nil {
		return err
	}
	c, err := s.Roll.ProposeIn(r.Ctx, r.Tx, r.Caller, m, homes, "名册漏列了共有人", nil)
	if refusal, isRefused := errors.AsType[*fault.Error](err); isRefused {
		return r.AddTask("表决“"+m.Title+"”的名册漏列了这位共有人，但未能提出名册更正（"+refusal.Detail+"），请核对名册", "/motions/"+m.ID)
	}
	if err != nil {
		return err
	}
	message, err := s.applyIfAgreed(r.Ctx, r.Tx, r.Caller, m, &c)
	r.Describe("%s", message)
	return err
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

// applyIfAgreed applies a new proposal if ApplyCorrectionsAtOnce allows it. It returns a sentence for the clerk.
func (s *Service) applyIfAgreed(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	c *roll.CorrectionView) (string, error) {
	// The correction stays a proposal if it goes beyond what the two staff members confirmed: it changes more than the
	// owners (such as an area), or voting has closed and a lost ballot cannot be replaced.
	proposerID, isAgreed := ctx.Value(proposerInContext{}).(string)
	if !isAgreed || c.IsBlocked() || !s.Now().Before(m.ClosesAt) ||
		slices.ContainsFunc(c.Changes, changesMoreThanOwners) {
		return fmt.Sprintf("“%s”还没有出结果，提出名册更正（%d 户）；另一名工作人员在它的页面确认后生效", m.Title, len(c.Changes)), nil
	}
	message := fmt.Sprintf("“%s”正在进行，一并更正表决名册，新产权人可以参加", m.Title)
	if c.LostBallots > 0 {
		message += fmt.Sprintf("；按原名册投的 %d 张票不再计入", c.LostBallots)
	}
	return message, s.Roll.ApplyAgreed(ctx, tx, caller, m, &c.RollCorrection, proposerID)
}

func changesMoreThanOwners(h model.HomeChange) bool {
	return slices.ContainsFunc(h.Kinds, func(kind model.ChangeKind) bool {
		return kind != model.ChangeOwners && kind != model.ChangeMove
	})
}
