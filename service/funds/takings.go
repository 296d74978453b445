package funds

import (
	"cmp"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
)

// TakingsBySource holds what came from each source of money.
type TakingsBySource map[model.Source]collect.Takings

func (t TakingsBySource) add(source model.Source, receipts, refunds quantity.Fen) {
	t[source] = t[source].Plus(collect.NewTakings(source == model.InKind, receipts, refunds))
}

// Sum adds up all sources.
func (t TakingsBySource) Sum() (sum collect.Takings) {
	for _, one := range t {
		sum = sum.Plus(one)
	}
	return sum
}

const takingsOfEstates = "SELECT l.purpose_id, l.source AS `key`, " +
	"COALESCE((SELECT p.contributor FROM pledges p WHERE p.id = l.pledge_id), '') AS contributor, " + movedOf +
	" AND l.purpose_type = 'estate' AND l.purpose_id IN ? GROUP BY 1, 2, 3"

// groupOfCompany names the group of whatever a company gives, be it a payment, a donation or materials.
var groupOfCompany = map[model.Contributor]model.MoneyGroup{model.OriginalUnit: model.FromUnit,
	model.PipelineCompany: model.FromPipes, model.SocialCapital: model.FromSociety}

// TakingsByGroup holds what came from each group of the county's ledger.
type TakingsByGroup map[model.MoneyGroup]collect.Takings

// ReadTakings returns what came for the works of the given estates, by estate id.
func ReadTakings(tx *gorm.DB, estateIDs []string) (map[string]TakingsByGroup, error) {
	type row struct {
		PurposeID   string
		Contributor model.Contributor
		Total
	}
	rows, err := store.All[row](tx, "what came for the works of estates", takingsOfEstates, estateIDs)
	out := map[string]TakingsByGroup{}
	for _, r := range rows {
		if out[r.PurposeID] == nil {
			out[r.PurposeID] = TakingsByGroup{}
		}
		source := model.Source(r.Key)
		group := model.MoneyGroupOf(source)
		if group == model.FromResidents {
			group = cmp.Or(groupOfCompany[r.Contributor], group)
		}
		taken := collect.NewTakings(source == model.InKind, r.In, r.Refunded)
		out[r.PurposeID][group] = out[r.PurposeID][group].Plus(taken)
	}
	return out, err
}

// HouseholdSums holds the money that came from households for an estate's works (已收). Gifts are counted separately
// from payments to collections (筹资).
type HouseholdSums struct {
	Collected     quantity.Fen `json:"collected_fen,omitempty" doc:"the money that households paid to the estate's collections; refunds are not deducted"`
	Gifts         quantity.Fen `json:"gifts_fen,omitempty" doc:"the money that households paid on their voluntary offers to the estate; refunds are not deducted"`
	GiftsRefunded quantity.Fen `json:"gifts_refunded_fen,omitempty" doc:"the part of gifts_fen that was refunded"`
}

const sumsOfHouseholds = "SELECT (SELECT CASE p.collection_id WHEN '' THEN 'gift' ELSE 'collection' END " +
	"FROM pledges p WHERE p.id = l.pledge_id AND p.property_id <> '') AS `key`, " + moneyMovedOf +
	" AND l.purpose_type = 'estate' AND l.purpose_id = ? GROUP BY 1"

// SumHouseholds returns what an estate's households paid to collections (筹资), and what they gave voluntarily. All is 0
// if the purpose is a lift rather than an estate.
func SumHouseholds(db *gorm.DB, of model.Purpose) (sums HouseholdSums, _ error) {
	if of.Type != model.ForEstate {
		return sums, nil
	}
	totals, err := store.All[Total](db, "what the households of estate "+of.ID+" paid", sumsOfHouseholds, of.ID)
	for _, t := range totals {
		switch t.Key {
		case "collection":
			sums.Collected = t.In
		case "gift":
			sums.Gifts = t.In
			sums.GiftsRefunded = t.Refunded
		}
	}
	return sums, err
}

// listDues returns the dues of each home for a lift, by property id. Gifts are left out.
//
// A home is asked for the share that it signed, or for its part under a settlement (结算). Until the agreement is in
// force or the lift is settled, the shares that are not signed count as asked too. Otherwise the lift would show as
// paid in full as soon as the first home had signed and paid.
func (a *LiftAccount) listDues() map[string]collect.Dues {
	asked := map[string]quantity.Fen{}
	refunded := map[string]quantity.Fen{}
	for i := range a.pledges {
		p := &a.pledges[i]
		if !p.IsLiftShare() {
			continue
		}
		refunded[p.PropertyID] += p.Standing.Takings.Sum().Refunded
		if line := p.Standing.Settled; line != nil {
			asked[p.PropertyID] += line.Part
		} else if p.signed && !p.Standing.Ended {
			asked[p.PropertyID] += p.Standing.Pledged
		}
	}
	if !a.state.HasEnded() && a.state.VersionInForce() == nil && a.Confirmed == nil {
		for i := range a.state.Homes {
			if home := &a.state.Homes[i]; !home.Signed() {
				asked[home.Share.PropertyID] += home.Share.Bill()
			}
		}
	}
	all := map[string]collect.Dues{}
	for id, fen := range asked {
		all[id] = collect.NewDues(fen, collect.Takings{}, 0)
	}
	for _, p := range a.parties {
		if !p.Outside {
			t := collect.Takings{Received: p.Paid - p.InKind + refunded[p.ID], Refunded: refunded[p.ID], InKind: p.InKind}
			all[p.ID] = collect.NewDues(asked[p.ID], t, 0)
		}
	}
	return all
}
