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

// What the systemd unit lets the server write, and how to add a folder.
const (
	unitFolders = "/mnt/backup、/var/backups/gongdi、/var/lib/gongdi"
	editUnit    = "sudo systemctl edit gongdi"
	unitLines   = "[Service]、ReadWritePaths="
)

// Why no backup can be written into a folder.
var (
	ErrFolder = fault.New(fault.Invalid, "backup_folder_unwritable", "备份目录无法写入，请检查备份磁盘和目录的属主。"+
		"用安装包安装的，服务只能写入 "+unitFolders+" 之下，新建前两个目录后须重启服务。"+
		"要用别的目录，请安装人员执行 "+editUnit+"，写入 "+unitLines+"该目录 两行，再重启服务")
	ErrNoRoom = fault.New(fault.Invalid, "backup_disk_full", "备份磁盘剩余空间不足")
)

// ownDiskReserve is what stays free, in bytes, on a disk that holds no live data.
const ownDiskReserve = 16 << 20

// readDisk is replaced by tests that need a small disk.
var readDisk = store.ReadDisk

// Folder is a place for backups.
type Folder struct {
	Path string
	store.Disk
	Shared  bool // it is on the disk of the database or of the uploads
	Foreign bool // it is another installation's; set only where a folder is chosen
}

// reserve is what a backup leaves free: on the data's disk, as much as uploads need to go on.
func (f Folder) reserve() uint64 {
	if f.Shared {
		return files.Reserve
	}
	return ownDiskReserve
}

// workingRoom estimates the bytes that writing and verifying the backup of a database take.
func workingRoom(database uint64) uint64 { return 2*database + 1<<20 }

func isDiskFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) || store.FaultOf(err) == store.ErrFull
}

// folderError classifies a failure to create something in a folder.
func folderError(err error) error {
	if isDiskFull(err) {
		return fmt.Errorf("%w: %w", ErrNoRoom, err)
	}
	return fmt.Errorf("%w: %w", ErrFolder, err)
}

// DataFolders returns the folders of the database and the uploads, where they are on this machine.
func (s Source) DataFolders() (folders []string) {
	if s.DB.Path() != "" {
		folders = append(folders, filepath.Dir(s.DB.Path()))
	}
	if folder, is := s.Files.(*files.Folder); is {
		folders = append(folders, folder.Path())
	}
	return folders
}

// MeasureFolder describes a folder without writing to it.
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

// CheckFolder makes a folder if it is missing, tries a write, and measures it.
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

// withRoom runs work that writes into a folder, and ends it with ErrNoRoom when the disk's
// reserve is reached. What cannot fit, because uploads do not compress, is not begun.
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
