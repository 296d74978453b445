package journey

import (
	"bytes"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/xuri/excelize/v2"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/document/papertest"
)

// swapRun is one run of two anonymous surveys, an estate's and its community's.
type swapRun struct {
	homes   []int // the homes that answer by phone, in order; 0 to 7 lie in the first estate, 8 to 13 in the second
	grade   string
	early   int  // how many of them answer before the first sweep
	isFinal bool // sweep after the close too
}

// TestSwappingWhoAnsweredChangesNoStaffRead runs the same anonymous surveys with other homes and other answers. It
// compares everything that each role can read, on every route of the route table.
func TestSwappingWhoAnsweredChangesNoStaffRead(t *testing.T) {
	t.Parallel()
	some := []int{0, 1, 2, 3, 4, 5}
	others := []int{7, 6, 5, 4, 3, 2}
	first := playSwapRun(t, "first", swapRun{homes: some, grade: "satisfied", early: 1, isFinal: true})
	swapped := playSwapRun(t, "other answers", swapRun{homes: others, grade: "very_dissatisfied", early: 3})
	moved := playSwapRun(t, "same answers", swapRun{homes: others, grade: "satisfied", early: 1, isFinal: true})
	for engine, reads := range first {
		for _, key := range slices.Sorted(maps.Keys(reads)) {
			other := swapped[engine]
			if strings.HasPrefix(key, "closed") {
				other = moved[engine]
			}
			if reads[key] != other[key] {
				t.Errorf("%s, %s differs:\n%s", engine, key, showDifference(reads[key], other[key]))
			}
		}
		const results = " street /api/v1/staff/surveys/<estate survey>/"
		for key, want := range map[string]string{
			"few" + results + "results":                `"responses":4,`,
			"many" + results + "results":               `"responses":10,`,
			"closed" + results + "answers.csv":         "第5个留言",
			"closed" + results + "remarks":             "第5个留言",
			"closed street /api/v1/staff/todo/summary": `"survey_dangers":12`,
			"many street /api/v1/staff/todo/summary":   `"survey_dangers":0`,
			"closed" + results + "report.pdf":          "手机6份",
		} {
			if !strings.Contains(strings.ReplaceAll(reads[key], " ", ""), want) {
				t.Errorf("%s, %s lacks %s: %s", engine, key, want, reads[key])
			}
		}
	}
}

func showDifference(a, b string) string {
	same := 0
	for same < min(len(a), len(b)) && a[same] == b[same] {
		same++
	}
	from := max(same-120, 0)
	return a[from:min(same+120, len(a))] + "\n" + b[from:min(same+120, len(b))]
}

// playSwapRun returns, for each database engine, what staff read at each stage of a run.
func playSwapRun(t *testing.T, name string, run swapRun) map[string]map[string]string {
	t.Helper()
	byEngine := map[string]map[string]string{}
	t.Run(name, func(t *testing.T) {
		apitest.Each(t, func(t *testing.T, h *apitest.App) {
			w := openSweeper(t, h)
			w.answer(run, 0, run.early)
			for _, id := range w.surveys { // This reminds those who have not answered.
				extension := object{"closes_at": h.Now().Add(48 * time.Hour), "reason": "返乡"}
				w.Post(w.clerk, staffAPI+"surveys/"+id+"/extend", extension).Want(200)
			}
			w.sweep("few")
			w.answer(run, run.early, len(run.homes))
			w.sweep("many")
			if run.isFinal {
				for _, id := range w.surveys {
					w.closeSurvey(id)
				}
				w.sweep("closed")
			}
			byEngine[path.Base(t.Name())] = w.reads
		})
	})
	return byEngine
}

// sweeper reads all that staff can read of a community with two anonymous surveys.
type sweeper struct {
	*smallEstates
	t       *testing.T
	surveys []string
	phones  []string // a resident's token for each home
	tokens  map[model.Role]string
	things  []string // the IDs that are tried in paths and queries
	names   *strings.Replacer
	found   map[string][]string // by route: the addresses that name something
	reads   map[string]string
}

