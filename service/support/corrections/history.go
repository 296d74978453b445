package corrections

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/access"
)

const historyContent vault.Field = "record_correction.content"

// EraseHistory deletes correction history rows. It is used when the personal data of their records is erased.
var EraseHistory = store.DeleteRows("record_corrections")

// Entry is one item in a record's history of corrections (更正) and withdrawals, with who made it and when.
type Entry struct {
	Correction
	StaffID string
	At      time.Time

	id, recordID, parentID string
}

func (s *Service) insertEntry(tx *gorm.DB, k Kind, id string, e *Entry) error {
	content, err := json.Marshal(e.Correction)
	if err != nil {
		return fmt.Errorf("encode a correction of %s: %w", id, err)
	}
	row := model.RecordCorrection{ID: e.id, Kind: k.Table, RecordID: id, ParentID: e.parentID, StaffID: e.StaffID,
		At: e.At, Content: s.Vault.Encrypt(historyContent, string(content))}
	return store.Create(tx, "store a correction of "+id, &row)
}

// History returns a record's corrections, latest first. It includes the history of deleted records that belonged to
// this one, such as a meeting's withdrawn attendance entries. It leaves out entries that the caller may not see.
func (s *Service) History(ctx context.Context, caller model.Caller, r *Record) ([]Entry, error) {
	const ofRecord = "(record_id = ? OR parent_id = ?)"
	if r.OwnHistory {
		return s.listEntries(s.DB.Read(ctx), ofRecord+" AND staff_id = ?", r.id, r.id, caller.ID)
	}
	entries, err := s.listEntries(s.DB.Read(ctx), ofRecord, r.id, r.id)
	if err != nil || caller.May(model.RevealPerson) {
		return entries, err
	}
	hidden := map[string]bool{}
	for _, e := range entries {
		hidden[e.recordID] = hidden[e.recordID] || e.Confidential
	}
	return slices.DeleteFunc(entries, func(e Entry) bool { return hidden[e.recordID] }), nil
}

// HistoryIn returns the correction history (更正) of withdrawn and deleted records that belonged directly to an area,
// such as joint meetings (联席会议). It covers the given area and its sub-areas, latest first.
func (s *Service) HistoryIn(ctx context.Context, areaCode string) ([]Entry, error) {
	const ofArea = "parent_id BETWEEN ? AND parent_id IN (SELECT code FROM areas)"
	return s.listEntries(s.DB.Read(ctx), ofArea, access.Area(areaCode))
}

// FindLatest returns the latest correction that changed the named field of a record, or nil if there is none.
func (s *Service) FindLatest(db *gorm.DB, id, field string) (*Entry, error) {
	entries, err := s.listEntries(db, "record_id = ?", id)
	if i := slices.IndexFunc(entries, func(e Entry) bool { return e.Has(field) }); i >= 0 {
		return &entries[i], nil
	}
	return nil, err
}

func (s *Service) listEntries(db *gorm.DB, where string, args ...any) ([]Entry, error) {
	var rows []model.RecordCorrection
	query := "SELECT * FROM record_corrections WHERE " + where + " ORDER BY at DESC, id DESC"
	if err := db.Raw(query, args...).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list corrections: %w", err)
	}
	entries := make([]Entry, len(rows))
	for i, row := range rows {
		entries[i] = Entry{id: row.ID, recordID: row.RecordID, parentID: row.ParentID, StaffID: row.StaffID, At: row.At}
		content, err := s.Vault.Decrypt(historyContent, row.Content)
		if err == nil {
			err = json.Unmarshal([]byte(content), &entries[i].Correction)
		}
		if err != nil {
			return nil, fmt.Errorf("read correction %s: %w", row.ID, err)
		}
	}
	return entries, nil
}

// IsOfDeleted reports whether the entry is about a record that has been withdrawn and deleted.
func (e Entry) IsOfDeleted() bool { return e.parentID != "" }
