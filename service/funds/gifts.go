package funds

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
)

// isGift reports whether what a home's people pledge freely is a person's gift. The maintenance fund belongs to the
// home, and what a paying home pledges to its lift is its share unless it is all a donation.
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

// findReplaceable says of a home's new pledge whose it is, and returns the earlier ones that it may replace.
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

// nameGiver sets the payer of a new pledge, or checks the one that the office has named.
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

// isApart reports whether an earlier pledge of the home stands beside a new one, whatever their sources:
// a gift replaces, and is replaced by, only its own giver's word. A signed share leaves all gifts alone.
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

// isSameGiver compares people. What the office entered for all owners is also each owner's.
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

// findSharePledges returns the pledges that a signature replaces. A gift stays beside the share, unless it is all
// that the home has pledged and the signer's own: then it said how the share would be paid.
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
