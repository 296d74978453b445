package roster

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Compact normalises a text: it applies NFKC, removes white space and invisible characters, and unifies hyphens and
// brackets.
func Compact(text string) string {
	if isPlain(text) {
		return text
	}
	var b strings.Builder
	for _, r := range text {
		if r >= 'Ⅰ' && r <= 'Ⅻ' {
			b.WriteString(strconv.Itoa(int(r-'Ⅰ') + 1))
			continue
		}
		b.WriteRune(r)
	}
	return strings.Map(foldRune, norm.NFKC.String(strings.ToValidUTF8(b.String(), "")))
}

func foldRune(r rune) rune {
	switch {
	case unicode.IsSpace(r), unicode.IsControl(r), unicode.Is(unicode.Cf, r):
		return -1
	case strings.ContainsRune("‐‑‒–—―−﹣", r):
		return '-'
	case r == '〜':
		return '~'
	case r == '【' || r == '〔' || r == '[':
		return '('
	case r == '】' || r == '〕' || r == ']':
		return ')'
	}
	return r
}

// isPlain reports whether s clearly needs no normalising, which is true of most cells. Such a text has only common
// ideographs, 、 and visible ASCII other than square brackets.
func isPlain(s string) bool {
	for _, r := range s {
		common := r >= 0x4e00 && r <= 0x9fff || r == '、'
		if !common && (r <= ' ' || r >= 0x7f || r == '[' || r == ']') {
			return false
		}
	}
	return true
}

// Fold normalises a text like Compact and converts it to lower case, for comparing headings and keywords.
func Fold(text string) string { return strings.ToLower(Compact(text)) }

// errorValue matches spreadsheet error values such as #N/A.
var errorValue = regexp.MustCompile(`^#(?:n/a|ref!|value!|name\?|div/0!|num!|null!|spill!|calc!|getting_data|#+$)`)

// IsBlank reports whether a text is empty or only a placeholder, such as 无, N/A or a dash.
func IsBlank(text string) bool {
	if text != "" && text[0] >= '0' && text[0] <= '9' {
		return false
	}
	if first, _ := utf8.DecodeRuneInString(text); first >= 0x4e00 && first <= 0x9fff && !strings.ContainsRune("无没不未暂空待",
		first) {
		return false // no placeholder word begins with this character
	}
	switch s := strings.Trim(Fold(text), "()<>"); s {
	case "无", "没有", "不详", "未知", "暂无", "空", "空白", "待补", "待查", "未填写":
		return true
	case "null", "n/a", "na", "nan", "nat", "none", "nil", "undefined", "\\n", "-nan", "1.#qnan", "missing", "(null)":
		return true // placeholders written by programs
	default:
		return strings.Trim(s, "-/\\_.*。、,;:") == "" || errorValue.MatchString(s)
	}
}

// Clean prepares a text for storage: it trims it, removes invisible characters, collapses inner white space and cuts it
// to limit characters.
func Clean(text string, limit int) string {
	if isPlain(text) && len(text) <= limit {
		return text
	}
	s := strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) {
			return ' '
		}
		if unicode.IsControl(r) || unicode.Is(unicode.Cf, r) {
			return -1
		}
		return r
	}, strings.ToValidUTF8(text, ""))
	s = strings.Join(strings.Fields(s), " ")
	if r := []rune(s); len(r) > limit {
		s = strings.TrimSpace(string(r[:limit]))
	}
	return s
}

var wideBrackets = strings.NewReplacer("(", "（", ")", "）")

// PlaceName normalises the name of an estate or a community, using the full-width brackets with which names are
// printed.
func PlaceName(text string) string {
	s := wideBrackets.Replace(Compact(text))
	if IsBlank(s) {
		return ""
	}
	return Clean(s, 60)
}

func withoutBrackets(s string) string {
	var b strings.Builder
	depth := 0
	for _, r := range s {
		switch {
		case r == '(' || r == '（':
			depth++
		case r == ')' || r == '）':
			depth = max(depth-1, 0)
		case depth == 0:
			b.WriteRune(r)
		}
	}
	return b.String()
}

func allDigits(s string) bool {
	return s != "" && strings.IndexFunc(s, func(r rune) bool { return r < '0' || r > '9' }) < 0
}
