package registry

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/title"
	"gongdi/service/support/endings"
)

// OwnershipHistories holds the ownership histories of homes, keyed by home id.
type OwnershipHistories map[string]*title.History

// Of returns a home's ownership history, and creates an empty one if there is none.
func (t OwnershipHistories) Of(home string) *title.History {
	if t[home] == nil {
		t[home] = &title.History{}
	}
	return t[home]
}

// AddEnding adds the change record (变更登记) r to the ownership histories of the homes that it affects, which d lists. The
// record is a sale, a death, or the removal of an account that may well not be the owner's. For a death, grants
// holds the ids of the paper voting proxies (委托) that the death ended.
//
// Add the sales last, in the order in which they were entered, because a change of owners may count as an inheritance
// if the earlier owner is dead.
func (t OwnershipHistories) AddEnding(r *endings.Run, d *Departure, grants []string) error {
	if r.Kind == KindSale {
		return t.addSales(r, d)
	}
	if r.Status != model.EndingEffective || d.Doubt == "" {
		return nil
	}
	removal := title.Removal{Entry: title.Entry{ID: r.ID, At: *r.EffectiveAt}, Accounts: d.Accounts}
	var living []string
	if err := r.Load(LivingOwnersKey, &living); err != nil {
		return err
	}
	for _, home := range d.Homes {
		h := t.Of(home)
		switch {
		case r.Kind == KindDeath:
			h.Deaths = append(h.Deaths, title.Death{Removal: removal, On: r.HappenedOn, Owners: d.Owners, Grants: grants})
		case r.Cause == CauseNumberTakenBack:
			h.TakeBacks = append(h.TakeBacks, title.TakeBack{Removal: removal, Owners: living})
		default:
			h.Impostors = append(h.Impostors, removal)
		}
	}
	return nil
}

func (t OwnershipHistories) addSales(r *endings.Run, d *Departure) error {
	var sales []homeSale
	if err := r.ReadInput(&sales); err != nil {
		return err
	}
	for _, sale := range sales {
		h := t.Of(sale.PropertyID)
		dead := map[string]quantity.Date{}
		for _, death := range h.Deaths {
			if death.At.After(*r.EffectiveAt) && !canBequeath(r, death.On) {
				continue
			}
			for _, owner := range death.Owners {
				dead[owner] = death.On
			}
		}
		h.Sales = append(h.Sales, title.Sale{Entry: title.Entry{ID: r.ID, At: *r.EffectiveAt}, On: r.HappenedOn,
			Sellers: sale.Sellers, Buyers: sale.Buyers, IsWhole: sale.Whole, RevertedOn: r.RevertedOn(),
			IsInheritance: len(sale.listTestators(r.Cause, dead)) > 0, BuyersAreHeirs: r.Cause == CauseInheritance,
			IsUndated: isUndated(r)})
		for _, b := range d.Bindings {
			if r.Status == model.EndingEffective && (b.OwnerID == "" || slices.Contains(sale.Sellers, b.OwnerID)) {
				h.Bindings = append(h.Bindings, title.Binding{ID: b.ID, Account: b.ResidentID, OwnerID: b.OwnerID, SoldBy: r.ID,
					Since: *cmp.Or(b.DecidedAt, r.EffectiveAt)})
			}
		}
	}
	return nil
}

// ListUnsettled returns the ids of the homes whose ballots or signatures may need to be verified (待核实), because they
// may not be the owner's. These homes have a recorded death, a doubted account, an inheritance, a reverted sale, or a
// sale entered after the day on which it happened.
func (t OwnershipHistories) ListUnsettled() []string {
	isUnsettling := func(s title.Sale) bool {
		return s.RevertedOn != "" || s.On < quantity.DateOf(s.At) || s.BuyersAreHeirs
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(t)), func(home string) bool {
		h := t[home]
		return !h.HasRemovals() && !slices.ContainsFunc(h.Sales, isUnsettling)
	})
}

const (
	ownerBindingsOfHomes = "SELECT * FROM bindings WHERE property_id IN ? AND relation = 'owner' ORDER BY id"
	// homesWithHeirs selects the home id and owner id of each deceased owner for whom an heir (继承人) was registered. The
	// owner is selected even if the heir's right to act has since ended, unless a clerk revoked that right directly.
	homesWithHeirs = `SELECT property_id, owner_id FROM representations WHERE property_id IN ? AND basis = 'heir'
AND (status = 'active' OR status = 'ended' AND ended_by = '')`
)

// CompleteTitles adds data from the registry to the ownership histories t of up to BatchSize homes. It adds who owns
// each home now, which deceased owners have a registered heir, and which accounts are or were linked to the home as its
// owner (绑定). Call it once for each home, after AddEnding has added the sales and deaths.
func (s *Service) CompleteTitles(db *gorm.DB, t OwnershipHistories, homes []string) error {
	var owners []model.Owner
	var bindings []model.Binding
	var inherited []model.Representation
	for query, into := range map[string]any{"SELECT id, property_id FROM owners WHERE property_id IN ?": &owners,
		ownerBindingsOfHomes: &bindings, homesWithHeirs: &inherited} {
		if err := db.Raw(query, homes).Scan(into).Error; err != nil {
			return fmt.Errorf("read the people of homes: %w", err)
		}
	}
	for _, o := range owners {
		h := t.Of(o.PropertyID)
		h.Owners = append(h.Owners, o.ID)
	}
	for _, heir := range inherited {
		h := t.Of(heir.PropertyID)
		h.Testators = append(h.Testators, heir.OwnerID)
	}
	byHome := slicex.GroupBy(bindings, func(b model.Binding) string { return b.PropertyID })
	for _, home := range homes {
		s.addBindings(t.Of(home), byHome[home])
	}
	return nil
}

// addBindings fills h.Bindings from bindings, the stored links between a home and its owners' accounts (绑定). It adds an
// entry for each link whose resident proved their identity. A sale erases that proof from the seller's link, so the
// entries that AddEnding made for those links are kept too.
func (s *Service) addBindings(h *title.History, bindings []model.Binding) {
	sold := h.Bindings
	h.Bindings = nil
	for _, b := range bindings {
		for _, binding := range sold {
			if binding.ID == b.ID {
				binding.IsBarred = b.EndingID != ""
				h.Bindings = append(h.Bindings, binding)
			}
		}
		if b.Proof != model.ProofNone {
			h.Bindings = append(h.Bindings, title.Binding{ID: b.ID, Account: b.ResidentID, OwnerID: b.OwnerID,
				Since: *cmp.Or(b.DecidedAt, &b.CreatedAt), IsActive: b.ActiveAt(s.Now()), LostNumber: b.LostNumber})
		}
	}
}
