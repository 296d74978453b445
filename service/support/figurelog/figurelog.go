// Package figurelog is the log by which stored figures follow the rows, for the overview
// and for surveys. Whoever changes what figures are computed from calls Record in the same
// transaction. A job computes the figures, and stores them in the transaction in which it
// calls Remove. A reader computes in memory what is still in the log, and writes nothing.
// Entries are only added and removed, so that no writer waits for another.
package figurelog

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

// Kind says what figures are of.
type Kind string

// The kinds of subject.
const (
	Motion  Kind = "motion"
	Estate  Kind = "estate"
	Cases   Kind = "cases"   // by the code of their area
	Purpose Kind = "purpose" // of money, by "type:id"
	Survey  Kind = "survey"
)

// Subject is one thing that has figures.
type Subject struct {
	Kind Kind
	ID   string
}

// Change is one entry of a subject.
type Change struct {
	ID    string
	Delta string // encrypted; without one the figures are computed from all their rows
}

// DeltaField is what deltas are encrypted as.
const DeltaField vault.Field = "figure_change.delta"

const intoLog = "figure_changes (kind, subject_id, id, delta)"

// Record notes that the figures of some subjects are out of date. An empty id names none.
func Record(tx *gorm.DB, kind Kind, ids ...string) error {
	var rows [][]any
	for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
		if id != "" {
			rows = append(rows, []any{kind, id, store.NewID(), ""})
		}
	}
	return insertChanges(tx, rows...)
}

// RecordPurpose is Record for a purpose of money.
func RecordPurpose(tx *gorm.DB, of model.Purpose) error {
	return Record(tx, Purpose, string(of.Type)+":"+of.ID)
}

// RecordDelta notes by what figures change, where it would take too long to compute them anew.
func RecordDelta(tx *gorm.DB, of Subject, delta string) error {
	return insertChanges(tx, []any{of.Kind, of.ID, store.NewID(), delta})
}

func insertChanges(tx *gorm.DB, rows ...[]any) error {
	if err := store.InsertRows(tx, intoLog, rows); err != nil {
		return fmt.Errorf("note that figures change: %w", err)
	}
	return nil
}

// ListSubjects finds the subjects of some kinds that have entries.
func ListSubjects(db *gorm.DB, kinds ...Kind) (subjects []Subject, err error) {
	const query = "SELECT DISTINCT kind, subject_id AS id FROM figure_changes WHERE kind IN ?"
	if err := db.Raw(query, kinds).Scan(&subjects).Error; err != nil {
		return nil, fmt.Errorf("find whose figures have changed: %w", err)
	}
	return subjects, nil
}

// AgeOfOldest is how long the oldest entry of some kinds has waited; zero when there is none.
func AgeOfOldest(db *gorm.DB, kinds ...Kind) (time.Duration, error) {
	var id *string
	if err := db.Raw("SELECT MIN(id) FROM figure_changes WHERE kind IN ?", kinds).Row().Scan(&id); err != nil {
		return 0, fmt.Errorf("find the oldest change: %w", err)
	}
	if id == nil {
		return 0, nil
	}
	return max(time.Since(store.TimeOfID(*id)), 0), nil
}

// List reads all entries of some subjects, the oldest of each first.
func List(db *gorm.DB, subjects ...Subject) (map[Subject][]Change, error) {
	entries := map[Subject][]Change{}
	for kind, ids := range ByKind(subjects) {
		const query = `SELECT subject_id, id, delta FROM figure_changes WHERE kind = ? AND subject_id IN ?
ORDER BY subject_id, id`
		var rows []struct {
			SubjectID string
			Change
		}
		if err := db.Raw(query, kind, ids).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("read the changes of kind %s: %w", kind, err)
		}
		for _, row := range rows {
			of := Subject{kind, row.SubjectID}
			entries[of] = append(entries[of], row.Change)
		}
	}
	return entries, nil
}

// ByKind gives the ids of subjects by their kind.
func ByKind(subjects []Subject) map[Kind][]string {
	ids := map[Kind][]string{}
	for _, subject := range subjects {
		ids[subject.Kind] = append(ids[subject.Kind], subject.ID)
	}
	return ids
}

// ErrTaken says that another replica has stored figures meanwhile, which may be newer.
var ErrTaken = errors.New("figures were stored by another replica")

// Remove takes out the entries that List gave, or fails with ErrTaken: each is applied once.
func Remove(tx *gorm.DB, of Subject, entries []Change) error {
	for some := range slices.Chunk(entries, 500) {
		ids := make([]string, len(some))
		for i, c := range some {
			ids[i] = c.ID
		}
		done := tx.Exec("DELETE FROM figure_changes WHERE kind = ? AND subject_id = ? AND id IN ?", of.Kind, of.ID, ids)
		if done.Error != nil {
			return fmt.Errorf("remove the changes of %s %s: %w", of.Kind, of.ID, done.Error)
		}
		if done.RowsAffected != int64(len(ids)) {
			return ErrTaken
		}
	}
	return nil
}
