package document

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"
)

func TestManyCertificatesAreWrittenInParts(t *testing.T) {
	all := make([]Certificate, papersInPart+2)
	for i := range all {
		all[i] = Certificate{Number: fmt.Sprintf("CZ-%03d", i), Owners: []string{"测试甲"}, On: "2026-09-10"}
	}
	all[1].Owners = []string{"测试\U0010FFFD"}
	var file bytes.Buffer
	pages := pagesOf(t, func(w io.Writer) error { return WriteCertificates(io.MultiWriter(w, &file), all) })
	if parts := bytes.Count(file.Bytes(), []byte("\n%papers ")); parts != 2 || len(pages) != len(all) {
		t.Fatalf("%d parts, %d pages", parts, len(pages))
	}
	for i, page := range pages {
		text := strings.ReplaceAll(pageText(page), " ", "")
		if !strings.Contains(text, all[i].Number) || !strings.Contains(text, "第1页/共1页") {
			t.Errorf("page %d: %s", i+1, text)
		}
		if hasNote := strings.Contains(text, "U+10FFFD"); hasNote != (i == 1) {
			t.Errorf("an unprintable character is named on its own certificate only; page %d: %s", i+1, text)
		}
	}
}
