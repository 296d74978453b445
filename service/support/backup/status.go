package backup

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"gongdi/internal/files"
	"gongdi/model"
)

// overdueAfter is the age of the last verified backup beyond which a warning is shown.
const overdueAfter = 26 * time.Hour

// Status describes the state of backups: their settings, the latest attempts and any warning.
type Status struct {
	Folder        string // empty when backups are switched off
	HasPassphrase bool
	// PassphraseFile is the file that holds the passphrase if the server generated it, and otherwise empty.
	PassphraseFile string
	Incremental    bool
	Verified       model.Backup   // the last verified backup; zero if there is none
	Recent         []model.Backup // recent attempts, newest first
	LossAccepted   bool           // an administrator has accepted the data loss that Verified reports
	// Warning explains in Chinese that a verified backup is overdue, or that the last one's files are missing or
	// incomplete. It is empty if all is well, if backups are switched off, or if the first backup is about to be made.
	Warning string
}

// recentAttempts selects the latest 30 backup attempts. An hourly backup is included only if it is among the last six
// attempts, so that hourly backups do not crowd out the other kinds.
const recentAttempts = `SELECT * FROM backups WHERE kind <> 'hourly' OR number > (SELECT MAX(number) FROM backups) - 6
ORDER BY number DESC LIMIT 30`

// ReadStatus returns the state of backups: their settings, the latest attempts and any warning.
func (s *Service) ReadStatus(ctx context.Context) (st Status, _ error) {
	folder, stored, err := s.readSettings(ctx)
	if err != nil {
		return st, err
	}
	st.Folder, st.HasPassphrase, st.Incremental = folder, stored[publicSetting] != "", isIncremental(stored)
	st.PassphraseFile = stored[passphraseFileSetting]
	if st.Verified, err = readLast(s.DB.Read(ctx), "state = 'verified'"); err != nil {
		return st, err
	}
	if st.LossAccepted, err = s.isLossAccepted(ctx, st.Verified, stored); err != nil {
		return st, err
	}
	err = s.DB.Read(ctx).Raw(recentAttempts).Scan(&st.Recent).Error
	if err != nil {
		return st, fmt.Errorf("list backups: %w", err)
	}
	for i := range st.Recent {
		if b := &st.Recent[i]; b.State == model.BackupRunning && !s.isUnderWay(*b) {
			b.State, b.Problem = model.BackupFailed, interrupted
		}
	}
	if st.Warning = s.describeGap(st); st.Warning != "" {
		return st, nil
	}
	gone, err := s.areFilesGone(ctx, st)
	if gone {
		st.Warning = "最近一次备份的文件已丢失或不完整，需要重新备份"
	}
	return st, err
}

func (s *Service) describeGap(st Status) string {
	age := s.Now().Sub(st.Verified.StartedAt)
	gap := "尚无校验通过的备份"
	switch {
	case st.Folder == "", age <= overdueAfter:
		return ""
	case !st.HasPassphrase:
		return ErrNoPassphrase.Detail
	case len(st.Recent) == 0 || st.Recent[0].Number == 1 && s.isUnderWay(st.Recent[0]):
		return "" // The first backup is being made.
	case st.Verified.Number > 0 && age < 48*time.Hour:
		gap = fmt.Sprintf("已 %d 小时未完成备份", age/time.Hour)
	case st.Verified.Number > 0:
		gap = fmt.Sprintf("已 %d 天未完成备份", age/(24*time.Hour))
	}
	if st.Recent[0].State == model.BackupFailed {
		gap += "：" + DescribeProblem(st.Recent[0])
	}
	return gap
}

// areFilesGone reports whether the files of the last verified backup are missing or incomplete on the disk. A backup
// made from the command line may have been moved elsewhere; in that case the last automatic backup, if any, is checked
// instead.
func (s *Service) areFilesGone(ctx context.Context, st Status) (bool, error) {
	if st.Folder == "" || st.Verified.Number == 0 {
		return false, nil
	}
	gone := checkFiles(ctx, st.Verified)
	if gone != nil && st.Verified.Kind == model.BackupCommand {
		automatic, err := readLast(s.DB.Read(ctx), lastAutomatic)
		if err != nil || automatic.Number == 0 {
			return false, err
		}
		gone = checkFiles(ctx, automatic)
	}
	if gone != nil {
		slog.DebugContext(ctx, "the last backup is not whole", "error", gone)
	}
	return gone != nil, ctx.Err()
}

