package funds

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// household holds a home's owners and residents, with the data needed to work out which person made, owes or paid each
// of the home's pledges (认缴).
type household struct {
	*registry.Household
	sellers   []model.SellerAccount
	corrected []string // the ids of vouchers whose payer staff have corrected; see readCorrected
	now       time.Time
}

// readHouseholds returns the households of the given pledges' homes, by property id. Pledges without a home are
// skipped.
func (s *Service) readHouseholds(tx *gorm.DB, pledges []model.Pledge) (map[string]*household, error) {
	var homes []string
	for i := range pledges {
		if id := pledges[i].PropertyID; id != "" {
			homes = append(homes, id)
		}
	}
	slices.Sort(homes)
	out := map[string]*household{}
	for some := range slices.Chunk(slices.Compact(homes), store.IDsAtOnce) {
		read, err := registry.ReadHouseholds(tx, s.Vault, some, s.Now())
		if err != nil {
			return nil, err
		}
		for id, h := range read {
			out[id] = &household{Household: h, now: s.Now()}
			if err := out[id].readCorrected(tx); err != nil {
				return nil, err
			}
		}
		var sellers []model.SellerAccount
		if err := tx.Raw("SELECT * FROM seller_accounts WHERE property_id IN ?", some).Scan(&sellers).Error; err != nil {
			return nil, fmt.Errorf("read the accounts of sellers: %w", err)
		}
		for _, a := range sellers {
			out[a.PropertyID].sellers = append(out[a.PropertyID].sellers, a)
		}
	}
	return out, nil
}

func (s *Service) readHousehold(tx *gorm.DB, propertyID string) (*household, error) {
	all, err := s.readHouseholds(tx, []model.Pledge{{PropertyID: propertyID}})
	return all[propertyID], err
}

func pledgeRows(all []PledgeView) []model.Pledge {
	return slicex.Map(all, func(p PledgeView) model.Pledge { return p.Pledge })
}

func (h *household) owners() model.Payer { return model.NewPayer(h.Owners()...) }

// isPersonal reports whether a pledge (认缴) belongs to the person who made it rather than to the home, so that it does
// not pass to the buyer when the home is sold. Gifts are personal, and so is a tenant's or relative's pledge to a lift.
func (h *household) isPersonal(p *model.Pledge) bool {
	if p.IsGift() || p.AsOwner || p.PurposeType != model.ForLift {
		return p.IsGift()
	}
	if p.Payer != "" {
		return p.Payer.Has(p.ResidentID)
	}
	a := h.AccountOf(p.ResidentID)
	return a != nil && a.Relation != model.RelationOwner
}

// promiserOf returns the people who made a pledge. If the row stores no payer, they are derived from the author's
// account or from the home's owners.
func (h *household) promiserOf(p *model.Pledge) model.Payer {
	if author := h.unlistedAuthor(p, p.UpdatedAt); author != "" && !h.isPersonal(p) {
		return author
	}
	switch a := h.AccountOf(p.ResidentID); {
	case p.Payer != "":
		return p.Payer
	case a != nil && h.isPersonal(p):
		return model.NewPayer(a.MemberID())
	case a != nil && a.Active:
		return h.owners()
	}
	return h.firstOwnersOf(p)
}

func (h *household) firstOwnersOf(p *model.Pledge) model.Payer {
	return model.NewPayer(h.OwnersOn(quantity.DateOf(p.CreatedAt), p.CreatedAt, p.ID)...)
}

// holderOf returns the people who are now responsible for a pledge (认缴): they owe its unpaid amount and receive its
// refunds. Usually these are the home's current owners.
func (h *household) holderOf(p *model.Pledge) model.Payer {
	if h.isPersonal(p) {
		return h.promiserOf(p)
	}
	return cmp.Or(p.KeptBy, h.unlistedAuthor(p, h.now), h.owners())
}

// recordedPayerOf returns who paid the money of a ledger voucher (凭证). It uses the payer stored with the voucher, if
// there is one. Failing that, the payer of a personal pledge, such as a gift, is normally taken to be the person who
// made the pledge. In the remaining cases it returns the home's living owners on the voucher's date, or
// model.UnknownPayer if they cannot be determined.
func (h *household) recordedPayerOf(p *model.Pledge, v *model.Voucher) model.Payer {
	cameLater := p.ResidentID != "" && !slices.ContainsFunc(h.Accounts, func(a registry.Account) bool {
		return a.ResidentID == p.ResidentID && !a.CreatedAt.After(v.EnteredAt)
	})
	switch {
	case v.Payer != "":
		return v.Payer
	case h.isPersonal(p) && !cameLater:
		return h.promiserOf(p)
	}
	return model.NewPayer(h.OwnersOn(v.OnDate, v.EnteredAt, v.ID)...)
}

