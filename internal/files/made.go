package files

import (
	"context"
	"encoding/hex"
	"fmt"

	"github.com/emmansun/gmsm/sm3"
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// MaxGeneratedSize is the maximum size, in bytes, of one file that Store accepts. An export can be larger, because it
// is stored in parts.
const MaxGeneratedSize = 128 << 20

// ErrGeneratedTooLarge is returned when a file passed to Store, or an export as a whole, exceeds its size limit. It
// asks the user to export less.
var ErrGeneratedTooLarge = fault.New(fault.TooLarge, "export_too_large", "导出的文件太大，请缩小范围")

// NewFile is a file that the program stores for a member of staff, such as a part of an export or a spreadsheet that
// awaits import.
type NewFile struct {
	OwnerID   string
	About     model.About
	MediaType string
	Content   []byte
}

// Store encrypts and stores a file without checking its content or the upload quota, and attaches it to the record
// m.About at once.
func (s *Service) Store(ctx context.Context, m NewFile) (*model.File, error) {
	kept := m.Content
	if len(kept) > MaxGeneratedSize {
		return nil, ErrGeneratedTooLarge
	}
	sum := sm3.Sum(kept)
	f := &model.File{
		ID: store.NewID(), OwnerKind: model.StaffSession, OwnerID: m.OwnerID, MediaType: m.MediaType, Size: int64(len(kept)),
		Digest:    hex.EncodeToString(sum[:]),
		AboutType: m.About.Type, AboutID: m.About.ID, CreatedAt: s.Now(),
	}
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return tx.Create(f).Error })
	if err != nil {
		return nil, fmt.Errorf("keep a file of %s %s: %w", m.About.Type, m.About.ID, err)
	}
	return f, s.Storage.Put(ctx, f.ID, []byte(s.Vault.Encrypt(content, string(kept))))
}

// DiscardWhere marks for removal the files that are attached to records of aboutType and match an SQL condition.
func DiscardWhere(tx *gorm.DB, aboutType, condition string) error {
	return store.Exec(tx, "give up files of the type "+aboutType,
		"UPDATE files SET about_type = ? WHERE about_type = ? AND "+condition, discarded, aboutType)
}
