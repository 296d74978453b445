package registry

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/endings"
)

// The causes of a change of owners.
const (
	CauseSale        = "sale"
	CauseInheritance = "inheritance"
	CauseGift        = "gift"
	CauseCorrection  = "correction"
	CauseImport      = "import"
)

// SaleSummary is the text that describes the effects of a change of owners, for previews that do not actually run the
// change.
const SaleSummary = "原产权人的绑定须重新核实，产权人全部变更的，其家属的也须重新核实；已发布的表决仍由原产权人参加；" +
	"其电梯意愿不再计入，新产权人看不到；已签的协议不变，电梯分摊款随房屋转移，个人自愿的出资仍归本人"

// homeSale is the change of one home's owners. The input of a sale event is a list of homeSale values from one estate.
type homeSale struct {
	PropertyID string   `json:"property_id"`
	ChangeID   string   `json:"change_id"` // id of the entry in the home's change history
	Sellers    []string `json:"sellers"`
	Buyers     []string `json:"buyers"`
	Whole      bool     `json:"whole"` // all owners are replaced
}

func newHomeSale(r *Revision) homeSale {
	sellers := RemovedOwners(r.Before, r.After)
	return homeSale{PropertyID: r.Property.ID, ChangeID: r.Entry.ID, Sellers: sellers,
		Buyers: RemovedOwners(r.After, r.Before), Whole: len(sellers) == len(r.Before.Owners)}
}

// ChangeOwners stores the owners of up to BatchSize revised homes of one estate, whose rows must be locked. If an owner
// is removed or a home is transferred, it creates one change record (变更登记) of kind KindSale and returns sentences that
// describe the effects. It also ends the bindings of typed numbers that are taken back. It may rewrite a revision's
// Entry, so store the Entry afterwards.
func (s *Service) ChangeOwners(ctx context.Context, tx *gorm.DB, caller model.Caller,
	revisions []*Revision) ([]string, error) {
	if err := s.separateNewOwners(tx, revisions); err != nil {
		return nil, err
	}
	var sales []homeSale
	q := endings.Request{Kind: KindSale, Cause: CauseCorrection}
	for _, r := range revisions {
		sale := newHomeSale(r)
		if len(sale.Sellers) == 0 && r.transfer == nil {
			continue
		}
		sales, q.SubjectID, q.Reason = append(sales, sale), cmp.Or(r.Entry.ImportID, r.Property.ID), r.Entry.Reason
		if t := r.transfer; t != nil {
			q.Cause, q.On, q.Reason, q.FileIDs = t.Cause, t.On, t.Reason, t.FileIDs
		} else if r.Entry.ImportID != "" {
			q.Cause = CauseImport
		}
	}
	if err := s.saveOwners(tx, revisions); err != nil {
		return nil, err
	}
	if err := s.unbindTypedNumbers(ctx, tx, caller, revisions); err != nil {
		return nil, err
	}
	if err := s.linkUnlisted(tx, revisions); err != nil || len(sales) == 0 {
		return nil, err
	}
	q.Input = sales
	view, err := s.Endings.Record(ctx, tx, caller, q)
	if err != nil {
		return nil, err
	}
	return view.Consequences, nil
}

// PrepareSale is the first step in recording a change of owners (过户). It finds the residents whose link to the home
// depends on the sellers, and saves them for the later steps. The caller of ChangeOwners has already locked the homes.
func (s *Service) PrepareSale(r *endings.Run) error {
	var sales []homeSale
	if err := r.ReadInput(&sales); err != nil {
		return err
	}
	var first model.Property
	if err := r.Tx.Raw(PropertyByID, sales[0].PropertyID).Take(&first).Error; err != nil {
		return fmt.Errorf("read home %s: %w", sales[0].PropertyID, err)
	}
	if err := s.LocateAtHome(r, &first); err != nil {
		return err
	}
	if len(sales) > 1 {
		r.Locate(model.Object{Type: "estate", ID: r.EstateID, AreaCode: r.AreaCode}, r.EstateID,
			fmt.Sprintf("%s等 %d 户", r.Label, len(sales)))
	}
	d, err := s.findTiesOfSellers(r.Tx, sales)
	if err != nil {
		return err
	}
	return d.SaveTo(r)
}

