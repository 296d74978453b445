package roster

import (
	"regexp"
	"strconv"
	"strings"
)

// Numerals are the characters of Chinese numbers.
const Numerals = "〇零一二三四五六七八九十百千两壹贰叁肆伍陆柒捌玖拾"

var numeralValues = map[rune]int{
	'〇': 0, '零': 0, '一': 1, '二': 2, '两': 2, '三': 3, '四': 4, '五': 5, '六': 6, '七': 7, '八': 8, '九': 9,
	'壹': 1, '贰': 2, '叁': 3, '肆': 4, '伍': 5, '陆': 6, '柒': 7, '捌': 8, '玖': 9,
	'十': 10, '拾': 10, '百': 100, '千': 1000,
}

// ReadNumeral converts a Chinese numeral, positional up to the thousands (十二, 一百零三) or digit by digit (一〇一), to
// decimal digits. Text with any other character is returned unchanged.
func ReadNumeral(s string) string {
	digits := ""
	for _, r := range s {
		v, ok := numeralValues[r]
		switch {
		case !ok:
			return s
		case v >= 10:
			return byPlace(s)
		}
		digits += strconv.Itoa(v)
	}
	return digits
}

func byPlace(s string) string {
	sum, digit, smallest := 0, -1, 10000
	for _, r := range s {
		v, ok := numeralValues[r]
		switch {
		case !ok:
			return s
		case v == 0:
			digit = -1
		case v < 10 && digit >= 0:
			return s
		case v < 10:
			digit = v
		case v >= smallest:
			return s
		default:
			sum += v * max(digit, 1)
			digit, smallest = -1, v
		}
	}
	return strconv.Itoa(sum + max(digit, 0))
}

var (
	countedNoun  = regexp.MustCompile(`[` + Numerals + `]+(号|层|楼|室|单元|栋|幢|座|期|区|组)`)
	numberedNoun = regexp.MustCompile(`(商铺|门面|铺面|商业|车位|车库|储藏室|储物间|杂物间|地下室|附|负)[` + Numerals + `]+$`)
	numeralRun   = regexp.MustCompile(`[` + Numerals + `]+`)
)

// numeralsToDigits converts a Chinese numeral to digits if it is the whole text, or if the word beside it suggests that
// it numbers something, as in 三号门面 or 门面三.
func numeralsToDigits(s string) string {
	if !strings.ContainsAny(s, Numerals) {
		return s
	}
	if whole := ReadNumeral(s); whole != s {
		return whole
	}
	inside := func(m string) string { return numeralRun.ReplaceAllStringFunc(m, ReadNumeral) }
	return numberedNoun.ReplaceAllStringFunc(countedNoun.ReplaceAllStringFunc(s, inside), inside)
}

var exponent = regexp.MustCompile(`^(-?)(\d+)(?:\.(\d+))?[eE]([+-]?\d{1,2})$`)

// plainNumber rewrites a spreadsheet number such as 1.99E10 or 101.0 as a plain decimal, without using floating point.
// Other texts are returned unchanged.
func plainNumber(s string) string {
	if !strings.ContainsAny(s, "eE") {
		return wholeNumber(s)
	}
	if m := exponent.FindStringSubmatch(s); m != nil {
		s = shiftDecimalPoint(m[1], m[2], m[3], m[4])
	}
	return wholeNumber(s)
}

// wholeNumber drops the .0 that some programs write after whole numbers.
func wholeNumber(s string) string {
	whole, fraction, dotted := strings.Cut(s, ".")
	if dotted && fraction != "" && strings.Trim(fraction, "0") == "" && allDigits(strings.TrimPrefix(whole, "-")) {
		return whole
	}
	return s
}

func shiftDecimalPoint(sign, whole, fraction, power string) string {
	n, err := strconv.Atoi(power)
	if err != nil {
		return sign + whole + "." + fraction
	}
	if n >= 0 {
		fraction += strings.Repeat("0", max(n-len(fraction), 0))
		whole, fraction = whole+fraction[:n], fraction[n:]
	} else {
		whole = strings.Repeat("0", max(-n-len(whole)+1, 0)) + whole
		whole, fraction = whole[:len(whole)+n], whole[len(whole)+n:]+fraction
	}
	whole = strings.TrimLeft(whole, "0")
	if whole == "" {
		whole = "0"
	}
	if fraction == "" {
		return sign + whole
	}
	return sign + whole + "." + fraction
}

// Digits normalises a text with Fold. It converts a Chinese numeral to digits if it is the whole text, or in some
// phrases such as 三号 and 门面三.
func Digits(text string) string {
	return numeralsToDigits(strings.ReplaceAll(Fold(text), "两", "二"))
}
