package journey

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
)

// mountSmallDisk returns a folder on a file system of its own, which a test may fill.
func mountSmallDisk(t *testing.T) string {
	folder := t.TempDir()
	if err := syscall.Mount("tmpfs", folder, "tmpfs", 0, "size=32m"); err != nil {
		t.Skipf("a small disk cannot be mounted: %v", err)
	}
	t.Cleanup(func() { apitest.Check(t, syscall.Unmount(folder, syscall.MNT_DETACH)) })
	return folder
}

func TestARestartOnAFullDiskServesReads(t *testing.T) {
	t.Parallel()
	dbtest.SkipUnlessLong(t)
	disk := mountSmallDisk(t)
	h := apitest.OpenAtPresent(t, dbtest.SQLite(t))
	clerk := h.Staff(model.RoleStreet, apitest.Street)
	list := []byte("小区,楼栋,房号,面积,产权人\n满盘里,1栋,101,80,测试甲\n")
	estate := h.Upload(clerk, importsPath, "list.csv", list).Want(201).Text("estates", 0, "id")
	database, filler := filepath.Join(disk, "gongdi.db"), filepath.Join(disk, "filler")
	apitest.Check(t, h.DB.CopyTo(t.Context(), database))
	serve := func() *program {
		listen := findFreeAddress(t)
		h.URL = "http://" + listen
		server := startProgram(t, t.TempDir(), []string{"GONGDI_LISTEN=" + listen, "GONGDI_DATABASE=sqlite:" + database,
			"GONGDI_DATA_KEY_FILE=" + h.KeyFile, "GONGDI_ACCESS_LOG=" + filepath.Join(disk, "access"),
			"GONGDI_BACKUP_AUTOSTART=false"}, programPath(t), "serve")
		server.awaitStatus(h.URL+"/api/v1/public/privacy", 200)
		return server
	}
	rename := func() apitest.Answer {
		return h.Do("PATCH", clerk, staffAPI+"estates/"+estate, object{"name": "空盘里", "reason": "更名"})
	}
	serve().terminate()

	// The second start finds what a server leaves that was stopped on a full disk.
	var server *program
	for start := range 2 {
		if start > 0 {
			server.terminate()
		}
		if err := os.WriteFile(filler, []byte(strings.Repeat("0", 32<<20)), 0o600); !errors.Is(err, syscall.ENOSPC) {
			t.Fatalf("the disk is not full: %v", err)
		}
		server = serve()
		h.Get(clerk, staffAPI+"estates").Want(200).Has("满盘里")
		h.Get(clerk, staffAPI+"todo").Want(200)
		rename().Code(503, "storage_full")
		h.Get("", "/readyz").Code(503, "storage_full")
	}

	apitest.Check(t, os.Remove(filler))
	rename().Want(200)
	server.terminate()
	defer serve().terminate()
	h.Get(clerk, staffAPI+"estates").Want(200).Has("空盘里")
}
