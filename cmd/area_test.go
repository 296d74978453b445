package cmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
)

func TestStreetsAreAddedAndRenamedByCommand(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	folder, command := installMigrated(t)
	list := filepath.Join(folder, "list.csv")
	apitest.Check(t, os.WriteFile(list, []byte("社区,小区,楼栋,房号,面积,产权人\n永丰社区,临江里,1栋,101,80,测试甲\n"), 0o600))
	for _, step := range []struct {
		line string
		exit int
	}{
		{"area add 520523002 岩孔街道", 0}, {"area add 520523002 别的街道", 1}, {"area add 330106001 北山街道", 1},
		{"area rename 520523002 岩孔镇", 0}, {"area rename 520523009 没有镇", 1},
		{"roster import --area 520523009 " + list, 1}, {"roster import --area 520523002 " + list, 0},
	} {
		if exit, said := command("", strings.Fields(step.line)...); exit != step.exit {
			t.Fatalf("%s: %d %s", step.line, exit, said)
		}
	}
	const want = "520523 金沙县\n  520523001 鼓场街道\n  520523002 岩孔镇\n    520523002001 永丰社区\n"
	if _, said := command("", "area", "list"); said != want {
		t.Errorf("got %s", said)
	}
	for setting, want := range map[string]string{
		"":               "",
		"520523002 岩孔镇":  "",
		"520523003 西洛街道": "服务器配置的街道是“520523003 西洛街道”，系统中保存的是“520523001 鼓场街道”，以保存的为准",
	} {
		t.Setenv("GONGDI_AREA", setting)
		differences, err := openTestApp(t, time.Now).County.ListDifferences(t.Context())
		if got := strings.Join(differences, ""); err != nil || got != want {
			t.Errorf("GONGDI_AREA=%s: %s, %v", setting, got, err)
		}
	}
}

// checkStreetIsAdded has the administrator of a released database add a street, with an account.
func checkStreetIsAdded(t *testing.T, h *apitest.App) {
	t.Helper()
	admin := h.Post("", ofStaff+"session", map[string]any{"username": "demo-admin", "password": "Gong-Di-2026"}).
		Text("token")
	if policy := h.Get(admin, ofStaff+"county").Text("policy_number"); policy != "金府办〔2021〕140号" {
		t.Errorf("the policy is %s", policy)
	}
	h.Post(admin, ofStaff+"county/administrator", nil).Want(204)
	h.Post(admin, ofStaff+"areas", map[string]any{"code": "520523100", "name": "岩孔镇"}).Want(201)
	h.Post(admin, ofStaff+"accounts", map[string]any{"username": "yankong", "password": apitest.Password,
		"role": "street", "area": "520523100"}).Want(201)
}
