package document

import (
	"strings"
	"unicode"
)

// standIns are printed for signs that mean something and that the font lacks.
var standIns = map[string]string{
	"✅✔✓🗸🗹": "√", "❌❎✖✘✗✕🚫⛔🚭🚷🚳🚱🚯📵": "×", "❗❕‼": "！", "❓❔": "？",
	"➡➔➜➝➞➤➢": "→", "⬅": "←", "⬆": "↑", "⬇": "↓", "➕": "+", "➖": "-", "➗": "÷", "🔟": "10", "⭕": "○",
}

// wordBullets are the private codes with which Word's symbol fonts begin list items. No phone shows them.
var wordBullets = strings.NewReplacer("\uf06c", "●", "\uf0b7", "●", "\uf0d8", "●", "\uf06e", "■", "\uf0a7", "■",
	"\uf075", "◆", "\uf076", "◆", "\uf0b2", "◇", "\uf0a8", "□", "\uf0fc", "√")

// pictographs are the blocks of emoji and dingbats, without those that hold letters or numbers.
var pictographs = &unicode.RangeTable{
	R16: []unicode.Range16{
		{Lo: 0x20E3, Hi: 0x20E3, Stride: 1}, {Lo: 0x231A, Hi: 0x231B, Stride: 1}, {Lo: 0x23E9, Hi: 0x23FF, Stride: 1},
		{Lo: 0x25A0, Hi: 0x2775, Stride: 1}, {Lo: 0x2794, Hi: 0x27BF, Stride: 1}, {Lo: 0x2B00, Hi: 0x2BFF, Stride: 1},
	},
	R32: []unicode.Range32{{Lo: 0x1F1E6, Hi: 0x1F1FF, Stride: 1}, {Lo: 0x1F300, Hi: 0x1FAFF, Stride: 1}},
}

// replaceOrnament returns what is printed for a sign that the font lacks: a plain one of the same meaning, or nothing
// for an ornament or an invisible mark. It reports false for any other character.
func replaceOrnament(r rune) (plain string, isOrnament bool) {
	for signs, standIn := range standIns {
		if strings.ContainsRune(signs, r) {
			return standIn, true
		}
	}
	if bullet := wordBullets.Replace(string(r)); bullet != string(r) {
		return bullet, true
	}
	if r >= '❶' && r <= '➓' { // three series from one to ten
		return string('①' + (r-'❶')%10), true
	}
	return "", unicode.In(r, pictographs, unicode.Cc, unicode.Cf, unicode.Variation_Selector)
}

// withoutOrnaments is replaceUnprintable for a document that the reader's own fonts show: rare characters stay.
func (f *typeface) withoutOrnaments(text string) string {
	var out strings.Builder
	for _, r := range text {
		plain, missing := f.replaceUnprintable(string(r))
		if len(missing) > 0 {
			plain = string(r)
		}
		out.WriteString(plain)
	}
	return out.String()
}
