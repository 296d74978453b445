package architecture

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"gongdi/api"
	"gongdi/internal/fault"
	"gongdi/service/registry/importing"
	"gongdi/service/registry/roster"
)

var update = flag.Bool("update", false, "write the table of error codes anew")

var faultKinds = map[string]fault.Kind{
	"0": 0, "Unreadable": fault.Unreadable, "Unauthenticated": fault.Unauthenticated, "Forbidden": fault.Forbidden,
	"NotFound": fault.NotFound, "Conflict": fault.Conflict, "Stale": fault.Stale, "TooLarge": fault.TooLarge,
	"Invalid": fault.Invalid, "TooMany": fault.TooMany, "Unavailable": fault.Unavailable,
}

// computedFaults are those whose code is no literal, by its expression.
var computedFaults = map[string]*fault.Error{
	"string(roster.AreaUnchosen)": importing.ErrAreaUnchosen, "string(EstateUnknown)": roster.ErrEstateUnknown,
}

// spellText returns a string expression with an ellipsis for what is only known at run time.
func spellText(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, _ := strconv.Unquote(e.Value)
		return text
	case *ast.BinaryExpr:
		return spellText(e.X) + spellText(e.Y)
	case *ast.CallExpr:
		if types.ExprString(e.Fun) == "fmt.Sprintf" {
			return strings.NewReplacer("%d", "…", "%s", "…").Replace(spellText(e.Args[0]))
		}
	}
	return "…"
}

func findFaults(t *testing.T, file *ast.File) (faults []*fault.Error) {
	for node := range ast.Preorder(file) {
		call, ok := node.(*ast.CallExpr)
		if !ok {
			continue
		}
		if name := types.ExprString(call.Fun); name != "fault.New" && file.Name.Name+"."+name != "fault.New" {
			continue
		}
		kind, known := faultKinds[strings.TrimPrefix(types.ExprString(call.Args[0]), "fault.")]
		_, literal := call.Args[1].(*ast.BasicLit)
		switch code := types.ExprString(call.Args[1]); {
		case literal && known:
			faults = append(faults, fault.New(kind, spellText(call.Args[1]), spellText(call.Args[2])))
		case computedFaults[code] != nil:
			faults = append(faults, computedFaults[code])
		case !strings.HasSuffix(code, ".Code"): // which words another fault anew
			t.Errorf("the code or kind of %s cannot be read", types.ExprString(call))
		}
	}
	return faults
}

func TestTheErrorCodesAreAsPublished(t *testing.T) {
	t.Chdir(root)
	statuses, details := map[string][]string{}, map[string][]string{}
	for _, folder := range []string{"api", "cmd", "internal", "service"} {
		err := filepath.WalkDir(folder, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
			for _, f := range findFaults(t, file) {
				statuses[f.Code] = append(statuses[f.Code], strconv.Itoa(api.StatusOf(f)))
				if f.Detail != "…" {
					details[f.Code] = append(details[f.Code], f.Detail)
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	const page, header = "docs/zh/errors.md", "| 错误码 | 状态 | 提示 |\n|---|---|---|\n"
	published := readDocs(t)[page]
	text, _, _ := strings.Cut(published, header)
	text += header
	join := func(words []string) string {
		if len(words) == 0 {
			return "（随具体原因而定）"
		}
		return strings.Join(slices.Compact(slices.Sorted(slices.Values(words))), " ／ ")
	}
	for _, code := range slices.Sorted(maps.Keys(statuses)) {
		text += fmt.Sprintf("| `%s` | %s | %s |\n", code, join(statuses[code]), join(details[code]))
	}
	if *update {
		if err := os.WriteFile(page, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if text != published {
		t.Errorf("the codes differ from %s; if that is meant: go test ./test/architecture -run ErrorCodes -update", page)
	}
}