// isAccountOf reports whether a resident's account belongs to, or acts for, a member of the group "who". That group is
// the people who owe or paid money on the pledge (认缴) p.
func (h *household) isAccountOf(residentID string, who model.Payer, p *model.Pledge) bool {
	a := h.AccountOf(residentID)
	switch {
	case a == nil || a.Barred:
		return false
	case who.Has(residentID), who.Has(a.OwnerID) && a.Relation == model.RelationOwner && a.Active:
		return true
	case p.ResidentID != "" && h.isPersonal(p):
		return p.ResidentID == residentID && who.Overlaps(h.promiserOf(p)) ||
			who.Overlaps(h.soldAs(a, p)) && // the giver's other phone
				slices.Contains(h.listNames(who, func(*registry.Member) bool { return true }), h.Member(residentID).Name)
	}
	gone := model.NewPayer(slices.DeleteFunc(who.IDs(), h.owners().Has)...)
	if gone == model.UnknownPayer { // An owner's account that matches no row of the owners' list represents all owners.
		return who.Overlaps(h.owners()) && a.OwnerID == "" && h.isOwner(residentID)
	}
	return gone.Overlaps(h.soldAs(a, p))
}

// soldAs returns the former owners for whom an account acted before its home was sold. It normally finds them in the
// list of sellers' accounts that was stored at the sale. Otherwise it infers them from the account's verified identity,
// or from the pledge p if this account submitted it. It returns model.UnknownPayer if it finds nobody.
func (h *household) soldAs(a *registry.Account, p *model.Pledge) model.Payer {
	var ids []string
	for _, s := range h.sellers {
		if s.ResidentID == a.ResidentID {
			ids = append(ids, s.OwnerID)
		}
	}
	switch hasProof := a.Proof != model.ProofNone; {
	case len(ids) > 0:
	case hasProof && a.OwnerID != "":
		return model.NewPayer(a.MemberID())
	case p.ResidentID == a.ResidentID && (p.Payer == "" || hasProof):
		return h.promiserOf(p)
	}
	return model.NewPayer(ids...)
}

func (h *household) isOwner(residentID string) bool {
	a := h.AccountOf(residentID)
	return a != nil && a.Active && a.Relation == model.RelationOwner
}

func (h *household) isTenant(residentID string) bool {
	a := h.AccountOf(residentID)
	return a != nil && a.Relation == model.RelationTenant
}

// isHolder reports whether a resident owes the rest of a pledge and gets its refunds.
func (h *household) isHolder(residentID string, p *model.Pledge) bool {
	if !h.isPersonal(p) && p.KeptBy == "" {
		return h.isOwner(residentID)
	}
	// Staff entered a gift for a home that has never had an owner on the owners' list.
	if p.ResidentID == "" && !slices.ContainsFunc(h.Members, func(m registry.Member) bool { return m.IsOwner }) &&
		h.promiserOf(p) == model.UnknownPayer {
		return h.isOwner(residentID)
	}
	return h.isAccountOf(residentID, h.holderOf(p), p)
}

func (h *household) listHolders(p *model.Pledge) (residents []string) {
	for _, a := range h.Accounts {
		if !slices.Contains(residents, a.ResidentID) && h.isHolder(a.ResidentID, p) {
			residents = append(residents, a.ResidentID)
		}
	}
	return residents
}

// isAgreed reports whether the people who now have to pay a pledge (认缴) have agreed to it, and so may be reminded to
// pay. It returns false for a gift whose givers are all still on the owners' list and recorded as dead. When a home is
// sold, its share of a lift's cost binds the buyer if the cost agreement was signed or a final account (结算) is in
// effect. Otherwise the seller's pledge does not bind the buyer.
func (h *household) isAgreed(p *PledgeView) bool {
	promiser := h.promiserOf(&p.Pledge)
	if h.isPersonal(&p.Pledge) {
		return promiser == model.UnknownPayer || slices.ContainsFunc(promiser.IDs(), func(id string) bool {
			return h.Member(id) == nil || h.Member(id).DiedOn == ""
		})
	}
	holder := h.holderOf(&p.Pledge)
	return p.signed || p.Standing.Settled != nil ||
		promiser == holder || promiser.Overlaps(holder) || h.isOwner(p.ResidentID)
}

