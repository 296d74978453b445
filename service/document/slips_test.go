package document

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
)

func TestSlipsInSeveralPartsAreOneDocument(t *testing.T) {
	all := &Slips{Title: "屋面防水", Scope: "梅园小区", DueOn: "2027-01-01"}
	for i := range slipsInPart + 1 {
		all.Homes = append(all.Homes, Slip{Home: fmt.Sprintf("1栋%d室", i), Code: "123456", Asked: 100})
	}
	all.Homes[0].Home += "𠮷"
	var file bytes.Buffer
	if err := WriteSlips(&file, all); err != nil {
		t.Fatal(err)
	}
	pages := read(t, file.Bytes())
	if parts := bytes.Count(file.Bytes(), []byte("\n%papers ")); parts != 2 || len(pages) != len(all.Homes) {
		t.Fatalf("%d pages in %d parts", len(pages), parts)
	}
	for i, page := range pages {
		text := body(pages[i : i+1])
		if !strings.Contains(text, fmt.Sprintf("1栋%d室", i)) || !strings.Contains(feet(page), "第1页/共1页") {
			t.Errorf("page %d: %s %s", i+1, text, feet(page))
		}
		if strings.Contains(text, "U+20BB7") != (i == len(pages)-1) {
			t.Errorf("page %d: the last page alone names an unprintable character: %s", i+1, text)
		}
	}
}
