package registry

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/endings"
)

// FormerOwner is a person who no longer owns a home. The person remains a voter in votes published before the change,
// so their death can still be recorded.
type FormerOwner struct {
	ID         string        `json:"id"`
	NameMasked string        `json:"name_masked"`
	LeftOn     quantity.Date `json:"left_on" format:"date"`
	DiedOn     quantity.Date `json:"died_on,omitempty" format:"date"`
	LacksDeath bool          `json:"lacks_death,omitempty" doc:"true if the home was inherited and no death is recorded for its former owners"`

	person Person
	sale   homeSale
	ending *endings.Run
}

// FormerOwnersOf returns the people who ceased to own a home through a recorded change of owners, the earliest first.
func (s *Service) FormerOwnersOf(ctx context.Context, estateID, propertyID string) ([]FormerOwner, error) {
	return s.listFormerOwners(s.DB.Read(ctx), estateID, propertyID)
}

func (s *Service) listFormerOwners(db *gorm.DB, estateID, propertyID string) ([]FormerOwner, error) {
	runs, err := s.Endings.ListApplied(db, []string{estateID}, KindSale)
	if err != nil {
		return nil, err
	}
	var all []FormerOwner
	for _, r := range runs {
		var sales []homeSale
		if err := r.ReadInput(&sales); err != nil {
			return nil, err
		}
		at := slices.IndexFunc(sales, func(sale homeSale) bool { return sale.PropertyID == propertyID })
		if at < 0 || r.Status != model.EndingEffective {
			continue
		}
		sellers, err := s.listSellers(r, sales[at])
		if err != nil {
			return nil, err
		}
		all = append(all, sellers...)
	}
	return all, nil
}

func (s *Service) listSellers(r *endings.Run, sale homeSale) ([]FormerOwner, error) {
	change, err := s.readChangeOf(r.Tx, &sale)
	if err != nil {
		return nil, err
	}
	dead, err := sale.readDeaths(r.Tx)
	if err != nil {
		return nil, err
	}
	var sellers []FormerOwner
	for _, p := range change.Before.Owners {
		if slices.Contains(sale.Sellers, p.ID) && p.Kind != model.OwnerOrganisation {
			sellers = append(sellers, FormerOwner{ID: p.ID, NameMasked: p.MaskedName(), LeftOn: r.HappenedOn,
				DiedOn: dead[p.ID], LacksDeath: r.Cause == CauseInheritance && len(dead) == 0, person: p, sale: sale, ending: r})
		}
	}
	return sellers, nil
}

func (s *Service) readChangeOf(db *gorm.DB, sale *homeSale) (StateChange, error) {
	var row model.PropertyChange
	if err := db.Take(&row, "id = ?", sale.ChangeID).Error; err != nil {
		return StateChange{}, fmt.Errorf("read the history of home %s: %w", sale.PropertyID, err)
	}
	return DecryptChange(s.Vault, &row)
}

func (sale *homeSale) readDeaths(db *gorm.DB) (map[string]quantity.Date, error) {
	return queryDeaths(db, "SELECT * FROM deaths WHERE owner_id IN ?", sale.Sellers)
}

// findFormerOwner looks up the person whose death is being recorded among the home's former owners. It returns nil if
// the person is not one of them.
func (s *Service) findFormerOwner(r *endings.Run) (*FormerOwner, error) {
	all, err := s.listFormerOwners(r.Tx, r.EstateID, r.PageID)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(all, func(o FormerOwner) bool { return o.ID == r.SubjectID })
	if at < 0 {
		return nil, nil
	}
	return &all[at], nil
}

// addTiesOfFormer adds to d the resident accounts of the former owner o: those that were linked to the home (绑定) as
// that owner until it was transferred. It skips accounts that are now verified as an owner of the home again.
func (d *Departure) addTiesOfFormer(tx *gorm.DB, o *FormerOwner) error {
	var sold Departure
	if err := o.ending.Load(departureKey, &sold); err != nil {
		return err
	}
	bound, err := readBindings(tx, "b.property_id = ? AND b.relation = 'owner'", o.sale.PropertyID)
	if err != nil {
		return err
	}
	wasOnlyOwner := o.sale.Whole && len(o.sale.Sellers) == 1
	for _, b := range bound {
		wasTheirs := b.OwnerID == o.ID || slices.ContainsFunc(sold.Bindings, func(past PastBinding) bool {
			return past.ID == b.ID && past.RepresentationID == "" && (past.OwnerID == o.ID || past.OwnerID == "" && wasOnlyOwner)
		})
		if !wasTheirs || hasVerified(bound, b.ResidentID) {
			continue
		}
		d.OwnAccounts = append(d.OwnAccounts, b.ResidentID)
		d.Accounts = append(d.Accounts, b.ResidentID)
		if b.Status == model.BindingPending {
			d.AddBinding(&b.Binding, true)
		}
	}
	return nil
}

const removeHeirs = "UPDATE former_owners SET heir_ids = REPLACE(heir_ids, ?, '') WHERE property_id = ?"

// FollowLateDeath returns the handler that runs when an owner's death is recorded after their home was already
// transferred (过户). If the transfer counts as an inheritance (see canBequeath and listTestators), the handler stores
// the new owners as the heirs, as if the death had been entered first. It must run after MarkDeceased.
func (s *Service) FollowLateDeath() endings.Consequence {
	follow := WithDeparture(s.followLateDeath)
	return endings.Consequence{Tables: "former_owners", Apply: follow, Revert: follow}
}

func (s *Service) followLateDeath(r *endings.Run, d *Departure) error {
	if !d.HadLeft {
		return nil
	}
	o, err := s.findFormerOwner(r)
	if err != nil || o == nil { // the transfer was reverted
		return err
	}
	if !canBequeath(o.ending, r.HappenedOn) || len(o.sale.Buyers) == 0 {
		return nil
	}
	if err := r.Tx.Exec(removeHeirs, o.sale.joinBuyers(), o.sale.PropertyID).Error; err != nil {
		return fmt.Errorf("remove the heirs of owner %s: %w", o.ID, err)
	}
	dead, err := o.sale.readDeaths(r.Tx)
	if err != nil {
		return err
	}
	if err := storeHeirs(r, []homeSale{o.sale}, o.ending.Cause, dead); err != nil {
		return err
	}
	return endings.CloseTasksAt(r, o.ending.ID, linkToFormerOwners(o.sale.PropertyID))
}

// canBequeath reports whether a home's transfer may have been an inheritance from an owner who died on diedOn. That is
// so if staff entered the transfer as an inheritance, or if it is dated on or after the day of death.
func canBequeath(transfer *endings.Run, diedOn quantity.Date) bool {
	return transfer.Cause == CauseInheritance || diedOn <= transfer.HappenedOn
}

func linkToFormerOwners(propertyID string) string { return "/homes/" + propertyID + "#former-owners" }
