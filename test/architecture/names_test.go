package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// riddles are names that said nothing to whoever saw only the call. What stands
// beside each is how such a thing is called.
var riddles = map[string]string{
	"keep": "insert… or store…", "take": "read…, claim… or count…", "lay": "save…", "hear": "handle…",
	"stand": "setCurrent…", "tie": "link… or binding", "alone": "change… under a lock", "wordOn": "newDecisionOn",
	"theMark": "version", "follower": "cursor", "reckon": "compute…", "disarm": "configure…", "furnish": "newServices",
	"house": "app", "surroundings": "environment", "passport": "requestContext", "together": "groupCommit",
	"passing": "isRetryable", "tiding": "message", "heed": "handleEvent", "tell": "send… or notify…",
	"patiently": "…WithRetry", "hasten": "disableSync", "reckoning": "calculation", "news": "notification",
	"reckoned": "computed", "plugIn": "install…", "hint": "push", "letter": "message", "breath": "…Pause",
	"deeds": "actions", "binder": "…Writer", "sight": "visibility", "patience": "timeout",
}

func TestNamesArePlain(t *testing.T) {
	t.Chdir(root)
	files := token.NewFileSet()
	err := filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() && (entry.Name() == "node_modules" || entry.Name() == ".git") {
			return filepath.SkipDir
		}
		if !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return nil
		}
		parsed, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		if plain, known := riddles[strings.TrimSuffix(entry.Name(), ".go")]; known {
			t.Errorf("%s: say %s", path, plain)
		}
		for _, declared := range parsed.Decls {
			for _, name := range namesOf(declared) {
				if plain, known := riddles[strings.ToLower(name.Name[:1])+name.Name[1:]]; known {
					t.Errorf("%s: %s: say %s", files.Position(name.Pos()), name.Name, plain)
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// namesOf gives the names of a function, of types, or of a package's own values.
func namesOf(declared ast.Decl) []*ast.Ident {
	switch declared := declared.(type) {
	case *ast.FuncDecl:
		return []*ast.Ident{declared.Name}
	case *ast.GenDecl:
		var names []*ast.Ident
		for _, spec := range declared.Specs {
			switch spec := spec.(type) {
			case *ast.TypeSpec:
				names = append(names, spec.Name)
			case *ast.ValueSpec:
				names = append(names, slices.DeleteFunc(spec.Names, (*ast.Ident).IsExported)...) // those are codes
			}
		}
		return names
	}
	return nil
}
