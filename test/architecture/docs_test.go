package architecture

import (
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	docLink = regexp.MustCompile(`\]\(([^)\s]+)\)|<img src="([^"]+)"`)
	// A path in code style begins with a top-level folder; {a,b} stands for both, * for any.
	docPath = regexp.MustCompile("`(?:\\./)?((?:api|clients|cmd|config|deploy|docs|internal|model|service|test)/[\\w./*{},-]*)`")
	either  = regexp.MustCompile(`\{(.*?)\}`)
	heading = regexp.MustCompile(`(?m)^#+ (.*)$`)
	notInID = regexp.MustCompile(`[^\p{L}\p{N} _-]`)
)

func readDocs(t *testing.T) map[string]string {
	t.Helper()
	paths, err := filepath.Glob("*.md")
	if err != nil {
		t.Fatal(err)
	}
	err = filepath.WalkDir("docs", func(path string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(path, ".md") {
			paths = append(paths, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	docs := map[string]string{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		docs[path] = string(text)
	}
	return docs
}

func hasHeading(text, id string) bool {
	for _, m := range heading.FindAllStringSubmatch(text, -1) {
		if strings.ReplaceAll(notInID.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-") == id {
			return true
		}
	}
	return false
}

func TestEveryLinkInTheDocsLeadsSomewhere(t *testing.T) {
	t.Chdir(root)
	docs, links := readDocs(t), 0
	for page, text := range docs {
		for _, m := range docLink.FindAllStringSubmatch(text, -1) {
			link, err := url.Parse(m[1] + m[2])
			if err != nil {
				t.Errorf("%s: %v", page, err)
				continue
			}
			if link.IsAbs() {
				continue
			}
			links++
			target := page
			if link.Path != "" {
				target = filepath.Join(filepath.Dir(page), link.Path)
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s, which does not exist", page, target)
			} else if link.Fragment != "" && !hasHeading(docs[target], link.Fragment) {
				t.Errorf("%s links to #%s, which %s does not have", page, link.Fragment, target)
			}
		}
	}
	if links < 30 {
		t.Errorf("only %d links were found", links)
	}
}

func expandBraces(path string) (paths []string) {
	at := either.FindStringSubmatchIndex(path)
	if at == nil {
		return []string{path}
	}
	for choice := range strings.SplitSeq(path[at[2]:at[3]], ",") {
		paths = append(paths, expandBraces(path[:at[0]]+choice+path[at[1]:])...)
	}
	return paths
}

func TestEveryPathInTheDocsExists(t *testing.T) {
	t.Chdir(root)
	paths := 0
	for page, text := range readDocs(t) {
		for _, m := range docPath.FindAllStringSubmatch(text, -1) {
			for _, path := range expandBraces(m[1]) {
				paths++
				if found, _ := filepath.Glob(filepath.Clean(path)); len(found) == 0 {
					t.Errorf("%s names %s, which does not exist", page, path)
				}
			}
		}
	}
	if paths < 100 {
		t.Errorf("only %d paths were found", paths)
	}
}

func TestTheGuidesContentsNameEveryChapter(t *testing.T) {
	t.Chdir(root)
	parts := strings.Split(readDocs(t)["docs/zh/guide.md"], "\n## ")
	for _, chapter := range parts[1:] {
		if title, _, _ := strings.Cut(chapter, "\n"); !strings.Contains(parts[0], "(#"+title+")") {
			t.Errorf("the contents omit %s", title)
		}
	}
}
