package roster

import (
	"strings"
	"testing"
)

func TestAFloorAndAYearSurviveASpreadsheetsNumberFormat(t *testing.T) {
	const list = "小区,楼栋,楼层,房号,面积,产权人,建成年份\n甲试花园,1.0,3.0,西户,80,赵甲,\"1,996\"\n"
	var got Row
	_, err := Read(t.Context(), strings.NewReader(list), int64(len(list)), Options{Today: "2026-12-17"},
		func(row Row) error {
			got = row
			return nil
		})
	must(t, err)
	if got.Label() != "1栋3楼西户" || got.FloorLabel != "3" || got.BuiltYear == nil || *got.BuiltYear != 1996 {
		t.Errorf("%+v", got)
	}
}
