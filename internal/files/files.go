// Package files stores uploads, such as scans of papers, photos and voice recordings. An upload is validated by its
// content and stored encrypted. Apart from its uploader and content moderation, users can read it only through the
// record that it is attached to.
package files

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/emmansun/gmsm/sm3"
	"gorm.io/gorm"

	"gongdi/internal/cache"
	"gongdi/internal/capacity"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

// Service stores and retrieves uploaded files.
type Service struct {
	DB      *store.DB
	Vault   *vault.Vault
	Storage Storage
	store.Clock
	// ImageQueue limits how many uploads and thumbnails are processed at once, and thereby the memory used.
	ImageQueue *capacity.Queue

	unsplit  unsplitFiles
	refusals cache.Cache[string, string] // the results of FindRefusal, by file id
}

const content vault.Field = "file.content"

// CheckMayUpload returns ErrNoRoom if the disk is nearly full, and ErrQuota if the caller has exceeded the upload
// quota. Call it before reading the file.
func (s *Service) CheckMayUpload(ctx context.Context, caller model.Caller) error {
	if err := s.CheckRoom(); err != nil {
		return err
	}
	return s.checkQuota(ctx, caller)
}

// Upload validates, encrypts and stores an uploaded file, which is not attached to any record yet. Like CheckMayUpload,
// it can return ErrNoRoom or ErrQuota.
func (s *Service) Upload(ctx context.Context, caller model.Caller, from io.Reader) (*model.File, error) {
	return s.storeUpload(ctx, caller, from, cleanContent)
}

// UploadAttachment is like Upload, but also accepts Word and Excel files. Only AttachDocuments can attach those.
func (s *Service) UploadAttachment(ctx context.Context, caller model.Caller, from io.Reader) (*model.File, error) {
	return s.storeUpload(ctx, caller, from, cleanAttachment)
}

type cleaner func(ctx context.Context, content []byte) (mediaType string, kept []byte, err error)

func (s *Service) storeUpload(ctx context.Context, caller model.Caller, from io.Reader,
	clean cleaner) (*model.File, error) {
	if err := s.CheckMayUpload(ctx, caller); err != nil {
		return nil, err
	}
	f, sealed, err := s.readUpload(ctx, caller, from, clean)
	if err != nil {
		return nil, err
	}
	// Insert the row first. Content without a row would never be found again, whereas a row without content stays
	// unattached and is cleaned up. Nobody learns the id until both exist.
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return tx.Create(f).Error })
	if err != nil {
		return nil, fmt.Errorf("keep an upload: %w", err)
	}
	if err := s.checkQuota(ctx, caller); err != nil { // check again: concurrent uploads see each other's rows here
		return nil, errors.Join(err, s.discardUpload(ctx, f.ID))
	}
	if err := s.Storage.Put(ctx, f.ID, sealed); err != nil {
		return nil, err
	}
	return f, nil
}

// readUpload reads, validates and encrypts an upload, and returns its row and the encrypted content. It waits in the
// ImageQueue, because each upload takes a core and several times its size in memory.
func (s *Service) readUpload(ctx context.Context, caller model.Caller, from io.Reader,
	clean cleaner) (*model.File, []byte, error) {
	leave, err := s.ImageQueue.Enter(ctx, caller.ID)
	if err != nil {
		return nil, nil, err
	}
	defer leave()
	sent, err := io.ReadAll(io.LimitReader(from, MaxUploadSize+1))
	if err != nil {
		return nil, nil, fmt.Errorf("read an upload: %w", err)
	}
	mediaType, kept, err := clean(ctx, sent)
	if err != nil {
		return nil, nil, err
	}
	sum := sm3.New()
	for piece := range slices.Chunk(kept, 256<<10) { // other requests can run between two chunks
		_, _ = sum.Write(piece) // never fails
	}
	f := &model.File{
		ID: store.NewID(), OwnerKind: caller.Kind, OwnerID: caller.ID, MediaType: mediaType,
		Size: int64(len(kept)), Digest: hex.EncodeToString(sum.Sum(nil)), CreatedAt: s.Now(),
	}
	return f, []byte(s.Vault.Encrypt(content, string(kept))), nil
}

const filesByID = "SELECT * FROM files WHERE id IN ?"

