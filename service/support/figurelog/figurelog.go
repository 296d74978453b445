// Package figurelog is the change log that keeps the cached statistics of the overview and of surveys up to date. Code
// that changes their source rows calls Record in the same transaction. A job recomputes the statistics, then stores
// them and deletes the applied log entries in one transaction. A reader applies pending entries in memory and writes
// nothing. Entries are only added and removed, so that no writer waits for another.
package figurelog

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

// Kind is the type of object whose statistics are cached.
type Kind string

// The kinds of object that have cached statistics.
const (
	Motion  Kind = "motion"
	Estate  Kind = "estate"
	Cases   Kind = "cases"   // identified by area code
	Purpose Kind = "purpose" // a funding purpose, identified by "type:id"
	Survey  Kind = "survey"
)

// Subject identifies one object that has cached statistics.
type Subject struct {
	Kind Kind
	ID   string
}

// Change is a log entry that marks the cached statistics of one object, such as a survey, as out of date.
type Change struct {
	ID    string
	Delta string // encrypted; if empty, the statistics are recomputed from all their rows
}

// DeltaField is the vault field under which deltas are encrypted.
const DeltaField vault.Field = "figure_change.delta"

const intoLog = "figure_changes (kind, subject_id, id, delta)"

// Record marks the cached statistics of the given subjects as out of date. Empty IDs are ignored.
func Record(tx *gorm.DB, kind Kind, ids ...string) error {
	var rows [][]any
	for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
		if id != "" {
			rows = append(rows, []any{kind, id, store.NewID(), ""})
		}
	}
	return insertChanges(tx, rows...)
}

// RecordPurpose marks the cached statistics of a funding purpose (a lift or an estate) as out of date.
func RecordPurpose(tx *gorm.DB, of model.Purpose) error {
	return Record(tx, Purpose, string(of.Type)+":"+of.ID)
}

// RecordDelta logs one incremental change to the cached statistics of an object, such as one new response to a survey,
// so that they need not be recomputed from all rows. The caller chooses the format of delta and encrypts it under
// DeltaField.
func RecordDelta(tx *gorm.DB, of Subject, delta string) error {
	return insertChanges(tx, []any{of.Kind, of.ID, store.NewID(), delta})
}

func insertChanges(tx *gorm.DB, rows ...[]any) error {
	return store.InsertRows(tx, intoLog, rows)
}

// ListSubjects returns the objects of the given kinds, such as motions, whose statistics must be recomputed because
// changes to them are pending in the log.
func ListSubjects(db *gorm.DB, kinds ...Kind) (subjects []Subject, err error) {
	const query = "SELECT DISTINCT kind, subject_id AS id FROM figure_changes WHERE kind IN ?"
	return store.All[Subject](db, "whose figures have changed", query, kinds)
}

// AgeOfOldest returns how long the oldest logged change of the given kinds has been waiting for the cached statistics
// to be recomputed, or zero if none is waiting.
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

// List returns, for each given object (such as a motion or a survey), the logged changes that are not yet applied to
// its cached statistics, oldest first.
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

// ByKind groups the subjects' IDs by kind.
func ByKind(subjects []Subject) map[Kind][]string {
	ids := map[Kind][]string{}
	for _, subject := range subjects {
		ids[subject.Kind] = append(ids[subject.Kind], subject.ID)
	}
	return ids
}

// ErrTaken is returned when another writer, such as another replica, has stored the cached statistics or applied the
// same change log entries in the meantime. The statistics that it stored may be newer.
var ErrTaken = errors.New("figures were stored by another replica")

// Remove deletes logged changes, as returned by List, when they are applied to the cached statistics. It returns
// ErrTaken if any is already gone, so that each change is applied only once.
func Remove(tx *gorm.DB, of Subject, entries []Change) error {
	for some := range slices.Chunk(entries, 500) {
		ids := slicex.Map(some, func(c Change) string { return c.ID })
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
