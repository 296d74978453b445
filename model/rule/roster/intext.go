package roster

import (
	"regexp"
	"strings"
	"unicode"
)

var (
	otherLabel    = regexp.MustCompile(`(账号|帐号|账户|卡号|编号|编码|代码|单号|注册号)[\s\p{Zs}：:为是]*$`)
	documentLabel = regexp.MustCompile(`身份证|证件号|身份号`)
)

const beforeDatedCodes = "2009-12-31" // a number with a later date may be a project code

// HasNumberIn reports whether a paragraph or a cell has a resident ID number that MaskNumbersIn would mask. A number
// that stands alone also counts with a wrong check character, because its label is in another cell, and a spreadsheet
// rounds its last digits.
func HasNumberIn(text string) bool {
	digits := 0
	for _, r := range text {
		if unicode.IsDigit(r) {
			digits++
		}
	}
	if digits < oldNumberLength {
		return false
	}
	alone := CleanDocument(text)
	isAlone := len(alone) == numberLength && knownNumber.MatchString(alone) && !strings.ContainsAny(text, ":：")
	if isAlone && alone[6:10] <= beforeDatedCodes[:4] {
		return true
	}
	return MaskNumbersIn(text) != text
}

var longNumber = regexp.MustCompile(`\p{Nd}(?:[^\pL\p{Nd}]?\p{Nd}){10,}[Xx]?`)

// MaskLongNumbers replaces any run of eleven or more digits, whole, in a text that must not repeat a personal number.
func MaskLongNumbers(text string) string { return longNumber.ReplaceAllString(text, "…") }

// MaskNumbersIn masks what look like resident ID numbers in a public text, including those written in groups. It may
// leave a number that is probably something else, for example one after the label 账号 (account number). Only the first
// six digits, which give the county, stay visible. The end must be hidden, because anybody who knows an owner's name
// and the last six characters could register as that owner (绑定).
func MaskNumbersIn(text string) string {
	const labelLength = 12
	characters := []rune(text)
	outline := outlineRemark(characters)
	groups := digitGroup.FindAllStringIndex(outline, -1)
	speaksOfDocuments := documentLabel.MatchString(text)
	var out strings.Builder
	written := 0
	for i, group := range groups {
		start := group[0]
		number, end := readKnownNumber(outline, groups[i:])
		if start < written || len(number) < oldNumberLength {
			continue
		}
		before := string(characters[max(start-labelLength, 0):start])
		isSomethingElse := otherLabel.MatchString(before) && !documentLabel.MatchString(before)
		isLikely := speaksOfDocuments || end-start == oldNumberLength || IsValidResidentID(number, "2099-12-31")
		if IsValidResidentID(number, beforeDatedCodes) || isLikely && !isSomethingElse {
			out.WriteString(string(characters[written:start]) + number[:6] + strings.Repeat("*", len(number)-6))
			written = end
		}
	}
	return out.String() + string(characters[written:])
}
