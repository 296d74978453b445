package workbook

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"gongdi/internal/fault"
)

// Workbooks that are protected without a password are opened; the three kinds
// of encryption are those of .xls since 1997, of .xls since 2003 and of .xlsx.
func TestAPasswordIsAskedForOnlyWhereThereIsOne(t *testing.T) {
	sheet := `<worksheet><sheetData><row r="1"><c r="A1"><v>1</v></c></row></sheetData></worksheet>`
	encrypt := func(password string) []byte {
		plain := append(xlsxOf(t, sheet), make([]byte, 6_000)...) // the library packs no small file rightly
		sealed, err := excelize.Encrypt(plain, &excelize.Options{Password: password})
		must(t, err)
		return sealed
	}
	if got, want := read(t, encrypt(constantPassword)), lines("[甲&乙]", "1: #1"); got != want {
		t.Errorf("got\n%s", got)
	}
	locked := map[string][]byte{"xlsx": encrypt("another")}
	for _, name := range []string{"protected-1997.xls", "protected-2003.xls"} {
		file, err := os.ReadFile(filepath.Join("testdata", name))
		must(t, err)
		got := read(t, file)
		if want := `2: 验收小区 1栋 1单元 @45292<m\月d\日> 80.5 赵试甲 522424195001010008 19900000000`; !strings.Contains(got, want) {
			t.Errorf("%s: got\n%s", name, got)
		}
		file[2068+4+int(file[2070])-1]++ // the last byte of the digest by which a password is known
		locked[name] = file
	}
	for name, file := range locked {
		_, err := readFile(t, file)
		if refused := new(fault.Error); !errors.Is(err, ErrUnreadable) || !errors.As(err, &refused) ||
			refused.Detail != errPassword.Detail {
			t.Errorf("%s: %v", name, err)
		}
	}
}
