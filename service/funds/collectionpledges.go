package funds

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
)

// A home has one pledge in a collection. It comes into being with the first promise or payment, and its parts are
// what was paid and the rest of the promise. So a home that promised nothing never has money still to come.

// askedPledge names the collection and the home that a pledge id is reserved for.
type askedPledge struct {
	model.Collection
	PledgeID, PropertyID string
	Asked                quantity.Fen
}

const askedPledges = `SELECT c.*, h.id AS pledge_id, h.property_id, h.asked FROM collection_homes h
JOIN collections c ON c.id = h.collection_id WHERE h.id IN ? AND c.stage <> 'draft'`

// findAskedPledges returns those of some pledge ids that belong to a collection.
func findAskedPledges(tx *gorm.DB, ids ...string) (map[string]*askedPledge, error) {
	found := map[string]*askedPledge{}
	for some := range slices.Chunk(ids, atOnce) {
		var rows []*askedPledge
		if err := tx.Raw(askedPledges, some).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("find the collections of pledges: %w", err)
		}
		for _, r := range rows {
			found[r.PledgeID] = r
		}
	}
	return found, nil
}

// NewHomePledge makes the pledge of a home in a collection, without storing it.
func NewHomePledge(c *model.Collection, id, propertyID, label string) *Pledged {
	return &Pledged{CollectionTitle: c.Title, Pledge: model.Pledge{
		ID: id, PurposeType: model.ForEstate, PurposeID: c.EstateID, EstateID: c.EstateID, AreaCode: c.AreaCode,
		CollectionID: c.ID, Contributor: model.Household, PropertyID: propertyID, Label: label, Stage: model.PledgeMade,
	}}
}

// storeHomePledge creates a home's pledge if it has none, and notes who promises. SetPromise must follow.
func (s *Service) storeHomePledge(tx *gorm.DB, p *Pledged, by author) error {
	if err := registry.CheckLiving(s.DB, tx, p.PropertyID); err != nil {
		return err
	}
	stored, err := readPledge(tx, pledgeByID, p.ID)
	switch {
	case errors.Is(err, fault.ErrNotFound):
		p.CreatedAt, p.CreatedBy = s.Now(), by.staff
	case err != nil || by.resident == "":
		return err
	default:
		p.CreatedAt = stored.CreatedAt
	}
	p.ResidentID, p.AsOwner, p.UpdatedAt = by.resident, by.resident != "", s.Now()
	return s.writePledge(tx, p, err == nil)
}

// StorePromise stores that an owner promises the whole amount of a home. The ledger must be locked.
func (s *Service) StorePromise(tx *gorm.DB, c *model.Collection, h *AskedHome, residentID string) error {
	p := NewHomePledge(c, h.ID, h.PropertyID, h.Label)
	p.Parts = []model.PledgePart{{Source: model.Cash, Amount: h.Asked}}
	if err := s.storeHomePledge(tx, p, author{resident: residentID}); err != nil {
		return err
	}
	return s.SetPromise(tx, c, h.ID, h.Asked)
}

// SetPromise stores what a home promises, and fits its pledge to that and to its vouchers. A pledge with neither
// promise nor money is withdrawn.
func (s *Service) SetPromise(tx *gorm.DB, c *model.Collection, pledgeID string, promised quantity.Fen) error {
	paid, err := listPayments(tx, "h.id = ?", pledgeID)
	if err != nil {
		return err
	}
	var parts []model.PledgePart
	rest := promised
	for _, p := range paid {
		if p.Received < p.Refunded {
			return ErrAboveReceived
		}
		if fen := p.Received - p.Refunded + p.Arriving; fen > 0 {
			parts, rest = append(parts, model.PledgePart{PledgeID: pledgeID, Source: p.Source, Amount: fen}), rest-fen
		}
	}
	stage, due := model.PledgeMade, quantity.Date("")
	if rest > 0 {
		parts, due = append(parts, model.PledgePart{PledgeID: pledgeID, Source: model.Cash, Amount: rest}), c.DueOn
	}
	if len(parts) == 0 {
		stage = model.PledgeWithdrawn
	} else if err := tx.Exec("DELETE FROM pledge_parts WHERE pledge_id = ?", pledgeID).Error; err != nil {
		return fmt.Errorf("replace the parts of pledge %s: %w", pledgeID, err)
	}
	err = tx.Exec("UPDATE pledges SET promised = ?, stage = ?, due_on = ?, updated_at = ? WHERE id = ?",
		promised, stage, due, s.Now(), pledgeID).Error
	if err != nil {
		return fmt.Errorf("update pledge %s: %w", pledgeID, err)
	}
	return store.InsertAll(tx, joinParts(parts))
}

func (s *Service) endPromises(tx *gorm.DB, c *model.Collection, homes []AskedHome) error {
	for i := range homes {
		if homes[i].Promised > homes[i].Received {
			if err := s.SetPromise(tx, c, homes[i].ID, 0); err != nil {
				return err
			}
		}
	}
	return tx.Exec("UPDATE pledges SET promised = 0, due_on = '' WHERE collection_id = ?", c.ID).Error
}