// IsRemoved reports whether an automatic backup's file is no longer in its folder.
func IsRemoved(b model.Backup) bool {
	return b.Path != "" && b.Kind != model.BackupCommand && b.State != model.BackupRestored && isMissing(b.Path)
}

func checkFiles(ctx context.Context, row model.Backup) error {
	info, err := os.Stat(row.Path)
	if err == nil && info.Size() != row.Size {
		err = ErrCorrupt
	}
	if err != nil || row.Kind == model.BackupCommand {
		return err
	}
	folder, err := files.OpenFolder("file:" + filepath.Dir(row.Path))
	if err != nil {
		return err
	}
	return errors.Join(checkBlobs(ctx, folder, info.Name()), folder.Close())
}

// checkBlobs returns an error unless all blobs of a backup exist with their expected sizes.
func checkBlobs(ctx context.Context, in files.Objects, name string) error {
	if h, err := readHeader(ctx, in, name); err != nil || !h.pooled {
		return err
	}
	x, err := readIndex(ctx, in, name)
	if err != nil {
		return err
	}
	var p place
	if p.objects, err = in.ListObjects(ctx, PoolFolder, true); err == nil && !p.hasBlobsOf(StoredBackup{index: x}) {
		return ErrPoolIncomplete
	}
	return err
}

// lossIsNews is how long the alarm about data that a backup found to be lost is repeated, if no further data is lost.
// The loss may be irreparable, so without this limit the alarm would never stop.
const lossIsNews = 7 * 24 * time.Hour

// IsDamageNew reports whether backup b found a problem that should raise an alarm. Every problem does, except a loss of
// data that is at least a week old. To detect an old loss, it takes the latest verified backup made at least a week
// before b, and checks whether that backup already reported the same loss.
func (s *Service) IsDamageNew(ctx context.Context, b model.Backup) (bool, error) {
	if b.Problem != incomplete {
		return b.Problem != "", nil
	}
	earlier, err := readLast(s.DB.Read(ctx), "state = 'verified' AND started_at <= ?", b.StartedAt.Add(-lossIsNews).UTC())
	return earlier.Problem != incomplete || earlier.Damaged != b.Damaged, err
}

// FindFirstWithDamage tells since when backup b's problem has existed. It goes back through the verified backups while
// they report the same problem and the same damaged items as b, and returns the earliest of them.
func (s *Service) FindFirstWithDamage(ctx context.Context, b model.Backup) (first model.Backup, _ error) {
	before, err := readLast(s.DB.Read(ctx), "state = 'verified' AND number < ? AND (problem <> ? OR damaged <> ?)",
		b.Number, b.Problem, b.Damaged)
	if err != nil {
		return first, err
	}
	return readLast(s.DB.Read(ctx), "number = (SELECT MIN(number) FROM backups WHERE state = 'verified' AND number > ?)",
		before.Number)
}

// DescribeFailure returns in Chinese why the last finished backup attempt failed, or "" if it succeeded. Backups made
// from the command line are ignored. So is an attempt interrupted by a server stop, because a scheduled backup is then
// retried within minutes.
func (st Status) DescribeFailure() string {
	i := slices.IndexFunc(st.Recent, func(b model.Backup) bool {
		hasEnded := b.State == model.BackupVerified || b.State == model.BackupFailed && b.Problem != interrupted
		return hasEnded && b.Kind != model.BackupCommand
	})
	if i < 0 || st.Recent[i].State != model.BackupFailed {
		return ""
	}
	return DescribeProblem(st.Recent[i])
}

// IsRoomLow reports whether a folder's disk is nearly full, or has no room for two more backups.
func (s *Service) IsRoomLow(ctx context.Context, f Folder, incremental bool) (bool, error) {
	database, uploads, err := s.Sizes(ctx)
	if incremental {
		uploads = 0
	}
	return f.IsNearlyFull() || f.Free < f.reserve()+2*(workingRoom(database)+uploads), err
}