func openSweeper(t *testing.T, h *apitest.App) *sweeper {
	t.Helper()
	w := &sweeper{smallEstates: openSmallEstates(t, h, 8), t: t, tokens: map[model.Role]string{},
		found: map[string][]string{}, reads: map[string]string{}}
	w.addEstates(6) // apart, so that the estates' IDs are in the same order in each run
	var names []string
	for i, home := range slices.Concat(w.homes...) {
		w.phones = append(w.phones, w.bind(fmt.Sprint("owner", i), home, "owner"))
		names = append(names, home, fmt.Sprintf("<home %d>", i))
	}
	for i, binding := range w.column("SELECT id FROM bindings ORDER BY created_at, id") {
		names = append(names, binding, fmt.Sprintf("<binding %d>", i))
	}
	w.bind("tenant", w.homes[0][0], "tenant") // A home with two accounts gets two reminders.
	for _, role := range model.Roles {
		area := apitest.Street
		if role == model.RoleCommunity || role == model.RoleGrid {
			area = w.community
		}
		w.tokens[role] = h.Staff(role, area)
	}
	w.surveys = []string{
		w.askEstate(0, satisfied, true),
		w.survey("", object{"audience": object{"type": "community", "id": w.community}, "anonymous": true}),
	}
	apitest.Check(t, h.Surveys.Deliver(t.Context()))
	for _, id := range w.surveys {
		for range 4 {
			w.addPaper(id, object{"s": "fairly", "t": "纸上的话"}).Want(201)
		}
	}
	home := w.homes[0][0] // It answers in the first run only.
	for name, id := range map[string]string{
		"<estate survey>": w.surveys[0], "<community survey>": w.surveys[1], "<estate>": w.ids[0], "<home 0>": home,
		"<building>":  w.column("SELECT building_id FROM properties WHERE id = ?", home)[0],
		"<unit>":      w.column("SELECT unit_id FROM properties WHERE id = ?", home)[0],
		"<binding 0>": w.column("SELECT id FROM bindings WHERE property_id = ? ORDER BY id", home)[0],
	} {
		w.things = append(w.things, id)
		names = append(names, id, name)
	}
	w.things = append(w.things, "2026-10")
	w.names = strings.NewReplacer(names...)
	slices.SortFunc(w.things, func(a, b string) int { return strings.Compare(w.names.Replace(a), w.names.Replace(b)) })
	return w
}

// answer sends some of the run's phone answers. In the community's survey, the homes lie further on, so that the
// estates' shares differ between the runs too.
func (w *sweeper) answer(run swapRun, from, to int) {
	for i := from; i < to; i++ {
		body := object{"answers": object{"s": run.grade, "t": fmt.Sprintf("%s第%d个留言，楼道有煤气味", run.grade, i)}}
		for further, id := range w.surveys {
			w.Put(w.phones[run.homes[i]+4*further], "/api/v1/surveys/"+id+"/response", body).Want(200)
		}
	}
}

func (w *sweeper) sweep(stage string) {
	apitest.Check(w.t, w.Surveys.Deliver(w.t.Context()))
	apitest.Check(w.t, w.Surveys.RefreshFigures(w.t.Context()))
	apitest.Check(w.t, w.Surveys.RaiseAnonymousDangers(w.t.Context()))
	routes := w.API.Routes()
	slices.SortFunc(routes, func(a, b api.Route) int { return strings.Compare(a.Path, b.Path) })
	for _, route := range routes {
		if route.Method != http.MethodGet || route.Audience != api.Staff {
			continue
		}
		for _, role := range model.Roles {
			if route.Right != "" && !role.May(route.Right) {
				continue
			}
			for _, address := range w.findAddresses(route, w.tokens[role]) {
				key := fmt.Sprint(stage, " ", role, " ", w.names.Replace(address))
				w.Wait(time.Millisecond) // Each read is logged at an instant of its own.
				w.reads[key] = w.describe(route, w.Get(w.tokens[role], address))
			}
		}
	}
}

