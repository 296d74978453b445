package funds

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
	"gongdi/service/registry"
)

// LiftAnswer says whether a home's owners would pay the home's share in the current version of a lift plan. A yes is
// stored as their pledge.
type LiftAnswer struct {
	WillPay    model.WillPay // empty until the owners have answered
	Most       *quantity.Fen // the most that the home would pay; may be below its share
	LeastHomes *int
	By         string // the name of the co-owner who pledged, unless that is the viewer
	IsFinal    bool   // the home has signed or paid

	Note     *model.NotedDecline // set if the answer is a refusal that a clerk has recorded
	NotedYes *model.Pledge       // set if the answer is a pledge that a clerk has entered
}

// isNotedYes reports whether the pledge is a home's agreement to pay its share of a lift, entered by a clerk (代记愿意).
func (p *PledgeView) isNotedYes() bool { return p.IsLiftShare() && p.CreatedBy != "" }

// checkNotDeclined returns ErrHomeHasAnswered if a clerk enters a pledge (认缴) to pay a home's share of a lift, although
// the owner has personally answered that the home will not pay. A home that has signed or paid is not refused.
func (s *Service) checkNotDeclined(tx *gorm.DB, p *model.Pledge, parts []model.PledgePart, state *planState) error {
	if state == nil || p.PropertyID == "" || isGift(p, parts, state) {
		return nil
	}
	answers, err := s.readOwnLiftAnswers(tx, model.Caller{}, state.State, []string{p.PropertyID})
	if err != nil {
		return err
	}
	if answer := answers[p.PropertyID]; answer.WillPay == model.WouldNotPay && !answer.IsFinal {
		return ErrHomeHasAnswered.WithDetail("业主已经自己答复不愿意出，不能代记。改了主意的，请本人在手机上改，或者登记本户的签字")
	}
	return nil
}

// ReadLiftAnswers returns, by property id, whether each of the given homes would pay its lift share. A pledge by a
// tenant or a relative does not count as the home's answer. A former owner's pledge counts only if it binds the present
// owners, as a signed share does.
func (s *Service) ReadLiftAnswers(ctx context.Context, reader model.Caller, state *lifts.State,
	homes ...string) (map[string]LiftAnswer, error) {
	db := s.DB.Read(ctx)
	answers, err := s.readOwnLiftAnswers(db, reader, state, homes)
	if err != nil {
		return nil, err
	}
	var notes []*model.NotedDecline
	err = db.Raw("SELECT * FROM noted_declines WHERE property_id IN ? AND subject_id = ? AND plan_version = ? "+
		"AND ending_id = ''", homes, state.Plan.Plan.ID, state.Plan.As.Version).Scan(&notes).Error
	if err != nil {
		return nil, fmt.Errorf("read the noted declines of lift plan %s: %w", state.Plan.Plan.ID, err)
	}
	for _, note := range notes {
		if !answers[note.PropertyID].IsGiven() {
			answers[note.PropertyID] = LiftAnswer{WillPay: model.WouldNotPay, Note: note}
		}
	}
	return answers, nil
}

// IsGiven reports whether the home has said if it will pay its share of a lift, or has already signed or paid.
func (a LiftAnswer) IsGiven() bool { return a.WillPay != "" || a.IsFinal }

func (s *Service) readOwnLiftAnswers(db *gorm.DB, reader model.Caller, state *lifts.State,
	homes []string) (map[string]LiftAnswer, error) {
	decliners, err := lifts.ListDecliners(db, state.Plan)
	if err != nil {
		return nil, err
	}
	answers := map[string]LiftAnswer{}
	for _, home := range decliners {
		answers[home] = LiftAnswer{WillPay: model.WouldNotPay}
	}
	rows, err := findPledges(db, "gift = 0 AND property_id IN ? AND "+pledgesOfPlan, homes, state.Plan.Plan.ID)
	if err != nil || len(rows) == 0 {
		return answers, err
	}
	households, err := s.readHouseholds(db, rows)
	if err != nil {
		return nil, err
	}
	pledges, err := s.computeOwnStates(db, rows, map[string]*planState{state.Plan.Plan.ID: {state}})
	for i := range pledges {
		p := &pledges[i]
		h := households[p.PropertyID]
		answer := answers[p.PropertyID]
		isPresent := p.Lapse == "" && p.PlanVersion == state.Plan.As.Version && p.Standing.Status != StatusRefunded
		if isPresent && !h.isPersonal(&p.Pledge) && h.isAgreed(p) {
			answer.WillPay = model.WouldPay
			answer.Most = p.Most
			answer.LeastHomes = p.LeastHomes
			answer.By = h.nameOtherAuthor(reader.ID, &p.Pledge)
			if p.isNotedYes() {
				answer.NotedYes = &p.Pledge
			}
		}
		answer.IsFinal = answer.IsFinal || p.signed || p.Standing.Received+p.Arriving > p.Standing.Refunded
		answers[p.PropertyID] = answer
	}
	return answers, err
}

