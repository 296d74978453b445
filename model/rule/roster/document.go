// Package roster parses the texts in street offices' owners' lists (业主名册): document numbers, home labels, areas, floors
// and names. It is pure; reading the workbook itself is done elsewhere.
package roster

import (
	"math/bits"
	"strconv"
	"strings"

	"gongdi/model/quantity"
)

// Kind says whether an owner is a natural person or an organisation.
type Kind string

// The kinds of owners.
const (
	Person       Kind = "person"       // 自然人, usually identified by a resident ID number
	Organisation Kind = "organisation" // 单位, identified by a unified social credit code
)

// Check characters and length for resident ID numbers (GB 11643) and organisation codes (GB 32100).
const (
	residentChecks       = "10X98765432"
	organisationAlphabet = "0123456789ABCDEFGHJKLMNPQRTUWXY"
	numberLength         = 18
)

var (
	residentWeights     = [...]int{7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2}
	organisationWeights = [...]int{1, 3, 9, 27, 19, 26, 16, 17, 20, 29, 25, 13, 8, 24, 10, 30, 28}
)

// IsValidResidentID reports whether a resident ID number is valid under GB 11643-1999: 18 characters, a real date of
// birth not after today, and a correct check character. Residence permits of Hong Kong, Macao and Taiwan residents use
// the same format. Old 15-digit numbers need ExpandOldNumber first.
func IsValidResidentID(number string, today quantity.Date) bool {
	if len(number) != numberLength || number[0] == '0' || !allDigits(number[:17]) {
		return false
	}
	if number[17] != residentCheck(number) {
		return false
	}
	born, err := quantity.ParseDate(number[6:10] + "-" + number[10:12] + "-" + number[12:14])
	return err == nil && born >= "1800-01-01" && born <= today
}

// residentCheck returns the check character, which is the 18th, of a resident ID number (身份证号). It reads the first 17
// digits.
func residentCheck(digits string) byte {
	sum := 0
	for i, w := range residentWeights {
		sum += w * int(digits[i]-'0')
	}
	return residentChecks[sum%11]
}

// MayBeRounded reports whether an 18-digit number looks as if a spreadsheet rounded it: it has zeros after the 15th
// digit, or is exactly a float64.
func MayBeRounded(number string) bool {
	n, err := strconv.ParseUint(number, 10, 64)
	if err != nil || len(number) != numberLength {
		return false
	}
	const mantissaBits = 53
	return n%1000 == 0 || bits.Len64(n)-bits.TrailingZeros64(n) <= mantissaBits
}

// IsValidOrganisationCode reports whether a unified social credit code is valid under GB 32100-2015: 18 characters from
// an alphabet without I, O, S, V and Z, and a correct check character.
func IsValidOrganisationCode(code string) bool {
	if len(code) != numberLength {
		return false
	}
	sum := 0
	for i := range numberLength {
		value := strings.IndexByte(organisationAlphabet, code[i])
		if value < 0 {
			return false
		}
		if i < len(organisationWeights) {
			sum += organisationWeights[i] * value
		}
	}
	return code[17] == organisationAlphabet[(31-sum%31)%31]
}

// CleanDocument normalises an identity document number for comparison: half-width, upper case, without spaces, a label
// before a colon, or surrounding quotes and full stops. A placeholder such as 无 becomes "".
func CleanDocument(text string) string {
	s := strings.ToUpper(Compact(text))
	if _, after, labelled := strings.Cut(s, ":"); labelled {
		s = after
	}
	s = strings.Trim(s, `'"“”‘’.。:`+"`")
	if IsBlank(s) {
		return ""
	}
	return s
}

var bodyEndings = []string{
	"公司", "集团", "中心", "委员会", "居委会", "村委会", "合作社", "联合社", "银行", "信用社", "学校", "中学",
	"小学", "幼儿园", "大学", "医院", "卫生院", "政府", "办事处", "街道办", "管理处", "留守处", "事务所", "服务站",
	"研究所", "派出所", "供销社", "法院", "检察院", "协会", "商会", "工会", "教会", "支行", "分行", "酒厂", "工厂",
	"总厂", "商行", "酒店", "宾馆", "超市", "门市部", "经营部", "总站", "大队", "财政局", "管理局", "粮食局",
}

// NameKind guesses from the name alone whether an owner is a person or an organisation. It is the fallback when no
// document number decides.
func NameKind(name string) Kind {
	n, bare := len([]rune(name)), stripNotes(name)
	for _, ending := range bodyEndings {
		if strings.HasSuffix(bare, ending) && n > len([]rune(ending)) {
			return Organisation
		}
	}
	if n > 4 && strings.ContainsAny(lastRune(bare), "局厂院所社站处部店馆会校队") {
		return Organisation
	}
	return Person
}

func stripNotes(name string) string { return strings.TrimRight(withoutBrackets(name), " 　") }

func lastRune(s string) string {
	r := []rune(s)
	if len(r) == 0 {
		return ""
	}
	return string(r[len(r)-1])
}
