package files

import (
	"context"
	"fmt"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// Errors that keep uploads from filling the disk.
var (
	ErrQuota  = fault.New(fault.TooMany, "upload_quota", "您最近上传的文件太多。请先提交已经上传的，或者两天后再传").WithRetryAfter(time.Hour)
	ErrNoRoom = fault.New(fault.Unavailable, "storage_low",
		"服务器空间不足，暂时不能上传文件或导出大文件；投票和其他操作不受影响").WithRetryAfter(10 * time.Minute)
)

// Quotas on what one user has uploaded in the last two days. They limit the number and the total bytes of files that
// are not yet attached to a record. For a resident, they also limit the total bytes of all files.
const (
	mostLooseFiles = 200
	mostLoose      = 220 << 20 // encryption adds a third, which stays under 300 MiB of disk
	mostOfResident = 1 << 30
)

// MinFreeBytes is the free disk space, in bytes, below which uploads are rejected, so that ballots can still be stored.
const MinFreeBytes = 1 << 30

const sentLately = `SELECT COUNT(CASE WHEN about_type = '' THEN 1 END) AS loose_files,
COALESCE(SUM(CASE WHEN about_type = '' THEN size ELSE 0 END), 0) AS loose,
COALESCE(SUM(size), 0) AS sent FROM files WHERE owner_kind = ? AND owner_id = ? AND created_at > ?`

func (s *Service) checkQuota(ctx context.Context, caller model.Caller) error {
	var lately struct{ LooseFiles, Loose, Sent int64 }
	if err := s.DB.Read(ctx).Raw(sentLately, caller.Kind, caller.ID,
		s.Now().Add(-looseFor)).Scan(&lately).Error; err != nil {
		return fmt.Errorf("count what somebody sent: %w", err)
	}
	if lately.LooseFiles > mostLooseFiles || lately.Loose > mostLoose || caller.Kind == model.ResidentSession &&
		lately.Sent > mostOfResident {
		return ErrQuota
	}
	return nil
}

// CheckRoom returns ErrNoRoom if the file storage has less than MinFreeBytes bytes free.
func (s *Service) CheckRoom() error {
	free, err := s.Storage.Free()
	if err != nil {
		return fmt.Errorf("see how much room is left for files: %w", err)
	}
	if free < MinFreeBytes {
		return ErrNoRoom
	}
	return nil
}

// discardUpload marks an upload as discarded, so that a later clean-up removes it.
func (s *Service) discardUpload(ctx context.Context, id string) error {
	return store.ExecInTx(ctx, s.DB, "discard upload "+id, "UPDATE files SET about_type = ? WHERE id = ?", discarded, id)
}
