package journey

import (
	"fmt"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/cache"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
)

// growingStreet is a street to which a test adds estates.
type growingStreet struct {
	*street
	homes int
}

func openGrowingStreet(h *apitest.App) *growingStreet {
	clerk := h.Staff(model.RoleStreet, apitest.Street)
	return &growingStreet{street: &street{App: h, clerk: clerk, estates: map[string]string{}}}
}

// openOwnSQLite returns a street on a database that no other test uses, so that it may register GORM callbacks.
func openOwnSQLite(t *testing.T) *growingStreet {
	db, err := store.Open(t.Context(), dbtest.SQLiteAddress(t))
	apitest.Check(t, err)
	t.Cleanup(func() { apitest.Check(t, db.Close()) })
	return openGrowingStreet(apitest.Open(t, db, nil))
}

// listEstates returns an owners' list. Each building has one stairwell of 20 homes.
func (s *growingStreet) listEstates(homes int, names ...string) []byte {
	list := []byte("社区,小区,楼栋,单元,房号,面积,产权人\n")
	for _, name := range names {
		for i := range homes {
			s.homes++
			list = fmt.Appendf(list, "新城社区,%s,%d,1,%d0%d,80,测试%c\n", name, i/20+1, i%20/2+1, i%2+1, '甲'+rune(s.homes))
		}
	}
	return list
}

func (s *growingStreet) addEstates(homes int, names ...string) {
	done := s.Upload(s.clerk, importsPath, "list.csv", s.listEstates(homes, names...)).Want(201)
	for i := range done.Items("estates") {
		s.estates[done.Text("estates", i, "name")] = done.Text("estates", i, "id")
	}
}

func (s *growingStreet) countStatements(path string) (apitest.Answer, int64) {
	s.T.Helper()
	s.Get(s.clerk, path).Want(200) // it may renew the session
	s.Wait(cache.TTL)
	before := s.DB.CountStatements()
	answer := s.Get(s.clerk, path).Want(200)
	return answer, s.DB.CountStatements() - before
}

// explainGet returns the steps of each query that a request sends. SQLite has no statistics here, so it plans for empty
// tables as for full ones.
func (s *growingStreet) explainGet(token, path string) map[string][]string {
	plans := map[string][]string{}
	callbacks := s.DB.Read(s.T.Context()).Callback().Row()
	apitest.Check(s.T, callbacks.After("gorm:row").Register("explain", func(q *gorm.DB) {
		query := q.Statement.SQL.String()
		for _, step := range dbtest.ExplainQuery(s.T, s.DB.Read(s.T.Context()), query, q.Statement.Vars) {
			plans[query] = append(plans[query], *step)
		}
	}))
	s.Get(token, path).Want(200)
	apitest.Check(s.T, callbacks.Remove("explain"))
	return plans
}

var (
	tableStep   = regexp.MustCompile(`^(?:SCAN|SEARCH) (\w+)`)
	searchByKey = regexp.MustCompile(`^SEARCH \w+ USING (INDEX|COVERING INDEX|PRIMARY KEY) .*(id|_hash|_index)=\?`)
)

// wantSearchesByKey fails for each step that reads a table otherwise than by an id.
func wantSearchesByKey(t *testing.T, query string, steps []string) {
	t.Helper()
	for _, step := range steps {
		table := tableStep.FindStringSubmatch(step)
		if table == nil || searchByKey.MatchString(step) {
			continue
		}
		if !slices.Contains(steps, "CO-ROUTINE "+table[1]) && !slices.Contains(steps, "MATERIALIZE "+table[1]) {
			t.Errorf("%s in\n%s", step, query)
		}
	}
}

func TestTheCopyOfOnesDataReadsNoRowsOfOthers(t *testing.T) {
	t.Parallel()
	s := openOwnSQLite(t)
	s.addEstates(2, "梅园")
	owner := s.bind("owner", s.homeIn(s.estates["梅园"]), "owner")
	plans := s.explainGet(owner, "/api/v1/me/data")
	for query, steps := range plans {
		wantSearchesByKey(t, query, steps)
	}
	if len(plans) < 60 {
		t.Errorf("only %d queries were checked", len(plans))
	}
}

