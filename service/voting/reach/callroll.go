package reach

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

const (
	votersToCall = "SELECT id, area, choice, unconfirmed FROM roll_voters WHERE motion_id = ? ORDER BY position"
	homesToCall  = "SELECT property_id, voter_id, position, label, owner_ids FROM roll_properties WHERE motion_id = ?"
)

// readCallRoll is a faster form of Read for a vote's list of reminder calls (电话提醒). For a published vote it loads only
// what is needed to count and order the list: each voter's floor area, participation, homes and usable phone numbers.
// revealNames and readDetails load the rest for the one number shown to the clerk.
func (s *Service) readCallRoll(db *gorm.DB, m *model.Motion) ([]Voter, error) {
	if m.Stage == model.StageDraft {
		return Read(db, s.Vault, m, s.Now())
	}
	var rows []*model.RollVoter
	var homes []*model.RollProperty
	args := []any{m.VoteID()}
	err := store.RunQueries(db,
		store.Query{SQL: votersToCall, Args: args, NextRow: store.AppendTo(&rows, func(v *model.RollVoter) []any {
			return []any{&v.ID, &v.Area, &v.Choice, &v.Unconfirmed}
		})},
		store.Query{SQL: homesToCall, Args: args, NextRow: store.AppendTo(&homes, func(p *model.RollProperty) []any {
			return []any{&p.PropertyID, &p.VoterID, &p.Position, &p.Label, &p.OwnerIDs}
		})})
	if err != nil {
		return nil, fmt.Errorf("read the roll of motion %s: %w", m.ID, err)
	}
	owners, err := s.readPhones(db, m, homes)
	if err != nil {
		return nil, err
	}
	voters := make([]Voter, len(rows))
	byID := make(map[string]*Voter, len(rows))
	for i, row := range rows {
		voters[i].RollVoter = *row
		byID[row.ID] = &voters[i]
	}
	slices.SortFunc(homes, func(a, b *model.RollProperty) int { return a.Position - b.Position })
	for _, home := range homes {
		if voter := byID[home.VoterID]; voter != nil { // nil if the roll was corrected between the two reads
			voter.Homes = append(voter.Homes, Home{RollProperty: *home})
			voter.addPhones(home.PropertyID, owners[home.PropertyID])
		}
	}
	return voters, nil
}

func (v *Voter) addPhones(propertyID string, owners []*registry.OwnerPhones) {
	for _, o := range owners {
		c := Contact{OwnerID: o.ID, PropertyID: propertyID, owner: o}
		if len(o.Phones) == 0 { // Keep the owner, because an earlier call to this owner still counts for the co-owners.
			v.Contacts = append(v.Contacts, c)
		}
		for _, phone := range o.Phones {
			c.Phone = phone
			v.Contacts = append(v.Contacts, c)
		}
	}
}

// readPhones returns the owners and phone numbers of a voter roll's homes, keyed by home id. People who bought after
// publication are left out.
func (s *Service) readPhones(db *gorm.DB, m *model.Motion,
	homes []*model.RollProperty) (map[string][]*registry.OwnerPhones, error) {
	owners, err := registry.ReadRollPhones(db, s.Vault, m.VoteID())
	if err != nil {
		return nil, err
	}
	var changed []string
	for _, home := range homes {
		isNew := func(o *registry.OwnerPhones) bool { return !strings.Contains(home.OwnerIDs, o.ID) }
		if slices.ContainsFunc(owners[home.PropertyID], isNew) {
			changed = append(changed, home.PropertyID)
		}
	}
	var facts homeFacts
	if err := facts.readBuyers(db, s.Vault, m, changed); err != nil {
		return nil, err
	}
	for id, buyers := range facts.buyers {
		isBuyer := func(o *registry.OwnerPhones) bool { return slices.Contains(buyers, o.ID) }
		owners[id] = slices.DeleteFunc(owners[id], isBuyer)
	}
	return owners, nil
}

// revealNames decrypts the owner's name for the chosen entry of the call list, and for all other entries with the same
// phone number.
func (s *Service) revealNames(q *queue, chosen *entry) error {
	for i := range q.entries {
		e := &q.entries[i]
		if e.Phone != chosen.Phone {
			continue
		}
		name, err := e.owner.RevealName(s.Vault)
		if err != nil {
			return fmt.Errorf("decrypt the name of owner %s: %w", e.OwnerID, err)
		}
		e.Name = name
		if e.OwnerID == chosen.OwnerID {
			chosen.Name = name
		}
	}
	return nil
}

// readDetails returns a Voter that holds the details of all the given homes: their occupancy, their owners' full
// contact details and the linked accounts (绑定) that may vote for them.
func (s *Service) readDetails(db *gorm.DB, m *model.Motion, homes []Home) (details Voter, _ error) {
	rows := slicex.Map(homes, func(home Home) model.RollProperty { return home.RollProperty })
	for some := range slices.Chunk(rows, registry.BatchSize) {
		facts, err := readHomeFacts(db, s.Vault, m, some, s.Now())
		if err != nil {
			return Voter{}, err
		}
		for _, home := range some {
			facts.addHome(&details, home)
		}
	}
	return details, nil
}
