package workbook

import (
	"regexp"
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
)

// Measure is the kind of quantity in a column: money, area, a count or a percentage.
type Measure uint8

// The kinds of quantity that a spreadsheet column can hold, each with its base unit. Cell.Hundredths returns hundredths
// of that unit.
const (
	Money   Measure = iota + 1 // yuan
	Area                       // square metres
	Count                      // homes, buildings, years
	Percent                    // per cent
)

// Unit is the unit that a spreadsheet states for a column or a cell. The zero Unit means that none is stated.
type Unit struct {
	Written bool
	Power   int    // the power of ten by which numbers are multiplied: 4 for 万元, -2 for 分
	Unknown string // the unit's text, if it is not understood
}

// Or returns u if it states a unit, and otherwise the given fallback, such as the column's unit.
func (u Unit) Or(further Unit) Unit {
	if u.Written {
		return u
	}
	return further
}

var (
	multipliers = map[string]int{"": 0, "十": 1, "百": 2, "千": 3, "万": 4, "十万": 5, "百万": 6, "千万": 7, "亿": 8}
	baseUnits   = map[Measure]map[string]int{
		Money:   {"元": 0, "圆": 0, "yuan": 0, "角": -1, "分": -2},
		Area:    {"m2": 0, "m^2": 0, "平方米": 0, "平米": 0, "平方": 0, "平": 0, "米2": 0, "sqm": 0},
		Count:   {"户": 0, "栋": 0, "幢": 0, "个": 0, "套": 0, "单元": 0, "个单元": 0, "年": 0, "年度": 0},
		Percent: {"%": 0, "百分比": 0, "百分数": 0, "‰": -1},
	}
	// otherUnits matches the units that are recognised but never converted, such as foreign currencies and 亩.
	otherUnits = map[Measure]*regexp.Regexp{
		Money: regexp.MustCompile(`^[十百千万亿]*(?:[^单]{1,3}元|[港台外美韩]币|美金|英镑|卢布|法郎|泰铢|厘|块|w|k|usd|hkd|eur|jpy|gbp)$|` +
			`^[十百千万亿]*[a-z]{0,3}[$€£]$|^[十百千万亿兆]{2,}元?$`),
		Area: regexp.MustCompile(`^[十百千万亿]*(?:公?亩|公顷|坪|平方.{1,2}|km2|hm2|ha|ft2|sqft|米)$`),
	}
	currencyWords = strings.NewReplacer("人民币", "", "rmb", "", "cny", "", "¥", "", "+", "", "-", "")
	wordBreaks    = regexp.MustCompile(`[\s(),:;/、。]+|单位[为是]?`)
	// unitAtEnd matches a unit at the end of a heading, without brackets, as in 总投资万元 or 建筑面积平方米.
	unitAtEnd = regexp.MustCompile(`(?:[十百千]?[万亿]|[百千])?(?:[美港欧日]?元|m2|平方米|平米)$|[十百千]?[万亿](?:平方?)?$`)
)

// parseUnit parses one word, such as 万元, as a unit of the given measure. A multiplier alone (万) fits any measure except
// Percent.
func parseUnit(word string, m Measure) Unit {
	word = currencyWords.Replace(word)
	if word == "" {
		return Unit{}
	}
	base := strings.TrimLeft(word, "十百千万亿")
	if power, known := baseUnits[m][word]; known {
		return Unit{Written: true, Power: power}
	}
	times, multiplied := multipliers[strings.TrimSuffix(word, base)]
	if power, known := baseUnits[m][base]; multiplied && (known || base == "" && m != Percent) {
		return Unit{Written: true, Power: times + power}
	}
	if other := otherUnits[m]; other != nil && !strings.ContainsAny(word[:1], "0123456789") && other.MatchString(word) {
		return Unit{Written: true, Unknown: word}
	}
	return Unit{}
}

// unitWords splits a text into normalised words, among which the caller looks for a unit of measurement such as 万元.
func unitWords(text string) []string {
	return slices.DeleteFunc(wordBreaks.Split(foldWords(text), -1), func(word string) bool { return word == "" })
}

