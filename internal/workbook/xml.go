package workbook

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
)

// An xmlReader steps through the start tags, end tags and texts of a document. Names have no namespace.
type xmlReader struct {
	decoder *xml.Decoder
	budget  *io.LimitedReader // how much the decoder may still read for the current token
	err     error
	open    []byte // names of the open elements, a / before each

	kind       xmlKind
	name       string // the name of the element that opens or ends; empty for text
	text       []byte // valid until the next token
	attributes []xml.Attr
}

type xmlKind uint8

const (
	xmlOpen xmlKind = iota + 1
	xmlEnd
	xmlText
)

const (
	maxTag   = 1 << 20 // the maximum bytes of one tag or text
	maxDepth = 4 << 10 // the maximum total bytes of the names of open elements
)

var errXML = errors.New("workbook: XML that no spreadsheet has")

// newXMLReader returns a reader of src, which must be in UTF-8 whatever encoding it declares.
func newXMLReader(src io.Reader) *xmlReader {
	x := &xmlReader{budget: &io.LimitedReader{R: src}}
	x.decoder = xml.NewDecoder(x.budget)
	x.decoder.CharsetReader = func(_ string, decoded io.Reader) (io.Reader, error) { return decoded, nil }
	return x
}

// nextToken advances to the next start tag, end tag or text. It returns false at the end of the document, where x.err
// is nil, and on an error.
func (x *xmlReader) nextToken() bool {
	for x.err == nil {
		x.budget.N = maxTag
		token, err := x.decoder.Token()
		if errors.Is(err, io.EOF) {
			return false
		}
		x.err = err
		switch token := token.(type) {
		case xml.StartElement:
			x.kind = xmlOpen
			x.name = token.Name.Local
			x.attributes = token.Attr
			x.open = append(append(x.open, '/'), x.name...)
			if len(x.open) > maxDepth {
				x.err = errXML
			}
			return x.err == nil
		case xml.EndElement:
			x.kind = xmlEnd
			x.name = token.Name.Local
			x.open = x.open[:bytes.LastIndexByte(x.open, '/')]
			return true
		case xml.CharData:
			x.kind = xmlText
			x.name = ""
			x.text = token
			return true
		case xml.Directive: // a document type
			x.err = errXML
		}
	}
	return false
}

// attribute returns the value of the named attribute of the current start tag, or "" if it has none.
func (x *xmlReader) attribute(name string) string {
	for _, a := range x.attributes {
		if a.Name.Local == name && a.Name.Space != "xmlns" {
			return a.Value
		}
	}
	return ""
}

// addText appends the current text token to a buffer. More than a cell can hold ends the reading with an error.
func (x *xmlReader) addText(to []byte) []byte {
	if len(to)+len(x.text) > 8*maxField {
		x.err = errXML
	}
	return append(to, x.text...)
}
