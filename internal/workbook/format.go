package workbook

import (
	"bytes"
	"cmp"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// A numberFormat is a spreadsheet cell's display format for numbers and dates.
type numberFormat struct {
	code  string
	date  bool
	zeros int // digits that are always shown: 4 for 0000

	struck bool // the font of the style is struck through
}

const generalFormat = "General" // the format of cells that have none

// builtinFormats maps the ids of built-in number formats to their format codes, as Excel and WPS use them in China
// (ISO/IEC 29500-1, 18.8.30, zh-cn).
var builtinFormats = map[int]string{
	1: "0", 2: "0.00", 3: "#,##0", 4: "#,##0.00", 9: "0%", 10: "0.00%", 11: "0.00E+00", 12: "# ?/?", 13: "# ??/??",
	14: "yyyy/m/d", 15: "d-mmm-yy", 16: "d-mmm", 17: "mmm-yy", 18: "h:mm AM/PM", 19: "h:mm:ss AM/PM",
	20: "h:mm", 21: "h:mm:ss", 22: "yyyy/m/d h:mm", 27: `yyyy"年"m"月"`, 28: `m"月"d"日"`, 29: `m"月"d"日"`,
	30: "m-d-yy", 31: `yyyy"年"m"月"d"日"`, 32: `h"时"mm"分"`, 33: `h"时"mm"分"ss"秒"`,
	34: `上午/下午h"时"mm"分"`, 35: `上午/下午h"时"mm"分"ss"秒"`, 36: `yyyy"年"m"月"`,
	45: "mm:ss", 46: "[h]:mm:ss", 47: "mm:ss.0", 49: "@", 50: `yyyy"年"m"月"`, 51: `m"月"d"日"`, 52: `yyyy"年"m"月"`,
	53: `m"月"d"日"`, 54: `m"月"d"日"`, 55: `上午/下午h"时"mm"分"`, 56: `上午/下午h"时"mm"分"ss"秒"`,
	57: `yyyy"年"m"月"`, 58: `m"月"d"日"`,
}

// formatOf returns the number format for a format id. If the file defines its own format code, code takes precedence
// over the built-in one.
func formatOf(id int, code string) numberFormat {
	code = cmp.Or(code, builtinFormats[id], generalFormat)
	f := numberFormat{code: code, date: datePattern(code) != ""}
	if section := plainSection(code); strings.Trim(section, "0") == "" {
		f.zeros = len(section)
	}
	return f
}

// plainSection returns the first section of a format code, which usually applies to positive numbers, without its
// quoted or escaped text, colours and spaces.
func plainSection(code string) string {
	var b strings.Builder
	for i := 0; i < len(code); i++ {
		switch c := code[i]; c {
		case ';':
			return b.String()
		case '"':
			i += 1 + max(0, strings.IndexByte(code[i+1:], '"'))
		case '[':
			end := max(0, strings.IndexByte(code[i:], ']'))
			if word := strings.ToLower(code[i : i+end]); strings.Trim(word, "[hms") == "" {
				b.WriteString(strings.TrimPrefix(word, "["))
			}
			i += end
		case '\\', '_', '*':
			i++
		case ' ':
		default:
			b.WriteByte(c)
		}
	}
	return b.String()
}

// formatToken matches one piece of a format code. Groups 1 to 4 hold text that is shown: quoted, a currency as in
// [$€-407], escaped, or bare.
var formatToken = regexp.MustCompile(`"([^"]*)"|\[\$([^\]-]*)[^\]]*\]|\[[^\]]*\]|G/通用格式|[_*].|[\\!](.)|([^ -#%-~])|.`)

// readLiterals returns the text that the first section of a format code shows beside the digits. A space stands for
// whatever lies between two pieces of it.
func readLiterals(code string) string {
	var b strings.Builder
	for _, token := range formatToken.FindAllStringSubmatch(code, -1) {
		if token[0] == ";" {
			break
		}
		b.WriteString(cmp.Or(strings.Trim(strings.Join(token[1:], ""), "."), " "))
	}
	return b.String()
}

// datePattern returns the date and time parts of a format code in their order, as one letter each: "md" for m"月"d"日",
// "dm" for d-mmm, "ymd", "hms". It returns "" for a plain number format.
func datePattern(code string) string {
	section := strings.ToLower(plainSection(code))
	if strings.HasPrefix(section, "general") || strings.HasPrefix(section, "g/") {
		return ""
	}
	section = strings.NewReplacer("am/pm", "h", "a/p", "h", "e+", "", "e-", "").Replace(section)
	var b []byte
	for i := range len(section) {
		if c := section[i]; bytes.IndexByte([]byte("ymdhse"), c) >= 0 && (len(b) == 0 || b[len(b)-1] != c) {
			b = append(b, c)
		}
	}
	return string(b)
}

// cellOfNumber returns the cell for a stored floating-point value in this format. from1904 says that the workbook
// counts dates from 1904.
func (f numberFormat) cellOfNumber(value float64, from1904 bool) Cell {
	if math.IsInf(value, 0) || math.IsNaN(value) {
		return Cell{Kind: Fault}
	}
	return f.cellOfText(plainNumber(value), from1904)
}

func (f numberFormat) cellOfText(text string, from1904 bool) Cell {
	cell := Cell{Kind: Number, Text: text, Format: cmp.Or(f.code, generalFormat)}
	if f.date {
		if cell.Kind = Date; from1904 {
			cell.Text = addDays(text, days1904)
		}
		return cell
	}
	if missing := f.zeros - len(text); missing > 0 && isDigits(text) {
		cell.Text = strings.Repeat("0", missing) + text
	}
	return cell
}

// cellOfDigits returns the cell for a number that an XML or HTML file spells out in characters. The number is rounded
// to 15 significant digits, unless it consists only of digits and has no leading zero. Such a number is kept whole, so
// that callers can detect one with too many digits.
func (f numberFormat) cellOfDigits(value string, from1904 bool) (Cell, error) {
	value = strings.TrimSpace(value)
	if value == "" {
		return Cell{}, nil
	}
	if isDigits(value) && (value[0] != '0' || value == "0") {
		return f.cellOfText(value, from1904), nil
	}
	number, err := strconv.ParseFloat(value, 64)
	if err != nil {
		return Cell{}, ErrUnreadable
	}
	return f.cellOfNumber(number, from1904), nil
}

// plainNumber formats a number without an exponent, rounded to the 15 significant digits that spreadsheets show:
// 80.450000000000003 becomes 80.45.
func plainNumber(value float64) string {
	shown, err := strconv.ParseFloat(strconv.FormatFloat(value, 'e', 14, 64), 64)
	if err != nil || shown == 0 { // never -0
		return "0"
	}
	return strconv.FormatFloat(shown, 'f', -1, 64)
}

func isDigits(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

// dayZero is the day from which Excel counts its date serial numbers. Files of old Macintosh programs count from 1904
// instead.
var dayZero = time.Date(1899, 12, 30, 0, 0, 0, 0, time.UTC)

const days1904 = 1462

func addDays(count string, days int) string {
	whole, fraction, _ := strings.Cut(count, ".")
	n, err := strconv.Atoi(whole)
	if err != nil {
		return count
	}
	if whole = strconv.Itoa(n + days); fraction != "" {
		return whole + "." + fraction
	}
	return whole
}

// dateCell returns the Date cell for a value in ISO 8601 form, or a text cell if the value cannot be parsed.
func (f numberFormat) dateCell(value string) Cell {
	for _, layout := range []string{"2006-01-02T15:04:05Z07:00", "2006-01-02T15:04:05", "2006-01-02"} {
		if t, err := time.Parse(layout, strings.TrimSpace(value)); err == nil {
			cell := Cell{Kind: Date, Text: plainNumber(float64(t.Unix()-dayZero.Unix()) / 86400), Format: f.code}
			if !f.date {
				cell.Format = builtinFormats[14]
			}
			return cell
		}
	}
	return textCell(value)
}
