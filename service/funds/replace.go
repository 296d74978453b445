package funds

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
	"gongdi/service/registry"
)

// earlierPledge is an existing pledge that a new pledge may replace. ByOwner is true if the resident who made it on the
// phone is currently an owner of the home.
type earlierPledge struct {
	model.Pledge
	ByOwner  bool
	Refunded bool               `gorm:"-"` // all money received was refunded, so the pledge is closed
	Parts    []model.PledgePart `gorm:"-"`
	// Money is the amount paid on the pledge from each funding source: receipts less refunds. It includes receipts that
	// still await a second person's check.
	Money map[model.Source]quantity.Fen `gorm:"-"`
}

const earlierPledges = `SELECT p.*, CASE WHEN EXISTS (SELECT 1 FROM ` + registry.ActiveBindings + ` b
WHERE b.resident_id = p.resident_id AND b.property_id = p.property_id AND b.relation = 'owner') THEN 1
ELSE 0 END AS by_owner
FROM pledges p WHERE p.purpose_type = ? AND p.purpose_id = ? AND p.property_id = ? AND p.collection_id = ''
ORDER BY p.created_at, p.id`

// earlierOf returns a home's existing pledges (认缴) to a lift or estate, oldest first. Pledges made within a
// fund-raising collection (筹资) are not included.
func (s *Service) earlierOf(tx *gorm.DB, of model.Purpose, propertyID string) ([]earlierPledge, error) {
	rows, err := store.All[earlierPledge](tx, "the pledges of home "+propertyID, earlierPledges, s.Now(), of.Type, of.ID,
		propertyID)
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	ids := slicex.Map(rows, func(e earlierPledge) string { return e.ID })
	parts, err := partsOf(tx, ids)
	if err != nil {
		return nil, err
	}
	got, err := sumsOf(tx, ids)
	if err != nil {
		return nil, err
	}
	entered, err := ListUncheckedReceipts(tx, ids...)
	if err != nil {
		return nil, err
	}
	for i := range rows {
		r := &rows[i]
		r.Parts, r.Money = parts[r.ID], map[model.Source]quantity.Fen{}
		maps.Copy(r.Money, got[r.ID].net)
		for _, e := range entered {
			if e.PledgeID == r.ID {
				r.Money[e.Source] += e.Amount
			}
		}
		r.Refunded = got[r.ID].in > 0 && r.sumPaid() == 0
	}
	return rows, nil
}

func amountFrom(parts []model.PledgePart, source model.Source) (sum quantity.Fen) {
	for _, p := range parts {
		if p.Source == source {
			sum += p.Amount
		}
	}
	return sum
}

// replacePledge withdraws or reduces the earlier pledges (认缴) that a new pledge replaces, so that nothing is promised
// twice. The new pledge is "row", its amounts per funding source are "parts", and its author is "by". A pledge to a
// lift is replaced as a whole. In a pledge to an estate, only the amounts from the same funding sources are replaced.
// Only an owner may replace a pledge that a current owner submitted and that is still in effect.
//
// The result is true if the new pledge takes over the id, and so the payments, of an earlier one.
func (s *Service) replacePledge(tx *gorm.DB, row *model.Pledge, parts []model.PledgePart, state *planState,
	by author) (before bool, err error) {
	if row.PropertyID == "" {
		return s.resumeLapsed(tx, row, parts)
	}
	all, err := s.findReplaceable(tx, row, parts, state)
	if err != nil {
		return false, err
	}
	lift := row.PurposeType == model.ForLift
	kinds := slicex.ToMap(all, func(e earlierPledge) (string, model.OfferKind) { return e.ID, e.Offer })
	stays := func(p model.PledgePart) bool { return !lift && !replacesPart(row, parts, p, kinds[p.PledgeID]) }
	if !lift {
		all = slices.DeleteFunc(all, func(old earlierPledge) bool {
			return old.Stage == model.PledgeWithdrawn ||
				!slices.ContainsFunc(old.Parts, func(p model.PledgePart) bool { return !stays(p) })
		})
	}
	for i := range all {
		switch old := &all[i]; {
		case old.Stage == model.PledgeWithdrawn || old.PlanVersion != row.PlanVersion:
		case state.binds(row):
			return false, ErrSigned
		case old.Lapse == "" && !old.Refunded && old.ByOwner && (by.staff != "" || by.relation != model.RelationOwner):
			return false, ErrOwnerHasPledged
		}
	}
	goesOn := findContinuedPledge(all, stays)
	for i := range all {
		if i == goesOn {
			err = all[i].checkRaised(parts)
		} else {
			err = reducePledge(tx, &all[i], stays, row.UpdatedAt)
		}
		if err != nil {
			return false, err
		}
	}
	if goesOn < 0 {
		return false, nil
	}
	old := &all[goesOn]
	row.ID, row.CreatedAt = old.ID, old.CreatedAt
	row.DueOn = cmp.Or(row.DueOn, old.DueOn)
	return true, nil
}