// foldWords normalises each word of a text with rule.Fold, and separates the words by single spaces.
func foldWords(text string) string {
	fields := strings.Fields(text)
	for i, field := range fields {
		fields[i] = rule.Fold(field)
	}
	return strings.Join(fields, " ")
}

// IsUnit reports whether text looks like a single unit of money, area, count or percentage, as in a row of units below
// the headings.
func IsUnit(text string) bool {
	if len(text) > 40 {
		return false
	}
	words := unitWords(text)
	return len(words) == 1 && words[0] != "单元" && words[0] != "年度" &&
		slices.ContainsFunc([]Measure{Money, Area, Count, Percent}, func(m Measure) bool {
			return parseUnit(words[0], m).Written
		})
}

// UnitOf returns the unit that a column heading states, in brackets or after its name.
func UnitOf(heading string, m Measure) Unit {
	if len(heading) > maxHeading {
		return Unit{}
	}
	heading = rule.Fold(heading)
	if m == Percent && strings.Contains(heading, "%") {
		return Unit{Written: true}
	}
	var found Unit
	for i, word := range unitWords(heading) {
		u := parseUnit(word, m)
		if i == 0 && (!u.Written || u.Unknown != "") { // the first word is the column's name
			u = Unit{}
			if !strings.HasSuffix(word, "单元") {
				u = parseUnit(unitAtEnd.FindString(word), m)
			}
		} else if !u.Written && (m == Money || m == Area) && isOtherUnit(word, heading) {
			u = Unit{Written: true, Unknown: word}
		}
		found = combineUnits(found, u, heading)
	}
	return found
}

// isOtherUnit reports whether a word in a column heading is some unit of measurement, even if not the expected one.
// That covers units of money, area and weight, "%", and a word that follows the label 单位 and a colon.
func isOtherUnit(word, heading string) bool {
	called := strings.Contains(heading, "单位:"+word) && currencyWords.Replace(word) != ""
	return called || parseUnit(word, Money).Written || parseUnit(word, Area).Written || word == "%" ||
		slices.Contains([]string{"吨", "斤", "公斤", "克", "千克"}, word)
}

// combineUnits combines two units that are stated for the same numbers. If they differ, it returns an unknown unit,
// with the last argument as its text.
func combineUnits(a, b Unit, words string) Unit {
	if a.Written && b.Written && a != b {
		return Unit{Written: true, Unknown: rule.Clean(words, 30)}
	}
	return a.Or(b)
}

var endsInDigit = regexp.MustCompile(`[0-9]$`)

// UnitAbove returns the unit of money or area that the lines above a table state (单位：万元、万㎡). If several lines state a
// unit, the last line wins, except that a known unit never replaces an unknown one, such as 币种：美元. A unit that cannot
// be converted is ignored in a line without 位, 币 or an opening bracket.
func UnitAbove(lines []string, m Measure) Unit {
	var found Unit
	for _, line := range lines {
		if u := unitInLine(line, m); u.Written && (found.Unknown == "" || u.Unknown != "") {
			found = u
		}
	}
	return found
}

func unitInLine(line string, m Measure) (found Unit) {
	if len(line) > 5*maxHeading || m != Money && m != Area {
		return Unit{}
	}
	before := ""
	for _, word := range unitWords(line) {
		u := parseUnit(word, m)
		_, multiplierAlone := multipliers[word]
		switch {
		case endsInDigit.MatchString(before) && !strings.HasSuffix(before, "m2") && !strings.Contains(line, "单位"):
			// 共 12.5 万元 is an amount
		case strings.HasPrefix(before, "币") && u.Unknown == "": // 币种：人民币元
		case u.Unknown != "" && !strings.ContainsAny(line, "位币(（"): // probably a name, not a unit
		case multiplierAlone && m == Area && !strings.Contains(before, "面积"):
		case multiplierAlone && m == Money && strings.Contains(before, "面积"):
		default:
			found = combineUnits(found, u, word)
		}
		before = word
	}
	return found
}
