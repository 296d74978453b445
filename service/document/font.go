// Package document generates the office's documents: A4 PDFs with Chinese text, Excel workbooks, Word files and QR
// codes. The package makes no business decisions: it prints the data that the caller puts in a document's input struct.
package document

import (
	"bytes"
	"compress/gzip"
	_ "embed"
	"fmt"
	"io"
	"strings"
	"sync"

	"github.com/signintech/gopdf"

	"gongdi/internal/slicex"
	"gongdi/model/rule/roster"
)

//go:embed font/NotoSansSC-Regular.ttf.gz
var compressedFont []byte

const family = "NotoSansSC"

// substitute is printed in place of a character that the font lacks. A document that uses it says so in a note.
const substitute = '〓'

// boxes are the empty, ticked and crossed check-box characters. They are drawn with lines, because the font lacks them.
const boxes = "☐☑☒"

// A typeface is the parsed font, shared by all PDFs. It is never modified after loading, so PDFs can be generated
// concurrently.
type typeface struct {
	container gopdf.FontContainer // used to draw text
	measure   gopdf.SubsetFontObj // used to measure text
}

var loadedFace struct {
	sync.Mutex
	face *typeface
}

func loadFace() (_ *typeface, err error) {
	loadedFace.Lock()
	defer loadedFace.Unlock()
	if loadedFace.face == nil {
		loadedFace.face, err = parseFace()
	}
	return loadedFace.face, err
}

// ReleaseFont frees the font's 16 MB of memory. The font is loaded again when it is next needed.
func ReleaseFont() {
	loadedFace.Lock()
	defer loadedFace.Unlock()
	loadedFace.face = nil
}

func parseFace() (*typeface, error) {
	regular, err := decompressFont()
	if err != nil {
		return nil, fmt.Errorf("read font: %w", err)
	}
	f := new(typeface)
	if err := f.container.AddTTFFontData(family, regular); err != nil {
		return nil, fmt.Errorf("read font: %w", err)
	}
	f.measure.SetTtfFontOption(gopdf.TtfOption{})
	if err := f.measure.SetTTFData(regular); err != nil {
		return nil, fmt.Errorf("read font: %w", err)
	}
	return f, nil
}

func decompressFont() ([]byte, error) {
	r, err := gzip.NewReader(bytes.NewReader(compressedFont))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}

// hasGlyph reports whether the font contains a character. Glyph 0 is the font's placeholder for a missing one.
func (f *typeface) hasGlyph(r rune) bool {
	glyph, err := f.measure.CharCodeToGlyphIndex(r)
	return err == nil && glyph != 0
}

// glyphWidth returns a character's width in thousandths of the font size.
func (f *typeface) glyphWidth(r rune) int {
	if strings.ContainsRune(boxes, r) {
		return 1000
	}
	glyph, err := f.measure.CharCodeToGlyphIndex(r)
	if err != nil {
		return 0
	}
	return int(f.measure.GlyphIndexToPdfWidth(glyph))
}

// FindUnprintable returns the characters of text that would be printed as 〓 because the embedded font lacks them, each
// once, in order of appearance. Decorative symbols, which are removed or simplified in print, are not among them. Call
// FindUnprintable beforehand where a name must be printed correctly.
func FindUnprintable(text string) ([]rune, error) {
	if !strings.ContainsFunc(text, isUncommon) {
		return nil, nil
	}
	face, err := loadFace()
	if err != nil {
		return nil, err
	}
	_, missing := face.replaceUnprintable(text)
	return missing, nil
}

// isUncommon reports whether a character may be missing from the font. It is false for ASCII, the basic Chinese
// characters and common punctuation, which the font is known to contain. Ordinary text can thus be checked without
// loading the font.
func isUncommon(r rune) bool {
	return r > '~' && (r < '一' || r > '龥') && !strings.ContainsRune("，。、；：？！（）《》“”‘’—…·　", r)
}

// MissingWarning returns a warning for staff about the characters of text that cannot be printed, or "" if all can.
// subject names the field that contains them, such as 正文 or 产权人姓名.
func MissingWarning(subject, text string) (string, error) {
	const mostNamed = 20
	missing, err := FindUnprintable(text)
	if len(missing) == 0 {
		return "", err
	}
	names := make([]string, 0, mostNamed)
	for _, r := range missing[:min(len(missing), mostNamed)] {
		names = append(names, fmt.Sprintf("%c（U+%04X）", r, r))
	}
	return fmt.Sprintf("%s中有 %d 个字符不在打印字库中，将打印为〓：%s。请改用其他写法，或打印后手工补写", subject,
		len(missing), joinLabels(names)), nil
}

// replaceUnprintable returns text with the characters that cannot be printed replaced by 〓, and the list of those
// characters. Decorative symbols and invisible marks are removed or simplified instead.
func (f *typeface) replaceUnprintable(text string) (string, []rune) {
	var out strings.Builder
	var missing []rune
	for _, r := range f.spellScripts(strings.ReplaceAll(text, "\r\n", "\n")) {
		if standard := roster.StandardCharacter(r); standard != r && (f.hasGlyph(standard) || !f.hasGlyph(r)) {
			r = standard
		}
		switch {
		case r == '\n' || f.hasGlyph(r) || strings.ContainsRune(boxes, r):
			out.WriteRune(r)
		case r == '\t':
			out.WriteRune(' ')
		case r == '\r' || r == '\u2028' || r == '\u2029':
			out.WriteRune('\n')
		default:
			if plain, isOrnament := replaceOrnament(r); isOrnament {
				out.WriteString(plain)
				continue
			}
			out.WriteRune(substitute)
			missing = slicex.AppendNew(missing, r)
		}
	}
	return out.String(), missing
}
