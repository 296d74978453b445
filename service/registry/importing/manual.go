package importing

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// A value that a clerk entered by hand is not overwritten by an imported cell that repeats an older value. Nor is it
// overwritten by a file that was first imported before the clerk's edit. ImportOptions.Overrule lifts both rules for
// chosen homes. Such values are found in the home's change history, so corrections stored by earlier releases count
// too.

// pastChange is a decrypted entry of a home's history.
type pastChange struct {
	registry.StateChange
	manual    bool
	death     bool // the entry represents a recorded death, which changes no value
	afterFile bool // the change was made after this same file was first imported
}

// history lists the changes of one home, the oldest first.
type history []pastChange

const changesOfHomes = "SELECT * FROM property_changes WHERE property_id IN ? ORDER BY property_id, version"

// readHistories returns the decrypted change histories of the given homes, keyed by home id.
func (e *importRun) readHistories(ids []string) (map[string]history, error) {
	var rows []model.PropertyChange
	if err := e.tx.Raw(changesOfHomes, ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the history of homes: %w", err)
	}
	histories := map[string]history{}
	for _, row := range rows {
		c := pastChange{manual: row.ImportID == "", afterFile: e.firstImport != nil && !row.At.Before(*e.firstImport)}
		var err error
		if c.StateChange, err = registry.DecryptChange(e.Vault, &row); err != nil {
			return nil, err
		}
		histories[row.PropertyID] = append(histories[row.PropertyID], c)
	}
	return histories, nil
}

// findBereaved returns the set of those homes in the given histories that have a present or former owner recorded as
// dead.
func (e *importRun) findBereaved(past map[string]history) (map[string]bool, error) {
	homeOf := map[string]string{}
	for id, h := range past {
		for _, c := range h {
			for _, p := range slices.Concat(c.Before.Owners, c.After.Owners) {
				homeOf[p.ID] = id
			}
		}
	}
	const query = "SELECT owner_id FROM deaths WHERE owner_id IN ?"
	dead, err := store.AllByIDs[string](e.tx, "the deaths of owners", query, slices.Collect(maps.Keys(homeOf)))
	return slicex.ToMap(dead, func(id string) (string, bool) { return homeOf[id], true }), err
}

// readEdits returns the histories of the homes in which a clerk has changed something or recorded a death. A home with
// no history is left out even after a death.
func (e *importRun) readEdits(ids []string) (map[string]history, error) {
	past, err := e.readHistories(ids)
	if err != nil {
		return nil, err
	}
	bereaved, err := e.findBereaved(past)
	for id, h := range past {
		if now := h[len(h)-1].After; bereaved[id] {
			unchanged := registry.StateChange{Before: now, After: now}
			past[id] = append(h, pastChange{StateChange: unchanged, death: true, afterFile: e.firstImport != nil})
		} else if !slices.ContainsFunc(h, func(c pastChange) bool { return c.manual }) {
			delete(past, id)
		}
	}
	return past, err
}

// sameValue is a function that reports whether one particular field has the same value in two states of a home.
type sameValue func(a, b registry.HomeState) bool

// untilEdit returns a home's history up to and including the last time that a clerk changed a certain field by hand, or
// nil if no clerk did. The function same selects the field: it reports whether two states of the home are equal in that
// field.
func (h history) untilEdit(same sameValue) history {
	for i, c := range slices.Backward(h) {
		if c.manual && !same(c.Before, c.After) {
			return h[:i+1]
		}
	}
	return nil
}

// supersedes reports whether a value in an imported owners' list is out of date, given the home's change history h. The
// function agrees reports whether a state of the home has that value. A value that differs from the one after the last
// change in h is out of date in two cases:
//   - the home had the value before;
//   - the same file was already imported before that change.
func (h history) supersedes(agrees func(registry.HomeState) bool) bool {
	if len(h) == 0 || agrees(h[len(h)-1].After) {
		return false
	}
	return h[len(h)-1].afterFile || slices.ContainsFunc(h, func(c pastChange) bool { return agrees(c.Before) })
}

