package document

import "regexp"

// Settings for simulated bold text. The font has one weight, and gopdf cannot set a text rendering mode. So bold text
// is drawn in a reserved shade of grey, which embolden turns into black with a stroked outline. This works only in PDFs
// written through a joinedPDF.
const (
	bold       = 1
	boldStroke = 0.032 // outline width as a fraction of the font size
)

var boldText = regexp.MustCompile(`0\.004 0\.004 0\.004 rg\n(\[<[0-9A-F]*>\] TJ)`)

func embolden(page []byte) []byte { return boldText.ReplaceAll(page, []byte("0 g 2 Tr\n$1 0 Tr")) }
