package cmd

import (
	"io"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/cmd/demo"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/assessment"
	"gongdi/service/support/identity"
)

// Two streets of a county that is not the default one. The demo's data fills the first.
const (
	busyStreet  = "330106002"
	otherStreet = "330106001"
)

var defaultCountyWords = regexp.MustCompile(`.{0,30}(金沙|鼓场|金府办).{0,20}`)

// TestEveryRouteWithTwoStreetsOfAnotherCounty holds two things for every route there is: a street
// learns nothing of another one, and nothing names the default county. It also checks the queries' plans.
func TestEveryRouteWithTwoStreetsOfAnotherCounty(t *testing.T) {
	apitest.Check(t, startLog("error"))
	env := &environment{Context: t.Context(), out: io.Discard, now: time.Now}
	platform, address, stop, err := startStandins(env)
	apitest.Check(t, err)
	defer stop()
	defer func(code string) { demo.StreetCode = code }(demo.StreetCode)
	demo.StreetCode = busyStreet
	clock, settings := demo.NewClock(time.Now), demoSettings(t.TempDir(), address, 0)
	settings.Database = dbtest.SQLiteAddress(t)
	settings.County, settings.Area = "330106 西湖区", busyStreet+" 北山街道"
	h, err := openApp(env, settings, true, clock.Now)
	apitest.Check(t, err)
	defer func() { apitest.Check(t, h.closeAll()) }()
	apitest.Check(t, h.db.DisableSync(env))
	h.Identity.StaffSession, h.Identity.StaffIdle = 1000*time.Hour, 1000*time.Hour

	c := &crawler{T: t, app: h, street: busyStreet, found: map[string][]string{},
		month: time.Now().AddDate(0, 0, -time.Now().Day()-1).Format("2006-01")}
	apitest.Check(t, h.db.Read(env).Raw(tablesWith, "id").Scan(&c.tables).Error)
	apitest.Check(t, store.Tx(env, h.db, assessment.InstallDefaults)) // the county's, which the demo also sets
	others := c.addOtherStreet()

	alone := c.readLists(others)

	checkPlans := watchQueryPlans(t, h.db)
	street := demo.New(h.Server, platform, clock)
	apitest.Check(t, explainRefusal(street.Seed(env)))
	apitest.Check(t, explainRefusal(street.FreezeAssessment(env)))
	logins, resident := street.Logins()
	tokens := map[model.Role]string{"": c.logIn("/api/v1/auth/wechat", "code", platform.LoginCode(resident))}
	for _, l := range slices.Backward(logins) { // of two clerks, the first
		tokens[l.Role] = c.logIn(ofStaff+"session", "username", l.Username, "password", l.Password)
	}
	c.exportEstate(tokens[model.RoleStreet])
	c.recordEnding(tokens[model.RoleStreet])
	clear(c.found)

	c.checkNoDefaultCounty(tokens)
	checkPlans()
	c.fillEmptyTables()
	c.compareLists(alone, c.readLists(others))
	for _, r := range h.API.Routes() {
		if r.Audience == api.Staff {
			c.checkForeignThings(r, others)
		}
	}
}

func (c *crawler) logIn(path string, pairs ...string) string {
	body := map[string]string{}
	for pair := range slices.Chunk(pairs, 2) {
		body[pair[0]] = pair[1]
	}
	var session struct{ Token string }
	(&clerk{T: c.T, api: c.app.API.Handler()}).read(http.MethodPost, path, body, &session)
	return session.Token
}

// addOtherStreet adds a street with an account of each role that acts within one, and logs them in.
func (c *crawler) addOtherStreet() map[model.Role]string {
	for _, area := range [][2]string{{otherStreet, "灵隐街道"}, {otherStreet + "001", "玉泉社区"}} {
		_, err := c.app.Identity.AddArea(c.Context(), identity.Console, area[0], area[1])
		apitest.Check(c, err)
	}
	tokens := map[model.Role]string{}
	for _, role := range model.Roles {
		account := identity.NewStaff{Username: "other-" + string(role), Role: role, AreaCode: otherStreet,
			Password: apitest.Password}
		if role == model.RoleCommunity || role == model.RoleGrid {
			account.AreaCode += "001"
		}
		if role == model.RoleDepartment {
			account.Department = "water"
		}
		_, err := c.app.Identity.CreateStaff(c.Context(), identity.Console, account)
		apitest.Check(c, err)
		tokens[role] = c.logIn(ofStaff+"session", "username", account.Username, "password", account.Password)
	}
	return tokens
}

