package cmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"gongdi/api/apitest"
)

func TestTheCommandPreviewsEveryHome(t *testing.T) {
	folder, command := install(t, "development")
	send := func(rows string, options ...string) string {
		list := filepath.Join(folder, "list.csv")
		apitest.Check(t, os.WriteFile(list, []byte("楼栋,房号,登记面积,产权人\n"+rows), 0o600))
		exit, said := command("", append([]string{"roster", "import", list, "--estate", "临江里"}, options...)...)
		if exit != 0 {
			t.Fatal(said)
		}
		return said
	}
	send("1,101,80,赵甲\n1,5011,81,钱乙")
	said := send("1,101,80,孙丙\n1,501,81,钱乙", "--dry-run")
	for _, want := range []string{"新增 1栋501；", "变更 1栋101；产权人 赵* → 孙*；原产权人的绑定", "名册中没有 1栋5011", "probably_duplicate"} {
		if !strings.Contains(said, want) {
			t.Errorf("no %q in %s", want, said)
		}
	}
	if said := send("1,101,80,孙丙"); !strings.Contains(said, "变更 1 套") {
		t.Errorf("a sale by the command: %s", said)
	}
}
