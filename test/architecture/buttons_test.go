package architecture

import (
	"encoding/json"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const staffPrefix = "/api/v1/staff"

var (
	// consoleAddress is a staff path in the console's source. Outside a request it is a link to a file.
	consoleAddress = regexp.MustCompile(
		"(?:(?:api|allPages)\\.(GET|POST|PUT|PATCH|DELETE)\\(\\s*)?['`]" + staffPrefix + "(/(?:\\$\\{[^}]*\\}|[^'`?])*)")
	interpolation = regexp.MustCompile(`\$\{[^}]*\}`)
	listedRoute   = regexp.MustCompile("`((?:GET|POST|PUT|PATCH|DELETE) /[^`]*)`")
)

// TestRoutesWithoutAButtonAreListed holds the list in docs/develop/clients.md against the routes: every staff
// route is either requested by the console or listed, never both, and only for programs or operators.
func TestRoutesWithoutAButtonAreListed(t *testing.T) {
	t.Chdir(root)
	routes, requests, listed := staffRoutes(t), consoleRequests(t), routesWithoutButton(t)
	for _, route := range routes {
		hasButton := slices.ContainsFunc(requests, func(r consoleRequest) bool { return r.reaches(route) })
		switch isListed := slices.Contains(listed, route); {
		case hasButton && isListed:
			t.Errorf("%s has a button; take it off the list in docs/develop/clients.md", route)
		case !hasButton && !isListed:
			t.Errorf("%s has no button; give it one, or list it in docs/develop/clients.md if no clerk needs it", route)
		}
	}
	for _, route := range listed {
		if !slices.Contains(routes, route) {
			t.Errorf("docs/develop/clients.md lists %s, which is no route", route)
		}
	}
}

func TestAnInterpolatedAddressReachesOnlyWhatItsFolderNames(t *testing.T) {
	t.Chdir(root)
	step := newConsoleRequest("POST", "/complaints/{id}/${props.step}", "const STEPS = { accept: 1, 'call-back': 2 }")
	file := newConsoleRequest("", "/notices/${id}/files/${file}", "")
	for _, c := range []struct {
		request consoleRequest
		route   string
		want    bool
	}{
		{step, "POST /complaints/{id}/accept", true},
		{step, "POST /complaints/{id}/call-back", true},
		{step, "POST /complaints/{id}/merge", false},
		{step, "GET /complaints/{id}/accept", false},
		{file, "GET /notices/{id}/files/{file_id}", true},
		{file, "DELETE /notices/{id}/files/{file_id}", false},
	} {
		if got := c.request.reaches(c.route); got != c.want {
			t.Errorf("%s: reached is %v, want %v", c.route, got, c.want)
		}
	}
}

// consoleRequest is an address in the console, with the source of its folder.
type consoleRequest struct {
	pattern *regexp.Regexp
	folder  string
}

func newConsoleRequest(method, address, folder string) consoleRequest {
	if method == "" {
		method = "GET"
	}
	parts := interpolation.Split(address, -1)
	for i := range parts {
		parts[i] = regexp.QuoteMeta(parts[i])
	}
	return consoleRequest{regexp.MustCompile("^" + method + " " + strings.Join(parts, "([^/]+)") + "$"), folder}
}

// reaches reports whether the address can be a route. What is interpolated must be
// a parameter of the route, or a string or key in the same folder.
func (r consoleRequest) reaches(route string) bool {
	match := r.pattern.FindStringSubmatch(route)
	return match != nil && !slices.ContainsFunc(match[1:], func(part string) bool {
		named := strings.Contains(r.folder, "'"+part+"'") || strings.Contains(r.folder, " "+part+":")
		return !strings.HasPrefix(part, "{") && !named
	})
}

func consoleRequests(t *testing.T) []consoleRequest {
	t.Helper()
	folders := map[string]string{}
	source := os.DirFS("clients/office/src")
	err := fs.WalkDir(source, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasSuffix(name, ".d.ts") {
			return err
		}
		text, err := fs.ReadFile(source, name)
		folders[path.Dir(name)] += string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	var requests []consoleRequest
	for _, text := range folders {
		for _, match := range consoleAddress.FindAllStringSubmatch(text, -1) {
			requests = append(requests, newConsoleRequest(match[1], match[2], text))
		}
	}
	return requests
}

// staffRoutes reads the API description, which a test of api/server holds against the routes.
func staffRoutes(t *testing.T) []string {
	t.Helper()
	text, err := os.ReadFile("docs/openapi.json")
	if err != nil {
		t.Fatal(err)
	}
	var description struct {
		Paths map[string]map[string]json.RawMessage `json:"paths"`
	}
	if err := json.Unmarshal(text, &description); err != nil {
		t.Fatal(err)
	}
	var routes []string
	for address, methods := range description.Paths {
		if rest, isStaff := strings.CutPrefix(address, staffPrefix); isStaff {
			for method := range methods {
				routes = append(routes, strings.ToUpper(method)+" "+rest)
			}
		}
	}
	slices.Sort(routes)
	return routes
}

// routesWithoutButton reads the table of routes, their users, and what a clerk does instead.
func routesWithoutButton(t *testing.T) []string {
	t.Helper()
	text, err := os.ReadFile("docs/develop/clients.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(text), "## Routes without a button\n")
	section, _, _ = strings.Cut(section, "\n## ")
	var routes []string
	for line := range strings.Lines(section) {
		matches := listedRoute.FindAllStringSubmatch(line, -1)
		cells := strings.Split(strings.Trim(line, "| \n"), " | ")
		if len(matches) > 0 && (len(cells) != 3 || cells[1] != "programs" && cells[1] != "operators") {
			t.Errorf("a row names routes, programs or operators, and the way of a clerk: %s", line)
		}
		for _, match := range matches {
			routes = append(routes, match[1])
		}
	}
	return routes
}