// replacesPart reports whether a new pledge (认缴) to an estate replaces one amount of an earlier pledge. It does if the
// new pledge uses the same funding source as that amount. For labour or goods, both pledges must also offer the same
// kind of help.
//
// The new pledge is "row", and its amounts are "parts". The earlier amount is "old", and the earlier pledge's kind of
// help is "kind".
func replacesPart(row *model.Pledge, parts []model.PledgePart, old model.PledgePart, kind model.OfferKind) bool {
	return hasSource(parts, old.Source) && (old.Source != model.InKind || kind == row.Offer)
}

// findContinuedPledge chooses which of a home's earlier pledges (认缴) is overwritten when the home pledges again. It
// returns that pledge's index, or -1 if none fits. It prefers a pledge with payments, and skips one that was fully
// refunded. It also skips a pledge with an amount that the new pledge does not replace, because overwriting would lose
// that amount. The callback returns true for such an amount.
func findContinuedPledge(all []earlierPledge, stays func(model.PledgePart) bool) int {
	at := -1
	for i := range all {
		old := &all[i]
		if !old.Refunded && !slices.ContainsFunc(old.Parts, stays) &&
			(at < 0 || old.sumPaid() > 0 && all[at].sumPaid() == 0) {
			at = i
		}
	}
	return at
}

func (old *earlierPledge) sumPaid() quantity.Fen { return sumFen(old.Money) }

// checkRaised checks that an existing pledge may be changed to parts, the new amounts per funding source. Each amount
// must cover what was already paid from that source. If anything was paid, the new total must exceed it, or at least
// equal it if the pledge has lapsed (失效). It returns ErrMoneyCameIn if either check fails.
func (old *earlierPledge) checkRaised(parts []model.PledgePart) error {
	for source, fen := range old.Money {
		if fen > amountFrom(parts, source) {
			return ErrMoneyCameIn
		}
	}
	if came := old.sumPaid(); came > 0 && came >= sumParts(parts) && old.Lapse == "" {
		return ErrMoneyCameIn
	}
	return nil
}

// reducePledge removes from an earlier pledge (认缴) the amounts that a new pledge replaces. A pledge has one amount for
// each source of money, and the callback returns true for each amount to keep. If none is left, the pledge is
// withdrawn. It returns ErrMoneyCameIn if money was already paid on an amount to be removed.
func reducePledge(tx *gorm.DB, old *earlierPledge, stays func(model.PledgePart) bool, at time.Time) error {
	if old.Stage == model.PledgeWithdrawn {
		return nil
	}
	left := 0
	for _, p := range old.Parts {
		switch {
		case stays(p):
			left++
		case old.Money[p.Source] > 0:
			return ErrMoneyCameIn
		}
	}
	if left == 0 {
		return withdrawPledge(tx, old.ID, at)
	}
	for _, p := range old.Parts {
		if stays(p) {
			continue
		}
		if err := tx.Exec("DELETE FROM pledge_parts WHERE pledge_id = ? AND source = ?", old.ID, p.Source).Error; err != nil {
			return fmt.Errorf("lessen pledge %s: %w", old.ID, err)
		}
	}
	return nil
}

func withdrawPledge(tx *gorm.DB, pledgeID string, at time.Time) error {
	return store.Exec(tx, "withdraw pledge "+pledgeID,
		"UPDATE pledges SET stage = 'withdrawn', said_paid_on = '', updated_at = ? WHERE id = ?", at, pledgeID)
}

