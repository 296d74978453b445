package roster

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	rule "gongdi/model/rule/roster"
)

// Lists as offices and their programs write them, with what must come of each.
func TestListsOfOffices(t *testing.T) {
	three := func(estate, area string) string {
		return lines(estate+" 1栋1单元101 "+area+" 赵试甲", estate+" 1栋1单元102 "+area+" 钱试甲", estate+" 1栋1单元103 "+area+" 孙试甲")
	}
	for _, c := range []struct {
		file     string
		homes    string
		errors   string
		warnings string // estate_reckoned left out
		refused  error
	}{
		{file: "same-sheet-name-a", refused: ErrEstateUnknown, errors: "1 estate_unknown",
			homes: lines("1栋1单元101 80.00 赵试甲", " 1栋1单元102 80.00 钱试甲", " 1栋1单元201 80.00 孙试甲")},
		{file: "same-sheet-name-b", refused: ErrEstateUnknown, errors: "1 estate_unknown",
			homes: lines("1栋1单元101 85.00 褚试丙", " 1栋1单元102 85.00 卫试丙", " 1栋1单元201 85.00 蒋试丙")},
		{file: "estates-as-sections", homes: lines(three("东试小区", "80.50"),
			"西试小区 1栋1单元201 80.50 陈试甲", "西试小区 1栋1单元202 80.50 褚试甲", "西试小区 1栋1单元203 80.50 卫试甲")},
		{file: "owner-and-occupant", warnings: "H2 column_unknown\nI2 column_unknown\nJ2 column_unknown",
			homes: lines("验收小区 1栋1单元101 80.50 赵试甲", "验收小区 1栋1单元102 80.50 孙试甲", "验收小区 1栋1单元103 80.50 周试甲")},
		{file: "side-by-side", homes: lines(
			"验收小区 101 80.00 赵试甲", "验收小区 102 80.00 钱试甲", "验收小区 103 80.00 孙试甲", "验收小区 104 80.00 李试甲",
			"验收小区 201 90.00 褚试甲", "验收小区 202 90.00 卫试甲", "验收小区 203 90.00 蒋试甲", "验收小区 204 90.00 沈试甲")},
		{file: "room-as-date", homes: lines(
			"验收小区 1栋1单元1-1 80.50 赵试甲", "验收小区 1栋1单元1-2 80.50 钱试甲", "验收小区 1栋1单元2-1 80.50 孙试甲",
			"验收小区 1栋1单元2-2 80.50 李试甲", "验收小区 1栋1单元3-1 80.50 周试甲", "验收小区 1栋1单元3-2 80.50 吴试甲")},
		{file: "floor-as-date", homes: lines("验收小区 1栋1单元501 80.50 赵试甲", "验收小区 1栋1单元502 80.50 钱试甲")},
		{file: "area-of-two-rooms-merged", errors: "E3 area_missing",
			homes: lines("验收小区 1栋1单元101 160.00 赵试甲", "验收小区 1栋1单元102 钱试甲", "验收小区 1栋1单元103 80.50 孙试甲")},
		{file: "area-inner-shared-total", homes: three("验收小区", "80.50"), warnings: "E1 column_unknown\nF1 area_kind_mixed"},
		{file: "owner-type-and-name", homes: three("验收小区", "80.50"), warnings: "E1 column_unknown"},
		{file: "leading-zeros-a", homes: three("验收小区", "80.50")},
		{file: "leading-zeros-b", homes: three("验收小区", "80.50")},
		{file: "id-cut-but-sound", errors: "G2 number_cut\nG3 number_cut\nG4 number_cut\nG5 number_cut", homes: lines(
			"验收小区 1栋1单元101 80.50 吴试甲", "验收小区 1栋1单元102 80.50 陈试甲", "验收小区 1栋1单元103 80.50 褚试丙", "验收小区 1栋1单元104 80.50 赵试丁")},
		{file: "id-as-excel-writes-it", errors: "G2 number_cut\nG3 number_cut\nG4 number_cut", homes: three("验收小区", "80.50")},
		{file: "line-per-co-owner", homes: lines("验收小区 1栋1单元101 92.36 赵试甲;钱试甲", "验收小区 1栋1单元102 92.36 孙试甲;李试甲")},
		{file: "names-with-notes", warnings: "F4 owners_unnamed",
			homes: lines("验收小区 1栋1单元101 80.50 陈试甲", "验收小区 1栋1单元102 80.50 周试甲", "验收小区 1栋1单元103 80.50 李试甲",
				"验收小区 1栋1单元104 80.50 卫试甲")},
		{file: "ditto-marks", homes: lines("验收小区 1栋1单元101 80.50 钱试甲", "验收小区 1栋1单元102 80.50 钱试甲",
			"验收小区 1栋1单元103 80.50 钱试甲", "验收小区 1栋1单元104 80.50 孙试甲", "验收小区 1栋1单元105 80.50 孙试甲")},
		{file: "same-owner-number-once", homes: lines("验收小区 1栋1单元101 80.50 赵试甲", "验收小区 1栋1单元102 80.50 赵试甲",
			"验收小区 1栋1单元103 80.50 孙试甲", "验收小区 1栋1单元104 80.50 李试甲")},
		{file: "other-documents", homes: three("验收小区", "80.50")},
		{file: "sheets-joined-by-number", homes: three("验收小区", "94.56")},
		{file: "headings-of-property-software", homes: three("验收小区", "80.50"),
			warnings: "A1 owner_uncertain\nC1 area_from_charges"},
		{file: "sheet-protected-by-wps", homes: lines(three("验收小区", "80.50"), "验收小区 1栋1单元104 80.50 李试甲")},
	} {
		t.Run(c.file, func(t *testing.T) {
			file, err := os.ReadFile(filepath.Join("testdata", "cases", c.file+".xlsx"))
			must(t, err)
			var rows []Row
			report, err := Read(t.Context(), bytes.NewReader(file), int64(len(file)), Options{Today: "2026-12-17"},
				func(r Row) error {
					rows = append(rows, r)
					return nil
				})
			if !errors.Is(err, c.refused) {
				t.Fatalf("refused with %v", err)
			}
			if got := homes(rows); got != c.homes {
				t.Errorf("homes\n%s\nwant\n%s", got, c.homes)
			}
			if got := short(report.Errors); got != c.errors {
				t.Errorf("errors\n%s\nwant\n%s", got, c.errors)
			}
			var warnings []Finding
			for _, f := range report.Warnings {
				if f.Code != EstateInferred {
					warnings = append(warnings, f)
				}
			}
			if got := short(warnings); got != c.warnings {
				t.Errorf("warnings\n%s\nwant\n%s", got, c.warnings)
			}
		})
	}
}

// What a list says of an owner beside the name reaches the office.
func TestOwnersOfOfficesLists(t *testing.T) {
	read := func(name string) []Row {
		file, err := os.ReadFile(filepath.Join("testdata", "cases", name))
		must(t, err)
		rows, _ := read(t, file)
		return rows
	}
	notes := read("names-with-notes.xlsx")
	if !strings.Contains(notes[0].Note, "陈试甲（户主）") || notes[3].Owners[0].Phone != "19900000023" {
		t.Errorf("what was taken off a name is kept: %+v", notes[0])
	}
	for i, kind := range []rule.DocumentKind{rule.Passport, rule.OfficerCard, rule.HKMacaoPermit} {
		if o := read("other-documents.xlsx")[i].Owners[0]; o.DocumentKind != kind || !o.DocumentSound {
			t.Errorf("%s is %+v", kind, o)
		}
	}
	if f := read("floor-as-date.xlsx")[0].Floor; f == nil || *f != 5 {
		t.Errorf("a home on floors 5-6 begins on %v", f)
	}
}
