package lifts

import (
	"cmp"
	"reflect"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/share"
)

// asJoining checks whether next, a proposed version of a lift plan, can keep the vote of the version base because it
// only lets more homes join (后加入). If so, it returns a copy of next marked as such a version, and otherwise nil. next
// must leave the works unchanged and make no existing home worse off. It must also add a home, unless it cancels a
// joining by restoring an older base.
//
// homes lists the stairwell's homes in the registry. judgment names the court judgment that sets the price for joining,
// if there is one. With a judgment, the existing homes need not sign again even if the rules for sharing the cost
// change.
func asJoining(base, next *Plan, homes []home, judgment string) *Plan {
	if worksOf(base.As.Terms) != worksOf(next.As.Terms) {
		return nil
	}
	out := *next
	var err error
	if out.Shares, err = divideAsSigned(base, &next.As.Terms, homes); err != nil || worsensAnyHome(base, &out) {
		return nil
	}
	newcomers, follows := newcomersOf(base, &out), priceFollows(base, &out)
	if len(newcomers) == 0 && (!follows || base.As.Version == base.Plan.Version) {
		return nil // Without newcomers, only a return to an earlier version counts as continuing it.
	}
	out.As.Edition = base.As.Edition // the newcomers sign the text that the others signed
	out.As.Joining = model.LiftJoining{
		Keeps: base.lineage(), SignedFrom: cmp.Or(base.As.Joining.SignedFrom, base.As.Version),
		Joiners: slices.Concat(base.As.Joining.Joiners, newcomers), Judgment: judgment,
	}
	if !follows && judgment == "" {
		out.As.Joining.SignedFrom = out.As.Version
	}
	return &out
}

// worksOf returns a lift plan's terms in a normalised form, leaving out how the costs are shared among the homes. Two
// versions that differ only in that sharing give the same string.
func worksOf(t model.LiftTerms) string {
	t.Sharing, t.Running.Sharing, t.Households = share.Sharing{}, share.Sharing{}, nil
	return substanceOf(t)
}

// divideAsSigned computes each home's share of a lift's cost under the new terms t. It uses the floors and floor areas
// recorded in the earlier plan version base, where that has them, rather than today's.
func divideAsSigned(base *Plan, t *model.LiftTerms, homes []home) ([]model.LiftShare, error) {
	homes = slices.Clone(homes)
	for i := range homes {
		if was := base.Share(homes[i].ID); was != nil {
			homes[i].Floor, homes[i].Area = cmp.Or(was.Floor, homes[i].Floor), cmp.Or(was.Area, homes[i].Area)
		}
	}
	r, err := computeShares(t, homes)
	if err != nil {
		return nil, err
	}
	evenOut(base, t, r.Shares)
	return r.Shares, nil
}

// evenOut keeps rounding from raising a home's share when further homes join a lift (后加入). shares holds the new shares,
// computed under the terms t, and is corrected in place. A home whose share would rise only through rounding keeps the
// share that it has in the earlier plan version base; see share.BuyIn.
func evenOut(base *Plan, t *model.LiftTerms, shares []model.LiftShare) {
	unit := roundingUnit(t)
	evenOutAmount(base, shares, 1, func(s *model.LiftShare) *quantity.Fen { return &s.Yearly })
	evenOutAmount(base, shares, unit, func(s *model.LiftShare) *quantity.Fen { return &s.Advance })
	if t.Sharing.Mode != share.Fixed {
		evenOutAmount(base, shares, unit, func(s *model.LiftShare) *quantity.Fen { return &s.Fen })
	}
}

// evenOutAmount does the work of evenOut for one amount of each share, which is a multiple of unit.
func evenOutAmount(base *Plan, shares []model.LiftShare, unit quantity.Fen,
	amount func(*model.LiftShare) *quantity.Fen) {
	before := map[string]quantity.Fen{}
	for i := range base.Shares {
		before[base.Shares[i].PropertyID] = *amount(&base.Shares[i]) / unit
	}
	after := make([]share.Share, len(shares))
	for i := range shares {
		after[i] = share.Share{Home: share.Home{ID: shares[i].PropertyID}, Fen: *amount(&shares[i]) / unit}
	}
	moves, err := share.BuyIn(before, after)
	if err != nil {
		return // A share rises by more than rounding, so it is left as it is.
	}
	for i, m := range moves {
		*amount(&shares[i]) = (before[m.HomeID] + m.Pays - m.Back) * unit
	}
}

