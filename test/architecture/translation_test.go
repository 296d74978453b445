package architecture

import (
	"strings"
	"testing"
)

func TestTheDevelopersDocsNameTheSamePathsInBothLanguages(t *testing.T) {
	t.Chdir(root)
	docs := readDocs(t)
	for _, name := range []string{"architecture.md", "building.md"} {
		english := "docs/develop/" + name
		chinese := "docs/zh/" + name
		for page, other := range map[string]string{english: chinese, chinese: english} {
			for _, path := range docPath.FindAllString(docs[page], -1) {
				if !strings.Contains(docs[other], path) {
					t.Errorf("%s names %s, but %s does not", page, path, other)
				}
			}
		}
	}
}