// dropOutdated keeps the import of an old owners' list from undoing a clerk's edits. It returns the home's imported
// data (the parameter "said"), without the values that a clerk has since corrected. Each of those is replaced by the
// stored value or, for occupancy and shares, cleared for mergeHome to fill in.
func (h history) dropOutdated(stored, said registry.HomeState) registry.HomeState {
	if len(h) == 0 {
		return said
	}
	outdated := func(same sameValue) bool {
		return h.untilEdit(same).supersedes(func(s registry.HomeState) bool { return same(s, said) })
	}
	sameArea := func(a, b registry.HomeState) bool { return registry.EqualValues(a.Area, b.Area) }
	sameSource := func(a, b registry.HomeState) bool { return a.AreaSource == b.AreaSource }
	sameMeasure := func(a, b registry.HomeState) bool { return sameArea(a, b) && sameSource(a, b) }
	if h.untilEdit(sameMeasure).supersedes(func(s registry.HomeState) bool { return sameArea(s, said) }) ||
		sameArea(stored, said) && outdated(sameSource) {
		said.Area, said.AreaSource = stored.Area, stored.AreaSource
	}
	if outdated(func(a, b registry.HomeState) bool { return registry.EqualValues(a.Floor, b.Floor) }) {
		said.Floor, said.FloorPrinted = stored.Floor, stored.FloorPrinted
	}
	if outdated(func(a, b registry.HomeState) bool { return a.Use == b.Use }) {
		said.Use = stored.Use
	}
	if outdated(func(a, b registry.HomeState) bool { return a.Certificate == b.Certificate }) {
		said.Certificate = stored.Certificate
	}
	if outdated(func(a, b registry.HomeState) bool { return a.Tenure == b.Tenure }) {
		said.Tenure = stored.Tenure
	}
	if outdated(func(a, b registry.HomeState) bool { return a.Occupancy == b.Occupancy }) {
		said.Occupancy = model.OccupancyUnknown // unknown keeps the stored occupancy, unless the home is sold
	}
	if outdated(func(a, b registry.HomeState) bool { return a.Note == b.Note }) {
		said.Note = stored.Note
	}
	if outdated(func(a, b registry.HomeState) bool { return slices.Equal(a.SparePhones, b.SparePhones) }) {
		said.SparePhones = stored.SparePhones
	}
	listed := said.Owners
	said.Owners = h.dropOutdatedDetails(stored.Owners, listed)
	merged := mergeOwners(stored, said)
	if !samePeople(merged, stored.Owners) &&
		(h.namesFormerOwners(listed, said.Owners) || h.dropsFirstOwners(stored.Owners, merged)) {
		said.Owners = withPhonesOf(stored.Owners, said.Owners)
		said.Certificate, said.Tenure = stored.Certificate, stored.Tenure // the row's values belong to the former owners
		said.Occupancy = stored.Occupancy
		said.SparePhones = stored.SparePhones
	}
	return said
}

// namesFormerOwners reports whether a row of an imported owners' list still shows the home's former owners, although a
// clerk has since changed the owners or recorded a death. A row that names exactly the owners as they were after that
// change is up to date. Any other row is out of date if:
//   - it repeats an earlier set of owners;
//   - it names a former owner; or
//   - its file was first imported before the change.
//
// The parameter "listed" holds the row's owners as written, and "corrected" the same people after clerks' corrections
// of names and numbers.
func (h history) namesFormerOwners(listed, corrected []registry.Person) bool {
	if !h[len(h)-1].death {
		h = h.untilEdit(func(a, b registry.HomeState) bool { return registry.EqualOwners(a.Owners, b.Owners) })
	}
	if len(h) == 0 || samePeople(corrected, h[len(h)-1].After.Owners) {
		return false
	}
	var others []registry.Person
	for i, known := range matchPeople(corrected, h[len(h)-1].After.Owners) {
		if known == nil {
			others = append(others, listed[i])
		}
	}
	return h[len(h)-1].afterFile || slices.ContainsFunc(h, func(c pastChange) bool {
		return samePeople(listed, c.Before.Owners) || samePeople(corrected, c.Before.Owners) ||
			sharePerson(others, c.Before.Owners)
	})
}

