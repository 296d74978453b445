package registry

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/endings"
)

// OwnerTimeline holds the changes of one home, the oldest first. It tells who owned the home on a past day, according
// to everything that has been entered since.
type OwnerTimeline []timelineStep

type timelineStep struct {
	StateChange
	at             time.Time
	isSale         bool          // the change was recorded as a change of owners (KindSale)
	transferredOn  quantity.Date // empty unless the change was entered as a transfer, with its date
	restoresOwner  bool          // a former owner returns under her id, which only a reversal does
	removedTenants []string      // the removed owners whom a list called tenants or relatives
}

// RemovesTenant reports whether a change of owners without a date removes somebody whom a list called a tenant.
func RemovesTenant(r *endings.Run, d *Departure) (bool, error) {
	if !isUndated(r) {
		return false, nil
	}
	return store.Value[bool](r.Tx, "questioned owners",
		"SELECT COUNT(*) > 0 FROM questioned_owners WHERE owner_id IN ? AND is_confirmed = 0", d.Owners)
}

// isUndated reports whether a change of owners came from an import or a correction, which do not say when it happened.
func isUndated(sale *endings.Run) bool {
	return sale.Cause == CauseImport || sale.Cause == CauseCorrection
}

// ListHomesWithEditedOwners returns the ids of an estate's homes whose owners were edited at or after an instant.
func ListHomesWithEditedOwners(db *gorm.DB, estateID string, since time.Time) ([]string, error) {
	const query = `SELECT p.id FROM properties p WHERE p.estate_id = ? AND EXISTS (
SELECT 1 FROM property_changes c WHERE c.property_id = p.id AND c.at >= ? AND c.fields LIKE '%owners%')`
	return store.All[string](db, "the homes with edited owners in estate "+estateID, query, estateID, since)
}

// ReadTimelines returns the timelines of some homes of an estate, by home id. A home without changes has none.
func (s *Service) ReadTimelines(db *gorm.DB, estateID string, homeIDs []string) (map[string]OwnerTimeline, error) {
	rows, err := store.AllByIDs[model.PropertyChange](db, "the changes of homes",
		"SELECT * FROM property_changes WHERE property_id IN ? ORDER BY property_id, version", homeIDs)
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	tenants, err := store.AllByIDs[string](db, "questioned owners",
		"SELECT owner_id FROM questioned_owners WHERE property_id IN ? AND is_confirmed = 0", homeIDs)
	if err != nil {
		return nil, err
	}
	saleDates, err := s.readSaleDates(db, estateID)
	if err != nil {
		return nil, err
	}
	timelines := map[string]OwnerTimeline{}
	hasLeft := map[string]bool{}
	for _, row := range rows {
		step := timelineStep{at: row.At}
		if step.StateChange, err = DecryptChange(s.Vault, &row); err != nil {
			return nil, err
		}
		step.transferredOn, step.isSale = saleDates[row.ID]
		step.restoresOwner = slices.ContainsFunc(RemovedOwners(step.After, step.Before), func(id string) bool {
			return hasLeft[id]
		})
		for _, id := range RemovedOwners(step.Before, step.After) {
			hasLeft[id] = true
			if slices.Contains(tenants, id) {
				step.removedTenants = append(step.removedTenants, id)
			}
		}
		timelines[row.PropertyID] = append(timelines[row.PropertyID], step)
	}
	return timelines, nil
}

// readSaleDates returns the dates of an estate's changes of owners, by the id of the entry in the home's history. The
// date is empty if it is unknown.
func (s *Service) readSaleDates(db *gorm.DB, estateID string) (map[string]quantity.Date, error) {
	runs, err := s.Endings.ListApplied(db, []string{estateID}, KindSale)
	if err != nil {
		return nil, err
	}
	dates := map[string]quantity.Date{}
	for _, r := range runs {
		var sales []homeSale
		if err := r.ReadInput(&sales); err != nil {
			return nil, err
		}
		on := r.HappenedOn
		if isUndated(r) {
			on = ""
		}
		for _, sale := range sales {
			dates[sale.ChangeID] = on
		}
	}
	return dates, nil
}