func (c *crawler) exportEstate(token string) {
	var job struct{ ID string }
	street := &clerk{T: c.T, api: c.app.API.Handler(), token: token}
	estate := street.list(ofStaff + "estates?q=临江花园")[0]
	street.read(http.MethodPost, ofStaff+"exports", map[string]string{"kind": "estate_file", "id": estate}, &job)
	apitest.Check(c, c.app.Jobs.RunQueued(c.Context(), store.NewID()))
}

func (c *crawler) recordEnding(token string) {
	street := &clerk{T: c.T, api: c.app.API.Handler(), token: token}
	home := street.list(ofStaff + "properties")[0]
	street.read(http.MethodPost, ofStaff+"properties/"+home+"/renumber", map[string]string{"room": "199", "reason": "更正"}, new(any))
}

// instants differ between two readings.
var instants = regexp.MustCompile(`\d\d:\d\d(:\d\d(\.\d+)?)?|\d+时(\d+分)?|"request_id":"\w+"`)

// readLists reads every list, search, figure and file whose address names no thing, as each who may.
func (c *crawler) readLists(tokens map[model.Role]string) map[string]string {
	answers := map[string]string{}
	for _, r := range c.app.API.Routes() {
		paths, unknown := c.fillPath(r.Path)
		if r.Method != http.MethodGet || r.Audience != api.Staff || unknown != "" {
			continue
		}
		query, _ := c.listQueries(r)
		for role, token := range tokens {
			if role.May(r.Right) {
				text := readText(c.T, c.call(token, r.Method, paths[0]+query, nil).Body.Bytes())
				answers[paths[0]+" as "+string(role)] = instants.ReplaceAllString(text, "")
			}
		}
	}
	return answers
}

// busyWords are what only the busy street's data says.
var busyWords = regexp.MustCompile(busyStreet + `|北山|临江花园|石岭|纺织厂|演示账号|demo-`)

// compareLists wants a street's answers to be the same, whatever happens in another street.
func (c *crawler) compareLists(alone, beside map[string]string) {
	if len(alone) < 150 {
		c.Errorf("only %d lists were read", len(alone))
	}
	for _, name := range slices.Sorted(maps.Keys(beside)) {
		isDirectory := strings.HasPrefix(name, ofStaff+"streets ") // the streets to which a case can be passed
		if word := busyWords.FindString(beside[name]); word != "" && !isDirectory {
			c.Errorf("%s names %s: %.300s", name, word, beside[name])
		} else if alone[name] != beside[name] && !strings.HasPrefix(name, ofStaff+"audit") { // reading adds to the log
			c.Errorf("%s changes with another street's data:\n%.400s\n%.400s", name, alone[name], beside[name])
		}
	}
}

// checkForeignThings names the busy street's things in a route's path, query and body.
func (c *crawler) checkForeignThings(r api.Route, tokens map[model.Role]string) {
	paths, unknown := c.fillPath(r.Path)
	query, naming := c.listQueries(r)
	var body any
	var named []string
	if request := c.describe(r).RequestBody; request != nil && request.Content["application/json"] != nil {
		body = c.makeBody(request.Content["application/json"].Schema, "", "estate", &named)
	}
	if len(paths) == 0 {
		c.Logf("%s %s names nothing that a street has", r.Method, r.Path)
	}
	for role, token := range tokens {
		if !role.May(r.Right) || len(paths) == 0 {
			continue
		}
		if unknown != "" {
			c.compareWithUnknown(token, r.Method, paths, unknown, query, body)
			continue
		}
		for _, thing := range naming {
			c.checkNothingNamed(token, r, paths[0]+thing, body)
		}
		if len(named) > 0 {
			c.checkBodyIsRefused(token, r.Method, paths[0]+query, body)
		}
	}
}