func TestListsOfDoorsAreCountedOnceForAFile(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		const homes = 2*store.IDsAtOnce + 20
		s := openGrowingStreet(h)
		s.addEstates(homes, "梅园")
		notice := s.Post(s.clerk, office, object{"kind": "publicity", "title": "公示", "body": "改造方案", "publicity_days": 7,
			"audience": object{"type": "estate", "id": s.estates["梅园"]}}).Want(201).Text("id")
		s.Post(s.clerk, office+"/"+notice+"/publish", object{}).Want(200)
		var labels []string
		for i := range homes {
			labels = append(labels, fmt.Sprintf("%d栋1单元%d0%d", i/20+1, i%20/2+1, i%2+1))
		}
		slices.Sort(labels)

		for path, perChunk := range map[string]int64{
			"notices/" + notice + "/reminders.xlsx?":              2,
			"surveys/" + s.survey("梅园", nil) + "/reminders.xlsx?": 2,
			"motions/" + s.put("梅园", nil) + "/reminders.xlsx?":    2,
			"todo.pdf?estate_id=" + s.estates["梅园"] + "&":         4,
		} {
			_, ofBuilding := s.countStatements(staffAPI + path + "building=" + url.QueryEscape("1栋"))
			file, ofAll := s.countStatements(staffAPI + path)
			if ofAll-ofBuilding != 2*perChunk {
				t.Errorf("%s: %d statements for one building, %d for all", path, ofBuilding, ofAll)
			}
			if strings.HasPrefix(path, "todo") {
				wantPrinted(t, file, labels[0], "26栋1单元101", "51栋1单元1002")
				continue
			}
			var listed []string
			for _, row := range cells(t, file) {
				if len(row) > 2 && strings.Contains(row[2], "单元") {
					wantText(t, "the building in walking order", row[0], fmt.Sprint(len(listed)/20+1, "栋"))
					listed = append(listed, row[2])
				}
			}
			slices.Sort(listed)
			if !slices.Equal(listed, labels) {
				t.Errorf("%s lists %d doors: %v", path, len(listed), listed)
			}
		}
	})
}

func TestADoorOfASurveyIsSearchedInItsEstatesAlone(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openGrowingStreet(h)
		s.addEstates(40, "梅园")
		search := staffAPI + "surveys/" + s.survey("梅园", nil) + "/doors?open=true&q="
		_, alone := s.countStatements(search + "1-1-102")
		var others []string
		for i := range 70 {
			others = append(others, fmt.Sprintf("第%d小区", i+1))
		}
		s.addEstates(2, others...)
		found, amongMany := s.countStatements(search + "1-1-102")
		if amongMany != alone {
			t.Errorf("%d statements in a street of one estate, %d in one of 71", alone, amongMany)
		}
		wantText(t, "found", columnOfItems(found, "label"), "[1栋1单元102]")
		inBuilding := s.Get(s.clerk, search+"102&building="+url.QueryEscape("2栋")).Want(200)
		wantText(t, "in a building", columnOfItems(inBuilding, "label"), "[2栋1单元102]")
	})
}

func TestASurveyIsAskedForEachFittingHomeByItsKey(t *testing.T) {
	t.Parallel()
	s := openOwnSQLite(t)
	s.addEstates(2, "梅园")
	lookups := 0
	for query, steps := range s.explainGet(s.clerk, staffAPI+"surveys/"+s.survey("梅园", nil)+"/doors?open=true&q=102") {
		for _, step := range steps {
			if !strings.Contains(query, "UNION ALL") || !strings.Contains(step, " h ") {
				continue
			}
			lookups++
			if !strings.HasSuffix(step, "(survey_id=? AND property_id=?)") {
				t.Errorf("%s in\n%s", step, query)
			}
		}
	}
	if lookups != 2 {
		t.Errorf("%d lookups; want one for present labels and one for former ones", lookups)
	}
}

func (s *growingStreet) addCollections(estates ...string) {
	s.addEstates(2, estates...)
	for _, name := range estates {
		id := s.Post(s.clerk, collectionsPath, object{"scope": object{"type": "estate", "id": s.estates[name]},
			"title": "屋面防水", "basis": "per_home", "amount_fen": 80_000, "due_on": s.day(30)}).Want(201).Text("id")
		s.Post(s.clerk, collectionsPath+"/"+id+"/publish", nil).Want(200)
	}
}

func searchBank(words string) string { return staffAPI + "bank-candidates?q=" + url.QueryEscape(words) }

func TestABankSearchSendsNoStatementForEachCollection(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openGrowingStreet(h)
		s.addCollections("梅园小区")
		_, alone := s.countStatements(searchBank("1-1-102"))
		s.addCollections("梅园小区二期", "兰园小区", "竹园小区", "菊园小区")
		for words, want := range map[string]float64{"1-1-102": 5, "梅园小区 1-1-102": 2, "兰园1-1-102": 1, "兰园小区": 2, "": 10} {
			found, amongMany := s.countStatements(searchBank(words))
			if amongMany != alone || found.Number("total") != want {
				t.Errorf("%q: %d statements, and %d with one collection: %s", words, amongMany, alone, found.Raw)
			}
		}
		other := s.Get(s.clerk, searchBank("竹园小区1-1-101")).Text("items", 0, "pledge_id")
		code := strings.ToUpper(other[len(other)-8:])
		if both := s.Get(s.clerk, searchBank("兰园小区1-1-102、"+code)).Has(other); both.Number("total") != 2 {
			t.Errorf("a door and another estate's code: %s", both.Raw)
		}
	})
}

func TestABankSearchReadsPledgesByTheirEstatesAndIDs(t *testing.T) {
	t.Parallel()
	s := openOwnSQLite(t)
	s.addCollections("梅园小区", "兰园小区")
	checked := 0
	for query, steps := range s.explainGet(s.clerk, searchBank("梅园小区1-1-102")) {
		if strings.Contains(query, "collection_homes") {
			checked++
			wantSearchesByKey(t, query, steps)
		}
	}
	if checked != 3 {
		t.Errorf("%d queries were checked; want those for labels, homes and payments", checked)
	}
}