// worsensAnyHome compares two versions of a lift plan, and reports whether the second may leave a home worse off than
// the first. That is so if a participating home is dropped or must pay more. It is also so if the versions differ in
// any home's compensation, or in whether the lift occupies part of a home.
func worsensAnyHome(base, next *Plan) bool {
	for _, s := range slices.Concat(base.Shares, next.Shares) {
		was, is := base.shareOrNone(s.PropertyID), next.shareOrNone(s.PropertyID)
		paysMore := is.Fen > was.Fen || is.Bill() > was.Bill() || is.Yearly > was.Yearly
		isWorseOff := was.Joins && (!is.Joins || paysMore)
		if isWorseOff || was.Compensation != is.Compensation || was.Occupied != is.Occupied {
			return true
		}
	}
	return false
}

func (p *Plan) shareOrNone(propertyID string) *model.LiftShare {
	return cmp.Or(p.Share(propertyID), &model.LiftShare{})
}

func newcomersOf(base, next *Plan) (ids []string) {
	for _, s := range next.Shares {
		if s.Joins && !base.shareOrNone(s.PropertyID).Joins {
			ids = append(ids, s.PropertyID)
		}
	}
	return ids
}

// priceFollows reports whether next, a lift plan version that lets further homes join (后加入), divides the cost by the
// same rules as the earlier version base. If it does, the price for joining was not negotiated separately, so the
// existing homes need not sign again.
func priceFollows(base, next *Plan) bool {
	was, is := base.As.Terms, next.As.Terms
	for _, s := range next.Shares {
		if !reflect.DeepEqual(was.FindHousehold(s.PropertyID).Coefficient, is.FindHousehold(s.PropertyID).Coefficient) {
			return false
		}
	}
	was.Households, is.Households = nil, nil
	return substanceOf(was) == substanceOf(is) && (was.Sharing.Mode != share.Fixed || sumsFollow(base, next))
}

// sumsFollow compares two versions of a lift plan in which each home's share is a fixed amount. It computes the amounts
// that result from adding the late-joining homes (后加入) to the first version, and reports whether the second version has
// those amounts. The share of a home that already took part may differ by one fen, for rounding.
func sumsFollow(base, next *Plan) bool {
	want, err := joiningTerms(base, newcomersOf(base, next), 0)
	return err == nil && !slices.ContainsFunc(next.Shares, func(s model.LiftShare) bool {
		off := next.As.Terms.FindHousehold(s.PropertyID).Fixed - want.FindHousehold(s.PropertyID).Fixed
		return off != 0 && (max(off, -off) > 1 || !base.shareOrNone(s.PropertyID).Joins)
	})
}

// joiningTerms returns the terms of the lift plan version base with the joining homes (后加入) added. If price is above 0,
// each joining home pays that amount instead of a computed share, and all shares become fixed amounts.
func joiningTerms(base *Plan, newcomers []string, price quantity.Fen) (model.LiftTerms, error) {
	t := base.As.Terms
	t.Items, t.Households = base.As.Items(), slices.Clone(t.Households)
	for _, id := range newcomers {
		householdIn(&t, id).Out = false
	}
	if price == 0 && t.Sharing.Mode != share.Fixed {
		return t, nil
	}
	if t.Running.Yearly > 0 && t.Running.Sharing.Mode == "" {
		t.Running.Sharing = t.Sharing
	}
	if t.Sharing.Mode != share.Fixed {
		t.Sharing = share.Sharing{Mode: share.Fixed}
	}
	var total quantity.Fen
	for _, id := range newcomers {
		own := householdIn(&t, id)
		if own.Fixed = cmp.Or(price, own.Fixed); own.Fixed == 0 {
			return t, ErrPriceUnknown
		}
		total += own.Fixed
	}
	if total > 0 && total >= base.As.ToShare {
		return t, errPriceTooHigh
	}
	back, err := apportionBy(total, base.Shares)
	for _, s := range base.Shares {
		if s.Joins {
			householdIn(&t, s.PropertyID).Fixed = s.Fen - back[s.PropertyID]
		}
	}
	return t, err
}

// householdIn returns a pointer to a home's individual terms in t, adding an entry if the home has none.
func householdIn(t *model.LiftTerms, id string) *model.LiftHousehold {
	at := slices.IndexFunc(t.Households, func(h model.LiftHousehold) bool { return h.PropertyID == id })
	if at < 0 {
		at, t.Households = len(t.Households), append(t.Households, model.LiftHousehold{PropertyID: id})
	}
	return &t.Households[at]
}

// apportionBy divides an amount among homes in proportion to their shares of a lift's cost. The result is keyed by home
// id.
func apportionBy(amount quantity.Fen, shares []model.LiftShare) (map[string]quantity.Fen, error) {
	weights := slicex.Map(shares, func(s model.LiftShare) int64 { return int64(s.Bill()) })
	parts, err := share.Apportion(amount, weights)
	out := map[string]quantity.Fen{}
	for i, part := range parts {
		out[shares[i].PropertyID] = part
	}
	return out, explainRefusal(err, "body", nil)
}
