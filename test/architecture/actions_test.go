package architecture

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"gongdi/service/support/audit"
)

// TestEveryActionHasItsWord looks for what the code writes into the audit log: the
// field Verb of an entry, and what is given to a function for its parameter verb.
func TestEveryActionHasItsWord(t *testing.T) {
	t.Chdir(root)
	files := token.NewFileSet()
	parsed := map[string]*ast.File{}
	parse := func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		parsed[path] = file
		return err
	}
	if err := errors.Join(filepath.WalkDir("service", parse), filepath.WalkDir("internal", parse),
		filepath.WalkDir("cmd/demo", parse)); err != nil {
		t.Fatal(err)
	}
	takes := map[string]int{} // where a function takes its verb: those of a package by its folder, and exported ones
	for path, file := range parsed {
		for _, declared := range file.Decls {
			if f, ok := declared.(*ast.FuncDecl); ok {
				if at := indexOfVerb(f.Type); at >= 0 {
					takes[filepath.Dir(path)+"."+f.Name.Name] = at
					if f.Name.IsExported() {
						takes[f.Name.Name] = at
					}
				}
			}
		}
	}
	found := 0
	check := func(value ast.Expr) {
		ast.Inspect(value, func(n ast.Node) bool {
			literal, ok := n.(*ast.BasicLit)
			if !ok || literal.Kind != token.STRING {
				return true
			}
			found++
			verb, err := strconv.Unquote(literal.Value)
			if err != nil || len(verb) > 1 && audit.Verbs[verb] == "" { // "-" and "_" are replaced in a step's code
				t.Errorf("%s: the audit log has no word for %s", files.Position(literal.Pos()), literal.Value)
			}
			return true
		})
	}
	for path, file := range parsed {
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.KeyValueExpr:
				if key, ok := n.Key.(*ast.Ident); ok && key.Name == "Verb" {
					check(n.Value)
				}
			case *ast.AssignStmt:
				for i, left := range n.Lhs {
					if name, ok := left.(*ast.Ident); ok && name.Name == "verb" && i < len(n.Rhs) {
						check(n.Rhs[i])
					}
				}
			case *ast.CallExpr:
				name := nameOfCalled(n.Fun)
				at, known := takes[filepath.Dir(path)+"."+name]
				if !known {
					at, known = takes[name]
				}
				if known && at < len(n.Args) {
					check(n.Args[at])
				}
			}
			return true
		})
	}
	if found < 100 {
		t.Errorf("only %d actions were found", found)
	}
}

func indexOfVerb(f *ast.FuncType) int {
	at := 0
	for _, field := range f.Params.List {
		for _, name := range field.Names {
			if name.Name == "verb" {
				return at
			}
			at++
		}
	}
	return -1
}

func nameOfCalled(f ast.Expr) string {
	switch f := f.(type) {
	case *ast.Ident:
		return f.Name
	case *ast.SelectorExpr:
		return f.Sel.Name
	}
	return ""
}
