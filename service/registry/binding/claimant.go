package binding

import (
	"cmp"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// Claim is an account with a home that it has asked for, in one request or several.
type Claim struct{ ResidentID, PropertyID string }

// Claimant is what all requests of an account, and the list, say about one claim.
type Claimant struct {
	Request          model.Binding // the latest for the home; one that is pending or verified goes first
	Name             string        // the latest that she gave for the home
	Phone            string        // the one that WeChat confirmed, or else a typed one
	IsPhoneConfirmed bool

	ListedNames   []string
	NameMatches   bool // a living listed owner's
	FitsPartial   bool // a living listed owner's name with stars or lost characters
	NamesDeceased bool
	HasBoundOwner bool
	Hints         []rule.HintKind // deaths and sales that the home's remark mentions and nobody has recorded

	UsedOtherName, WasRefused bool // at any home
}

// ReadClaimants returns an entry for each claim. The caller authorizes and logs the reading.
func (s *Service) ReadClaimants(db *gorm.DB, claims []Claim) (map[Claim]*Claimant, error) {
	var accounts, homes []string
	for _, c := range claims {
		accounts = append(accounts, c.ResidentID)
		homes = append(homes, c.PropertyID)
	}
	var requests []model.Binding
	err := db.Raw("SELECT * FROM bindings WHERE resident_id IN ? ORDER BY id", accounts).Scan(&requests).Error
	if err != nil {
		return nil, fmt.Errorf("read the requests of %d accounts: %w", len(accounts), err)
	}
	phones, err := s.Identity.ReadPhones(db, accounts)
	if err != nil {
		return nil, err
	}
	claimants := make(map[Claim]*Claimant, len(claims))
	for _, claim := range claims {
		if claimants[claim], err = s.newClaimant(claim, requests, phones[claim.ResidentID]); err != nil {
			return nil, err
		}
	}
	return claimants, s.compareClaimants(db, claimants, homes)
}

func (s *Service) newClaimant(claim Claim, requests []model.Binding, confirmedPhone string) (*Claimant, error) {
	c := &Claimant{IsPhoneConfirmed: confirmedPhone != ""}
	names := map[string]bool{}
	for _, b := range requests {
		if b.ResidentID != claim.ResidentID {
			continue
		}
		name, err := s.Vault.Reveal(registry.BoundNameField, b.Name)
		if err != nil {
			return nil, fmt.Errorf("read binding %s: %w", b.ID, err)
		}
		if name != "" {
			names[registry.NameKey(name)] = true
		}
		c.WasRefused = c.WasRefused || b.Reason != "" || b.EndingID != "" // the reason stays when she removes the request
		if b.PropertyID != claim.PropertyID {
			continue
		}
		if isStanding(&b) || !isStanding(&c.Request) {
			c.Request = b
			c.Name = cmp.Or(name, c.Name)
		}
	}
	c.UsedOtherName = len(names) > 1
	typed, err := s.Vault.Reveal(registry.BoundPhoneField, c.Request.ContactPhone)
	c.Phone = cmp.Or(confirmedPhone, typed)
	return c, err
}

func isStanding(b *model.Binding) bool {
	return b.Status == model.BindingPending || b.Status == model.BindingVerified
}

// compareClaimants adds the list's side.
func (s *Service) compareClaimants(db *gorm.DB, claimants map[Claim]*Claimant, homes []string) error {
	owners, err := registry.ReadOwners(db, homes)
	if err != nil {
		return err
	}
	deaths, err := registry.ReadDeaths(db, homes)
	if err != nil {
		return err
	}
	bound, err := registry.OwnersOf(db, homes, s.Now())
	if err != nil {
		return err
	}
	hints, err := s.ReadOpenHints(db, homes)
	if err != nil {
		return err
	}
	for claim, c := range claimants {
		c.Hints = hints[claim.PropertyID]
		c.HasBoundOwner = slices.ContainsFunc(bound, func(o registry.BoundOwner) bool {
			return o.PropertyID == claim.PropertyID
		})
		home, err := s.OpenHome(model.Property{ID: claim.PropertyID}, owners[claim.PropertyID])
		if err != nil {
			return err
		}
		for _, o := range home.Owners {
			c.compareOwner(o.Name, deaths[o.ID] != "")
		}
	}
	return nil
}

func (c *Claimant) compareOwner(name string, hasDied bool) {
	if name == "" {
		return
	}
	c.ListedNames = append(c.ListedNames, name)
	listed := registry.NameKey(name)
	given := registry.NameKey(c.Name)
	switch {
	case rule.IsPartialName(given): // copied from a posted list
		return
	case listed == given:
		c.NameMatches = c.NameMatches || !hasDied
	case rule.FitsPartialName(listed, given):
		c.FitsPartial = c.FitsPartial || !hasDied
	default:
		return
	}
	c.NamesDeceased = !c.NameMatches && (hasDied || c.NamesDeceased)
}

// LockRequest locks an account and then one of its requests with the home, as Bind does.
func (s *Service) LockRequest(tx *gorm.DB, residentID, id string) (*model.Binding, error) {
	if err := s.DB.HoldRows(tx, "residents", "id = ?", residentID); err != nil {
		return nil, err
	}
	b, _, err := s.holdCase(tx, id)
	return b, err
}

// EndIdleRequests ends those of some requests that are still only there to answer.
func (s *Service) EndIdleRequests(tx *gorm.DB, ids []string) error {
	if err := tx.Exec(endTies+" AND status = 'pending' AND to_answer = 1", s.Now(), ids).Error; err != nil {
		return fmt.Errorf("end idle requests: %w", err)
	}
	return nil
}
