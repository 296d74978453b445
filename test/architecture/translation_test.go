package architecture

import (
	"strings"
	"testing"
)

func TestTheDocsOnBuildingAgreeInBothLanguages(t *testing.T) {
	t.Chdir(root)
	const english = "docs/develop/building.md"
	const chinese = "docs/zh/building.md"
	docs := readDocs(t)

	want := len(heading.FindAllString(docs[english], -1))
	got := len(heading.FindAllString(docs[chinese], -1))
	if want == 0 || got != want {
		t.Errorf("%s has %d sections, and %s has %d", english, want, chinese, got)
	}
	for page, other := range map[string]string{english: chinese, chinese: english} {
		for _, path := range docPath.FindAllString(docs[page], -1) {
			if !strings.Contains(docs[other], path) {
				t.Errorf("%s names %s, but %s does not", page, path, other)
			}
		}
	}
}
