package cmd

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"gongdi/api/apitest"
)

func TestTheCommandPreviewsEveryHome(t *testing.T) {
	folder, command := installMigrated(t)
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

func TestTheImportCountsOwnersWithoutADocumentNumber(t *testing.T) {
	folder, command := installMigrated(t)
	const known, another = "11010519491231002X", "440524188001010014"
	const first = "1,101,80,赵甲," + known + ",\n1,102,80,钱乙、孙丙,,\n1,103,80,李丁,,\n1,104,80,某某置业有限公司,,建设单位未售"
	for _, c := range []struct{ name, rows, want string }{
		{"each co-owner counts, the developer does not", first, "3"},
		{"unchanged homes count", first, "3"},
		{"a number is added, and homes outside the list still count", "1,103,80,李丁," + another + ",", "2"},
		{"a stored number is not lost by an empty cell", "1,101,80,赵甲,,", "2"},
	} {
		list := filepath.Join(folder, "list.csv")
		apitest.Check(t, os.WriteFile(list, []byte("楼栋,房号,登记面积,产权人,身份证号,产权性质\n"+c.rows), 0o600))
		exit, said := command("", "roster", "import", list, "--estate", "临江里")
		if exit != 0 || !strings.Contains(said, "无证件号码的产权人 "+c.want+" 位") {
			t.Errorf("%s: %s", c.name, said)
		}
	}
}