// ReceiveForHome enters a home's payment to a collection. It needs no pledge, and may exceed the home's amount.
func (s *Service) ReceiveForHome(ctx context.Context, caller model.Caller, c *model.Collection, propertyID string,
	e Entry) (*model.Voucher, error) {
	if c.Stage == model.CollectionDraft {
		return nil, ErrCollectionNotOpen
	}
	h, err := readAskedHome(s.DB.Read(ctx), c.ID, propertyID)
	if err != nil {
		return nil, err
	}
	return s.Receive(ctx, caller, &NewHomePledge(c, h.ID, propertyID, h.Label).Pledge, e)
}

// enterCollected enters a receipt or a refund of a home in a collection. The ledger is held.
func (s *Service) enterCollected(ctx context.Context, tx *gorm.DB, caller model.Caller, of *askedPledge,
	v *model.Voucher, scans []string) error {
	c := &of.Collection
	h, err := readAskedHome(tx, c.ID, of.PropertyID)
	if err != nil {
		return err
	}
	p := NewHomePledge(c, h.ID, h.PropertyID, h.Label)
	if v.Kind == model.Receipt {
		err = s.admitPayment(tx, c, p, v)
	} else {
		err = s.admitRefund(tx, c, p, v)
	}
	if err != nil {
		return err
	}
	if err := s.insertVoucher(ctx, tx, caller, v, scans); err != nil {
		return err
	}
	return s.SetPromise(tx, c, h.ID, h.Promised)
}

// admitPayment writes nothing before its last refusal, because a bank list goes on after a refused row.
func (s *Service) admitPayment(tx *gorm.DB, c *model.Collection, p *Pledged, v *model.Voucher) error {
	if err := s.assignVoucher(tx, v, p, cmp.Or(v.Source, model.Cash)); err != nil {
		return err
	}
	switch {
	case c.Stage != model.CollectionOpen:
		return ErrCollectionNotOpen
	case !householdsSources[v.Source]:
		return fault.InvalidField("body.source", "这不是住户出资的资金来源")
	}
	waiting, err := uncheckedAmount(tx, v)
	if err != nil {
		return err
	}
	p.Parts = []model.PledgePart{{Source: v.Source, Amount: waiting + v.Amount}}
	if err := s.checkSourceLimits(tx, p, nil, model.RelationOwner); err != nil {
		return err
	}
	if err := s.checkLawful(tx, v); err != nil {
		return err
	}
	return s.storeHomePledge(tx, p, author{staff: v.EnteredBy})
}

func (s *Service) admitRefund(tx *gorm.DB, c *model.Collection, p *Pledged, v *model.Voucher) error {
	account, err := readCollectionAccount(tx, c, "")
	if err != nil {
		return err
	}
	source := model.Cash
	if paid := account.byPledge[p.ID]; len(paid) == 1 {
		source = paid[0].Source
	}
	if err := s.assignVoucher(tx, v, p, cmp.Or(v.Source, source)); err != nil {
		return err
	}
	if err := account.checkRefund(c, v); err != nil || c.EndedAt == nil {
		return err
	}
	return account.chargeRemainder(tx, c, v)
}

// followCollections checks a voucher that has just been decided against the collections of its ledger, fits the
// home's pledge to it, and tells the home of a booking.
func (s *Service) followCollections(tx *gorm.DB, v *model.Voucher) error {
	if all, err := listPublished(tx, v.PurposeID); err != nil || len(all) == 0 {
		return err
	}
	if err := checkEarmarks(tx, v); err != nil {
		return err
	}
	asked, err := findAskedPledges(tx, v.PledgeID)
	if err != nil || len(asked) == 0 {
		return err
	}
	c := &asked[v.PledgeID].Collection
	h, err := readAskedHome(tx, c.ID, v.PropertyID)
	if errors.Is(err, fault.ErrNotFound) && v.Stage == model.VoucherRejected {
		return nil // of a retired home, whose pledge stays withdrawn
	}
	if err != nil {
		return err
	}
	if v.Kind == model.Refund && v.Stage == model.VoucherBooked {
		account, err := readCollectionAccount(tx, c, v.ID)
		if err != nil {
			return err
		}
		if err := account.checkRefund(c, v); err != nil {
			return err
		}
		h.Promised = min(h.Promised, h.Received) // a refund creates no debt
	}
	if err := s.SetPromise(tx, c, h.ID, h.Promised); err != nil || v.Stage != model.VoucherBooked {
		return err
	}
	return s.notifyBooked(tx, c, h, v)
}

// standCollected completes the standing of the pledges that belong to collections.
func standCollected(tx *gorm.DB, all []Pledged) error {
	var ids []string
	for i := range all {
		if all[i].CollectionID != "" {
			ids = append(ids, all[i].ID)
		}
	}
	asked, err := findAskedPledges(tx, ids...)
	if err != nil {
		return err
	}
	read := map[string]*collectionAccount{}
	for i := range all {
		of, st := asked[all[i].ID], &all[i].Standing
		if of == nil {
			continue
		}
		all[i].CollectionTitle = of.Title
		switch {
		case of.EndedAt != nil && st.Received == 0:
			st.Status, st.Ended = StatusLapsed, true
		case of.EndedAt != nil || st.Received-st.Refunded > of.Asked:
			if read[of.ID] == nil {
				if read[of.ID], err = readCollectionAccount(tx, &of.Collection, ""); err != nil {
					return err
				}
			}
			st.RefundDue = sumPayments(read[of.ID].byPledge[of.PledgeID]).RefundDue
		}
	}
	return nil
}
