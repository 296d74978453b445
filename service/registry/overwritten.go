package registry

import (
	"encoding/json"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/vault"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

func (h HomeState) findOwner(id string) (Person, bool) {
	at := slices.IndexFunc(h.Owners, func(p Person) bool { return p.ID == id })
	if at < 0 {
		return Person{}, false
	}
	return h.Owners[at], true
}

// DecryptState decrypts and parses a snapshot from a home's change history.
func DecryptState(v *vault.Vault, sealed string) (h HomeState, _ error) {
	text, err := v.Decrypt(PastStateField, sealed)
	if err == nil {
		err = json.Unmarshal([]byte(text), &h)
	}
	if err != nil {
		return h, fmt.Errorf("read a home's history: %w", err)
	}
	h.standardizeOwners()
	return h, nil
}

// ListPastOwners returns the owners that the history of some homes shows before each change, in no order and with
// repeats. Unlike OwnerLinks, it includes those who left while no vote was running.
func ListPastOwners(db *gorm.DB, v *vault.Vault, homeIDs []string) (owners []Person, _ error) {
	const query = "SELECT before_state FROM property_changes WHERE property_id IN ? AND before_state <> ''"
	var states []string
	if err := db.Raw(query, homeIDs).Scan(&states).Error; err != nil {
		return nil, fmt.Errorf("read the history of %d homes: %w", len(homeIDs), err)
	}
	for _, sealed := range states {
		state, err := DecryptState(v, sealed)
		if err != nil {
			return nil, err
		}
		owners = append(owners, state.Owners...)
	}
	return owners, nil
}

// differsInBoth reports whether p has both a different name and a different ID number from an earlier record of the
// owner (the argument was).
func (p Person) differsInBoth(was Person) bool {
	now, then := NameKey(p.Name), NameKey(was.Name)
	return now != then && !rule.FitsPartialName(now, then) && !rule.FitsPartialName(then, now) &&
		p.Document != was.Document && !p.sameDocument(was)
}

// separateNewOwners detects edits of the owners' list that typed a different person over an existing owner, and gives
// that person a new owner id. It assumes a different person when both the name and a valid ID number were replaced.
//
// The two may be replaced in separate edits. So if a resident's account was verified as that owner, the function also
// compares the new data with the data that the account was verified against.
func (s *Service) separateNewOwners(tx *gorm.DB, revisions []*Revision) error {
	var homes []string
	edited := map[string][]Person{} // by owner id: the earlier records to compare with
	for _, r := range revisions {
		for _, was := range r.Before.Owners {
			if now, stays := r.After.findOwner(was.ID); stays && (now.Name != was.Name || now.Document != was.Document) {
				homes, edited[was.ID] = append(homes, r.Property.ID), nil
				if was.Sound { // without a valid ID number, the edit merely completes the record
					edited[was.ID] = []Person{was}
				}
			}
		}
	}
	if len(homes) == 0 {
		return nil
	}
	if err := s.addVerifiedEntries(tx, revisions, homes, edited); err != nil {
		return err
	}
	for _, r := range revisions {
		if err := s.assignNewOwnerIDs(r, edited); err != nil {
			return err
		}
	}
	return nil
}

// addVerifiedEntries looks up what the owners' list said about each edited owner at the time when a resident's account
// was verified as that owner (绑定). It appends that earlier data to edited, a map from owner id to the owner's earlier
// records. The caller compares those records with the new data, to tell whether the owner was overwritten with a
// different person.
//
// The argument revisions holds the edits that are being saved, and homes the ids of the homes whose owners they edit.
func (s *Service) addVerifiedEntries(tx *gorm.DB, revisions []*Revision, homes []string,
	edited map[string][]Person) error {
	bound, err := readBindings(tx, "b.property_id IN ? AND b.relation = 'owner' AND "+ActiveBinding, homes, s.Now())
	if err != nil {
		return err
	}
	for _, b := range bound {
		var next string
		err := tx.Raw(`SELECT before_state FROM property_changes WHERE property_id = ? AND (at > ? OR at = ? AND id > ?)
ORDER BY version LIMIT 1`, b.PropertyID, b.DecidedAt, b.DecidedAt, b.ID).Scan(&next).Error
		at := slices.IndexFunc(revisions, func(r *Revision) bool { return r.Property.ID == b.PropertyID })
		state := revisions[at].Before
		if err == nil && next != "" {
			state, err = DecryptState(s.Vault, next)
		}
		if err != nil {
			return fmt.Errorf("read what binding %s was verified against: %w", b.ID, err)
		}
		for _, was := range state.Owners {
			if entries, ok := edited[was.ID]; ok && (b.OwnerID == was.ID || b.OwnerID == "" && was.Sound) {
				edited[was.ID] = append(entries, was)
			}
		}
	}
	return nil
}

// assignNewOwnerIDs detects an owner's row that was overwritten with a different person: both the name and the ID
// number differ from an earlier record. The new person gets a new owner id, and does not inherit the former owner's
// address or phone number. The number is cleared because the former owner could otherwise use it to link an account to
// the home again (绑定).
func (s *Service) assignNewOwnerIDs(r *Revision, earlier map[string][]Person) error {
	renewed := false
	for i, now := range r.After.Owners {
		stored, _ := r.Before.findOwner(now.ID)
		for _, was := range earlier[now.ID] {
			if !now.differsInBoth(was) {
				continue
			}
			if r.After.Owners[i].ID, renewed = "", true; now.Phone == was.Phone {
				r.After.Owners[i].Phone = ""
			}
			if now.Address == stored.Address {
				r.After.Owners[i].Address = ""
			}
		}
	}
	if !renewed {
		return nil
	}
	if r.After.Occupancy == r.Before.Occupancy {
		r.After.Occupancy = r.Before.OccupancyUnder(r.After.Owners)
	}
	r.After.DropSellersPhones(r.Before)
	entry := r.Entry
	r.Property.Version-- // ReviseHome runs again for the same change
	err := s.ReviseHome(r)
	entry.AfterState, entry.Fields = r.Entry.AfterState, r.Entry.Fields
	r.Entry = entry
	return err
}

// DescribeOldPhones warns of the effect of r, an edit of a home's owners, on residents' accounts. It returns a sentence
// for each account whose link to the home (绑定) was verified by a phone number that the edit removes.
func (s *Service) DescribeOldPhones(tx *gorm.DB, r *Revision) (sentences []string, _ error) {
	bound, err := readBindings(tx, "b.property_id = ? AND b.proof = ? AND "+ActiveBinding, r.Property.ID,
		model.ProofRosterPhone, s.Now())
	if err != nil || len(bound) == 0 {
		return nil, err
	}
	ending, err := s.findBindingsToUnbind(tx, r)
	if err != nil {
		return nil, err
	}
	for _, b := range bound {
		phone, err := s.Vault.Decrypt(BoundPhoneField, b.Phone)
		if err != nil {
			return nil, fmt.Errorf("read binding %s: %w", b.ID, err)
		}
		has := func(p Person) bool { return p.Phone == phone && (b.OwnerID == "" || b.OwnerID == p.ID) }
		if !slices.ContainsFunc(r.Before.Owners, has) || slices.ContainsFunc(r.After.Owners, has) {
			continue
		}
		who, err := s.DescribeBinding(&b.Binding)
		if err != nil {
			return nil, err
		}
		effect := " 是凭原电话号码绑定的，绑定仍然有效；如果不是本人，请随后解除绑定"
		if slices.Contains(ending, b.ID) {
			effect = " 是凭一天之内录入的电话绑定的，绑定随之解除，投的票、签的字列入“待核实”"
		}
		sentences = append(sentences, who+effect)
	}
	return sentences, nil
}
