package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// spoken are the packages whose sentences are read by clerks and residents.
var spoken = []string{"service", "model", "api", "internal"}

// headings list how other programs name their columns, English among them.
var headings = map[string]bool{
	"service/registry/roster/who.go": true, "service/registry/roster/heading.go": true,
	"service/funds/bank/head.go": true,
}

var (
	han   = regexp.MustCompile(`\p{Han}`)
	codes = regexp.MustCompile(`[a-z]{3,}|[a-z]+_[a-z]+`)
	plain = regexp.MustCompile(`%[-+0-9.\[\]]*[a-zA-Z]|Excel|Word|PowerPoint|OpenDocument|zjtcn|Gongdi|` +
		`\.(xls[xb]|csv|docx?|od[st]|zip|rar|pdf|html|txt|com)\b`)
	coded = regexp.MustCompile(`SELECT|UPDATE |<html|yyyy`)
)

// TestSentencesForPeopleHoldNoCodes finds the program's own words, such as
// passed or accept, in Chinese sentences. SQL, forms of days and patterns are none.
func TestSentencesForPeopleHoldNoCodes(t *testing.T) {
	t.Chdir(root)
	read := 0
	for _, folder := range spoken {
		err := filepath.WalkDir(folder, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || headings[path] {
				return err
			}
			files := token.NewFileSet()
			file, err := parser.ParseFile(files, path, nil, 0)
			if err != nil {
				return err
			}
			ast.Inspect(file, func(n ast.Node) bool {
				text, is := n.(*ast.BasicLit)
				if !is || text.Kind != token.STRING || strings.HasPrefix(text.Value, "`") {
					return true
				}
				said, err := strconv.Unquote(text.Value)
				if err == nil && han.MatchString(said) {
					read++
					if code := codes.FindString(plain.ReplaceAllString(said, "")); code != "" && !coded.MatchString(said) {
						t.Errorf("%s: %s in %q", files.Position(n.Pos()), code, said)
					}
				}
				return true
			})
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if read < 3000 {
		t.Errorf("only %d sentences were read", read)
	}
}
