// Package heads decides which homes of an estate have the same owners, and so are one voter (一人) in an owners' vote.
// The list decides where it is plain. Elsewhere the homes stay apart until a clerk answers.
//
// Law: judicial interpretation on partitioned ownership art. 9, 「同一买受人拥有一个以上专有部分的，按一人计算」.
package heads

import (
	"slices"
	"strings"

	"gongdi/model/rule/roster"
)

// Owner is one owner of one home. Name, Number and Code are comparison keys, and are empty if unknown.
type Owner struct {
	Name           string
	Number         string // a valid document number or organisation code
	Code           string // the end of any listed number, valid or not
	Text           string // the name as roster.NameKey returns it; without it, masked names are not recognised
	IsOrganisation bool
}

// isMasked reports whether characters of the name are hidden. Many people share such a name.
func (o *Owner) isMasked() bool { return strings.ContainsAny(o.Text, "*×") }

// hasName reports whether the name can link the owner to another home.
func (o *Owner) hasName() bool { return o.Name != "" && !o.isMasked() }

// Home is a home with its owners.
type Home struct {
	ID     string
	Owners []Owner
}

// GroupByList returns a key for each home, by its id. Homes have the same key if the list makes plain that they have
// the same owners: a person has the same valid number and name on both, and an organisation the same name.
//
// Choice: where one organisation's name has different codes, only equal codes join its homes.
func GroupByList(homes []Home) map[string]string {
	known := indexOwners(homes)
	keys := make(map[string]string, len(homes))
	for _, h := range homes {
		owners := make([]string, len(h.Owners))
		for i := range h.Owners {
			owners[i] = known.identify(&h.Owners[i])
		}
		slices.Sort(owners)
		keys[h.ID] = "home " + h.ID
		if len(owners) > 0 && owners[0] != "" {
			keys[h.ID] = strings.Join(slices.Compact(owners), "\n")
		}
	}
	return keys
}

// ownerIndex holds what the whole estate's list says of names and numbers.
type ownerIndex struct {
	codes     map[string]Owner    // by an organisation's name: the number and code that are listed with it
	hasRivals map[string]bool     // by an organisation's name: it is listed with different codes
	spellings map[string][]*Owner // by number: the different names under it, complete ones first
}

func indexOwners(homes []Home) *ownerIndex {
	x := &ownerIndex{codes: map[string]Owner{}, hasRivals: map[string]bool{}, spellings: map[string][]*Owner{}}
	var partial []*Owner
	for _, h := range homes {
		for i := range h.Owners {
			o := &h.Owners[i]
			if o.IsOrganisation {
				x.addOrganisation(o)
			}
			if roster.IsPartialName(o.Text) || o.isMasked() {
				partial = append(partial, o)
			} else {
				x.addSpelling(o)
			}
		}
	}
	for _, o := range partial {
		x.addSpelling(o)
	}
	return x
}

func (x *ownerIndex) addOrganisation(o *Owner) {
	seen := x.codes[o.Name]
	if differ(seen.Number, o.Number) || differ(seen.Code, o.Code) {
		x.hasRivals[o.Name] = true
	}
	seen.Number = max(seen.Number, o.Number)
	seen.Code = max(seen.Code, o.Code)
	x.codes[o.Name] = seen
}

// differ reports whether two keys are both known and not equal.
func differ(a, b string) bool { return a != "" && b != "" && a != b }

func (x *ownerIndex) addSpelling(o *Owner) {
	if o.Number != "" && x.findSpelling(o) == nil {
		x.spellings[o.Number] = append(x.spellings[o.Number], o)
	}
}

// findSpelling returns the first owner under o's number whose name is o's, or fits what o's name shows.
func (x *ownerIndex) findSpelling(o *Owner) *Owner {
	for _, other := range x.spellings[o.Number] {
		if other.Name == o.Name || fits(o.Text, other.Text) || fits(other.Text, o.Text) {
			return other
		}
	}
	return nil
}

// fits reports whether partial is an incomplete name of which name, itself perhaps masked, may be the full form.
func fits(partial, name string) bool {
	partial = strings.ReplaceAll(partial, "×", "*")
	return roster.IsPartialName(partial) &&
		roster.FitsPartialName(roster.NameKey(partial), strings.ReplaceAll(name, "*", "某"))
}

// identify returns the key of the person or organisation, or "" if the list does not identify the owner.
func (x *ownerIndex) identify(o *Owner) string {
	switch {
	case o.IsOrganisation && o.hasName() && !x.hasRivals[o.Name]:
		return x.codes[o.Name].Number + " " + o.Name
	case o.Number == "":
		return ""
	}
	return o.Number + " " + x.findSpelling(o).Name
}
