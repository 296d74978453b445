package lifts

import (
	"cmp"
	"context"
	"math/big"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// Errors for homes that join a lift later (后加入).
var (
	ErrJoinsAlready = fault.New(fault.Conflict, "joins_already", "这一户已经参加，不需要再加入")
	ErrPriceUnknown = fault.New(fault.Invalid, "price_unknown",
		"方案按约定金额分摊，没有约定这一户后加入的价格；请填写各户商定或者法院判定的金额")
	ErrNotJoining = fault.New(fault.Conflict, "not_joining",
		"现在不能按后加入办理或取消：协议已经签齐、表决已经失效，或者其他住户的出资会增加。请刷新后核对，必要时修改方案")
	errPriceTooHigh = fault.InvalidField("body.price_fen", "后加入的金额应低于各户分摊的总额")
)

// Newcomers lists the homes that want to join a lift later (后加入), and the price that each is to pay for joining. A
// Price of 0 means the price that follows from the current version.
type Newcomers struct {
	PropertyIDs []string     `json:"property_ids" minItems:"1" maxItems:"200"`
	Price       quantity.Fen `json:"price_fen,omitempty" minimum:"1" maximum:"1000000000000" doc:"the price for each joining home, in place of the price computed from the plan, and net of the subsidy; the paying homes must sign it unless judgment is given"`
	Judgment    string       `json:"judgment,omitempty" maxLength:"100" doc:"the court and case number of a judgment that sets the price in place of the paying homes' consent; printed on the agreement"`
}

// Burden is what the homes of a lift pay together. Net leaves out a subsidy that they only advance.
type Burden struct{ Total, Net quantity.Fen }

// JoiningEffect says what one home pays or gets back when further homes join a lift later (后加入). Pays is the rise in
// the home's part of the cost, and Back is the fall.
type JoiningEffect struct {
	PropertyID string       `json:"property_id"`
	Label      string       `json:"label"`
	Pays       quantity.Fen `json:"pays_fen"`
	Back       quantity.Fen `json:"back_fen"`
}

// QuoteBuyIn computes what the homes that join a lift later (后加入) would pay, and what each other home would get back.
// Unless n sets a price, the new homes pay as if they had taken part from the start. If the plan lists a fixed amount
// for each home, it must have one for each new home, or n must set a price. The amount to be shared is the homes' total
// in the lift's final account (结算) if one is in effect, and otherwise their total in the plan.
func (s *Service) QuoteBuyIn(ctx context.Context, p *model.LiftPlan, n Newcomers) ([]JoiningEffect, error) {
	db := s.DB.Read(ctx)
	present, err := readVersion(db, p, 0)
	if err != nil {
		return nil, err
	}
	next, burden, err := s.admit(db, present, n, "query")
	if err != nil {
		return nil, err
	}
	before, err := apportionBy(burden, present.Shares)
	if err != nil {
		return nil, err
	}
	after, err := apportionBy(burden, next.Shares)
	out := make([]JoiningEffect, 0, len(next.Shares))
	for _, own := range next.Shares {
		more := after[own.PropertyID] - before[own.PropertyID]
		out = append(out, JoiningEffect{PropertyID: own.PropertyID, Label: own.Label, Pays: max(more, 0),
			Back: max(-more, 0)})
	}
	return out, err
}

// admit returns a copy of a lift plan version in which the homes listed in n have joined the lift (后加入), with the
// shares recomputed. It also returns the total that all homes pay together, with a subsidy that they advance. The last
// argument is the request field to name in validation errors, such as "body".
func (s *Service) admit(tx *gorm.DB, present *Plan, n Newcomers, at string) (*Plan, quantity.Fen, error) {
	ids := slices.Compact(slices.Sorted(slices.Values(n.PropertyIDs)))
	for _, id := range ids {
		if own := present.Share(id); own == nil {
			return nil, 0, fault.InvalidField(at+".property_ids", "这一户不在方案之内")
		} else if own.Joins {
			return nil, 0, ErrJoinsAlready
		}
	}
	settled, err := s.Pledges.SettledBurden(tx, present.Plan.ID)
	if err != nil {
		return nil, 0, err
	}
	burden := cmp.Or(settled, &Burden{Total: present.SumBills(), Net: present.As.ToShare})
	if n.Price > 0 {
		if n.Price >= burden.Net {
			return nil, 0, errPriceTooHigh
		}
		n.Price = shareForPrice(n.Price, present.As.ToShare, burden.Net)
	}
	next := *present
	if next.As.Terms, err = joiningTerms(present, ids, n.Price); err != nil {
		return nil, 0, err
	}
	homes, err := homesOf(tx, present.Plan.UnitID)
	if err != nil {
		return nil, 0, err
	}
	t := &next.As.Terms
	t.Households = slices.DeleteFunc(t.Households, func(h model.LiftHousehold) bool {
		return h.Out && byID(homes, h.PropertyID) == nil // The home has been retired since.
	})
	for _, h := range homes {
		if present.Share(h.ID) == nil { // The home has been registered since.
			householdIn(t, h.ID).Out = true
		}
	}
	next.Shares, err = divideAsSigned(present, t, homes)
	return &next, burden.Total, err
}

// shareForPrice converts the price that a home pays to join a lift later (后加入) into the share to write in the lift
// plan. The plan's shares divide toShare, the planned cost to all homes. The price is a part of burden, their actual
// cost according to the final account (结算). The result is therefore price × toShare ÷ burden, rounded half up and at
// least 1 fen.
func shareForPrice(price, toShare, burden quantity.Fen) quantity.Fen {
	n := new(big.Int).Mul(big.NewInt(int64(price)), big.NewInt(int64(toShare)))
	n.Add(n, big.NewInt(int64(burden/2)))
	return max(quantity.Fen(n.Quo(n, big.NewInt(int64(burden))).Int64()), 1)
}

// Join revises a lift plan so that homes join later (后加入) at the price that QuoteBuyIn computes. As with other
// revisions, a second person may have to confirm the change before it takes effect.
func (s *Service) Join(ctx context.Context, caller model.Caller, id string, n Newcomers) (*Plan, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Plan, error) {
		state, err := s.lockState(tx, id)
		if err != nil {
			return nil, err
		}
		if err := state.refuseSigning(); err != nil {
			return nil, err
		}
		next, _, err := s.admit(tx, state.Plan, n, "body")
		if err != nil {
			return nil, err
		}
		return s.revise(ctx, tx, caller, &state.Plan.Plan, Draft{Title: next.As.Title, Terms: next.As.Terms,
			Reason: "住户后加入", Judgment: strings.TrimSpace(n.Judgment), OnlyJoining: true})
	})
}

