package funds

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
)

// isGift reports whether a household's voluntary pledge (认缴) is a personal gift (捐资). A pledge to a lift is a gift if
// the home has no share of the cost, or if all of it is marked as a donation. Any other pledge is a gift unless all of
// it comes from the maintenance fund (维修资金), which belongs to the home.
func isGift(p *model.Pledge, parts []model.PledgePart, state *planState) bool {
	allFrom := func(source model.Source) bool {
		return !slices.ContainsFunc(parts, func(part model.PledgePart) bool { return part.Source != source })
	}
	if p.PurposeType == model.ForLift {
		return !state.shareOf(p.PropertyID).Pays() || allFrom(model.Donation)
	}
	return !allFrom(model.MaintenanceFund)
}

// binds reports whether a pledge is for a share of the lift's cost that its home has signed up to pay, as opposed to a
// voluntary contribution.
func (s *planState) binds(p *model.Pledge) bool { return !p.IsGift() && s.owesShare(p.PropertyID) }

// findReplaceable returns a home's earlier pledges (认缴) to the same lift or estate that its new pledge p may replace;
// isApart has the rules. It also completes p. It sets p.Gift to whether p is a personal gift (捐资). If p.Payer is empty,
// it sets that to the people who make the pledge.
func (s *Service) findReplaceable(tx *gorm.DB, p *model.Pledge, parts []model.PledgePart,
	state *planState) ([]earlierPledge, error) {
	h, err := s.readHousehold(tx, p.PropertyID)
	if err != nil {
		return nil, err
	}
	p.Gift = isGift(p, parts, state)
	if err := h.nameGiver(p); err != nil {
		return nil, err
	}
	all, err := s.earlierOf(tx, model.Purpose{Type: p.PurposeType, ID: p.PurposeID}, p.PropertyID)
	return slices.DeleteFunc(all, func(old earlierPledge) bool { return h.isApart(&old, p, state) }), err
}

// nameGiver sets the payer of a new pledge, or validates the payer that staff have named.
func (h *household) nameGiver(p *model.Pledge) error {
	switch {
	case p.Payer == "":
		p.Payer = h.newPromiser(p)
		return nil
	case !p.IsGift():
		return fault.InvalidField("body.giver_id", "分摊款和维修资金属于整户，不能记在一个人名下")
	}
	return h.checkPeople([]string{string(p.Payer)}, "body.giver_id")
}

// isApart reports whether a home's new pledge p is kept beside its earlier pledge old, instead of replacing it. Both
// are kept in these cases:
//   - Different people made them, and at least one is a personal gift (捐资).
//   - One is a gift, the other is the home's share of a lift's cost, and the home has signed for that share.
//   - One is a gift, the other is such a share, money was paid on old, and the lift plan's version has not changed
//     since.
func (h *household) isApart(old *earlierPledge, p *model.Pledge, state *planState) bool {
	switch {
	case !old.IsGift() && !p.IsGift():
		return false
	case old.IsGift() != p.IsGift() && (state.owesShare(p.PropertyID) || old.PlanVersion == p.PlanVersion &&
		p.PurposeType == model.ForLift && old.sumPaid() > 0):
		return true
	}
	return !h.isSameGiver(old, p)
}

// isSameGiver reports whether an earlier pledge and a new pledge were made by the same person. A pledge that staff
// entered for all owners counts as each owner's own.
func (h *household) isSameGiver(old *earlierPledge, p *model.Pledge) bool {
	before, all := h.promiserOf(&old.Pledge), h.newPromiser(&model.Pledge{UpdatedAt: p.UpdatedAt})
	switch {
	case old.ResidentID != "" && p.ResidentID != "":
		return old.ResidentID == p.ResidentID || before == p.Payer
	case before == p.Payer || before.Overlaps(p.Payer):
		return true
	case p.ResidentID != "":
		return before == all && h.isOwner(p.ResidentID)
	}
	return p.Payer == all && (old.ByOwner || old.AsOwner && h.firstOwnersOf(&old.Pledge) == all)
}

// findSharePledges returns the earlier pledges (认缴) that a home's signature on a lift's cost agreement replaces. These
// are the home's pledges to that lift, except personal gifts (捐资).
//
// A gift is replaced only if it is the home's sole pledge, the signer accepts the share, and the gift counts as the
// signer's (see isSameGiver), which a co-owner's gift can. That money is then assumed to be meant for the share, and
// not in addition to it.
func (s *Service) findSharePledges(tx *gorm.DB, of model.Purpose, by *model.LiftSignature) ([]earlierPledge, error) {
	all, err := s.earlierOf(tx, of, by.PropertyID)
	if err != nil || !by.Accept || len(all) != 1 || !all[0].IsGift() {
		return slices.DeleteFunc(all, func(old earlierPledge) bool { return old.IsGift() }), err
	}
	h, err := s.readHousehold(tx, by.PropertyID)
	if err != nil {
		return nil, err
	}
	share := model.Pledge{ResidentID: by.ResidentID, UpdatedAt: s.Now()}
	if share.Payer = h.newPromiser(&share); !h.isSameGiver(&all[0], &share) {
		return nil, nil
	}
	return all, nil
}