// findAddresses fills a route's path with each thing that it accepts, and varies each of its query parameters.
func (w *sweeper) findAddresses(route api.Route, token string) []string {
	if found, isKnown := w.found[route.Path]; isKnown {
		return found
	}
	paths := []string{route.Path}
	if first := pathParameter.FindString(route.Path); first != "" {
		paths = nil
		for _, thing := range w.things {
			filled := pathParameter.ReplaceAllString(strings.Replace(route.Path, first, thing, 1), w.homes[0][0])
			w.Wait(time.Millisecond)
			isOfSurvey := slices.Contains(w.surveys, thing) && strings.Contains(route.Path, "/surveys/")
			if isOfSurvey || w.Get(token, filled).Status != http.StatusNotFound {
				paths = append(paths, filled)
			}
		}
	}
	var found []string
	for _, filled := range paths {
		request, err := http.NewRequestWithContext(w.t.Context(), http.MethodGet, filled, nil)
		apitest.Check(w.t, err)
		found = append(found, filled)
		for _, query := range w.listQueries(w.FindOperation(request)) {
			found = append(found, filled+"?"+query)
		}
	}
	w.found[route.Path] = found
	return found
}

func (w *sweeper) listQueries(operation *huma.Operation) (queries []string) {
	known := map[string]string{"estate_id": w.ids[0], "estate_ids": w.ids[0], "property_id": w.homes[0][0],
		"survey_id": w.surveys[0], "compare": w.surveys[0], "q": "101", "page_size": "100",
		"about_id": w.surveys[0] + "&about_type=survey"}
	for _, p := range operation.Parameters {
		switch {
		case p.In != "query":
		case known[p.Name] != "":
			queries = append(queries, p.Name+"="+known[p.Name])
		case p.Schema.Type == huma.TypeBoolean:
			queries = append(queries, p.Name+"=true")
		case p.Name == "by":
			for _, value := range p.Schema.Enum {
				queries = append(queries, "by="+url.QueryEscape(fmt.Sprint(value)))
			}
		}
	}
	return queries
}

// idsAndTimes matches IDs, hashes, signed links, instants and times of day.
var idsAndTimes = regexp.MustCompile(`[\w+/=-]{26,}|\d{4}-\d\d-\d\dT[\d:.]+|\d\d?:\d\d(:\d\d)?|\d+时(\d+分)?`)

// sizes matches the sizes of disks and files.
var sizes = regexp.MustCompile(`[\d.]+ [KMGT]B`)

// describe returns the text of a response, without its IDs and times.
func (w *sweeper) describe(route api.Route, got apitest.Answer) string {
	text := idsAndTimes.ReplaceAllString(w.names.Replace(w.readText(got.Raw)), "*")
	switch route.Path {
	case staffAPI + "system/status":
		text = sizes.ReplaceAllString(text, "*")
	case staffAPI + "lift-presets", staffAPI + "audit", staffAPI + "audit.xlsx": // Rows of one instant are ordered by ID.
		text = strings.Join(slices.Sorted(strings.FieldsFuncSeq(text, isSeparator)), " ")
	}
	return fmt.Sprint(got.Status, " ", text)
}

func isSeparator(r rune) bool { return strings.ContainsRune("{}[],", r) }

func (w *sweeper) readText(content []byte) string {
	switch {
	case bytes.HasPrefix(content, []byte("%PDF")):
		return strings.Join(papertest.Paragraphs(w.t, content), "")
	case bytes.HasPrefix(content, []byte("\x89PNG")), bytes.HasPrefix(content, []byte("\xff\xd8")):
		return "a picture" // a QR code, which holds an ID
	case !bytes.HasPrefix(content, []byte("PK")):
		return string(content)
	}
	var text strings.Builder
	files := filesIn(w.t, content)
	if files["xl/workbook.xml"] == nil {
		for _, name := range slices.Sorted(maps.Keys(files)) {
			text.WriteString(name + w.readText(files[name]))
		}
		return text.String()
	}
	book, err := excelize.OpenReader(bytes.NewReader(content))
	apitest.Check(w.t, err)
	defer book.Close()
	for _, sheet := range book.GetSheetList() {
		rows, err := book.GetRows(sheet)
		apitest.Check(w.t, err)
		fmt.Fprintln(&text, sheet, rows)
	}
	return text.String()
}