// checkBodyIsRefused wants a body that names another street's thing to be refused.
func (c *crawler) checkBodyIsRefused(token, method, address string, body any) {
	answer := c.call(token, method, address, body)
	if answer.Code < http.StatusBadRequest {
		c.Errorf("%s %s takes %v: %.200s", method, address, body, answer.Body)
	} else if !refusedID.Match(answer.Body.Bytes()) {
		c.Logf("%s %s is refused before its ids are looked at: %s", method, address, answer.Body)
	}
}

var refusedID = regexp.MustCompile(`"location":"body[\w.]*[._]ids?(\[0])?"`)

// compareWithUnknown wants another street's thing to be refused as one that does not exist.
func (c *crawler) compareWithUnknown(token, method string, paths []string, unknown, query string, body any) {
	want := c.call(token, method, unknown+query, body).Code
	for _, path := range paths {
		if got := c.call(token, method, path+query, body); got.Code != want || got.Code < http.StatusBadRequest {
			c.Errorf("%s %s: %d, of an unknown thing %d: %.200s", method, path, got.Code, want, got.Body)
		}
	}
}

// checkNothingNamed wants a query for another street's thing to be refused, or to find nothing.
func (c *crawler) checkNothingNamed(token string, r api.Route, address string, body any) {
	got := c.call(token, r.Method, address, body)
	if got.Code >= http.StatusBadRequest {
		return
	}
	unknown := address[:strings.LastIndex(address, "=")+1] + store.NewID()
	text := instants.ReplaceAllString(readText(c.T, got.Body.Bytes()), "")
	want := instants.ReplaceAllString(readText(c.T, c.call(token, r.Method, unknown, body).Body.Bytes()), "")
	if text != want && r.Path != auditExport || busyWords.MatchString(text) {
		c.Errorf("%s %s: %.300s", r.Method, address, text)
	}
}

// checkNoDefaultCounty reads all that the busy street, its county and a resident can read.
func (c *crawler) checkNoDefaultCounty(tokens map[model.Role]string) {
	answered, papers := 0, 0
	for _, r := range c.app.API.Routes() {
		if r.Method != http.MethodGet {
			continue
		}
		for _, request := range c.listReadings(r, tokens) {
			answer := c.call(request[0], r.Method, request[1], nil)
			if found := findDefaultCounty(readText(c.T, answer.Body.Bytes())); found != "" {
				c.Errorf("%s says %s", r.Path, found)
			}
			if answer.Code == http.StatusOK {
				answered++
				papers += strings.Count(answer.Header().Get("Content-Type"), "pdf")
			}
		}
	}
	if c.Logf("%d answers, %d of them PDF", answered, papers); answered < 500 || papers < 50 {
		c.Error("too little was read")
	}
}

// ownData is what the demo's list of owners says of their titles.
var ownData = regexp.MustCompile(`黔[（(]\d{4}[）)]金沙县`)

func findDefaultCounty(text string) string {
	if text = ownData.ReplaceAllString(text, ""); !strings.Contains(text, "金沙") && !strings.Contains(text, "鼓场") &&
		!strings.Contains(text, "金府办") {
		return ""
	}
	return defaultCountyWords.FindString(text)
}

// listReadings returns tokens and addresses: lists for every role that may read them, things for the first.
func (c *crawler) listReadings(r api.Route, tokens map[model.Role]string) (requests [][2]string) {
	readers := slices.DeleteFunc(slices.Clone(model.Roles), func(role model.Role) bool { return !role.May(r.Right) })
	if r.Audience != api.Staff {
		readers = []model.Role{""}
	}
	paths, unknown := c.fillPath(r.Path)
	least, naming := c.listQueries(r)
	if unknown != "" {
		readers = readers[:1]
	}
	for _, role := range readers {
		for _, path := range paths {
			for _, query := range append(naming, least) {
				requests = append(requests, [2]string{tokens[role], path + query})
			}
		}
	}
	return requests
}

func TestNoScreenNamesTheDefaultCounty(t *testing.T) {
	for _, folder := range []string{"../clients/office/src", "../clients/resident/src", "../clients/words.json"} {
		apitest.Check(t, filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() || strings.HasSuffix(path, ".d.ts") {
				return err
			}
			text, err := os.ReadFile(path)
			if found := findDefaultCounty(string(text)); found != "" {
				t.Errorf("%s says %s", path, found)
			}
			return err
		}))
	}
}