// CanCancelJoining reports whether the addition of homes that join a lift later (后加入) can be cancelled. The plan
// version that adds them must still lack signatures, and there must be an earlier version to return to.
func (s *State) CanCancelJoining() bool {
	return len(s.bases()) > 1 && len(s.Plan.As.Joining.Joiners) > 0
}

// CancelJoining revises a lift plan to cancel a late joining of homes (后加入) whose signatures are still incomplete. The
// revision restores the terms from before those homes were added. A second person may have to confirm it before it
// takes effect.
func (s *Service) CancelJoining(ctx context.Context, caller model.Caller, id string) (*Plan, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Plan, error) {
		state, err := s.lockState(tx, id)
		if err != nil {
			return nil, err
		}
		if !state.CanCancelJoining() {
			return nil, ErrNotJoining
		}
		base, err := readVersion(tx, &state.Plan.Plan, slices.Min(state.bases()))
		if err != nil {
			return nil, err
		}
		next, _, err := s.admit(tx, base, Newcomers{}, "body")
		if err != nil {
			return nil, err
		}
		return s.revise(ctx, tx, caller, &state.Plan.Plan, Draft{Title: state.Plan.As.Title, Terms: next.As.Terms,
			Reason: "取消后加入", OnlyJoining: true})
	})
}

// SettledPart returns one home's part of the cost in a lift's final account (结算), when that cost is split in proportion
// to the shares of plan version p. It returns nil unless p adds later joiners or cancels their joining (后加入, see
// Plan.IsJoining), and a final account is in effect. The home may be a joining or an existing one.
func (s *Service) SettledPart(ctx context.Context, p *Plan, propertyID string) (*quantity.Fen, error) {
	if !p.IsJoining() || p.SumBills() == 0 {
		return nil, nil
	}
	burden, err := s.Pledges.SettledBurden(s.DB.Read(ctx), p.Plan.ID)
	if err != nil || burden == nil {
		return nil, err
	}
	parts, err := apportionBy(burden.Total, p.Shares)
	return new(parts[propertyID]), err
}
