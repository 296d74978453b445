package architecture

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// linkSources are the files that write the links of tasks, deadlines and next steps.
var linkSources = []string{
	"service/reporting/todokinds.go", "service/reporting/todolinks.go",
	"model/rule/project/*.go", "model/rule/lift/*.go", "model/rule/way/*.go",
}

var (
	routePath      = regexp.MustCompile(`path: '(/[^']*)'`)
	routeParameter = regexp.MustCompile(`/:\w+(\([^)]*\))?(\?)?`)
	consoleAddress = regexp.MustCompile(`^/[a-z]`)
)

func TestEveryLinkOfATaskOpensARouteOfTheConsole(t *testing.T) {
	t.Chdir(root)
	routes := readConsoleRoutes(t)
	found := 0
	for _, pattern := range linkSources {
		paths, err := filepath.Glob(pattern)
		if err != nil || len(paths) == 0 {
			t.Fatalf("no file is named %s: %v", pattern, err)
		}
		for _, path := range paths {
			for _, link := range readLinks(t, path) {
				found++
				page, _, _ := strings.Cut(link, "?")
				if !slices.ContainsFunc(routes, func(route *regexp.Regexp) bool { return route.MatchString(page) }) {
					t.Errorf("%s: the console has no route for %s", path, link)
				}
			}
		}
	}
	if found < 80 {
		t.Errorf("only %d links were found", found)
	}
}

// readConsoleRoutes returns a pattern for each route of the console, except the one for unknown addresses.
func readConsoleRoutes(t *testing.T) (routes []*regexp.Regexp) {
	t.Helper()
	source, err := os.ReadFile("clients/office/src/router.ts")
	if err != nil {
		t.Fatal(err)
	}
	for _, route := range routePath.FindAllStringSubmatch(string(source), -1) {
		if strings.HasPrefix(route[1], "/:") {
			continue
		}
		pattern := routeParameter.ReplaceAllStringFunc(route[1], func(parameter string) string {
			parts := routeParameter.FindStringSubmatch(parameter)
			if parts[1] == "" {
				parts[1] = `\{\w+\}`
			}
			return "(/" + parts[1] + ")" + parts[2]
		})
		routes = append(routes, regexp.MustCompile("^"+pattern+"$"))
	}
	return routes
}

// readLinks returns the strings and concatenations of a Go file that begin like a console address.
func readLinks(t *testing.T, path string) (links []string) {
	t.Helper()
	if strings.HasSuffix(path, "_test.go") {
		return nil
	}
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	ast.Inspect(file, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.AssignStmt:
			return n.Tok != token.ADD_ASSIGN // That is only the end of a link.
		case *ast.BinaryExpr, *ast.BasicLit:
			text := spellOut(n)
			if consoleAddress.MatchString(text) {
				links = append(links, text)
			}
			return text == "{value}"
		}
		return true
	})
	return links
}

// spellOut returns the text of a concatenation, with {value} for each part that is no literal.
func spellOut(node ast.Node) string {
	if literal, ok := node.(*ast.BasicLit); ok {
		return strings.Trim(literal.Value, "\"`")
	}
	if sum, ok := node.(*ast.BinaryExpr); ok && sum.Op == token.ADD {
		return spellOut(sum.X) + spellOut(sum.Y)
	}
	return "{value}"
}