// findTiesOfSellers returns the account-to-home bindings (绑定) and the representations (代表资格) that the sale of homes
// affects:
//   - the sellers' bindings and representations;
//   - owners' bindings and representations that are not linked to a specific owner, if an owner is removed;
//   - family members' bindings, if all owners are replaced.
//
// A tenant's binding is not affected.
//
// Law: Civil Code art. 725, a lease outlasts a change of ownership.
func (s *Service) findTiesOfSellers(tx *gorm.DB, sales []homeSale) (*Departure, error) {
	d := &Departure{}
	var sold, whole []string
	for _, sale := range sales {
		d.Homes, d.Owners = append(d.Homes, sale.PropertyID), append(d.Owners, sale.Sellers...)
		if len(sale.Sellers) > 0 {
			sold = append(sold, sale.PropertyID)
		}
		if sale.Whole {
			whole = append(whole, sale.PropertyID)
		}
	}
	err := tx.Raw(`SELECT id FROM representations WHERE property_id IN ? AND (owner_id = '' OR owner_id IN ?)
AND status = 'active' ORDER BY id`, sold, d.Owners).Scan(&d.Representations).Error
	if err != nil {
		return nil, fmt.Errorf("find representations of former owners: %w", err)
	}
	bound, err := readBindings(tx, "b.property_id IN ? AND "+ActiveBinding, d.Homes, s.Now())
	for _, b := range bound {
		isSeller := slices.Contains(d.Owners, b.OwnerID) || b.OwnerID == "" && slices.Contains(sold, b.PropertyID)
		if b.Relation == model.RelationOwner && isSeller ||
			b.Relation == model.RelationFamily && slices.Contains(whole, b.PropertyID) {
			d.AddBinding(&b.Binding, false)
		}
	}
	return d, err
}

// SQL that removes the sellers of a home from the owners table. A seller who is on a vote's voter roll (表决名册), or is
// the heir of somebody who is, is first copied to former_owners, and so keeps the right to take part in that vote.
// While a vote is running, any other seller is copied too: its roll may name nobody for the home, and a buyer who sells
// on must still be recognised as one. The same holds for a home that a proposed correction would add to the roll.
const (
	forgetFormer       = "DELETE FROM former_owners WHERE owner_id IN ?"
	insertFormerOwners = `INSERT INTO former_owners (owner_id, resident_id, property_id, name, proof, lost_at)
SELECT o.id, COALESCE(b.resident_id, ''), o.property_id, o.name, COALESCE(MAX(b.proof), ''), ? FROM owners o
LEFT JOIN bindings b ON b.property_id = o.property_id AND b.owner_id IN (o.id, '') AND ` + ActiveBinding + `
AND b.relation = 'owner' AND (b.representation_id = '' OR b.until_at IS NULL AND EXISTS (
  SELECT 1 FROM representations r WHERE r.id = b.representation_id AND r.basis = 'heir'))
WHERE o.id IN ? AND (
  EXISTS (SELECT 1 FROM roll_properties p LEFT JOIN motions m ON m.id = p.motion_id WHERE p.property_id = o.property_id
  AND (INSTR(p.owner_ids, o.id) > 0 OR m.stage = 'published'))
  OR EXISTS (SELECT 1 FROM former_owners h WHERE h.property_id = o.property_id AND INSTR(h.heir_ids, o.id) > 0)
  OR EXISTS (SELECT 1 FROM motions m CROSS JOIN roll_corrections c ON c.motion_id = m.id
  WHERE m.estate_id = o.home_estate_id AND m.stage = 'published' AND c.status = 'proposed'
  AND INSTR(c.changes, o.property_id) > 0))
GROUP BY o.id, b.resident_id, o.property_id, o.name`
	addHeirs = `UPDATE former_owners SET heir_ids = CONCAT(heir_ids, ?)
WHERE property_id = ? AND (owner_id = ? OR INSTR(heir_ids, ?) > 0)`
	dropOwners = "DELETE FROM owners WHERE id IN ?"
)

// ReplaceOwners returns the handler that removes the sellers from the owners' list when a home's sale is recorded
// (变更登记). It must run before the links between the sellers' accounts and the home (绑定) are ended.
func (s *Service) ReplaceOwners() endings.Consequence {
	return endings.Consequence{Tables: "owners former_owners property_changes purchases",
		Apply: WithDeparture(removeSellers), Revert: s.restoreSellers}
}

