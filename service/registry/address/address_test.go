package address

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	rule "gongdi/model/rule/roster"
)

// compare also checks that the clues would let a database find the home. Every home is on the third floor.
func compare(t rapid.TB, typed, stored string) MatchLevel {
	t.Helper()
	parts := strings.Split(stored, "|")
	floor := 3
	h := Home{parts[0], parts[1], parts[2], strings.Join(parts, ""), &floor}
	q := Parse(typed)
	m := q.MatcherFor("县二中教师宿舍", "2号院")
	fit := m.Compare(h)
	holds := func(c Clue) bool { return c.holdsFor(h.Label) }
	for above := range fit {
		if !slices.ContainsFunc(m.Clues(above), holds) {
			t.Errorf("%s: the clues %q miss %s", typed, m.Clues(above), stored)
		}
	}
	ends := func(number string) bool { return strings.HasSuffix(rule.SortKey(h.Label), rule.SortKey(number)) }
	if last := q.LastNumbers(); fit > Around && last != nil && !slices.ContainsFunc(last, ends) {
		t.Errorf("%s: the last number misses %s", typed, stored)
	}
	return fit
}

func TestATypedDoorFitsByWholeNumbers(t *testing.T) {
	for stored, fits := range map[string]map[MatchLevel]string{
		"2栋|1单元|301": {
			Exact: "2-1-301;2号楼1单元301室;二栋一单元301;二幢一单元三〇一;２－１－３０１;2 1 301;2/1/301;2.1.301;2#1-301;02-01-0301;" +
				"2楼1单元301;2栋1门301;2栋1单元3楼301;2-1-3-301;2——1——301;2。1。301;2栋，1单元，301。;二中 2-1-301;县二中教师宿舍2栋1单元301",
			Respelt: "2-1-3-1;2栋1单元3楼1号;2栋1单元3层01号;2栋1单元3F01;二栋一单元三楼一号",
			Partial: "1单元3-1;3楼1号;301;301室;2-301;1单元301;2栋301;3楼301;二中宿舍2-1-301",
			Around:  "2号楼;二栋一单元;2-1;2栋3楼;二中小区",
			Literal: "2-1-30;单元",
			None: "21301;1-2-301;2-3-301;1-3-301;2-1-1;3-1;2-3-1;2栋3-1;2-1-01;2-1-13-1;" +
				"2栋1单元4楼301;2-1--301;一中2-1-301;宿舍2号楼;--;无;%",
		},
		"12栋|1单元|301": {Exact: "十二栋一单元301", Literal: "2-1-301;2栋", None: "二栋一单元301;1-2-1-301"},
		"1栋|2单元|102":  {None: "1-1-102;2-1-102"},
		"1栋||301":     {Exact: "1-301;1号楼301;1-0-301", None: "1楼301;2-1-301;1-3-301;二中宿舍2-1-301"},
		"6栋||301":     {Respelt: "6栋3-1;6栋3楼1号", None: "6-3-1"},
		"1栋|1单元|402":  {Exact: "1-1-3楼402", None: "1-1-3楼2;1-1-4楼2"},
		"1栋||2门301":   {Exact: "1-2-301;1号楼2门301;1栋2单元301", Respelt: "1-2-3-1", None: "1-1-301"},
		"1栋||西单元301":  {Exact: "1号楼西单元301室", Partial: "1-301", None: "1栋东单元301"},
		"A栋||101":     {Exact: "a-101;A座101;a101", None: "B-101"},
		"1栋|1单元|3楼西户": {Exact: "1-1-3楼西户;一栋一单元三层西", Respelt: "1-1-3-西户",
			Partial: "3楼西户", Around: "西户;1-1-3楼", None: "2楼西户;3楼东户"},
		"1栋|1单元|西户":    {Exact: "1-1-西户;1-1-3楼西户", None: "1-1-2楼西户"},
		"1栋|1单元|3-1":   {Exact: "1-1-3-1", Respelt: "1栋1单元3楼1号;1-1-301;1栋1单元三零一", Around: "1-1-1", None: "1-1-1301"},
		"1栋|1单元|-101":  {Exact: "1-1--101;1号楼1单元-101", None: "1-1-101"},
		"2期1栋|1单元|101": {Exact: "二期1-1-101;二期 1号楼1单元101", Partial: "1-1-101", None: "一期1-1-101"},
		"综合楼|东单元|201":  {Exact: "综合楼 东单元 201室", Around: "综合楼"},
		"1-01栋|1门|A01": {Exact: "1-01栋1门A01;1-1栋1单元A1"},
		"||商铺3":        {Exact: "商铺三;商铺03号", Literal: "商铺"},
	} {
		for want, texts := range fits {
			for typed := range strings.SplitSeq(texts, ";") {
				if got := compare(t, typed, stored); got != want {
					t.Errorf("%s fits %s with %d, want %d", typed, stored, got, want)
				}
			}
		}
	}
}

func TestAWholeDoorNamesOnlyTheHomeThatTheImportReads(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		number := rapid.SampledFrom([]int{1, 2, 11, 12})
		door := func() []any {
			return []any{number.Draw(t, "building"), number.Draw(t, "unit"), number.Draw(t, "floor")*100 + 1}
		}
		forms := []string{"%d-%d-%d", "%d/%d/%d", "%d号楼%d单元%d室", "%02d幢%d-%04d", "%d#%d单元%d号"}
		typed := fmt.Sprintf(rapid.SampledFrom(forms).Draw(t, "form"), door()...)
		place := rule.ParseHome("", "", typed)
		imported := place.Building + "|" + place.Unit + "|" + place.Room
		if compare(t, typed, imported) != Exact {
			t.Errorf("%s does not name %s", typed, imported)
		}
		if other := fmt.Sprintf("%d栋|%d单元|%d", door()...); other != imported && compare(t, typed, other) > Literal {
			t.Errorf("%s names %s", typed, other)
		}
	})
}

func TestAnEstateIsFoundByTheTellingPartOfItsName(t *testing.T) {
	for stored, fits := range map[string]map[NameFit]string{
		"县二中教师宿舍": {PartOfName: "二中;宿舍", SimilarName: "二中宿舍;2中家属楼;教师 二中", OtherName: "一中宿舍;市二中;小区;。;2-"},
		"粮食局宿舍（东院）": {
			SameName:    "粮食局宿舍(东院)",
			SimilarName: "粮食局小区;粮食局家属院;粮食局宿舍。;粮食局东院;“粮食局”职工宿舍;县粮食局大院",
			OtherName:   "供电局宿舍;粮食局宿舍西院;宿舍小区;粮%局",
		},
	} {
		for want, texts := range fits {
			for typed := range strings.SplitSeq(texts, ";") {
				if got := ParseName(typed).Compare(ParseName(stored)); got != want {
					t.Errorf("%s fits %s with %d, want %d", typed, stored, got, want)
				}
			}
		}
	}
}

func TestASentenceMentionsDoorsButNotCountsOrDates(t *testing.T) {
	for sentence, want := range map[string]string{
		"二号楼一单元门口": "2栋1单元", "1号楼西单元301漏水": "1栋西单元301", "1号楼2门301": "1栋2单元301", "1栋东门口": "1栋",
		"a座后面": "A栋", "０３ 幢": "3栋", "我住2-1-301，漏水": "2栋1单元301",
		"我们这一栋旁边一座桥": "", "2026-1-301": "", "19900000001#": "",
	} {
		got := ""
		for _, h := range FindMentions(sentence) {
			got += h.Building + h.Unit + h.Room
		}
		if got != want {
			t.Errorf("%s mentions %q, want %q", sentence, got, want)
		}
	}
}
