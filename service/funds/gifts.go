package funds

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
)

// isGift reports whether a household's voluntary pledge is a personal gift (捐资). Maintenance fund money belongs to the
// home, and a lift pledge by a home that has a share counts as that share unless all of it is a donation.
func isGift(p *model.Pledge, parts []model.PledgePart, state *planState) bool {
	allFrom := func(source model.Source) bool {
		return !slices.ContainsFunc(parts, func(part model.PledgePart) bool { return part.Source != source })
	}
	if p.PurposeType == model.ForLift {
		return state.shareOf(p.PropertyID) == 0 || allFrom(model.Donation)
	}
	return !allFrom(model.MaintenanceFund)
}

// binds reports whether a pledge is a share that its home has signed.
func (s *planState) binds(p *model.Pledge) bool { return !p.IsGift() && s.owesShare(p.PropertyID) }

// findReplaceable sets the Gift and Payer fields of a home's new pledge p, and returns the home's earlier pledges that
// p may replace.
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

// isApart reports whether a home's new pledge p must leave its earlier pledge old in place instead of replacing it. If
// either is a personal gift (捐资), replacing requires the same giver. Once the home has signed for its lift share, a
// gift and a share do not replace each other.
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

// findSharePledges returns the pledges that a signature on the lift agreement replaces. A gift stays beside the share,
// unless it is the home's only pledge and was made by the signer: such a gift only stated how the share would be paid.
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
