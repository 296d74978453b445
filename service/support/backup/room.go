package backup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
)

// Parts of ErrFolder's message: the folders that the systemd unit lets the server write to, and how to add one.
const (
	unitFolders = "/mnt/backup、/var/backups/gongdi、/var/lib/gongdi"
	editUnit    = "sudo systemctl edit gongdi"
	unitLines   = "[Service]、ReadWritePaths="
)

// Errors returned when a backup cannot be written into a folder.
var (
	ErrFolder = fault.New(fault.Invalid, "backup_folder_unwritable", "备份目录无法写入，请检查备份磁盘和目录的属主。"+
		"用安装包安装的，服务只能写入 "+unitFolders+" 之下，新建前两个目录后须重启服务。"+
		"要用别的目录，请安装人员执行 "+editUnit+"，写入 "+unitLines+"该目录 两行，再重启服务")
	ErrNoRoom = fault.New(fault.Invalid, "backup_disk_full", "备份磁盘剩余空间不足")
)

// ownDiskReserve is the number of bytes left free on a backup disk that holds no live data.
const ownDiskReserve = 16 << 20

// readDisk returns a disk's size and free space. Tests replace it to simulate a small disk.
var readDisk = store.ReadDisk

// Folder describes a backup folder and the disk that it is on.
type Folder struct {
	Path string
	store.Disk
	Shared  bool // the folder is on the same disk as the database or the uploads
	Foreign bool // the folder belongs to another installation; set only when a folder is being chosen
}

// reserve returns the number of bytes that a backup must leave free on the folder's disk. If the disk also holds the
// server's live data, that is files.MinFreeBytes, below which uploads are refused.
func (f Folder) reserve() uint64 {
	if f.Shared {
		return files.MinFreeBytes
	}
	return ownDiskReserve
}

// workingRoom returns the estimated disk space, in bytes, needed to write and verify the backup of a database of the
// given size.
func workingRoom(database uint64) uint64 { return 2*database + 1<<20 }

func isDiskFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) || store.FaultOf(err) == store.ErrFull
}

// folderError wraps a failure to write in the backup folder: as ErrNoRoom if the disk is full, and otherwise as
// ErrFolder.
func folderError(err error) error {
	if isDiskFull(err) {
		return fmt.Errorf("%w: %w", ErrNoRoom, err)
	}
	return fmt.Errorf("%w: %w", ErrFolder, err)
}

// DataFolders returns the local folders of the database and the uploads. Remote storage is left out.
func (s Source) DataFolders() (folders []string) {
	if s.DB.Path() != "" {
		folders = append(folders, filepath.Dir(s.DB.Path()))
	}
	if folder, is := s.Files.(*files.Folder); is {
		folders = append(folders, folder.Path())
	}
	return folders
}

// MeasureFolder returns a folder's disk space and whether it shares a disk with live data, without writing to it.
func (s Source) MeasureFolder(path string) (Folder, error) {
	disk, err := readDisk(path)
	if err != nil {
		return Folder{}, fmt.Errorf("%w: %w", ErrFolder, err)
	}
	f := Folder{Path: path, Disk: disk}
	for _, data := range s.DataFolders() {
		other, err := readDisk(data)
		if err != nil {
			return Folder{}, err
		}
		f.Shared = f.Shared || other.Device == disk.Device
	}
	return f, nil
}

// CheckFolder creates a folder if it is missing, tests that it is writable, and returns its disk space.
func (s Source) CheckFolder(path string) (Folder, error) {
	if err := os.MkdirAll(path, 0o700); err != nil {
		return Folder{}, fmt.Errorf("%w: %w", ErrFolder, err)
	}
	probe, err := os.CreateTemp(path, draftPrefix)
	if err == nil {
		err = errors.Join(probe.Close(), os.Remove(probe.Name()))
	}
	if err != nil {
		return Folder{}, fmt.Errorf("%w: %w", ErrFolder, err)
	}
	return s.MeasureFolder(path)
}

// Sizes returns how many bytes the database and the uploads take.
func (s Source) Sizes(ctx context.Context) (database, uploads uint64, err error) {
	if database, err = s.DB.Size(ctx); err != nil {
		return 0, 0, err
	}
	if err := s.DB.Read(ctx).Raw("SELECT COALESCE(SUM(size), 0) FROM files").Row().Scan(&uploads); err != nil {
		return 0, 0, fmt.Errorf("add up the uploads: %w", err)
	}
	return database, uploads, nil
}

// withRoom runs work, which writes into the backup folder at path. It cancels the work with ErrNoRoom if free disk
// space falls below the reserve that must stay free. uploads is the number of bytes of uploaded files to make room for;
// if they cannot fit, the work does not start.
func (s Source) withRoom(ctx context.Context, path string, uploads uint64, work func(context.Context) error) error {
	folder, err := s.MeasureFolder(path)
	if err != nil {
		return err
	}
	noRoom := fmt.Errorf("%w: %s has %d MiB free, of which %d must stay", ErrNoRoom, path, folder.Free>>20,
		folder.reserve()>>20)
	if folder.Free < folder.reserve()+uploads {
		return noRoom
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	measure := readDisk
	go repeat(ctx, 100*time.Millisecond, func() {
		if disk, err := measure(path); err == nil && disk.Free < folder.reserve() {
			cancel(noRoom)
		}
	})
	if err = work(ctx); err != nil && (errors.Is(context.Cause(ctx), ErrNoRoom) || isDiskFull(err)) {
		return noRoom
	}
	return err
}

// repeat calls work after each interval until ctx ends.
func repeat(ctx context.Context, interval time.Duration, work func()) {
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			work()
		}
	}
}
