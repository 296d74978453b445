package document

import (
	"bytes"
	"compress/zlib"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"

	"gongdi/internal/slicex"
)

// A joinedPDF concatenates several PDF files into one, writing each as soon as it is added. gopdf holds every drawing
// instruction in memory until it writes, so a long document is generated in parts. joinedPDF can parse only gopdf's
// output: one cross-reference table, the catalogue first, the page tree second.
type joinedPDF struct {
	w       io.Writer
	written int
	offsets []int  // byte offsets of the PDF objects, starting with object 1
	trees   []byte // references to the parts' page trees
	pages   int
	info    []byte // the first part's document properties, copied from its trailer
	zip     *zlib.Writer
	err     error
}

var (
	errNoTable      = errors.New("a part has no cross-reference table")
	xrefEntry       = regexp.MustCompile(`(\d{10}) 00000 n`)
	objectReference = regexp.MustCompile(`(\d+) 0 (R|obj)\b`)
	plainStream     = regexp.MustCompile(`^(\d+ 0 obj\n)<<\n/Length (\d+)\n>>\nstream\n`)
	infoEntry       = regexp.MustCompile(`(?s)/Info <<.*?>>\n`)
)

// writeInParts writes many documents as one PDF, and holds at most partSize of them in memory. draw draws the documents
// [from, to) into a new part. Each part is followed by the PDF comment "%papers DONE/TOTAL".
func writeInParts(w io.Writer, name string, total, partSize int, draw func(s *sheet, from, to int)) error {
	file := newJoinedPDF(w)
	var part bytes.Buffer
	for from := 0; from < total; from += partSize {
		to := min(from+partSize, total)
		s, err := newSheet(name)
		if err != nil {
			return err
		}
		s.pdf.SetNoCompression() // see compressPage
		draw(s, from, to)
		part.Reset()
		if err := s.writeFile(&part); err != nil {
			return err
		}
		if err := file.addPart(part.Bytes(), s.pages, fmt.Sprintf("papers %d/%d", to, total)); err != nil {
			return fmt.Errorf("write papers: %w", err)
		}
	}
	return file.finish()
}

func newJoinedPDF(w io.Writer) *joinedPDF {
	// Objects 1 and 2, the catalogue and the root of the page tree, are written last.
	j := &joinedPDF{w: w, offsets: make([]int, 2)}
	j.zip = zlib.NewWriter(nil)
	j.write([]byte("%PDF-1.7\n%\xe2\xe3\xcf\xd3\n"))
	return j
}

func (j *joinedPDF) write(b []byte) {
	if j.err == nil {
		_, j.err = j.w.Write(b)
		j.written += len(b)
	}
}

// addPart appends the pages of a PDF file, followed by comment as a PDF comment line, which lets a client follow the
// progress.
func (j *joinedPDF) addPart(file []byte, pages int, comment string) error {
	table := bytes.LastIndex(file, []byte("\nxref\n")) + 1
	if table == 0 {
		return errNoTable
	}
	starts := slicex.Map(xrefEntry.FindAllSubmatch(file[table:], -1), func(entry [][]byte) int { return atoi(entry[1]) })
	starts = append(starts, table)
	shift := len(j.offsets) - 1 // the part's own catalogue is left out
	for i := 1; i < len(starts)-1; i++ {
		object, err := j.compressPage(file[starts[i]:starts[i+1]])
		if err != nil {
			return err
		}
		end := bytes.Index(object, []byte("stream\n"))
		if end < 0 {
			end = len(object)
		}
		dictionary := objectReference.ReplaceAllFunc(object[:end], func(ref []byte) []byte {
			number, rest, _ := bytes.Cut(ref, []byte(" "))
			return fmt.Appendf(nil, "%d %s", atoi(number)+shift, rest)
		})
		if i == 1 {
			dictionary = bytes.Replace(dictionary, []byte("<<\n"), []byte("<<\n  /Parent 2 0 R\n"), 1)
		}
		j.offsets = append(j.offsets, j.written)
		j.write(dictionary)
		j.write(object[end:])
	}
	if j.info == nil {
		j.info = bytes.Clone(infoEntry.Find(file[table:]))
	}
	j.trees, j.pages = fmt.Appendf(j.trees, "%d 0 R ", 2+shift), j.pages+pages
	j.write([]byte("%" + comment + "\n"))
	return j.err
}

// compressPage compresses an object that is a page's content, and returns any other unchanged. gopdf would
// allocate a new compressor, of about a megabyte, for each page.
func (j *joinedPDF) compressPage(object []byte) ([]byte, error) {
	head := plainStream.FindSubmatch(object)
	if head == nil || !bytes.Contains(object, []byte("BT\n")) {
		return object, nil
	}
	content := object[len(head[0]):][:atoi(head[2])]
	var compressed bytes.Buffer
	j.zip.Reset(&compressed)
	if _, err := j.zip.Write(embolden(content)); err != nil {
		return nil, err
	}
	if err := j.zip.Close(); err != nil {
		return nil, err
	}
	const format = "%s<<\n/Filter/FlateDecode/Length %d\n>>\nstream\n%s\nendstream\nendobj\n\n"
	return fmt.Appendf(nil, format, head[1], compressed.Len(), compressed.Bytes()), nil
}

// atoi converts digits matched by a regular expression to an int.
func atoi(digits []byte) int {
	n, _ := strconv.Atoi(string(digits))
	return n
}

func (j *joinedPDF) finish() error {
	j.offsets[0] = j.written
	j.write([]byte("1 0 obj\n<< /Type /Catalog /Pages 2 0 R >>\nendobj\n"))
	j.offsets[1] = j.written
	j.write(fmt.Appendf(nil, "2 0 obj\n<< /Type /Pages /Count %d /Kids [ %s] >>\nendobj\n", j.pages, j.trees))
	end := fmt.Appendf(nil, "xref\n0 %d\n0000000000 65535 f \n", len(j.offsets)+1)
	for _, offset := range j.offsets {
		end = fmt.Appendf(end, "%010d 00000 n \n", offset)
	}
	j.write(fmt.Appendf(end, "trailer\n<<\n/Size %d\n/Root 1 0 R\n%s>>\nstartxref\n%d\n%%%%EOF\n",
		len(j.offsets)+1, j.info, j.written))
	return j.err
}
