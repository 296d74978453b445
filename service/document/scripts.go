package document

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

var (
	superscripts = regexp.MustCompile(`[⁰¹²³⁴-ⁿ]+`)
	subscripts   = regexp.MustCompile(`(\d?)([₀-₎]+)`)
)

// spellScripts rewrites the superscripts and subscripts that the font lacks, so that they do not join the number before
// them: 10⁵ becomes 10^5, and CO₂ becomes CO2.
func (f *typeface) spellScripts(text string) string {
	if !strings.ContainsFunc(text, func(r rune) bool { return r >= '⁰' && r <= '₎' }) {
		return text
	}
	text = superscripts.ReplaceAllStringFunc(text, func(run string) string {
		if !strings.ContainsFunc(run, func(r rune) bool { return !f.hasGlyph(r) }) {
			return run
		}
		if utf8.RuneCountInString(run) == 1 {
			return "^" + norm.NFKC.String(run)
		}
		return "^(" + norm.NFKC.String(run) + ")"
	})
	return subscripts.ReplaceAllStringFunc(text, func(run string) string {
		found := subscripts.FindStringSubmatch(run)
		if found[1] == "" {
			return norm.NFKC.String(run)
		}
		return found[1] + "_(" + norm.NFKC.String(found[2]) + ")"
	})
}
