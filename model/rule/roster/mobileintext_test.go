package roster

import (
	"cmp"
	"slices"
	"testing"
	"unicode/utf8"
)

const listedMobile = "19900120771"

func TestAListedMobileIsMaskedInAnySpelling(t *testing.T) {
	for text, want := range map[string]string{
		"|301|19900120771|":       "|301|199****0771|",
		"电话199 0012 0771。":        "电话199 **** 0771。",
		"+86 (199) - 0012.0771":   "+86 (199) - ****.0771",
		"008619900120771":         "0086199****0771",
		"１９９００１２０７７１":             "１９９****０７７１",
		"幺九九零零一二〇七七一":             "幺九九****〇七七一",
		"1990\u200b012\n0771":     "199*\u200b***\n0771",
		"1 9 9 0 0 1 2 0 7 7 1":   "1 9 9 * * * * 0 7 7 1",
		"30119900120771":          "301199****0771",
		"19900120772/19900120771": "19900120772/199****0771",
		"1990012077219900120771":  "19900120772199****0771",
		"施工方19900120772":          "",
		"199元，0012号，0771":         "",
		"0857-7200000，1200000元":   "",
	} {
		if got := MaskMobilesIn(text, map[string]bool{listedMobile: true}); got != cmp.Or(want, text) {
			t.Errorf("%q becomes %q", text, got)
		}
		if slices.Contains(FindMobilesIn(text), listedMobile) != (want != "") {
			t.Errorf("%q has %v", text, FindMobilesIn(text))
		}
	}
}

func FuzzAMaskedTextHasNoListedMobile(f *testing.F) {
	f.Add("电话", " 1990 012-0771")
	f.Add("1990012077", "9900120771")
	f.Fuzz(func(t *testing.T, before, after string) {
		text := before + listedMobile + after
		masked := MaskMobilesIn(text, map[string]bool{listedMobile: true})
		isSameLength := utf8.RuneCountInString(masked) == utf8.RuneCountInString(text)
		if !isSameLength || slices.Contains(FindMobilesIn(masked), listedMobile) {
			t.Errorf("%q becomes %q", text, masked)
		}
	})
}