// dropOutdatedDetails keeps an import of an old owners' list from undoing clerks' corrections. It returns the imported
// owners, but where a clerk has since replaced a name, ID number, phone number or address, it uses the stored value.
// Outdated ownership shares are cleared if the owners are the same people as the stored ones.
func (h history) dropOutdatedDetails(stored, listed []registry.Person) []registry.Person {
	owners, oldShares := slices.Clone(listed), false
	for i, now := range h.identifyOwners(stored, listed) {
		if now == nil {
			continue
		}
		o := &owners[i]
		outdated := func(value func(registry.Person) string) bool { return h.isOutdatedDetail(now.ID, listed[i], value) }
		if outdated(func(p registry.Person) string { return registry.NameKey(p.Name) }) {
			o.Name = now.Name
		}
		if outdated(func(p registry.Person) string { return p.Document }) ||
			o.Document == now.Document && outdated(func(p registry.Person) string { return string(p.DocumentKind) }) {
			o.Document, o.DocumentKind, o.Sound, o.Kind = now.Document, now.DocumentKind, now.Sound, now.Kind
		}
		if outdated(func(p registry.Person) string { return p.Phone }) {
			o.Phone = now.Phone
		}
		if outdated(func(p registry.Person) string { return p.Address }) {
			o.Address = now.Address
		}
		oldShares = oldShares || outdated(registry.Person.ShareText)
	}
	if oldShares && samePeople(owners, stored) { // shares must add up, so keep all the stored ones
		for i := range owners {
			owners[i].ShareNum, owners[i].ShareDen = 0, 0
		}
	}
	return owners
}

// isOutdatedDetail reports whether an imported owners' list has an old detail of an owner, such as a phone number, that
// a clerk has since replaced by hand. The function value returns this detail for a person.
//
// An imported detail that differs from what the clerk entered is outdated in two cases:
//   - it belonged to any of the home's owners before the edit, as with a seller's number next to the buyer's name;
//   - the same file was already imported before the edit.
func (h history) isOutdatedDetail(ownerID string, listed registry.Person, value func(registry.Person) string) bool {
	h = h.untilEdit(func(a, b registry.HomeState) bool {
		was, is := findOwner(a.Owners, ownerID), findOwner(b.Owners, ownerID)
		return is == nil || was != nil && value(*was) == value(*is)
	})
	agrees := func(p registry.Person) bool { return value(p) == value(listed) }
	if len(h) == 0 || agrees(*findOwner(h[len(h)-1].After.Owners, ownerID)) {
		return false
	}
	return h[len(h)-1].afterFile ||
		slices.ContainsFunc(h, func(c pastChange) bool { return slices.ContainsFunc(c.Before.Owners, agrees) })
}

// identifyOwners matches the owners in an imported list (listed) to a home's owners in the database (stored). It
// returns the stored owner for each listed owner, or nil where none matches. It uses the home's change history h to
// match an owner whose name or ID number a clerk has since corrected.
func (h history) identifyOwners(stored, listed []registry.Person) []*registry.Person {
	found := matchPeople(listed, stored)
	for _, c := range slices.Backward(h) {
		for i, then := range matchPeople(listed, c.Before.Owners) {
			if then == nil || found[i] != nil {
				continue
			}
			now := findOwner(stored, then.ID)
			if now != nil && !slices.Contains(found, now) && (now.Name == then.Name || now.Document == then.Document) {
				found[i] = now
			}
		}
	}
	return found
}

// withPhonesOf returns the stored owners, updated with the phone numbers and addresses that the imported row gives for
// them.
func withPhonesOf(stored, listed []registry.Person) []registry.Person {
	owners := slices.Clone(stored)
	for i, o := range matchPeople(listed, owners) {
		if o != nil {
			o.Phone, o.Address = mergePhone(listed[i].Phone, o.Phone), cmp.Or(listed[i].Address, o.Address)
		}
	}
	return owners
}

func findOwner(owners []registry.Person, id string) *registry.Person {
	if at := slices.IndexFunc(owners, func(p registry.Person) bool { return p.ID == id }); at >= 0 {
		return &owners[at]
	}
	return nil
}

// matchPeople returns the matching stored owner, or nil, for each listed one. Unlike registry.MatchPeople it does not
// modify listed.
func matchPeople(listed, stored []registry.Person) []*registry.Person {
	return registry.MatchPeople(slices.Clone(listed), stored)
}

func samePeople(a, b []registry.Person) bool {
	return len(a) == len(b) && !slices.Contains(matchPeople(a, b), nil)
}

func sharePerson(a, b []registry.Person) bool {
	return slices.ContainsFunc(matchPeople(a, b), func(p *registry.Person) bool { return p != nil })
}
