package versions

import (
	"context"
	"slices"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/store"
)

// lastEdit describes the latest consecutive saves of a record by one account.
type lastEdit struct {
	StaffID  string
	Replaced string // the versions that these saves replaced, the latest first, separated by spaces
	Version  string // the version that they left
}

// mostReplaced limits the versions in lastEdit.Replaced to what fits its column.
const mostReplaced = 12

// readLastEdit returns the zero value for a record that was never saved with If-Match.
func readLastEdit(db *gorm.DB, r Record) (lastEdit, error) {
	return store.Value[lastEdit](db, "the last edit of "+r.name(),
		"SELECT staff_id, replaced, version FROM last_edits WHERE record = ?", r.name())
}

// FindEditor returns the ID of the account that changed a record from one of the given versions to its present one. It
// returns "" if that is unknown, as when several accounts did.
func (s *Service) FindEditor(ctx context.Context, r Record, versions []string) (string, error) {
	db := s.DB.Read(ctx)
	r, err := r.resolve(db)
	if err != nil {
		return "", err
	}
	present, err := r.digest(db)
	if err != nil {
		return "", err
	}
	last, err := readLastEdit(db, r)
	isReplaced := func(version string) bool { return slices.Contains(strings.Fields(last.Replaced), version) }
	if err != nil || last.Version != present || !slices.ContainsFunc(versions, isReplaced) {
		return "", err
	}
	return last.StaffID, nil
}

func (r Record) name() string { return r.Kind.name + " " + r.ID }

// lockLastEdit writes the record's row in last_edits, so that simultaneous saves wait for each other or conflict.
func lockLastEdit(tx *gorm.DB, r Record) error {
	increment := clause.OnConflict{
		Columns:   []clause.Column{{Name: "record"}},
		DoUpdates: clause.Assignments(map[string]any{"lock_version": gorm.Expr("lock_version + 1")}),
	}
	return store.Create(tx.Table("last_edits").Clauses(increment), "lock "+r.name(), map[string]any{"record": r.name()})
}

// recordEdit stores who changed a record from one version to another.
func recordEdit(tx *gorm.DB, r Record, before, after string) error {
	last, err := readLastEdit(tx, r)
	if err != nil {
		return err
	}
	replaced := []string{before}
	if last.StaffID == r.Caller.ID && last.Version == before {
		replaced = append(replaced, strings.Fields(last.Replaced)...)
	}
	replaced = replaced[:min(len(replaced), mostReplaced)]
	return store.Exec(tx, "record the last edit of "+r.name(),
		"UPDATE last_edits SET staff_id = ?, replaced = ?, version = ? WHERE record = ?",
		r.Caller.ID, strings.Join(replaced, " "), after, r.name())
}
