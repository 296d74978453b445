package importing

import (
	"cmp"
	"slices"

	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// mergeHome applies a row of an imported owners' list to a stored home, and returns the new state. Its arguments are
// the stored data and the row's data. Normally an imported value replaces the stored one, and an empty cell keeps it.
// If the row has an invalid ID number and the stored home's data are complete, the stored owners are kept.
func mergeHome(before, said registry.HomeState) registry.HomeState {
	after := said
	if after.Area == nil {
		after.Area, after.AreaSource = before.Area, before.AreaSource
	} else if after.AreaSource == "" && registry.EqualValues(after.Area, before.Area) {
		after.AreaSource = before.AreaSource
	}
	if after.Floor == nil {
		after.Floor = before.Floor
		after.FloorPrinted = cmp.Or(after.FloorPrinted, before.FloorPrinted)
	}
	after.Use = cmp.Or(after.Use, before.Use)
	after.Certificate = cmp.Or(after.Certificate, before.Certificate)
	after.Tenure = cmp.Or(after.Tenure, before.Tenure)
	after.Note = cmp.Or(after.Note, before.Note)
	after.Owners = mergeOwners(before, said)
	if len(after.SparePhones) == 0 {
		after.SparePhones = before.SparePhones
	}
	after.DropSellersPhones(before)
	after.Occupancy = cmp.Or(said.Occupancy, before.OccupancyUnder(after.Owners))
	after.AssessCompleteness(said.Incomplete, before.Incomplete)
	return after
}

// mergePhone returns the imported phone number, or the stored one if the imported one is missing, or is invalid while
// the stored one is valid.
func mergePhone(listed, stored string) string {
	if _, valid := rule.CleanPhone(listed); !valid {
		if _, valid := rule.CleanPhone(stored); valid {
			return stored
		}
	}
	return cmp.Or(listed, stored)
}

func mergeOwners(before, said registry.HomeState) []registry.Person {
	unsound := slices.ContainsFunc(said.Owners, func(p registry.Person) bool { return p.Document != "" && !p.Sound })
	if len(said.Owners) == 0 || unsound && before.Incomplete == "" {
		return before.Owners
	}
	owners := slices.Clone(said.Owners)
	known := registry.MatchPeople(owners, before.Owners)
	if said.MoreOwners && slices.ContainsFunc(known, func(p *registry.Person) bool { return p != nil }) {
		for i := range before.Owners { // keep the owners whom the list does not name
			if was := &before.Owners[i]; !slices.Contains(known, was) {
				owners, known = append(owners, *was), append(known, was)
			}
		}
	}
	others := len(owners) != len(before.Owners)
	for i, was := range known {
		if was == nil {
			others = true
			continue
		}
		o := &owners[i]
		if was.Sound && !o.Sound {
			o.Document, o.DocumentKind, o.Sound, o.Kind = was.Document, was.DocumentKind, true, was.Kind
		}
		if rule.FitsPartialName(registry.NameKey(o.Name), registry.NameKey(was.Name)) {
			o.Name = was.Name
		}
		o.Phone, o.Address = mergePhone(o.Phone, was.Phone), cmp.Or(o.Address, was.Address)
		o.ShareNum, o.ShareDen = was.ShareNum, was.ShareDen
	}
	// drop the stored shares if the owners have changed or the list gives shares
	if others || said.Owners[0].ShareDen > 0 {
		for i := range owners {
			owners[i].ShareNum, owners[i].ShareDen = 0, 0
		}
		for i, o := range said.Owners {
			owners[i].ShareNum, owners[i].ShareDen = o.ShareNum, o.ShareDen
		}
	}
	return owners
}
