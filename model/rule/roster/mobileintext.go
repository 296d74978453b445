package roster

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

const (
	mobileLength = 11
	longestGap   = 4 // characters between two digits of one number, as in "199 - 0000"
)

// spokenDigits holds the Chinese spellings of each digit.
var spokenDigits = [...]string{"零〇", "一幺壹", "二贰", "三叁", "四肆", "五伍", "六陆", "七柒", "八捌", "九玖"}

// readDigit returns the ASCII digit that a character stands for, as do ９, ⑨ and 九.
func readDigit(r rune) (digit byte, isDigit bool) {
	if unicode.IsNumber(r) {
		if plain := norm.NFKC.String(string(r)); len(plain) == 1 && allDigits(plain) {
			return plain[0], true
		}
	}
	for value, spellings := range spokenDigits {
		if strings.ContainsRune(spellings, r) {
			return "0123456789"[value], true
		}
	}
	return 0, false
}

// visitMobiles calls visit for any eleven digits in a text that form a mobile number, with the position of each digit.
// The digits may be grouped by spaces or signs, and other digits may adjoin them.
func visitMobiles(text []rune, visit func(number string, positions []int)) {
	var digits []byte
	var positions []int
	gap := 0
	for i, r := range text {
		digit, isDigit := readDigit(r)
		if !isDigit {
			if !unicode.In(r, unicode.Cf, unicode.Mn, unicode.Me) { // These take no room.
				gap++
			}
			if gap > longestGap || unicode.IsLetter(r) || r == '*' {
				digits = digits[:0]
				positions = positions[:0]
			}
			continue
		}
		gap = 0
		digits = append(digits, digit)
		positions = append(positions, i)
		if start := len(digits) - mobileLength; start >= 0 && IsMobile(string(digits[start:])) {
			visit(string(digits[start:]), positions[start:])
		}
	}
}

// FindMobilesIn returns whatever could be a mobile number in some texts, in any spelling, as sorted distinct strings of
// eleven digits. It also returns digits that only happen to stand together, so compare the result with known numbers.
func FindMobilesIn(texts ...string) (numbers []string) {
	for _, text := range texts {
		visitMobiles([]rune(text), func(number string, _ []int) { numbers = append(numbers, number) })
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// MaskMobilesIn masks the middle four digits of the given mobile numbers wherever FindMobilesIn finds them in a text.
func MaskMobilesIn(text string, isHidden map[string]bool) string {
	if len(isHidden) == 0 {
		return text
	}
	masked := []rune(text)
	visitMobiles([]rune(text), func(number string, positions []int) {
		if !isHidden[number] {
			return
		}
		for _, i := range positions[3:7] {
			masked[i] = '*'
		}
	})
	return string(masked)
}
