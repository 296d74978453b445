// Package outside stores offline records (线下登记): votes, surveys and publicity periods that an office held without
// Gongdi, with their actual dates, totals and scans. Each is stored as a change record (变更登记) of package endings, which
// provides a preview, confirmation by a second clerk and reversal. Higher-level packages decide what effect a record
// has.
package outside

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/way"
)

// Record is an offline record (线下登记) of a vote, survey or publicity period, with its confirmation status.
type Record struct {
	model.OutsideRecord
	Place                                string // the current name of the estate or stairwell
	Status                               model.EndingStatus
	ProposedBy, ConfirmedBy, RequestedBy string
	ConfirmedAt                          *time.Time
	ObjectionID                          string // the oldest unanswered objection; empty if none
	// IsOutranked is true if another vote, survey or record, or a newer version of the lift plan, supersedes this
	// record of a procedure held offline (线下登记). It is not stored; the packages that compare the record with votes held
	// in Gongdi set it.
	IsOutranked bool `gorm:"-"`
}

// Records is a list of offline records (线下登记), ordered by end date, latest first.
type Records []Record

const recordsWhere = `SELECT r.*, CONCAT(e.name, COALESCE(b.label, ''), COALESCE(u.label, '')) AS place, x.status,
x.proposed_by, x.confirmed_by, x.requested_by, x.effective_at AS confirmed_at,
COALESCE((SELECT MIN(c.id) FROM complaints c WHERE c.outside_record_id = r.id AND c.status IN ?), '') AS objection_id
FROM outside_records r CROSS JOIN endings x ON x.id = r.id CROSS JOIN estates e ON e.id = r.estate_id
LEFT JOIN units u ON u.id = r.scope_id LEFT JOIN buildings b ON b.id = u.building_id
WHERE r.%s IN ? AND x.status <> 'declined' ORDER BY r.ended_on DESC, r.id DESC`

var openStates = slices.DeleteFunc(slices.Clone(complaint.States), func(s complaint.State) bool { return !s.Open() })

func listBy(db *gorm.DB, column string, ids ...string) (Records, error) {
	return store.All[Record](db, "outside records", fmt.Sprintf(recordsWhere, column), openStates, ids)
}

// ListByScope returns the offline records of the given estates or stairwells, keyed by their IDs. An estate's records
// do not include those of its stairwells.
func ListByScope(db *gorm.DB, scopeIDs ...string) (map[string]Records, error) {
	rows, err := listBy(db, "scope_id", scopeIDs...)
	byScope := map[string]Records{}
	for _, r := range rows {
		byScope[r.ScopeID] = append(byScope[r.ScopeID], r)
	}
	return byScope, err
}

// ListInEstate returns the offline records (线下登记) of an estate and of its stairwells.
func ListInEstate(db *gorm.DB, estateID string) (Records, error) {
	return listBy(db, "estate_id", estateID)
}

// Read returns the record of a vote, survey or publicity period held offline (线下登记). It returns a not-found error if
// there is no such record, or if it was declined or cancelled before confirmation.
func Read(db *gorm.DB, id string) (*Record, error) {
	return store.One[Record](db, "outside record "+id, fmt.Sprintf(recordsWhere, "id"), openStates, []string{id})
}

// LockRecord locks an offline record's row until the transaction ends.
func LockRecord(db *store.DB, tx *gorm.DB, id string) error {
	return db.LockRows(tx, "outside_records", "id = ?", id)
}

// Where returns the records that match.
func (all Records) Where(matches func(*Record) bool) Records {
	return slices.DeleteFunc(slices.Clone(all), func(r Record) bool { return !matches(&r) })
}

// Find returns the latest confirmed record of the given kind that has not been withdrawn. If there is none, it returns
// the latest withdrawn record of that kind whose outcome was "passed", or else nil.
func (all Records) Find(kind way.RecordKind) *Record {
	var withdrawn *Record
	for i := range all {
		switch r := &all[i]; {
		case r.Kind != kind:
		case r.Status == model.EndingEffective:
			return r
		case r.IsWithdrawn() && r.IsPassed:
			withdrawn = cmp.Or(withdrawn, r)
		}
	}
	return withdrawn
}

// FindOpen returns what staff still have to do about the offline records (线下登记). The result lists the kind of each
// record that awaits confirmation. It also names at most one unanswered objection by an owner, taken from the latest
// record that is confirmed, has the outcome "passed" and has such an objection.
func (all Records) FindOpen() way.OpenRecords {
	var open way.OpenRecords
	for i := range all {
		r := &all[i]
		if r.Status == model.EndingProposed {
			open.Unconfirmed = append(open.Unconfirmed, r.Kind)
		}
		if r.IsConfirmedAndPassed() {
			open.ObjectionID = cmp.Or(open.ObjectionID, r.ObjectionID)
		}
	}
	return open
}

// WasConfirmed reports whether a second person ever confirmed the record, which is when residents are notified of it.
func (r *Record) WasConfirmed() bool { return r.ConfirmedAt != nil }

// IsWithdrawn reports whether the record was withdrawn (撤回), which takes two people.
func (r *Record) IsWithdrawn() bool { return r.Status == model.EndingReverted }

// IsConfirmedAndPassed reports whether an offline record (线下登记) is confirmed and its outcome is "passed". r may be nil.
func (r *Record) IsConfirmedAndPassed() bool {
	return r != nil && r.Status == model.EndingEffective && r.IsPassed
}

// IsObjected reports whether an offline record (线下登记) is confirmed, its outcome is "passed", and an owner's objection
// to it is unanswered. r may be nil.
func (r *Record) IsObjected() bool { return r.IsConfirmedAndPassed() && r.ObjectionID != "" }

// CanBeReliedOn reports whether an offline record (线下登记) is fit for later project steps to rely on: it is confirmed,
// its outcome is "passed", and it has no unanswered objection. It does not check IsOutranked. r may be nil.
func (r *Record) CanBeReliedOn() bool { return r.IsConfirmedAndPassed() && r.ObjectionID == "" }

// EndedAt returns the latest instant at which the recorded vote, survey or publicity period can have ended.
func (r *Record) EndedAt() time.Time {
	if r.EndedOn == quantity.DateOf(r.EnteredAt) {
		return r.EnteredAt
	}
	return r.EndedOn.AddDays(1).Start()
}

// AdoptPlan links a stairwell's offline records (线下登记) that have no lift plan yet to the given plan.
func AdoptPlan(tx *gorm.DB, plan *model.LiftPlan) error {
	const adopt = "UPDATE outside_records SET plan_id = ?, plan_version = ? WHERE scope_id = ? AND plan_id = ''"
	return store.Exec(tx, "tie outside records to lift plan "+plan.ID, adopt, plan.ID, plan.Version, plan.UnitID)
}
