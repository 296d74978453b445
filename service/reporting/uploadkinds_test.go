package reporting

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// An upload belongs to a model.About, so every type that the services give one must be accounted for.
func TestEveryKindOfUploadIsFiledOrExcludedWithAReason(t *testing.T) {
	accounted := strings.Fields("collection lift_plan bank_list fund_raise certificates_ pledges_ ledger pledge suggestionType") // no uploads
	for _, kind := range filedUploads {
		accounted = append(accounted, kind.about)
	}
	for _, kind := range excludedUploads {
		if kind.why != "" {
			accounted = append(accounted, strings.Fields(kind.abouts)...)
		}
	}
	var source []byte
	services := os.DirFS("..")
	err := fs.WalkDir(services, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		content, err := fs.ReadFile(services, path)
		source = append(source, content...)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	var found []string
	for _, use := range regexp.MustCompile(`model\.About\{[^{}]*?Type:\s*("\w+"|[\w.]+)`).FindAllSubmatch(source, -1) {
		name := string(use[1])
		if constant := regexp.MustCompile(name + ` += ("\w+")`).FindSubmatch(source); constant != nil {
			name = string(constant[1])
		}
		name = strings.Trim(name, `"`)
		found = append(found, name)
		if isStored := strings.HasSuffix(string(use[1]), ".AboutType"); !isStored && !slices.Contains(accounted, name) {
			t.Errorf("uploads of a %s are neither in filedUploads nor in excludedUploads", name)
		}
	}
	for _, name := range accounted {
		if !slices.Contains(found, name) {
			t.Errorf("nothing belongs to a %s", name)
		}
	}
}
