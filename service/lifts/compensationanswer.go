package lifts

import (
	"context"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/complaints"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// Errors for answering on a compensation.
var (
	ErrNotCompensated      = fault.New(fault.Conflict, "not_compensated", "这一版方案没有给本户补偿")
	ErrCompensationChanged = fault.New(fault.Conflict, "compensation_changed", "补偿的钱数或电梯的位置改了，请重新看一遍")
	ErrCompensationClosed  = fault.New(fault.Conflict, "compensation_closed", "补偿已经付了，或者电梯已经结算，不能再改")
)

// CompensationReply is a home's acceptance or refusal of its compensation.
type CompensationReply struct {
	Accept  bool
	Version int    // the plan version that the home read; 0 means the current one
	Note    string // what an owner who refuses would like changed
}

// AnswerCompensation stores an owner's answer on her home's compensation. It is no vote and no veto. A refusal opens
// her concern, and an acceptance closes it.
func (s *Service) AnswerCompensation(ctx context.Context, caller model.Caller, planID string, t *registry.BoundHome,
	in CompensationReply) (*Compensation, error) {
	if t.Relation != model.RelationOwner {
		return nil, ErrOwnersOnly
	}
	if t.Tenure == model.TenureOrganisation {
		return nil, ErrWritingRequired
	}
	voteClose, err := s.findVoteCloseFor(ctx, planID, in)
	if err != nil {
		return nil, err
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Compensation, error) {
		p, before, err := s.lockCompensation(tx, planID, t.PropertyID, in.Version)
		if err != nil {
			return nil, err
		}
		if !before.IsOpen() {
			return nil, ErrCompensationClosed
		}
		row := s.newAnswer(p, before, in.Accept)
		row.ResidentID = caller.ID
		row.AnsweredOn = quantity.DateOf(row.At)
		if err := s.followAnswer(ctx, tx, caller, t, row, newConcern(row, in.Note, voteClose)); err != nil {
			return nil, err
		}
		if before.isRepeatedBy(row) {
			return before, nil
		}
		if err := store.Create(tx, "store an answer on compensation", row); err != nil {
			return nil, err
		}
		if err := notifyOverruled(tx, before, row); err != nil {
			return nil, err
		}
		return s.FindCompensation(tx, p, t.PropertyID)
	})
}

// findVoteCloseFor returns the close of the running vote, which shortens the term of the concern that a refusal opens.
func (s *Service) findVoteCloseFor(ctx context.Context, planID string, in CompensationReply) (*time.Time, error) {
	if in.Accept {
		return nil, nil
	}
	return s.FindVoteClose(ctx, planID)
}

// lockCompensation locks a plan that has not ended, and returns its current version with a home's compensation. It
// returns ErrCompensationChanged if the version that was read offers another sum or site.
func (s *Service) lockCompensation(tx *gorm.DB, planID, propertyID string, read int) (*Plan, *Compensation, error) {
	state, err := s.lockState(tx, planID)
	if err != nil {
		return nil, nil, err
	}
	if err := state.RefuseEnded(); err != nil {
		return nil, nil, err
	}
	p := state.Plan
	c, err := s.FindCompensation(tx, p, propertyID)
	switch {
	case err != nil:
		return nil, nil, err
	case c == nil:
		return nil, nil, ErrNotCompensated
	case read > p.As.Version:
		return nil, nil, fault.InvalidField("body.version", "没有这个版本")
	}
	if read != 0 && read != p.As.Version {
		seen, err := readVersion(tx, &p.Plan, read)
		if err != nil {
			return nil, nil, err
		}
		if !p.keepsOffer(propertyID, seen.As.Terms) {
			return nil, nil, ErrCompensationChanged.WithExtra("version", p.As.Version)
		}
	}
	return p, c, registry.CheckNotRetired(s.DB, tx, propertyID)
}

func (s *Service) newAnswer(p *Plan, c *Compensation, accept bool) *model.LiftCompensation {
	return &model.LiftCompensation{ID: store.NewID(), PlanID: p.Plan.ID, Version: p.As.Version,
		PropertyID: c.PropertyID, Amount: c.Amount, Accept: accept, At: s.Now()}
}

// isRepeatedBy reports whether row would add nothing to the answer that counts.
func (c *Compensation) isRepeatedBy(row *model.LiftCompensation) bool {
	last := c.counted
	if last == nil || c.IsDenied {
		return false
	}
	hasNewCase := row.CaseID != "" && row.CaseID != last.CaseID
	return last.Accept == row.Accept && last.ResidentID == row.ResidentID && last.AnsweredOn == row.AnsweredOn &&
		!hasNewCase
}

