package architecture

import (
	"strings"
	"testing"
)

func TestTheDocsOnBuildingNameTheSamePathsInBothLanguages(t *testing.T) {
	t.Chdir(root)
	const english = "docs/develop/building.md"
	const chinese = "docs/zh/building.md"
	docs := readDocs(t)
	for page, other := range map[string]string{english: chinese, chinese: english} {
		for _, path := range docPath.FindAllString(docs[page], -1) {
			if !strings.Contains(docs[other], path) {
				t.Errorf("%s names %s, but %s does not", page, path, other)
			}
		}
	}
}
