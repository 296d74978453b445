package backup

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"time"

	"filippo.io/age"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/settings"
)

// IncrementalSetting names the setting that is "true" when automatic backups are incremental, that is, store uploads in
// the shared pool.
const IncrementalSetting = "backup.incremental"

func isIncremental(stored map[string]string) bool { return stored[IncrementalSetting] == "true" }

// StartIncremental turns on incremental backups for a new installation. An upgraded installation does not get the
// setting, because its operator may rely on copying a single backup file.
func (s *Service) StartIncremental(ctx context.Context) error {
	return settings.AddIfMissing(ctx, s.DB, s.Vault, IncrementalSetting, "true")
}

// writeInto writes an automatic backup into a folder. layout is the time layout of the file name.
func (s *Service) writeInto(ctx context.Context, folder string, stored map[string]string,
	layout string) (w FileResult, err error) {
	lock, err := storedLock(stored)
	if err != nil {
		return w, err
	}
	storage, err := s.openOwnFolder(ctx, folder)
	if err != nil {
		return w, err
	}
	folder = storage.Path()
	defer func() { err = errors.Join(err, storage.Close()) }()
	if err := removeLeftovers(folder, s.Now()); err != nil {
		slog.WarnContext(ctx, "remove what killed backups left", "error", err)
	}
	p, err := s.readPlace(ctx, storage)
	if err != nil {
		return w, err
	}
	pool, err := s.newPoolWriter(ctx, p, stored, layout != hourlyName)
	if err != nil {
		return w, err
	}
	lock.recipients = append([]age.Recipient{headerNote{Type: writerStanza, Args: []string{p.self.id}}},
		lock.recipients...)
	name := s.Now().In(quantity.Shanghai).Format(layout)
	job := fileJob{lock: lock, path: filepath.Join(folder, name), verify: true, pool: pool, hourly: layout == hourlyName,
		beforeNaming: func(w FileResult) error { return s.indexBackup(ctx, p, name, w, pool) }}
	return s.writeMakingRoom(ctx, p, job)
}

// writeMakingRoom writes a backup, first removing old backups if the new one would not fit. If the size estimate proves
// too low, it removes more and retries.
func (s *Service) writeMakingRoom(ctx context.Context, p *place, job fileJob) (w FileResult, _ error) {
	database, err := s.DB.Size(ctx)
	if err != nil {
		return w, err
	}
	var displaced int
	var failure error
	for working := workingRoom(database); ; working *= 2 {
		var wanted []blob
		if job.least, wanted, err = s.measureUploads(ctx, job.pool); err != nil {
			return w, err
		}
		removed, fits, err := s.makeRoom(ctx, p, job.least+working, wanted, job.hourly)
		displaced += removed
		if job.hourly && !fits {
			failure = ErrNoRoom
		}
		if err != nil || failure != nil && (!fits || working > 8*workingRoom(database)) {
			return FileResult{Displaced: displaced}, errors.Join(failure, err)
		}
		w, failure = job.writeFile(ctx, s.Source)
		if w.Displaced = displaced; !errors.Is(failure, ErrNoRoom) {
			return w, failure
		}
		if job.pool != nil {
			job.pool.Blobs, job.pool.unrepaired = nil, nil
		}
	}
}

// measureUploads returns how many bytes of uploaded files a backup has to write. For an incremental backup (pool is not
// nil), uploads that are already in the pool shared between backups are not counted. wanted then lists the pool entries
// that the backup will reference.
func (s *Service) measureUploads(ctx context.Context, pool *poolWriter) (size uint64, wanted []blob, _ error) {
	var uploads []model.File
	if err := s.DB.Read(ctx).Raw("SELECT id, size FROM files").Scan(&uploads).Error; err != nil {
		return 0, nil, fmt.Errorf("list the uploads: %w", err)
	}
	for _, upload := range uploads {
		var b blob
		if pool != nil {
			b = pool.findBlob(upload.ID)
			wanted = append(wanted, b)
		}
		if b.Size == 0 {
			size += uint64(upload.Size + upload.Size/32) // including the overhead of encryption and encoding
		}
	}
	return size, wanted, nil
}

func (s *Service) indexBackup(ctx context.Context, p *place, name string, w FileResult, pool *poolWriter) error {
	x := index{Lost: map[string]time.Time{}}
	if pool != nil {
		x.Blobs = pool.Blobs
	} else if len(w.Lost()) == 0 {
		return nil
	}
	for some := range slices.Chunk(w.Lost(), batch) {
		var uploads []model.File
		err := s.DB.Read(ctx).Raw("SELECT id, created_at FROM files WHERE id IN ?", some).Scan(&uploads).Error
		if err != nil {
			return fmt.Errorf("read when lost uploads were made: %w", err)
		}
		for _, lost := range some {
			x.Lost[lost] = time.Time{}
		}
		for _, upload := range uploads {
			x.Lost[upload.ID] = upload.CreatedAt
		}
	}
	return writeIndex(ctx, p, name, x)
}