// Attach attaches the caller's own uploads to the given record, within the transaction that saves the record. Files
// already attached to that record stay, whoever uploaded them. It returns a field error at location for a file that
// does not exist, is listed twice, is not the caller's, is attached to another record, or is a Word or Excel file.
func Attach(tx *gorm.DB, caller model.Caller, about model.About, ids []string, location string) error {
	return attachUploads(tx, about, ids, location, func(f model.File) bool {
		return canAttach(f, caller, about) && OfficeExtensions[f.MediaType] == ""
	})
}

// AttachDocuments is like Attach, but also accepts Word and Excel files.
func AttachDocuments(tx *gorm.DB, caller model.Caller, about model.About, ids []string, location string) error {
	return attachUploads(tx, about, ids, location, func(f model.File) bool { return canAttach(f, caller, about) })
}

func attachUploads(tx *gorm.DB, about model.About, ids []string, location string, fits func(model.File) bool) error {
	if len(ids) == 0 {
		return nil
	}
	var rows []model.File
	if err := tx.Raw(filesByID, ids).Scan(&rows).Error; err != nil {
		return fmt.Errorf("find uploads: %w", err)
	}
	for i, id := range ids {
		at := slices.IndexFunc(rows, func(f model.File) bool { return f.ID == id })
		if at < 0 || slices.Contains(ids[:i], id) || !fits(rows[at]) {
			return fault.InvalidField(fmt.Sprintf("%s[%d]", location, i), "没有找到上传的文件")
		}
	}
	return store.Exec(tx, "attach uploads to "+about.Type+" "+about.ID,
		"UPDATE files SET about_type = ?, about_id = ? WHERE id IN ?", about.Type, about.ID, ids)
}

func canAttach(f model.File, caller model.Caller, about model.About) bool {
	if f.AboutType != "" {
		return f.AboutType == about.Type && f.AboutID == about.ID
	}
	return f.OwnerKind == caller.Kind && f.OwnerID == caller.ID
}

// DetachExcept detaches the given record's files, except those in ids. The clean-up of unattached uploads then removes
// them, unless they are attached again first.
func DetachExcept(tx *gorm.DB, about model.About, ids []string) error {
	return Move(tx, about, model.About{}, ids...)
}

// Move transfers the attached files of one record to another record. The files whose ids are in stay are not moved.
func Move(tx *gorm.DB, from, to model.About, stay ...string) error {
	return store.Exec(tx, "move the files of "+from.Type+" "+from.ID,
		"UPDATE files SET about_type = ?, about_id = ? WHERE about_type = ? AND about_id = ? AND id NOT IN ?", to.Type, to.ID,
		from.Type, from.ID, append([]string{""}, stay...))
}

// IDs returns the ids of the files attached to a record, in upload order.
func (s *Service) IDs(ctx context.Context, about model.About) ([]string, error) {
	return ListIDs(s.DB.Read(ctx), about)
}

// ListIDs returns the ids of the files attached to the given records, each once and each record's in upload order.
func ListIDs(db *gorm.DB, records ...model.About) ([]string, error) {
	ids := []string{}
	for _, about := range records {
		attached, err := List(db, about)
		if err != nil {
			return nil, err
		}
		for _, f := range attached {
			ids = slicex.AppendNew(ids, f.ID)
		}
	}
	return ids, nil
}

const (
	ownFile = "SELECT * FROM files WHERE id = ? AND owner_kind = ? AND owner_id = ?"
	fileOf  = "SELECT * FROM files WHERE id = ? AND about_type = ? AND about_id = ?"
)

// List returns the files attached to a record, in upload order.
func List(db *gorm.DB, about model.About) ([]model.File, error) {
	return ListOf(db, about.Type, []string{about.ID})
}

// IDsOf returns the ids of the files attached to the given records of one type, keyed by record id and in upload order.
func IDsOf(db *gorm.DB, aboutType string, ids []string) (map[string][]string, error) {
	byThing := map[string][]string{}
	rows, err := ListOf(db, aboutType, ids)
	for _, f := range rows {
		byThing[f.AboutID] = append(byThing[f.AboutID], f.ID)
	}
	return byThing, err
}

// ListOf returns the files attached to any of the given records of one type, in upload order.
func ListOf(db *gorm.DB, aboutType string, ids []string) ([]model.File, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	// The + before created_at stops SQLite from using an index for the ordering, which would make it read all files of
	// that object type.
	return store.All[model.File](db, "the files of each "+aboutType,
		"SELECT * FROM files WHERE about_type = ? AND about_id IN ? ORDER BY +created_at, id", aboutType, ids)
}

