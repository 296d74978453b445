package waiting

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/voting/roll"
)

// applicant is the author of a waiting answer, compared with the owners who may answer. For a survey these are the
// home's present owners, and for a poll the owners on its roll.
type applicant struct {
	binding.Claimant
	OffRoll     string // for an owner who is not on the poll's roll: why her answer cannot count, in Chinese
	HasNewcomer bool   // the home has an owner who is not on the poll's roll
	HasRival    bool   // another account has an undecided answer for the home that could count
}

const (
	boughtLater = "这户已过户或产权人有变动，作答的是新房主；这次征询仍由名册上的原房主回答"
	soldEarlier = "这户已过户，作答的是原房主；这次征询的名册上没有这位房主"
)

// readApplicants returns the authors of the given answers, by answer id.
func (s *Service) readApplicants(db *gorm.DB, answers []*answer) (map[string]*applicant, error) {
	var contested []string
	for _, a := range answers {
		if a.HasRival {
			contested = append(contested, a.PropertyID)
		}
	}
	var rivals []*answer
	if len(contested) > 0 {
		var err error
		if rivals, err = s.readAnswers(db, "w.state = 'waiting' AND w.property_id IN @key", contested); err != nil {
			return nil, err
		}
	}
	applicants, err := s.compareApplicants(db, slices.Concat(answers, rivals))
	if err != nil {
		return nil, err
	}
	for _, a := range answers {
		applicants[a.ID].HasRival = slices.ContainsFunc(rivals, func(other *answer) bool {
			isSameMatter := other.PropertyID == a.PropertyID && other.subject() == a.subject()
			return isSameMatter && other.ID != a.ID && applicants[other.ID].OffRoll == ""
		})
	}
	return applicants, nil
}

func (s *Service) compareApplicants(db *gorm.DB, answers []*answer) (map[string]*applicant, error) {
	claimants, err := s.readClaimants(db, answers)
	if err != nil {
		return nil, err
	}
	applicants := make(map[string]*applicant, len(answers))
	byPoll := map[string][]*answer{}
	for _, a := range answers {
		applicants[a.ID] = &applicant{Claimant: *claimants[a.claim()]}
		if a.VoterID != "" {
			byPoll[a.MotionID] = append(byPoll[a.MotionID], a)
		}
	}
	for motionID, some := range byPoll {
		homes, err := s.readPollHomes(db, motionID, some)
		if err != nil {
			return nil, err
		}
		for _, a := range some {
			applicants[a.ID].compareWithRoll(homes[a.PropertyID])
		}
	}
	return applicants, nil
}

// pollHome holds the people of a home on a poll's roll.
type pollHome struct {
	owners   roll.Owners
	accounts []roll.Account
	dead     []string // owner ids
}

func (s *Service) readPollHomes(db *gorm.DB, motionID string, answers []*answer) (map[string]pollHome, error) {
	var ids []string
	for _, a := range answers {
		ids = slicex.AppendNew(ids, a.PropertyID)
	}
	owners, err := roll.ListOwners(db, s.Vault, motionID, ids)
	if err != nil {
		return nil, err
	}
	accounts, err := roll.ListAccounts(db, motionID, ids, s.Now())
	if err != nil {
		return nil, err
	}
	var ownerIDs []string
	for _, some := range owners {
		ownerIDs = append(ownerIDs, some.IDs()...)
	}
	dead, err := registry.ListDeadAt(db, ownerIDs, s.Now())
	if err != nil {
		return nil, err
	}
	accountsByHome := slicex.GroupBy(accounts, func(a roll.Account) string { return a.PropertyID })
	return slicex.ToMap(ids, func(id string) (string, pollHome) {
		return id, pollHome{owners: owners[id], accounts: accountsByHome[id], dead: dead}
	}), nil
}

// compareWithRoll replaces the comparison with the home's present owners by one with the owners on a poll's roll.
func (p *applicant) compareWithRoll(home pollHome) {
	p.NameMatch = binding.NameMatch{}
	for _, o := range home.owners.OnRoll() {
		p.CompareOwner(o.Name, slices.Contains(home.dead, o.ID))
	}
	isOwnAccount := func(a roll.Account) bool { return a.ResidentID == p.Request.ResidentID }
	p.HasBoundOwner = slices.ContainsFunc(home.accounts, func(a roll.Account) bool { return !isOwnAccount(a) })
	p.HasNewcomer = len(home.owners.Newcomers()) > 0
	if slices.ContainsFunc(home.accounts, isOwnAccount) {
		return
	}
	named := home.owners.Named(p.Name)
	isVerifiedOwner := p.Request.Status == model.BindingVerified && p.Request.Relation == model.RelationOwner
	isListedSeller := p.Request.OwnerID == "" && len(named.OnRoll()) > 0
	switch {
	case isVerifiedOwner && !isListedSeller:
		p.OffRoll = boughtLater
	case named.AreOffRoll() && p.HasNewcomer:
		p.OffRoll = boughtLater
	case named.AreOffRoll():
		p.OffRoll = soldEarlier
	}
}
