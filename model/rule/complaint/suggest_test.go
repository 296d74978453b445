package complaint_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"gongdi/model/quantity"
	. "gongdi/model/rule/complaint"
)

func TestPlainSentencesFindTheirCategory(t *testing.T) {
	text, err := os.ReadFile("testdata/sentences.txt")
	if err != nil {
		t.Fatal(err)
	}
	tried := map[string]int{}
	for line := range strings.Lines(string(text)) {
		right, words, found := strings.Cut(strings.TrimSpace(line), " | ")
		if !found {
			continue
		}
		words, danger, _ := strings.Cut(words, " !")
		first := Match{Category: "other"}
		if got := Suggest(words, writtenOn); len(got) > 0 {
			first = got[0]
		}
		categories := strings.Fields(right)
		tried[categories[0]]++
		if !slices.Contains(categories, first.Category) || first.Danger != danger {
			t.Errorf("%s: %s %q (%s), want %s %q", words, first.Category, first.Danger, first.Reason, right, danger)
		}
	}
	if len(tried) != 49 {
		t.Errorf("sentences for %d categories", len(tried))
	}
}

func TestAWordEndsWhereALongerOneStands(t *testing.T) {
	for words, reason := range map[string]string{"一楼下水道": "下水道", "打不着火": "打不着火", "楼下": "楼下"} {
		if got := Suggest(words, writtenOn); len(got) == 0 || got[0].Reason != reason || got[0].Danger != "" {
			t.Errorf("%s: %+v", words, got)
		}
	}
}

func TestACharacterWithinAnotherWordSaysNothingOfItsOwn(t *testing.T) {
	for words, wrong := range map[string]string{"我心脏不好": "environment", "低保户装电梯": "power", "电信的人来过": "power",
		"水管": "outage"} {
		for _, m := range Suggest(words, writtenOn) {
			if m.Category == wrong {
				t.Errorf("%s: %+v", words, m)
			}
		}
	}
}

func TestADangerComesFirstHoweverMuchElseIsSaid(t *testing.T) {
	long := strings.Repeat("物业收了物业费不管事，保安睡觉，停车位也没有。", 60)
	for _, words := range []string{long + "厨房漏气了。", "厨房漏气了！" + long} {
		if got := Suggest(words, writtenOn); got[0].Category != "gas" || got[0].Danger != "gas" {
			t.Errorf("%+v", got[0])
		}
	}
}

func TestAFireIsLongPastFromTheSecondYearAfterIt(t *testing.T) {
	for written, want := range map[quantity.Date]string{
		"2026-12-31": "fire", "2027-01-01": "fire", "2027-12-31": "fire", "2028-01-01": "", "2035-06-01": "",
	} {
		if got := Suggest("2026年顶楼有一户起火，消防通道被违建占着，请拆除。", written); got[0].Danger != want {
			t.Errorf("on %s the danger is %q, want %q", written, got[0].Danger, want)
		}
	}
}

func TestADeniedDangerDoesNotChooseTheCategory(t *testing.T) {
	got := SuggestCategories("物业乱收费，公共收益从不公示，保安也不管事，要求更换物业。去年还有业主被困电梯。", writtenOn)
	if got[0].Category != "property_service" || slices.ContainsFunc(got, func(m Match) bool { return m.Danger != "" }) {
		t.Errorf("%+v", got)
	}
}

func TestEveryKindOfDangerIsFound(t *testing.T) {
	for text, want := range map[string]string{
		"路灯不亮":                "",
		"漏到电线上冒火花了":           "electric",
		"电梯里有老人被困住了":          "lift",
		"围墙要倒了，大树也要倒了":        "falling",
		"电梯困人了，楼道里有煤气味，车棚着火了": "gas fire lift",
	} {
		if got := strings.Join(FindDangers(text, writtenOn), " "); got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

func FuzzSuggest(f *testing.F) {
	f.Add("一楼下水道堵了，　KTV\x00\xff")
	f.Fuzz(func(t *testing.T, words string) {
		for _, m := range Suggest(words, writtenOn) {
			if m.Category == "" || m.Reason == "" {
				t.Errorf("%q: %+v", words, m)
			}
		}
	})
}
