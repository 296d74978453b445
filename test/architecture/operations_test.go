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

const (
	apiPrefix = "/api/v1"
	// apiAddress matches a quoted address, and captures its path below apiPrefix.
	apiAddress = "['`]" + apiPrefix + "(/(?:\\$\\{[^}]*\\}|[^'`?])*)"
)

var (
	// consoleCall captures a method and a path. An address without a method is a link to a file.
	consoleCall = regexp.MustCompile(`(?:\.(GET|POST|PUT|PATCH|DELETE)\(\s*)?` + apiAddress)
	// phoneCall captures a method, and one path or two to choose from.
	phoneCall = regexp.MustCompile(`(?i)(?:'(get|post|put|delete)',\s*(?:url: |[\w.]+\s+\?\s+)?|(upload)\()?` +
		apiAddress + `(?:'\s+:\s+` + apiAddress + `)?`)
	interpolation = regexp.MustCompile(`\$\{[^}]*\}`)
	listedRoute   = regexp.MustCompile("`((?:GET|POST|PUT|PATCH|DELETE) /[^`]*)`")
)

// TestEveryOperationIsCalledByAClientOrListed checks the list in docs/develop/clients.md: an operation is either called
// by the console or the phone, or listed there, never both.
func TestEveryOperationIsCalledByAClientOrListed(t *testing.T) {
	t.Chdir(root)
	routes := describedRoutes(t)
	requests := slices.Concat(consoleRequests(t), phoneRequests(t))
	listed := routesForOtherPrograms(t)
	for _, route := range routes {
		isCalled := slices.ContainsFunc(requests, func(r clientRequest) bool { return r.reaches(route) })
		switch isListed := slices.Contains(listed, route); {
		case isCalled && isListed:
			t.Errorf("a client calls %s; take it off the list in docs/develop/clients.md", route)
		case !isCalled && !isListed:
			t.Errorf("neither client calls %s; remove it, or give it a screen", route)
		}
	}
	for _, route := range listed {
		if !slices.Contains(routes, route) {
			t.Errorf("docs/develop/clients.md lists %s, which is no operation", route)
		}
	}
}

func TestAnInterpolatedAddressReachesOnlyWhatItsFolderNames(t *testing.T) {
	t.Chdir(root)
	step := newClientRequest("POST", "/complaints/{id}/${props.step}", "const STEPS = { accept: 1, 'call-back': 2 }")
	file := newClientRequest("", "/notices/${id}/files/${file}", "")
	for _, c := range []struct {
		request clientRequest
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

// clientRequest is an address in a client, with the source of its folder.
type clientRequest struct {
	pattern *regexp.Regexp
	folder  string
}

func newClientRequest(method, address, folder string) clientRequest {
	if method == "" {
		method = "GET"
	}
	parts := interpolation.Split(address, -1)
	for i := range parts {
		parts[i] = regexp.QuoteMeta(parts[i])
	}
	return clientRequest{regexp.MustCompile("^" + method + " " + strings.Join(parts, "([^/]+)") + "$"), folder}
}

// reaches reports whether the address can be a route. What is interpolated must be
// a parameter of the route, or a string or key in the same folder.
func (r clientRequest) reaches(route string) bool {
	match := r.pattern.FindStringSubmatch(route)
	return match != nil && !slices.ContainsFunc(match[1:], func(part string) bool {
		named := strings.Contains(r.folder, "'"+part+"'") || strings.Contains(r.folder, " "+part+":")
		return !strings.HasPrefix(part, "{") && !named
	})
}

// readFolders returns the joined source of each folder of a client, without the generated types.
func readFolders(t *testing.T, client string) map[string]string {
	t.Helper()
	folders := map[string]string{}
	source := os.DirFS("clients/" + client + "/src")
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
	return folders
}

func consoleRequests(t *testing.T) []clientRequest {
	t.Helper()
	var requests []clientRequest
	for _, text := range readFolders(t, "office") {
		for _, match := range consoleCall.FindAllStringSubmatch(text, -1) {
			requests = append(requests, newClientRequest(match[1], match[2], text))
		}
	}
	return requests
}

func phoneRequests(t *testing.T) []clientRequest {
	t.Helper()
	var requests []clientRequest
	for _, text := range readFolders(t, "resident") {
		for _, match := range phoneCall.FindAllStringSubmatch(text, -1) {
			method := strings.ToUpper(match[1])
			if match[2] != "" {
				method = "POST"
			}
			for _, address := range match[3:] {
				requests = append(requests, newClientRequest(method, address, text))
			}
		}
	}
	return requests
}

// describedRoutes reads the API description, which a test of api/server compares with the routes.
func describedRoutes(t *testing.T) []string {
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
		for method := range methods {
			routes = append(routes, strings.ToUpper(method)+" "+strings.TrimPrefix(address, apiPrefix))
		}
	}
	slices.Sort(routes)
	return routes
}

func routesForOtherPrograms(t *testing.T) []string {
	t.Helper()
	text, err := os.ReadFile("docs/develop/clients.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(text), "## Operations for other programs\n")
	section, _, _ = strings.Cut(section, "\n## ")
	var routes []string
	for _, match := range listedRoute.FindAllStringSubmatch(section, -1) {
		routes = append(routes, match[1])
	}
	return routes
}
