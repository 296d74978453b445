package funds

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
)

// MayAdvance returns how much of a lift pledge's housing fund (公积金) part the home can still pay in cash instead. The
// fund usually reimburses the owner afterwards.
func (p *PledgeView) MayAdvance() quantity.Fen {
	if p.PurposeType != model.ForLift || p.Standing.Ended || p.Standing.Settled != nil {
		return 0
	}
	return max(p.RoomFor(model.HousingFund), 0)
}

// advanceHousingFund lets a home pay in cash what it had pledged to a lift from its housing fund (公积金). If the cash
// receipt v is larger than the cash still due on the pledge p, it moves the excess from p's housing fund amount to its
// cash amount, and stores both. It moves no more than MayAdvance allows.
func advanceHousingFund(tx *gorm.DB, p *PledgeView, v *model.Voucher) error {
	if v.Kind != model.Receipt || v.Source != model.Cash || p.MayAdvance() == 0 {
		return nil
	}
	entered, err := ListUncheckedReceipts(tx, p.ID)
	if err != nil {
		return err
	}
	lacking := v.Amount + amountFrom(entered, model.Cash) - p.RoomFor(model.Cash)
	moved := min(lacking, p.MayAdvance()-amountFrom(entered, model.HousingFund))
	if moved <= 0 {
		return nil
	}
	parts := joinParts(append(p.Parts, model.PledgePart{Source: model.Cash, Amount: moved},
		model.PledgePart{Source: model.HousingFund, Amount: -moved}))
	p.Parts = slices.DeleteFunc(parts, func(part model.PledgePart) bool {
		return part.Source == model.HousingFund && part.Amount == 0
	})
	return storeParts(tx, p.ID, p.Parts)
}