func (h HomeState) listOwnerIDs() []string {
	return slicex.Map(h.Owners, func(p Person) string { return p.ID })
}

// SameIDs reports whether two lists have the same ids, in any order.
func SameIDs(a, b []string) bool { return len(a) == len(b) && containsAll(a, b) }

func containsAll(all, some []string) bool {
	return !slices.ContainsFunc(some, func(id string) bool { return !slices.Contains(all, id) })
}

// ListOwnersAt returns the ids of the owners whom the registry showed at an instant. The timeline must not be empty.
func (t OwnerTimeline) ListOwnersAt(instant time.Time) []string {
	for _, step := range t {
		if !step.at.Before(instant) {
			return step.Before.listOwnerIDs()
		}
	}
	return t[len(t)-1].After.listOwnerIDs()
}

// OwnersOnDay says who owned a home on a past day.
type OwnersOnDay struct {
	IDs []string
	// Correction says in Chinese why they are not the owners who were listed for that day. It is empty if they are, and
	// if an owner was only filled in where none was known.
	Correction string
	// HadTenant is true if a listed owner has turned out to be a tenant, and no transfer has corrected the list.
	HadTenant bool
}

// FindOwnersOn returns a home's owners on a day. The argument listed holds those who were believed to be them. Of the
// changes entered since then, only these count: a transfer dated before the day, the removal of an owner who turned out
// to be a tenant, a first owner where none was known, and the reversal of a change.
func (t OwnerTimeline) FindOwnersOn(day quantity.Date, listed []string) OwnersOnDay {
	steps := t.listStepsAfter(listed)
	found := make([]OwnersOnDay, len(steps)+1) // found[i] holds before steps[i]
	found[0].IDs = listed
	for i, step := range steps {
		undone := slices.IndexFunc(steps[:i], func(earlier timelineStep) bool {
			return SameIDs(earlier.Before.listOwnerIDs(), step.After.listOwnerIDs())
		})
		if undone >= 0 && !step.isSale {
			found[i+1] = found[undone]
		} else {
			found[i+1] = step.apply(found[i], day)
		}
	}
	return found[len(steps)]
}

// listStepsAfter returns the changes of owners since the home last had exactly the given owners, or failing that since
// it last had all of them.
func (t OwnerTimeline) listStepsAfter(owners []string) OwnerTimeline {
	steps := slicex.Filter(t, func(step timelineStep) bool {
		return !SameIDs(step.Before.listOwnerIDs(), step.After.listOwnerIDs())
	})
	for _, matches := range []func(had, owners []string) bool{SameIDs, containsAll} {
		for i, step := range slices.Backward(steps) {
			if matches(step.After.listOwnerIDs(), owners) {
				return steps[i+1:]
			}
			if matches(step.Before.listOwnerIDs(), owners) {
				return steps[i:]
			}
		}
	}
	return nil
}

// apply returns the owners on a day once this change is known, given those that were known without it.
func (step timelineStep) apply(known OwnersOnDay, day quantity.Date) OwnersOnDay {
	removed := RemovedOwners(step.Before, step.After)
	isKnown := func(id string) bool { return slices.Contains(known.IDs, id) }
	isSoldByDeveloper := step.Before.Tenure.Developer() && !step.After.Tenure.Developer()
	removesWithoutSale := !step.isSale && slices.ContainsFunc(removed, isKnown)
	isReversal := removesWithoutSale || step.restoresOwner
	next := known
	switch {
	case step.transferredOn >= day:
		return known
	case step.transferredOn != "":
		next.Correction = "房屋已于" + step.transferredOn.Words() + "过户，早于表决发布"
		next.HadTenant = false
	case slices.ContainsFunc(step.removedTenants, isKnown):
		next.Correction = "名册所列的人经核实不是产权人"
		next.HadTenant = true
	case isReversal:
		next.Correction = "产权人变更登记有误，已撤回"
	case len(step.Before.Owners)+len(known.IDs) > 0, isSoldByDeveloper:
		return known
	}
	next.IDs = slicex.Filter(known.IDs, func(id string) bool { return !slices.Contains(removed, id) })
	next.IDs = slicex.AppendNew(next.IDs, RemovedOwners(step.After, step.Before)...)
	if len(next.IDs) == 0 || len(removed) == len(step.Before.Owners) {
		next.IDs = step.After.listOwnerIDs()
	}
	return next
}