// AboutOf returns the record to which a file is attached. It returns fault.ErrNotFound if the file is not attached.
func AboutOf(db *gorm.DB, id string) (model.About, error) {
	about, err := store.One[model.About](db, "file "+id,
		"SELECT about_type AS type, about_id AS id FROM files WHERE id = ? AND about_type NOT IN ('', ?)", id, discarded)
	if err != nil {
		return model.About{}, err
	}
	return *about, nil
}

// IsPicture reports whether an upload is a picture.
func IsPicture(db *gorm.DB, id string) (is bool, err error) {
	return store.Value[bool](db, "upload "+id, "SELECT COUNT(*) > 0 FROM files WHERE id = ? AND media_type LIKE 'image/%'",
		id)
}

func (s *Service) fileOf(ctx context.Context, about model.About, id string) (*model.File, error) {
	if about.Type == "" {
		return nil, fault.ErrNotFound
	}
	return s.findFile(ctx, id, fileOf, id, about.Type, about.ID)
}

func (s *Service) findFile(ctx context.Context, id, query string, args ...any) (*model.File, error) {
	f, err := store.One[model.File](s.DB.Read(ctx), "file "+id, query, args...)
	if err == nil && f.AboutType == discarded {
		return nil, fault.ErrNotFound
	}
	return f, err
}

// Find returns the row of a file that is attached to any record. The caller must already have checked that the user may
// see the file.
func (s *Service) Find(ctx context.Context, id string) (*model.File, error) {
	return s.findFile(ctx, id, "SELECT * FROM files WHERE id = ? AND about_type <> ''", id)
}

// discarded is the about_type of files that are to be removed. Such a file cannot be attached again.
const discarded = "(discarded)"

// ListWanted returns all uploads that are not marked for removal.
func ListWanted(db *gorm.DB) (all []model.File, _ error) {
	return store.All[model.File](db, "the uploads", "SELECT * FROM files WHERE about_type <> ?", discarded)
}

// IsWanted reports whether an uploaded file is recorded in the database and is not marked for removal.
func IsWanted(db *gorm.DB, id string) (is bool, _ error) {
	return store.Value[bool](db, "upload "+id, "SELECT COUNT(*) > 0 FROM files WHERE id = ? AND about_type <> ?", id,
		discarded)
}

// Discard marks the files attached to a record for removal. Call it in the transaction that deletes the record.
func Discard(tx *gorm.DB, about model.About) error {
	return store.Exec(tx, "give up the files of "+about.Type+" "+about.ID,
		"UPDATE files SET about_type = ? WHERE about_type = ? AND about_id = ?", discarded, about.Type, about.ID)
}

// looseFor is the age from which an unattached upload is removed. It counts from the time of the upload.
const looseFor = 48 * time.Hour

const (
	giveUpLoose    = "UPDATE files SET about_type = ? WHERE about_type = '' AND created_at < ?"
	discardedFiles = "SELECT id FROM files WHERE about_type = ? ORDER BY created_at LIMIT 200"
)

// RemoveUnused removes up to 200 uploads that stayed unattached too long or were discarded. It deletes the content
// before the row, so that an interrupted run can be continued from the remaining rows.
func (s *Service) RemoveUnused(ctx context.Context) error {
	before := s.Now().Add(-looseFor)
	if err := store.ExecInTx(ctx, s.DB, "give up loose uploads", giveUpLoose, discarded, before); err != nil {
		return err
	}
	var ids []string
	if err := s.DB.Read(ctx).Raw(discardedFiles, discarded).Scan(&ids).Error; err != nil {
		return fmt.Errorf("find uploads to remove: %w", err)
	}
	for _, id := range ids {
		if err := errors.Join(s.Storage.Remove(ctx, thumbID(id)), s.Storage.Remove(ctx, id)); err != nil {
			return err
		}
		if err := store.ExecInTx(ctx, s.DB, "forget upload "+id, "DELETE FROM files WHERE id = ?", id); err != nil {
			return err
		}
	}
	return nil
}

// EraseFile is the step of erasing personal data that marks files as discarded. Nobody can read them afterwards, and
// RemoveUnused removes them.
var EraseFile = store.MarkRows("files", "about_type", discarded)

// EraseLink is the erasure step that detaches files from their records. The clean-up of unattached uploads then removes
// them.
var EraseLink = store.EmptyColumns("files", "about_type", "about_id")
