package document

import (
	"bytes"
	"fmt"
	"regexp"
	"strconv"
	"unicode/utf16"
)

var (
	toUnicode = regexp.MustCompile(`(?s)/CIDInit /ProcSet.*?endcmap`)
	beyond    = regexp.MustCompile(`<([0-9A-F]{5,6})>`)
)

// mendTextLayer repairs the PDF's ToUnicode table, so that characters beyond U+FFFF can be copied and searched. gopdf
// writes such a character as five hex digits where the format requires a UTF-16 surrogate pair, so 𬬭 is read as another
// character. The table's length is preserved, so that no offset in the file changes: the room comes from removing
// redundant line breaks. If there are too few, the table is left unchanged.
func mendTextLayer(pdf []byte) []byte {
	at := toUnicode.FindIndex(pdf)
	if at == nil || !beyond.Match(pdf[at[0]:at[1]]) {
		return pdf
	}
	table := pdf[at[0]:at[1]]
	mended := beyond.ReplaceAllFunc(table, encodeSurrogatePair)
	mended = bytes.ReplaceAll(mended, []byte(">\n<"), []byte("><"))
	if len(mended) > len(table) {
		return pdf
	}
	n := copy(table, mended)
	copy(table[n:], bytes.Repeat([]byte{' '}, len(table)-n))
	return pdf
}

func encodeSurrogatePair(digits []byte) []byte {
	r, err := strconv.ParseUint(string(digits[1:len(digits)-1]), 16, 32)
	if err != nil {
		return digits
	}
	high, low := utf16.EncodeRune(rune(r))
	return fmt.Appendf(nil, "<%04X%04X>", high, low)
}