// PastOwnership holds what a later change of owners has altered in a home's record.
type PastOwnership struct {
	Owners     []model.Owner
	Tenure     model.Tenure
	Incomplete string
}

// RebuildOwnership returns a home's record as it would be today with the given present or former owners. It returns
// false if the timeline does not have them all.
func (s *Service) RebuildOwnership(t OwnerTimeline, homeID string, ownerIDs []string) (PastOwnership, bool) {
	if len(t) == 0 {
		return PastOwnership{}, false
	}
	home := t[len(t)-1].After
	people := map[string]Person{}
	for _, step := range t {
		for _, state := range []HomeState{step.Before, step.After} {
			for _, p := range state.Owners {
				people[p.ID] = p
			}
			if SameIDs(state.listOwnerIDs(), ownerIDs) {
				home.Tenure = state.Tenure
			}
		}
	}
	past := PastOwnership{Tenure: home.Tenure}
	home.Owners = nil
	for i, id := range ownerIDs {
		p, isKnown := people[id]
		if !isKnown {
			return PastOwnership{}, false
		}
		home.Owners = append(home.Owners, p)
		past.Owners = append(past.Owners, s.encryptOwner(p, homeID, i+1))
	}
	home.AssessCompleteness(home.Incomplete)
	past.Incomplete = home.Incomplete
	return past, true
}

// UseUnchangedSince is the SQL condition that the use of the home p has not changed since a time, its one argument.
const UseUnchangedSince = `NOT EXISTS (SELECT 1 FROM property_changes c WHERE c.property_id = p.id
AND c.fields LIKE '%use%' AND c.at >= ?)`

// HomeEdit says who changed a home's record, and when.
type HomeEdit struct {
	PropertyID, StaffID string
	At                  time.Time
}

// editsOfEstate holds one query for each way in which a home is changed. A union would lose the type of its times.
var editsOfEstate = []string{
	`SELECT c.property_id, c.staff_id, c.at FROM properties p CROSS JOIN property_changes c ON c.property_id = p.id
WHERE p.estate_id = ? AND (c.fields LIKE '%area_m2%' OR c.fields LIKE '%use%' OR c.fields LIKE '%owners%'
OR c.fields LIKE '%tenure%')`,
	`SELECT p.id AS property_id, i.staff_id, i.at FROM properties p CROSS JOIN roster_imports i ON i.id = p.first_import
WHERE p.estate_id = ?`,
	`SELECT a.property_id, a.staff_id, a.at FROM properties p CROSS JOIN roll_answers a ON a.property_id = p.id
WHERE p.estate_id = ?`,
	`SELECT subject_id AS property_id, proposed_by AS staff_id, effective_at AS at FROM endings
WHERE estate_id = ? AND kind IN ('retire_home', 'renumber_home') AND effective_at IS NOT NULL`,
}

// ListEdits returns the changes of an estate's homes that can concern a voter roll, the oldest first.
func ListEdits(db *gorm.DB, estateID string) (edits []HomeEdit, _ error) {
	for _, query := range editsOfEstate {
		var some []HomeEdit
		if err := db.Raw(query, estateID).Scan(&some).Error; err != nil {
			return nil, fmt.Errorf("list the edits of estate %s: %w", estateID, err)
		}
		edits = append(edits, some...)
	}
	slices.SortStableFunc(edits, func(a, b HomeEdit) int { return a.At.Compare(b.At) })
	return edits, nil
}