// NoteLiftDecline stores or deletes a clerk's note that a home will not pay its share in the current version of a lift
// plan. It returns ErrHomeHasAnswered once the home has answered, signed or paid.
func (s *Service) NoteLiftDecline(ctx context.Context, caller model.Caller, of *Purpose, version int,
	propertyID string, isDeclined bool) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := s.LockLedger(tx, of.Purpose); err != nil {
			return err
		}
		if err := of.checkVersion(version); err != nil {
			return err
		}
		state, err := s.Lifts.StateIn(tx, of.ID, 0)
		if err != nil {
			return err
		}
		if err := state.RefuseEnded(); err != nil {
			return err
		}
		share := state.Plan.Share(propertyID)
		if share == nil || !share.Pays() {
			return ErrHomeNotAsked
		}
		answers, err := s.readOwnLiftAnswers(tx, caller, state, []string{propertyID})
		if err != nil {
			return err
		}
		if answers[propertyID].IsGiven() {
			return ErrHomeHasAnswered
		}
		plan := state.Plan.Plan.AuditObject()
		err = s.StoreDeclineNote(ctx, tx, caller, DeclineNote{Subject: plan, PlanVersion: version,
			PropertyID: propertyID, IsDeclined: isDeclined, Refusal: "装电梯不愿意出" + share.Bill().Words()})
		if err != nil {
			return err
		}
		return s.ReviewSettlement(tx, state, of.ID)
	})
}

// DeclineLift stores an owner's refusal to pay the home's share in the current version of a lift plan, and withdraws
// the home's pledge. It returns an error if the home has signed, or has paid on a pledge of its share that is still
// valid.
func (s *Service) DeclineLift(ctx context.Context, caller model.Caller, home *registry.BoundHome, planID string,
	version int, intent model.LiftIntent) error {
	if home.Relation != model.RelationOwner {
		return lifts.ErrOwnersOnly
	}
	intent.Declined = map[string]int{planID: version}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		p, err := purposeOf(tx, liftOf(planID))
		if errors.Is(err, fault.ErrNotFound) || err == nil && p.UnitID != home.UnitID {
			return fault.InvalidField("body.plan_id", "这个单元没有这个方案")
		}
		if err != nil {
			return err
		}
		if err := p.checkVersion(version); err != nil {
			return err
		}
		if err := s.withdrawShare(tx, p.Purpose, home.PropertyID); err != nil {
			return err
		}
		return s.Lifts.StoreIntent(tx, caller, home, intent)
	})
}

func (s *Service) withdrawShare(tx *gorm.DB, of model.Purpose, propertyID string) error {
	if err := s.LockLedger(tx, of); err != nil {
		return err
	}
	state, err := s.Lifts.StateIn(tx, of.ID, 0)
	if err != nil {
		return err
	}
	if state.Owes(propertyID) {
		return ErrSigned
	}
	all, err := s.earlierOf(tx, of, propertyID)
	if err != nil {
		return err
	}
	for i := range all {
		switch old := &all[i]; {
		case old.IsGift() || old.Lapse != "" || old.Stage == model.PledgeWithdrawn:
			continue
		case old.sumPaid() > 0:
			return ErrMoneyCameIn
		}
		if err := withdrawPledge(tx, all[i].ID, s.Now()); err != nil {
			return err
		}
	}
	return s.ReviewSettlement(tx, state, of.ID)
}
