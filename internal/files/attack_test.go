package files

import (
	"bytes"
	"compress/zlib"
	"context"
	"errors"
	"fmt"
	"image"
	"strings"
	"testing"

	"gongdi/internal/fault"
)

// scanned is a photo with more scans of its first component, each of which
// would go through all its pixels.
func scanned(t *testing.T, scans int) []byte {
	t.Helper()
	photo := asJPEG(t, halves(40, 20))
	end := len(photo) - 2
	again := []byte{0xff, 0xda, 0, 8, 1, 1, 0, 1, 0, 0}
	return append(append(photo[:end:end], bytes.Repeat(again, scans)...), photo[end:]...)
}

func segmented(t *testing.T, segments int) []byte {
	t.Helper()
	photo := asJPEG(t, halves(40, 20))
	remark := []byte{0xff, 0xfe, 0, 2}
	return append(append(photo[:2:2], bytes.Repeat(remark, segments)...), photo[2:]...)
}

// progressive claims so many pixels a side.
func progressive(side uint16) []byte {
	return []byte{0xff, 0xd8, 0xff, 0xc2, 0, 17, 8, byte(side >> 8), byte(side), byte(side >> 8), byte(side), 3, 1, 0x22,
		0, 2, 0x11, 1, 3, 0x11, 1, 0xff, 0xd9}
}

func TestAPictureIsJudgedByItsWorkBeforeItIsDecoded(t *testing.T) {
	for name, c := range map[string]struct {
		content []byte
		refused *fault.Error
	}{
		"a quarter of a million scans": {scanned(t, 250_000), ErrPictureTooLarge},
		"one scan too many":            {scanned(t, mostScans), ErrPictureTooLarge},
		"as many as programs write":    {scanned(t, mostScans-1), nil},
		"a million segments":           {segmented(t, 1_000_000), ErrPictureTooLarge},
		"remarks of a camera":          {segmented(t, 300), nil},
		"5,001 × 5,001, held whole":    {progressive(5001), ErrPictureTooLarge},
		"12 megapixels, held whole":    {progressive(3400), nil},
	} {
		if err := checkScans(c.content); c.refused == nil && err != nil || c.refused != nil && !errors.Is(err, c.refused) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, _, err := cleanContent(t.Context(), segmented(t, 300)); err != nil {
		t.Errorf("a photo with remarks: %v", err)
	}
	if _, _, err := cleanContent(t.Context(), scanned(t, 250_000)); !errors.Is(err, ErrPictureTooLarge) {
		t.Errorf("sent: %v", err)
	}
}

func TestDecodingEndsWithItsRequest(t *testing.T) {
	gone, leave := context.WithCancel(t.Context())
	leave()
	for name, content := range map[string][]byte{"photo": asJPEG(t, halves(40, 20)),
		"drawing": asPNG(t, image.NewRGBA(image.Rect(0, 0, 9, 9)))} {
		if _, _, err := cleanContent(gone, content); !errors.Is(err, context.Canceled) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// objects is a PDF whose catalog stands in an object stream with a dictionary.
func objects(t *testing.T, dictionary, object string) []byte {
	t.Helper()
	var packed bytes.Buffer
	w := zlib.NewWriter(&packed)
	if _, err := w.Write([]byte("1 0 " + object)); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return fmt.Appendf(nil, "%%PDF-1.7\n5 0 obj %% (\n%s\nstream\r\n%s\nendstream endobj\ntrailer<</Root 1 0 "+
		"R/ID[<AB><CD>]>>\n%%%%EOF\n", dictionary, packed.Bytes())
}

func TestAPDFIsReadAsAReaderReadsIt(t *testing.T) {
	const harmless, script = "<</Type/Catalog/Pages 2 0 R>>",
		"<</Type/Catalog/OpenAction<</S/JavaScript/JS(app.alert(1))>>>>"
	const plain = "<</Type/ObjStm/N 1/First 4/Filter/FlateDecode/Length 9 0 R>>"
	for name, c := range map[string]struct {
		content []byte
		refused *fault.Error
	}{
		"as office programs write it":     {objects(t, plain, harmless), nil},
		"a script in a compressed stream": {objects(t, plain, script), ErrPDFActiveContent},
		"its name written with #": {[]byte(strings.Replace(pdf, "/Catalog",
			"/Catalog/OpenAction<</S/J#61va#53cript>>", 1)), ErrPDFActiveContent},
		"both": {objects(t, plain, strings.Replace(script, "/JavaScript", "/#4aavaScrip#74",
			1)), ErrPDFActiveContent},
		"the stream's own names with #": {objects(t, "<</N 1/Fi#72st 4/Filt#65r/Fl#61teDecode/Length 9>>", script),
			ErrPDFActiveContent},
		"the filter in a list": {objects(t, "<</N 1/First 4/Filter[/FlateDecode]/Length 9>>", script),
			ErrPDFActiveContent},
		"brackets in texts around it": {objects(t, `<</X(>>stream obj \()/Y<3E3E>/N 1/First 4/Filter/FlateDecode>>`,
			script), ErrPDFActiveContent},
		"packed as no office program does": {objects(t, "<</N 1/First 4/Filter[/ASCIIHexDecode/FlateDecode]>>", harmless),
			ErrPDFActiveContent},
		"the filter named elsewhere": {objects(t, "<</N 1/First 4/Filter 7 0 R>>", harmless), ErrPDFActiveContent},
		"filtered once more by its parameter": {objects(t, "<</N 1/First 4/Filter/FlateDecode/DecodeParms<</Predictor 12>>>>",
			harmless), ErrPDFActiveContent},
		"a bomb": {objects(t, plain, strings.Repeat(" ", mostUnpacked)), ErrDamaged},
		"a name that only begins so": {[]byte(strings.Replace(pdf, "/Catalog", "/Catalog/JavaScripts 1/Launcher 2",
			1)), nil},
		"objects within objects within …": {[]byte(pdfMarker + strings.Repeat("obj<<", 100_000) + "%%EOF"), ErrDamaged},
	} {
		if err := checkPDF(c.content); c.refused == nil && err != nil || c.refused != nil && !errors.Is(err, c.refused) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
