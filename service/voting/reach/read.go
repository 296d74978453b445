package reach

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/roll"
)

// Read returns a motion's voters with their contact details, in door-to-door order: those in voterIDs, or all if it is
// empty. For a draft, it ignores voterIDs and builds the voter roll as if it were published now. The caller must
// authorize access, and log the details that it reveals.
func Read(db *gorm.DB, v *vault.Vault, m *model.Motion, now time.Time, voterIDs ...string) ([]Voter, error) {
	rows, homes, err := readRoll(db, v, m, voterIDs)
	if err != nil {
		return nil, fmt.Errorf("read the roll of motion %s: %w", m.ID, err)
	}
	slices.SortFunc(rows, func(a, b model.RollVoter) int { return a.Position - b.Position })
	slices.SortFunc(homes, func(a, b model.RollProperty) int { return a.Position - b.Position })
	voters, byID := make([]Voter, len(rows)), make(map[string]*Voter, len(rows))
	for i, row := range rows {
		voters[i].RollVoter, byID[row.ID] = row, &voters[i]
	}
	for some := range slices.Chunk(homes, registry.BatchSize) {
		facts, err := readHomeFacts(db, v, m, some, now)
		if err != nil {
			return nil, err
		}
		for _, home := range some {
			if voter := byID[home.VoterID]; voter != nil { // nil if the roll was corrected between the two reads
				facts.addHome(voter, home)
			}
		}
	}
	return voters, nil
}

func readRoll(db *gorm.DB, v *vault.Vault, m *model.Motion,
	voterIDs []string) (voters []model.RollVoter, homes []model.RollProperty, _ error) {
	if m.Stage == model.StageDraft {
		drawn, err := roll.BuildFromRegistry(db, v, m)
		if err != nil {
			return nil, nil, err
		}
		return drawn.Voters, drawn.Properties, nil
	}
	ofVoters, ofHomes := db.Where("motion_id = ?", m.VoteID()), db.Where("motion_id = ?", m.VoteID())
	if len(voterIDs) > 0 {
		ofVoters, ofHomes = ofVoters.Where("id IN ?", voterIDs), ofHomes.Where("voter_id IN ?", voterIDs)
	}
	if err := ofVoters.Find(&voters).Error; err != nil {
		return nil, nil, err
	}
	err := ofHomes.Find(&homes).Error
	return voters, homes, err
}

// homeFacts holds the registry's data on some homes. Each map is keyed by home id.
type homeFacts struct {
	contacts  map[string]registry.HomeContacts
	residents map[string][]string
	buyers    map[string][]string // The ids of owners who are neither on the voter roll nor heirs.
	owners    map[string]int      // For a home with buyers, the number of its owners, including deceased ones.
}

func readHomeFacts(db *gorm.DB, v *vault.Vault, m *model.Motion, homes []model.RollProperty,
	now time.Time) (f homeFacts, err error) {
	ids := slicex.Map(homes, func(h model.RollProperty) string { return h.PropertyID })
	if f.contacts, err = registry.ReadContacts(db, v, ids); err != nil {
		return f, err
	}
	if err := f.readBuyers(db, v, m, ids); err != nil {
		return f, err
	}
	f.residents, err = authority.ResidentsByHome(db, m, ids, now)
	return f, err
}

func (f *homeFacts) readBuyers(db *gorm.DB, v *vault.Vault, m *model.Motion, homeIDs []string) error {
	f.buyers = map[string][]string{}
	f.owners = map[string]int{}
	byHome, err := roll.ListOwners(db, v, m.VoteID(), homeIDs)
	for id, owners := range byHome {
		if buyers := owners.Newcomers(); len(buyers) > 0 {
			f.buyers[id] = buyers.IDs()
			f.owners[id] = len(owners.Present())
		}
	}
	return err
}

func (f *homeFacts) addHome(v *Voter, p model.RollProperty) {
	present, buyers := f.contacts[p.PropertyID], f.buyers[p.PropertyID]
	home := Home{RollProperty: p, Sold: len(buyers) > 0 && len(buyers) == f.owners[p.PropertyID]}
	if !home.Sold {
		home.Occupancy = present.Occupancy
	}
	v.Homes, v.Residents = append(v.Homes, home), slicex.AppendNew(v.Residents, f.residents[p.PropertyID]...)
	for _, o := range present.Owners {
		if slices.Contains(buyers, o.ID) {
			continue
		}
		v.Contacts = append(v.Contacts, ListContacts(p.PropertyID, o)...)
	}
}

// ListContacts returns one Contact for each of an owner's phone numbers, or a single Contact without a number if the
// owner has none.
func ListContacts(propertyID string, o registry.OwnerContact) (contacts []Contact) {
	c := Contact{OwnerID: o.ID, PropertyID: propertyID, Name: o.Name, NameMasked: o.NameMasked, Address: o.Address}
	if len(o.Numbers) == 0 {
		return []Contact{c}
	}
	for _, n := range o.Numbers {
		c.Phone = n.Phone
		c.WrongNumber = n.Wrong
		c.NoSMS = n.NoSMS
		contacts = append(contacts, c)
	}
	return contacts
}