// ListHolderResidents returns, by pledge id, the ids of the residents who owe the pledge and get its refunds.
func (s *Service) ListHolderResidents(tx *gorm.DB, pledges []model.Pledge) (map[string][]string, error) {
	homes, err := s.readHouseholds(tx, pledges)
	out := map[string][]string{}
	for i := range pledges {
		if h := homes[pledges[i].PropertyID]; h != nil {
			out[pledges[i].ID] = h.listHolders(&pledges[i])
		}
	}
	return out, err
}

// NotifyHolders sends a notification to the residents who owe a pledge and get its refunds.
func (s *Service) NotifyHolders(tx *gorm.DB, p *model.Pledge, n messages.Notification) error {
	residents, err := s.ListHolderResidents(tx, []model.Pledge{*p})
	if err != nil {
		return err
	}
	return messages.Send(tx, residents[p.ID], n, s.Now())
}

// residentsToRemind returns, by pledge id, the ids of the residents who should be reminded to pay each pledge (认缴). It
// leaves out a pledge that nobody can be asked to pay, such as one that the home's seller made without signing (see
// isAgreed).
func (s *Service) residentsToRemind(tx *gorm.DB, pledges []PledgeView) (map[string][]string, error) {
	homes, err := s.readHouseholds(tx, pledgeRows(pledges))
	out := map[string][]string{}
	for i := range pledges {
		if p, h := &pledges[i], homes[pledges[i].PropertyID]; h != nil && h.isAgreed(p) {
			out[p.ID] = h.listHolders(&p.Pledge)
		}
	}
	return out, err
}

// newPromiser returns the people to record as having made a new pledge (认缴). If a resident submitted a personal pledge,
// such as a gift, that is the resident. Otherwise it is the home's living owners.
func (h *household) newPromiser(p *model.Pledge) model.Payer {
	if a := h.AccountOf(p.ResidentID); a != nil && h.isPersonal(p) {
		return model.NewPayer(a.MemberID())
	}
	return model.NewPayer(h.LivingOn(quantity.DateOf(p.UpdatedAt), h.Owners())...)
}

// setPledgePayer sets the Payer and KeptBy fields of a pledge (认缴) that is being stored. KeptBy is used after a home
// was sold: it records an agreement that the seller still pays the home's share of the lift. That agreement does not
// cover a pledge that is made again for another version of the lift plan, so KeptBy is then left empty.
func (s *Service) setPledgePayer(tx *gorm.DB, p *model.Pledge) error {
	if p.PropertyID == "" || p.IsGift() && p.Payer != "" {
		return nil
	}
	h, err := s.readHousehold(tx, p.PropertyID)
	if err != nil {
		return err
	}
	p.Payer = h.newPromiser(p)
	err = tx.Raw("SELECT kept_by FROM pledges WHERE id = ? AND plan_version = ?",
		p.ID, p.PlanVersion).Scan(&p.KeptBy).Error
	if err != nil {
		return fmt.Errorf("read who keeps pledge %s: %w", p.ID, err)
	}
	if h.isOwner(p.ResidentID) && !h.isHolder(p.ResidentID, p) { // A pledge made by the buyer does not bind the seller.
		p.KeptBy = ""
	}
	return nil
}

// setVoucherPayer sets the payer of a household's receipt or the recipient of its refund. It skips reversals, which
// copy the payer from the reversed voucher.
func (s *Service) setVoucherPayer(tx *gorm.DB, v *model.Voucher) error {
	if v.PledgeID == "" || v.PropertyID == "" || v.Kind == model.Reversal {
		return nil
	}
	p, err := readPledge(tx, pledgeByID, v.PledgeID)
	if err != nil {
		return err
	}
	h, err := s.readHousehold(tx, p.PropertyID)
	if err != nil {
		return err
	}
	if v.Payer = h.payerOf(p, v); p.KeptBy != "" {
		v.Payer = p.KeptBy
	}
	return nil
}

// listNames returns the names of the people in who, in the order of the owners' list. A name is masked unless reveal
// returns true for the person. reveal may be nil.
func (h *household) listNames(who model.Payer, reveal func(*registry.Member) bool) (names []string) {
	for i := range h.Members {
		switch m := &h.Members[i]; {
		case !who.Has(m.ID) || m.Name == "":
		case reveal != nil && reveal(m):
			names = append(names, m.Name)
		default:
			names = append(names, m.Masked)
		}
	}
	return names
}