func removeSellers(r *endings.Run, d *Departure) error {
	var sales []homeSale
	dead, err := ReadDeaths(r.Tx, d.Homes)
	if err := errors.Join(err, r.ReadInput(&sales)); err != nil {
		return err
	}
	if err := describeSales(r, sales); err != nil {
		return err
	}
	for some := range slices.Chunk(d.Owners, BatchSize) {
		if err := r.Tx.Exec(forgetFormer, some).Error; err != nil {
			return fmt.Errorf("forget former owners: %w", err)
		}
		if err := r.Tx.Exec(insertFormerOwners, r.Now, r.Now, some).Error; err != nil {
			return fmt.Errorf("store former owners: %w", err)
		}
		if err := r.Tx.Exec(dropOwners, some).Error; err != nil {
			return fmt.Errorf("remove owners: %w", err)
		}
	}
	if err := storePurchases(r, sales, dead); err != nil {
		return err
	}
	isDead := func(id string) bool { return dead[id] != "" }
	if r.Cause == CauseInheritance && len(d.Owners) > 0 && !slices.ContainsFunc(d.Owners, isDead) {
		r.Describe("原产权人没有登记去世。登记并经第二人复核以前，继承人不能参加正在进行的表决，原产权人的手机再投的票列入“待核实”")
		return r.AddTask("房屋已按继承过户，请补登原产权人去世", linkToFormerOwners(d.Homes[0]))
	}
	return storeHeirs(r, sales, r.Cause, dead)
}

// storePurchases records when the new owners acquired their homes, unless they inherited them. See BoughtSince. A
// transfer that is entered on its own day is dated at its entry, and an earlier one at the start of its day.
func storePurchases(r *endings.Run, sales []homeSale, dead map[string]quantity.Date) error {
	var buyers []string
	for _, sale := range sales {
		if r.Cause != CauseInheritance && len(sale.listTestators(r.Cause, dead)) == 0 {
			buyers = append(buyers, sale.Buyers...)
		}
	}
	at := r.Now
	if r.HappenedOn < quantity.DateOf(r.Now) {
		at = r.HappenedOn.Start()
	}
	const insert = `INSERT INTO purchases (owner_id, bought_at) SELECT o.id, ? FROM owners o
WHERE o.id IN ? AND NOT EXISTS (SELECT 1 FROM purchases u WHERE u.owner_id = o.id)`
	for some := range slices.Chunk(buyers, BatchSize) {
		if err := r.Tx.Exec(insert, at, some).Error; err != nil {
			return fmt.Errorf("store purchases: %w", err)
		}
	}
	return nil
}

func (sale *homeSale) joinBuyers() string { return strings.Join(sale.Buyers, ",") + "," }

// storeHeirs records a home's new owners as the heirs of its deceased owners, if the change of owners counts as an
// inheritance (see listTestators). An heir can vote in the deceased's place in votes that were published before the
// change. The argument cause is the stated cause of the change, such as CauseInheritance, and dead holds the dates of
// death by owner id.
func storeHeirs(r *endings.Run, sales []homeSale, cause string, dead map[string]quantity.Date) error {
	inherited := false
	for _, sale := range sales {
		for _, id := range sale.listTestators(cause, dead) {
			if err := r.Tx.Exec(addHeirs, sale.joinBuyers(), sale.PropertyID, id, id).Error; err != nil {
				return fmt.Errorf("note the heirs of owner %s: %w", id, err)
			}
			inherited = true
		}
	}
	if inherited {
		r.Describe("接替已故产权人的新产权人按继承人对待，绑定后可以参加正在进行的表决")
	}
	return nil
}

// listTestators returns the ids of the deceased owners from whom a home's new owners inherit, or nil if the change of
// owners is not an inheritance. A sale or a gift never is. A correction or an import does not say why the owners
// changed, so it counts as an inheritance only if all the outgoing owners are dead.
func (sale *homeSale) listTestators(cause string, dead map[string]quantity.Date) []string {
	ids := slices.DeleteFunc(slices.Clone(sale.Sellers), func(id string) bool { return dead[id] == "" })
	if len(sale.Buyers) == 0 || cause == CauseSale || cause == CauseGift ||
		cause != CauseInheritance && len(ids) < len(sale.Sellers) {
		return nil
	}
	return ids
}

func describeSales(r *endings.Run, sales []homeSale) error {
	if len(sales) > 1 {
		r.Describe("%d 户的产权人变更", len(sales))
		return nil
	}
	sale := sales[0]
	owners, err := ReadOwners(r.Tx, []string{sale.PropertyID})
	describe := func(ids []string, words string) {
		for _, o := range owners[sale.PropertyID] {
			if slices.Contains(ids, o.ID) {
				r.Describe("%s %s", o.NameMasked, words)
			}
		}
	}
	describe(sale.Sellers, "不再是产权人")
	describe(sale.Buyers, "成为产权人")
	return err
}
