package server

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"testing"

	"github.com/gin-gonic/gin"
)

func TestSectionsAreTheHeadingsOfAPage(t *testing.T) {
	t.Parallel()
	got := readSections("zh/a.md", []byte("# 手册\n\n## 过户、`继承`\n\n```sh\n# 注释\n```\n\n## 过户、`继承`\n"))
	want := []manualSection{
		{"手册", "手册", "/manual/zh/a.md#" + url.PathEscape("手册")},
		{"手册", "过户、继承", "/manual/zh/a.md#" + url.PathEscape("过户继承")},
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestEachSectionOfTheManualHasItsAnchor(t *testing.T) {
	t.Parallel()
	engine := gin.New()
	serveManual(engine)
	pages := map[string][]byte{}
	get := func(path string) []byte {
		if pages[path] == nil {
			answer := httptest.NewRecorder()
			engine.ServeHTTP(answer, httptest.NewRequestWithContext(t.Context(), http.MethodGet, path, nil))
			pages[path] = answer.Body.Bytes()
		}
		return pages[path]
	}
	var sections []manualSection
	if err := json.Unmarshal(get("/manual/sections.json"), &sections); err != nil || len(sections) == 0 {
		t.Fatalf("%d sections: %v", len(sections), err)
	}
	for _, section := range sections {
		address, err := url.Parse(section.Address)
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Contains(get(address.Path), []byte(` id="`+address.Fragment+`"`)) {
			t.Errorf("%s has no anchor %q", address.Path, address.Fragment)
		}
	}
}
