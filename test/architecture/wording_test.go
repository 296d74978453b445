package architecture

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// colloquial matches words that docs/develop/terms.md rules out for the console and for paper.
var colloquial = regexp.MustCompile(`存好|还没有|删掉|扔掉|就是它|办成|够数|有人不信|要过三分之二|验收结论不是合格`)

func TestTheOfficeUsesOfficeWords(t *testing.T) {
	t.Chdir(root)
	for _, pattern := range []string{"clients/office/src/*/*", "clients/office/src/*.*", "clients/words.json",
		"service/document/*.go", "service/reporting/*.go", "model/rule/project/*.go"} {
		paths, err := filepath.Glob(pattern)
		if err != nil || len(paths) == 0 {
			t.Fatalf("no file matches %s: %v", pattern, err)
		}
		for _, path := range paths {
			if filepath.Ext(path) == "" {
				continue
			}
			text, err := os.ReadFile(filepath.Clean(path))
			if err != nil {
				t.Fatal(err)
			}
			if word := colloquial.Find(text); word != nil {
				t.Errorf("%s says %s; docs/develop/terms.md has the office's word", path, word)
			}
		}
	}
}
