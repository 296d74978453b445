package backup

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"gongdi/internal/files"
	"gongdi/model"
)

// CopyStatus is what the second place holds.
type CopyStatus struct {
	Ownership
	Folder Folder // zero for a bucket
	// BesideFirst says that it is on the disk of the backups' folder, as when a network folder is not mounted.
	BesideFirst bool
	// Warning says in Chinese why it is not up to date; empty when it is.
	Warning string
}

// ReadCopyStatus lists the second place. A bucket's blobs are listed only when a backup is copied.
func (s *Service) ReadCopyStatus(ctx context.Context) (st CopyStatus, _ error) {
	last, err := readLast(s.DB.Read(ctx), "copy_place = ? AND copy_state <> ?", shortDigest(s.Copy), model.CopyRunning)
	if err != nil {
		return st, err
	}
	self, err := s.readInstallation(ctx)
	if err != nil {
		return st, err
	}
	folder, _, err := s.readSettings(ctx)
	if err != nil {
		return st, err
	}
	st, err = s.awaitListing(ctx, self)
	if first, err := readDisk(folder); err == nil && st.Folder.Path != "" { // the backup reports a missing folder
		st.BesideFirst = first.Device == st.Folder.Device
	}
	isThere := slices.ContainsFunc(st.Own, func(b Stored) bool {
		return b.Name == filepath.Base(last.Path) && b.Size == last.Size || b.At.After(last.AliveAt)
	})
	switch {
	case err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, ErrPoolIncomplete):
		slog.WarnContext(ctx, "GONGDI_BACKUP_COPY cannot be read", "error", err)
		st.Warning = "无法访问备份副本的存放位置，请检查网络、挂载和访问密钥"
	case st.Foreign: // an alarm of its own
	case last.CopyState == model.CopyFailed:
		st.Warning = "最近一次复制备份副本失败，每小时重试，请检查存放位置的空间和权限"
	case last.CopyState == model.CopyDone && (err != nil || !isThere):
		st.Warning = "备份副本的文件已丢失或不完整，请检查存放位置后点击“立即备份”"
	case len(st.Own) > 0 && s.Now().Sub(st.Own[0].At) > 2*overdueAfter: // a slow line may take most of a day
		st.Warning = "备份副本已超过两天未更新"
	}
	return st, nil
}

// awaitListing gives up on a second place that does not answer. No context ends a read of a dead
// network mount, so it runs apart, and one at a time.
func (s *Service) awaitListing(ctx context.Context, self *installation) (CopyStatus, error) {
	const patience = 10 * time.Second
	listed := s.listing.DoChan("", func() (any, error) {
		apart, cancel := context.WithTimeout(context.Background(), patience)
		defer cancel()
		return s.listCopies(apart, self)
	})
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	select {
	case result := <-listed:
		return result.Val.(CopyStatus), result.Err
	case <-ctx.Done():
		return CopyStatus{}, ctx.Err()
	}
}

func (s *Service) listCopies(ctx context.Context, self *installation) (st CopyStatus, err error) {
	path, isFolder := strings.CutPrefix(s.Copy, "file:")
	if isFolder { // first, because opening would create it
		if st.Folder, err = s.MeasureFolder(path); err != nil {
			return st, err
		}
	}
	second, err := files.Open(ctx, s.Copy, s.CopyKeys)
	if err != nil {
		return st, err
	}
	if s.headers == nil || isFolder { // only a bucket charges for reading them again
		s.headers = map[recordedFile]header{}
	}
	st.Ownership, err = self.readOwnership(ctx, second, s.headers)
	if err == nil && isFolder && len(st.Own) > 0 {
		err = checkBlobs(ctx, second, st.Own[0].Name)
	}
	return st, errors.Join(err, second.Close())
}
