package complaint_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	. "gongdi/model/rule/complaint"
)

// writtenOn is the day of the letters in these tests.
const writtenOn = "2026-12-01"

// labelled is a line of testdata/letters: a text, its right categories (* for any) and its danger. All are model-labelled.
type labelled struct{ text, categories, danger string }

func readLetters(t testing.TB, name string) (out []labelled) {
	t.Helper()
	file, err := os.ReadFile("testdata/letters/" + name + ".tsv")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(file)) {
		fields := strings.Split(strings.TrimSpace(line)+"\t", "\t")
		out = append(out, labelled{fields[0], fields[1], fields[2]})
	}
	return out
}

func (l labelled) judge() (first Match, right bool) {
	first = append(Suggest(l.text, writtenOn), Match{Category: "other"})[0]
	return first, l.categories == "*" || slices.Contains(strings.Fields(l.categories), first.Category)
}

// It names no letter, so that nobody tunes on those held out. The limits are the figures of docs/use/complaint-classification.md:
// they guard against getting worse, and the false alarms of the letters held out miss the aim.
func TestLettersAreReadByCauseAndRequest(t *testing.T) {
	for name, limit := range map[string]struct{ right, missed, falseAlarms int }{
		"tuning": {115, 0, 0}, "held-out": {52, 0, 0}, "long-tuning": {76, 0, 1}, "long-held-out": {35, 0, 9},
		"hard": {71, 1, 15}, "examples": {620, 1, 65}, "examples-held-out": {90, 1, 23}, "injuries-hard": {7, 1, 6},
	} {
		letters, count := readLetters(t, name), map[string]int{}
		for _, l := range letters {
			first, right := l.judge()
			calm := l.danger == ""
			for what, holds := range map[string]bool{"right": right, "calm": calm,
				"false alarms": calm && first.Danger != "", "missed": !calm && first.Danger == ""} {
				if holds {
					count[what]++
				}
			}
		}
		t.Logf("%s: %d letters, %v", name, len(letters), count)
		if count["right"] < limit.right || count["missed"] > limit.missed || count["false alarms"] > limit.falseAlarms {
			t.Errorf("%s: worse than %+v", name, limit)
		}
	}
}

func TestADangerIsAThingAndItsState(t *testing.T) {
	for _, l := range slices.Concat(readLetters(t, "variations"), readLetters(t, "signs")) {
		if first, right := l.judge(); !right || first.Danger != l.danger {
			t.Errorf("%+v: got %+v", l, first)
		}
	}
}

func TestAPersonWhoIsHurtIsADanger(t *testing.T) {
	for _, l := range readLetters(t, "injuries") {
		first, right := l.judge()
		kinds := FindDangers(l.text, writtenOn)
		if !right || first.Danger != l.danger && !slices.Contains(kinds, l.danger) {
			t.Errorf("%+v: got %+v of %v", l, first, kinds)
		}
	}
}

// Every labelled danger is still raised beside one that is past, feared, foreign or figurative, in either order.
func TestAPresentDangerIsRaisedBesideADismissedOne(t *testing.T) {
	letters := slices.Concat(readLetters(t, "variations"), readLetters(t, "tuning"), readLetters(t, "long-tuning"))
	for _, aside := range []string{"2014年顶楼起火", "看到外地燃气爆炸的新闻", "万一着火怎么办", "我担心电梯坠落",
		"灰尘像浓烟一样", "车玻璃被砸", "五年前围墙倒塌过"} {
		if first, _ := (labelled{text: aside}).judge(); first.Danger != "" {
			t.Errorf("%s: got %+v", aside, first)
		}
		for _, l := range letters {
			if l.danger == "" {
				continue
			}
			for _, text := range []string{aside + "。" + l.text, aside + "，现在" + l.text, l.text + "，" + aside} {
				if first, _ := (labelled{text: text}).judge(); first.Danger == "" {
					t.Errorf("missed: %s", text)
				}
			}
		}
	}
}

// The classifier reads such a letter as calm, and must not overrule the words.
func TestADangerIsRaisedAsASideRemarkInACalmLetter(t *testing.T) {
	const before = "我们小区的物业费去年涨了两回，公共收益从来不公示，停车收费也没有依据"
	const after = "请问业主能不能申请审计，多收的钱可不可以退，需要到哪个窗口办理？"
	for _, l := range slices.Concat(readLetters(t, "variations"), readLetters(t, "tuning"), readLetters(t, "signs")) {
		for _, stop := range []string{"，", "。"} {
			text := before + stop + strings.TrimSuffix(l.text, "。") + stop + after
			if first, _ := (labelled{text: text}).judge(); l.danger != "" && first.Danger == "" {
				t.Errorf("missed: %s", text)
			}
		}
	}
}

func TestCloseCategoriesAreMarked(t *testing.T) {
	for words, isClose := range map[string]bool{"门牌和健身器材": true, "公积金能不能用来修门": false, "门牌掉了，煤气漏了": false} {
		if got := Suggest(words, writtenOn); got[0].Close || got[1].Close != isClose {
			t.Errorf("%s: %+v", words, got)
		}
	}
}

// BenchmarkSuggest judges 2,000 characters; one ordinary letter is the baseline.
func BenchmarkSuggest(b *testing.B) {
	letters := readLetters(b, "tuning")
	var all strings.Builder
	for _, l := range letters {
		all.WriteString(l.text)
	}
	long := func(text string) string { return string([]rune(text)[:2000]) }
	for _, c := range [][2]string{
		{"baseline", letters[0].text},
		{"2000", long(all.String())},
		{"2000-unpunctuated", long(strings.NewReplacer("，", "", "。", "", "？", "").Replace(all.String()))},
		{"2000-dismissed", long(strings.Repeat("2014年顶楼起火，浓烟很大。担心地基下沉。", 100))},
		{"2000-old-injuries", long(strings.Repeat("2014年老人摔倒了，流了好多血。担心小孩掉进沟里。", 100))},
		{"2000-repeated", long(strings.Repeat("燃气管没有断墙没塌", 300))},
	} {
		b.Run(c[0], func(b *testing.B) {
			Suggest(c[1], writtenOn)
			for b.Loop() {
				Suggest(c[1], writtenOn)
			}
		})
	}
}
