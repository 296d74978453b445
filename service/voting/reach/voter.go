// Package reach determines how the voters of a vote can be contacted. Start with Read. The statistics shown before
// publishing (channels.go) and the telephone reminder list (calls.go) build on it.
package reach

import (
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
)

// Voter is a voter on the roll, with their homes and the owners' contact details.
type Voter struct {
	model.RollVoter
	Homes []Home
	// Contacts are the current, living owners of this voter's homes whom the voter roll lists, and their registered
	// heirs. An owner who has sold the home is left out. So is somebody who bought it after the roll was drawn up,
	// unless the roll lists no owner for that home. An owner appears once for each home and phone number, or once
	// without a number if none is known.
	Contacts []Contact
	// Residents are the IDs of the residents' accounts that may cast this voter's ballot, apart from proxies (代理人).
	// They include representatives, and owners who have sold the home since the voter roll was drawn up.
	Residents []string
}

// Home is a home on the voter roll, with its current status in the registry.
type Home struct {
	model.RollProperty
	Occupancy model.Occupancy // Unknown once the home is sold.
	Sold      bool            // True if no current owner is on the voter roll or is such an owner's heir.
}

// Contact holds an owner's decrypted contact details. Code that shows them must mask them or write to the audit log.
type Contact struct {
	OwnerID, PropertyID string
	Name, NameMasked    string
	Phone, Address      string
	WrongNumber, NoSMS  bool

	owner *registry.OwnerPhones // Set by readCallRoll instead of Name, which is decrypted later.
}

// Pending reports whether the voter has yet to vote: they have no valid ballot, and no paper ballot of theirs awaits
// confirmation.
func (v *Voter) Pending() bool { return !v.Choice.TakesPart() && v.Unconfirmed == 0 }

func (v *Voter) weight() vote.Count { return vote.Count{Heads: 1, Area: v.Area} }

// Phones returns one contact for each distinct phone number, including landlines, except numbers marked as wrong.
func (v *Voter) Phones() []Contact {
	return v.distinctContacts(func(c Contact) string {
		if c.WrongNumber {
			return ""
		}
		return c.Phone
	})
}

// Addresses returns one contact for each postal address.
func (v *Voter) Addresses() []Contact {
	return v.distinctContacts(func(c Contact) string { return c.Address })
}

func (v *Voter) distinctContacts(keyOf func(Contact) string) (contacts []Contact) {
	seen := map[string]bool{"": true}
	for _, c := range v.Contacts {
		if key := keyOf(c); !seen[key] {
			seen[key], contacts = true, append(contacts, c)
		}
	}
	return contacts
}

// Absent reports whether the voter lives in none of their homes, because each is rented out, empty or sold.
func (v *Voter) Absent() bool {
	return !slices.ContainsFunc(v.Homes, func(h Home) bool { return !h.Sold && !h.Occupancy.IsAbsent() })
}

// Label returns the labels of the voter's homes, joined by "、".
func (v *Voter) Label() string {
	labels := slicex.Map(v.Homes, func(h Home) string { return h.Label })
	return strings.Join(labels, "、")
}
