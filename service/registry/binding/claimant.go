package binding

import (
	"cmp"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// Claim identifies a resident account and a home to which it has asked to be bound, in one request or several.
type Claim struct{ ResidentID, PropertyID string }

// Claimant is a resident who has asked to link an account to a home (绑定申请). It summarises their requests for that home,
// and how their details compare with the owners' list.
type Claimant struct {
	Request          model.Binding // the latest request for the home, preferring one that is pending or verified
	Name             string        // the latest name that the applicant gave for the home
	Phone            string        // the phone number that WeChat confirmed, or else the one that the applicant typed
	IsPhoneConfirmed bool

	NameMatch
	HasBoundOwner bool
	Hints         []rule.HintKind // deaths and sales that the home's remark mentions and nobody has recorded

	UsedOtherName, WasRefused bool // whether the account has used another name, or was rejected or unbound, at any home
}

// NameMatch is the result of comparing a claimant's name with the names of some owners.
type NameMatch struct {
	ListedNames   []string
	NameMatches   bool // the name equals that of a living owner
	FitsPartial   bool // the name fits a living owner's name that is listed with asterisks or lost characters
	NamesDeceased bool
}

// ReadClaimants returns, for each pair of account and home, the applicant's details compared with the owners' list. The
// caller must authorize the access and log it.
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
		name, err := s.Vault.Decrypt(registry.BoundNameField, b.Name)
		if err != nil {
			return nil, fmt.Errorf("read binding %s: %w", b.ID, err)
		}
		if name != "" {
			names[registry.NameKey(name)] = true
		}
		// the reason remains after the applicant removes the request
		c.WasRefused = c.WasRefused || b.Reason != "" || b.EndingID != ""
		if b.PropertyID != claim.PropertyID {
			continue
		}
		if isStanding(&b) || !isStanding(&c.Request) {
			c.Request = b
			c.Name = cmp.Or(name, c.Name)
		}
	}
	c.UsedOtherName = len(names) > 1
	typed, err := s.Vault.Decrypt(registry.BoundPhoneField, c.Request.ContactPhone)
	c.Phone = cmp.Or(confirmedPhone, typed)
	return c, err
}

func isStanding(b *model.Binding) bool {
	return b.Status == model.BindingPending || b.Status == model.BindingVerified
}

// compareClaimants compares each resident who asks to link an account to a home (绑定申请) with that home's listed owners.
// It stores the results in the values of claimants.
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
		home, err := s.DecryptHome(model.Property{ID: claim.PropertyID}, owners[claim.PropertyID])
		if err != nil {
			return err
		}
		for _, o := range home.Owners {
			c.CompareOwner(o.Name, deaths[o.ID] != "")
		}
	}
	return nil
}

// CompareOwner adds the comparison with one more owner to c.NameMatch.
func (c *Claimant) CompareOwner(name string, hasDied bool) {
	if name == "" {
		return
	}
	c.ListedNames = append(c.ListedNames, name)
	listed := registry.NameKey(name)
	given := registry.NameKey(c.Name)
	switch {
	case rule.IsPartialName(given): // the applicant copied a masked name from a posted list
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

// LockRequest locks a resident's account, then the home and the binding request with the given id, in the same order as
// Bind. It returns the request.
func (s *Service) LockRequest(tx *gorm.DB, residentID, id string) (*model.Binding, error) {
	if err := s.DB.LockRows(tx, "residents", "id = ?", residentID); err != nil {
		return nil, err
	}
	b, _, err := s.lockBinding(tx, id)
	return b, err
}

// EndIdleRequests ends residents' requests to link their account to a home (绑定), given by id. It ends only those that
// are still pending and were made just to answer a poll or survey.
func (s *Service) EndIdleRequests(tx *gorm.DB, ids []string) error {
	return store.Exec(tx, "end idle requests", endTies+" AND status = 'pending' AND to_answer = 1", s.Now(), ids)
}
