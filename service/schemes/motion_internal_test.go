package schemes

import (
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/model/quantity"
)

func TestAVoteNamesOnlyTheDatesThatItsSchemeHas(t *testing.T) {
	for _, c := range []struct {
		name          string
		starts, ends  quantity.Date
		summary, text string
	}{
		{"no dates", "", "", "", ""},
		{"only a start", "2027-03-01", "", "\n2027年3月起施工。", "计划工期：2027年3月1日起"},
		{"one year", "2027-03-01", "2027-09-30", "\n2027年3月到9月施工。", "计划工期：2027年3月1日至2027年9月30日"},
		{"two years", "2027-03-01", "2028-01-31", "\n2027年3月到2028年1月施工。", "计划工期：2027年3月1日至2028年1月31日"},
	} {
		v := Version{As: model.SchemeVersion{StartsOn: c.starts, EndsOn: c.ends}}
		if _, got, _ := strings.Cut(v.summarize(), "资金来源尚未确定。"); got != c.summary {
			t.Errorf("%s: the summary says %q, want %q", c.name, got, c.summary)
		}
		if got := v.describeArrangements(); got != c.text {
			t.Errorf("%s: the text says %q, want %q", c.name, got, c.text)
		}
	}
}

func TestASumInWanIsNeverRounded(t *testing.T) {
	for amount, want := range map[quantity.Fen]string{
		38_400_000: "38.4万元", 100_000_000: "100万元", 1_005_000: "10,050元", 1_010_000: "1.01万元", 990_000: "9,900元",
		38_400_001: "384,000.01元",
	} {
		if got := sayInWan(amount); got != want {
			t.Errorf("%d fen: %s, want %s", amount, got, want)
		}
	}
}

func TestTheMonthsOfTheWorksAreSaidFromToday(t *testing.T) {
	v := Version{As: model.SchemeVersion{StartsOn: "2027-11-01", EndsOn: "2028-02-28"}}
	for today, want := range map[quantity.Date]string{
		"2027-01-01": "今年11月到明年2月", "2026-12-31": "明年11月到2028年2月", "2028-01-01": "2027年11月到今年2月",
	} {
		if got := v.sayMonths(today); got != want {
			t.Errorf("on %s: %s, want %s", today, got, want)
		}
	}
}