func newConcern(row *model.LiftCompensation, note string, voteClose *time.Time) complaints.Concern {
	return complaints.Concern{PlanID: row.PlanID, VoteClosesAt: voteClose, Note: strings.TrimSpace(note),
		Subject: "不接受装电梯的补偿" + row.Amount.Words() + "，想再商量"}
}

const latestRefusal = `SELECT case_id FROM lift_compensations WHERE property_id = ? AND accept = 0 AND ending_id = ''
AND (? OR plan_id = ?) ORDER BY answered_on DESC, at DESC, id DESC LIMIT 1`

// findConcernID returns the case that the latest refusal of the row's home opened or joined, or "". A refusal joins the
// case on any of the stairwell's variants, so that it stays one task. An acceptance concerns only its own plan.
func findConcernID(tx *gorm.DB, row *model.LiftCompensation) (string, error) {
	id, err := store.First[string](tx, "the concern of home "+row.PropertyID, latestRefusal, row.PropertyID, !row.Accept,
		row.PlanID)
	if id == nil {
		return "", err
	}
	return *id, nil
}

// notifyOverruled tells an owner that a co-owner has replaced her answer with the opposite one.
func notifyOverruled(tx *gorm.DB, before *Compensation, row *model.LiftCompensation) error {
	last := before.counted
	if last == nil || last.ResidentID == "" || last.ResidentID == row.ResidentID || last.Accept == row.Accept {
		return nil
	}
	n := messages.Notification{Kind: "lift_compensation", AboutType: "lift_plan", AboutID: row.PlanID,
		PushText: "您家对电梯补偿的答复改了",
		Text:     "同户的业主改了对电梯补偿的答复：" + DescribeAnswer(row) + "\n" + before.Label + "。请家里商量好，还可以再改。"}
	return messages.Send(tx, []string{last.ResidentID}, n, row.At)
}

// followAnswer opens or closes the home's concern. It sets row.CaseID to the concern that a refusal belongs to, or that
// an acceptance closed.
func (s *Service) followAnswer(ctx context.Context, tx *gorm.DB, caller model.Caller, home *registry.BoundHome,
	row *model.LiftCompensation, concern complaints.Concern) error {
	earlier, err := findConcernID(tx, row)
	if err != nil {
		return err
	}
	if !row.Accept {
		row.CaseID, err = s.Complaints.RaiseConcern(ctx, tx, caller, home, earlier, concern)
		return err
	}
	if earlier == "" {
		return nil
	}
	isClosed, err := s.Complaints.CloseConcern(ctx, tx, caller, earlier, "本户接受了补偿"+row.Amount.Words())
	if isClosed {
		row.CaseID = earlier
	}
	return err
}

// CompensationQuestion returns the Chinese text that asks a home about its compensation.
func CompensationQuestion(amount quantity.Fen) string {
	return "装电梯，给您家补偿" + amount.Words() + "，您接受吗？"
}

func newCompensationRequest(p *Plan, c *Compensation) messages.Notification {
	return messages.Notification{Kind: "lift_compensation", AboutType: "lift_plan", AboutID: p.Plan.ID,
		PushText: "加装电梯的事等您回话",
		Text:     CompensationQuestion(c.Amount) + "\n" + c.Label + "，电梯方案“" + p.As.Title + "”。这不是投票。"}
}

// AwaitsAnswer reports whether a home's owners are asked on the phone about its compensation. c may be nil.
func AwaitsAnswer(db *gorm.DB, c *Compensation) (bool, error) {
	if c == nil || c.Answer != CompensationUnanswered || !c.IsOpen() {
		return false, nil
	}
	return SignsByPhone(db, c.PropertyID)
}

// askCompensated asks each home to which the new version p offers another sum or site than the version before, which
// is nil for a new plan.
func (s *Service) askCompensated(tx *gorm.DB, before, p *Plan) error {
	all, err := s.listCompensations(tx, p)
	if err != nil {
		return err
	}
	for i := range all {
		c := &all[i]
		if before != nil && p.keepsOffer(c.PropertyID, before.As.Terms) {
			continue
		}
		isAwaited, err := AwaitsAnswer(tx, c)
		if err != nil {
			return err
		}
		if !isAwaited {
			continue
		}
		// An inbox shows only the newest message about a plan, so this one must follow the news of the version.
		at := s.Now().Add(time.Millisecond)
		if err := registry.SendToOwners(tx, c.PropertyID, newCompensationRequest(p, c), at); err != nil {
			return err
		}
	}
	return nil
}
