package workbook

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/runes"
	"golang.org/x/text/transform"
)

// A textFile is a spreadsheet in a text format: CSV, HTML or XML.
type textFile struct {
	data     []byte
	encoding encoding.Encoding
}

// openText reads a text file. A charset that it declares is ignored, because programs copy that from elsewhere.
func openText(src io.ReaderAt, size int64) ([]table, error) {
	file := &textFile{data: make([]byte, size), encoding: unicode.UTF8}
	if _, err := io.ReadFull(io.NewSectionReader(src, 0, size), file.data); err != nil {
		return nil, ErrUnreadable
	}
	if !utf8.Valid(file.data) {
		file.encoding = simplifiedchinese.GB18030
	}
	head := make([]byte, 1<<10)
	n, err := io.ReadFull(file.newReader(), head)
	if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		return nil, ErrUnreadable
	}
	head = bytes.TrimSpace(head[:n])
	switch {
	case bytes.ContainsFunc(head, isBinary):
		return nil, ErrUnreadable
	case !bytes.HasPrefix(head, []byte("<")):
		return openCSV(file)
	case bytes.Contains(head, []byte("urn:schemas-microsoft-com:office:spreadsheet")) &&
		!bytes.Contains(head, []byte("<html")):
		return openXML(file)
	}
	return openHTML(file)
}

// endOfFile is the Ctrl-Z byte with which DOS programs end a text file.
const endOfFile = 0x1A

// isBinary reports whether r is a control character that no text file has.
func isBinary(r rune) bool { return r < ' ' && !strings.ContainsRune("\t\n\r\f\x1a", r) }

// newReader returns a reader of the whole file, converted to UTF-8. A byte order mark prevails over t.encoding.
func (t *textFile) newReader() io.Reader {
	// After UTF-8's own mark BOMOverride passes invalid bytes on, so they are replaced here.
	decoder := transform.Chain(unicode.BOMOverride(t.encoding.NewDecoder()), runes.ReplaceIllFormed())
	return transform.NewReader(bytes.NewReader(t.data), decoder)
}