// FollowSignature sets a home's pledge to the share that it signed for in the lift agreement. Money already paid on
// that pledge counts towards the share. If the signature is withdrawn, the pledge is withdrawn too. Voluntary gifts are
// normally unaffected (see findSharePledges).
func (s *Service) FollowSignature(tx *gorm.DB, p *lifts.Plan, signed *model.LiftSignature) error {
	purpose, err := purposeOf(tx, liftOf(p.Plan.ID))
	if err != nil {
		return err
	}
	if err := s.LockLedger(tx, purpose.Purpose); err != nil {
		return err
	}
	all, err := s.findSharePledges(tx, purpose.Purpose, signed)
	if err != nil {
		return err
	}
	own := p.Share(signed.PropertyID)
	if !own.Pays() {
		return nil // The home has no share, so any gift that it makes is unaffected.
	}
	row := s.newPledge(purpose, Draft{Contributor: model.Household, PropertyID: signed.PropertyID},
		author{resident: signed.ResidentID})
	// The share stores the home's label at that plan version, but bank statements are matched by the current label.
	row.Label, err = registry.ReadHomeLabel(tx, own.PropertyID)
	if err != nil {
		return err
	}
	before := findContinuedPledge(all, func(model.PledgePart) bool { return false })
	for i := range all {
		if i != before || !signed.Accept {
			if err := withdrawPledge(tx, all[i].ID, s.Now()); err != nil {
				return err
			}
		}
	}
	if !signed.Accept {
		return nil
	}
	out := &PledgeView{Pledge: row}
	var old earlierPledge
	if before >= 0 {
		old = all[before]
		out.ID, out.CreatedAt, out.DueOn = old.ID, old.CreatedAt, old.DueOn
		out.SaidPaidOn = old.SaidPaidOn
	}
	out.Parts = old.spreadShare(own.Bill())
	if err := s.writePledge(tx, out, before >= 0); err != nil {
		return err
	}
	return moveTopUps(tx, all, out.ID)
}

// moveTopUps handles a home that signs a lift agreement again after a full refund, and so gets a new pledge (认缴). It
// moves the home's answers to requests for an extra payment (补交) from the refunded pledges to the new pledge. If the
// home was sold and an old pledge remained the seller's, that pledge is skipped, because the seller's answers do not
// bind the buyer.
func moveTopUps(tx *gorm.DB, from []earlierPledge, pledgeID string) error {
	for i := range from {
		if !from[i].Refunded || from[i].KeptBy != "" {
			continue
		}
		if err := tx.Exec("UPDATE top_ups SET pledge_id = ? WHERE pledge_id = ?", pledgeID, from[i].ID).Error; err != nil {
			return fmt.Errorf("move the top-ups of pledge %s: %w", from[i].ID, err)
		}
	}
	return nil
}

// spreadShare splits a home's share of a lift's cost among sources of money, such as cash and the housing fund (公积金),
// based on the home's earlier pledge (认缴). The share is covered first by the amounts already paid, then by the unpaid
// amounts pledged from sources other than cash. Any remainder is to be paid in cash. The unpaid amounts are ignored if
// the pledge was withdrawn, or lapsed because its owner left.
func (old *earlierPledge) spreadShare(share quantity.Fen) []model.PledgePart {
	var parts []model.PledgePart
	add := func(source model.Source, fen quantity.Fen) {
		if fen = min(fen, share); fen > 0 {
			parts, share = append(parts, model.PledgePart{Source: source, Amount: fen}), share-fen
		}
	}
	for _, source := range model.SourceOrder {
		add(source, old.Money[source])
	}
	for _, source := range model.SourceOrder {
		if source != model.Cash && old.Stage != model.PledgeWithdrawn && Lapse(old.Lapse) != LapseOwnerLeft {
			add(source, amountFrom(old.Parts, source)-old.Money[source])
		}
	}
	add(model.Cash, share)
	return joinParts(parts)
}

const receivedForPlan = `SELECT COALESCE(SUM(credit - debit), 0) FROM ledger_lines
WHERE purpose_type = 'lift' AND purpose_id = ? AND account = 'funds'`

// ReceivedFor returns the amount received for a lift plan, less refunds.
func (s *Service) ReceivedFor(tx *gorm.DB, planID string) (received quantity.Fen, err error) {
	return store.Value[quantity.Fen](tx, "the sum of what came in for lift plan "+planID, receivedForPlan, planID)
}
