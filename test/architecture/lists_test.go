package architecture

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
)

const listsIntroduction = `# Lists without pages

These GET requests answer with items, but take neither ` + "`page` nor `page_size`" + `. Do not ask them for a second page: it would repeat the first. Each returns its whole list, unless the API description calls it the latest or the most similar. Paths are below ` + "`/api/v1`" + `.

`

func TestTheManualNamesTheListsWithoutPages(t *testing.T) {
	described, err := openapi3.NewLoader().LoadFromFile("../../docs/openapi.json")
	if err != nil {
		t.Fatal(err)
	}
	want := listsIntroduction
	for _, path := range slices.Sorted(maps.Keys(described.Paths.Map())) {
		get := described.Paths.Value(path).Get
		if get == nil || get.Responses.Status(200) == nil || get.Parameters.GetByInAndName("query", "page_size") != nil {
			continue
		}
		body := get.Responses.Status(200).Value.Content["application/json"]
		if body != nil && body.Schema != nil && body.Schema.Value.Properties["items"] != nil && body.Schema.Value.Properties["total"] != nil {
			want += "- `" + strings.TrimPrefix(path, "/api/v1") + "`\n"
		}
	}
	const page = "../../docs/integrate/lists.md"
	if *update {
		err = os.WriteFile(page, []byte(want), 0o600)
	}
	if got, _ := os.ReadFile(page); err != nil || string(got) != want {
		t.Errorf("%s is out of date: run this test with -update (%v)", page, err)
	}
}
