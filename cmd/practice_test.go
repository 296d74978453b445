package cmd

import (
	"context"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/identity"
)

const practicePath = ofStaff + "system/practice"

// reviewedStreet has one real home, whose owner has voted and complained.
type reviewedStreet struct {
	*apitest.App
	estate, home, motion, complaint, owner string
	name, digits                           string // from the latest instructions
}

func newReviewedStreet(h *apitest.App) *reviewedStreet {
	h.Wait(quantity.DateOf(h.Now()).AddDays(1).Start().Add(10 * time.Hour).Sub(h.Now())) // far from midnight
	s := &reviewedStreet{App: h, owner: h.Resident("owner")}
	street := h.Staff(model.RoleStreet, apitest.Street)
	list := "社区,小区,楼栋,单元,房号,建筑面积,产权人,证件类型,证件号码\n新城社区,临江花园,1栋,1单元,101,80,测试人,护照,E00123456"
	s.estate = h.Upload(street, ofStaff+"roster-imports", "list.csv", []byte(list)).Want(201).Text("estates", 0, "id")
	s.motion = h.Post(street, ofStaff+"motions", map[string]any{
		"scope": map[string]any{"type": "estate", "id": s.estate}, "kind": "ordinary", "title": "修路", "text": "修路",
		"opens_at": h.Now(), "closes_at": h.Now().AddDate(1, 0, 0),
	}).Want(201).Text("id")
	h.Post(street, ofStaff+"motions/"+s.motion+"/publish", nil).Want(200)
	s.home = s.firstHome(s.estate)
	s.bind(s.owner, s.home, "测试人", "123456").Want(201)
	s.vote(s.owner)
	s.complaint = h.Post(s.owner, "/api/v1/complaints", map[string]any{"text": "楼道灯坏了", "estate_id": s.estate}).
		Want(201).Text("id")
	return s
}

func (s *reviewedStreet) firstHome(estate string) string {
	return s.Get(s.Resident("anybody"), "/api/v1/estates/"+estate+"/properties").Want(200).Text("items", 0, "id")
}

func (s *reviewedStreet) bind(token, home, name, digits string) apitest.Answer {
	return s.Post(token, "/api/v1/me/bindings", map[string]any{"property_id": home, "relation": "owner", "name": name,
		"id_last6": digits, "privacy_version": s.Get("", "/api/v1/public/privacy?property_id="+home).Text("version")})
}

// vote casts the ballot that waits on the first screen.
func (s *reviewedStreet) vote(token string) {
	path := "/api/v1/motions/" + s.Get(token, "/api/v1/me/home").Want(200).Text("waiting", 0, "id")
	voter := s.Get(token, path).Want(200).Text("my_ballots", 0, "voter_id")
	s.Put(token, path+"/ballots/"+voter, map[string]any{"choice": "agree", "comment": "【review】好"}).Want(200)
}

// start opens a practice estate, and returns it with its first home.
func (s *reviewedStreet) start(admin string, header ...string) (estate, home string) {
	text := s.Do(http.MethodPost, admin, practicePath, nil, header...).Want(200).Text("instructions")
	found := regexp.MustCompile(`姓名：(.+)，身份证最后6位：(\d{6})`).FindStringSubmatch(text)
	if found == nil || len([]rune(text)) > 200 {
		s.T.Fatalf("instructions of %d characters: %s", len([]rune(text)), text)
	}
	s.name, s.digits = found[1], found[2]
	estate = s.Get(s.Resident("anybody"), "/api/v1/estates").Want(200).Text("practice", "id")
	return estate, s.firstHome(estate)
}

func (s *reviewedStreet) runJobs() {
	for _, job := range []func(context.Context) error{
		s.Practice.UnbindEnded, s.Voting.SealDue, s.Voting.SendReminders, s.Voting.WarnOfUnserved, s.Complaints.HandleDue,
		s.Safety.RunDue, s.Notices.Deliver, s.Messages.Push, s.Reporting.CatchUp, s.Reporting.SaveDailySnapshots,
	} {
		apitest.Check(s.T, job(s.T.Context()))
	}
	s.Wait(5 * time.Second) // cached answers expire
}

// What differs between two readings by itself: sizes on the disk, and the audit log, to which reading adds.
var (
	varyingSizes = regexp.MustCompile(`[\d.]+ [KMG]B`)
	varyingPaths = regexp.MustCompile(`/audit|/system/practice`)
)

// readEverything reads each staff and public GET route, as each account that may, with the first thing of each kind.
func (c *crawler) readEverything(tokens map[model.Role]string) map[string]string {
	answers := map[string]string{}
	for _, r := range c.app.API.Routes() {
		paths, _ := c.fillPath(r.Path)
		if r.Method != http.MethodGet || r.Audience == api.Resident || len(paths) == 0 || varyingPaths.MatchString(r.Path) {
			continue
		}
		query, _ := c.listQueries(r)
		query = strings.Replace(query, url.QueryEscape("临江花园"), "101", 1) // both estates have this door
		for role, token := range tokens {
			if r.Audience == api.Anyone && role == model.RoleStreet || r.Audience == api.Staff && role.May(r.Right) {
				text := readText(c.T, c.call(token, r.Method, paths[0]+query, nil).Body.Bytes())
				answers[paths[0]+" as "+string(role)] = varyingSizes.ReplaceAllString(instants.ReplaceAllString(text, ""), "")
			}
		}
	}
	return answers
}

func TestReviewersChangeNoAnswerToStaffOrThePublic(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	var tables []string
	apitest.Check(t, dbtest.SQLite(t).Read(t.Context()).Raw(tablesWith, "id").Scan(&tables).Error)
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := newReviewedStreet(h)
		c := &crawler{T: t, app: &app{Server: h.Server, db: h.DB, now: h.Now}, tables: tables, street: apitest.Street,
			month: string(quantity.DateOf(h.Now()))[:7], found: map[string][]string{}}
		county := apitest.Street[:6]
		tokens := map[model.Role]string{
			model.RoleStreet: h.Staff(model.RoleStreet, apitest.Street), model.RoleCounty: h.Staff(model.RoleCounty, county),
			model.RoleAdmin: h.Staff(model.RoleAdmin, county), model.RoleAuditor: h.Staff(model.RoleAuditor, county),
			model.RoleDepartment: h.Department("water", county),
		}
		s.runJobs()
		before := c.readEverything(tokens)

		estate, home := s.start(tokens[model.RoleAdmin])
		for _, person := range []string{"first", "second"} {
			token := h.Resident(person)
			s.bind(token, home, "别人", s.digits).Code(422, "practice_refused")
			s.bind(token, s.home, s.name, s.digits).Code(422, "practice_refused")
			bound := s.bind(token, home, s.name, s.digits).Want(201)
			own, unit := bound.Text("property_id"), "/api/v1/units/"+bound.Text("unit_id")
			h.Put(token, unit+"/lift-intents/"+own, map[string]any{"stance": "want", "will_pay": "yes"}).Want(200)
			s.runJobs()
			s.vote(token)
			h.Post(token, "/api/v1/complaints", map[string]any{"text": "楼道里有煤气味", "estate_id": estate}).Want(201)
			h.Post(token, "/api/v1/complaints", map[string]any{"text": "水管漏水"}).Want(201)
			h.Post(token, "/api/v1/me/corrections", map[string]any{"property_id": own, "words": "面积不对"}).Want(201)
			s.bind(token, s.home, "别人", s.digits).Code(422, "practice_refused")
			h.Get(token, "/api/v1/motions/"+s.motion).Want(404)
			h.Get(token, "/api/v1/complaints/"+s.complaint).Want(404)
			like := h.Get(token, "/api/v1/estates/"+estate+"/like-complaints").Want(200)
			if strings.Contains(string(like.Raw), s.complaint) {
				t.Errorf("a real case is offered as a neighbour's: %s", like.Raw)
			}
		}
		s.runJobs()

		after := c.readEverything(tokens)
		if t.Logf("%d answers", len(before)); len(before) < 200 {
			t.Error("too few answers were compared")
		}
		for name := range before {
			if before[name] != after[name] {
				t.Errorf("%s changed:\n%.1500s\n%.1500s", name, before[name], after[name])
			}
		}
		log := h.Get(tokens[model.RoleAuditor], ofStaff+"audit?action=system.manage").Want(200)
		if log.Number("total") != 1 || !strings.Contains(string(log.Raw), "start_practice") {
			t.Errorf("the audit log: %s", log.Raw)
		}
		held, err := h.Voting.HoldRestored(t.Context(), h.Now())
		if err != nil || len(held) != 1 || held[0].ID != s.motion {
			t.Errorf("a restore holds %d votes, want the real one: %v", len(held), err)
		}
	})
}

func TestThePracticeEstateEndsAndIsRenewed(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := newReviewedStreet(h)
		admin := func() string { return h.Staff(model.RoleAdmin, apitest.Street[:6]) }
		visit := func(home, digits string) {
			token := h.Resident("reviewer")
			first := s.bind(token, home, s.name, digits).Want(201).Text("id")
			if again := s.bind(token, home, s.name, digits).Want(201).Text("id"); again != first {
				t.Error("a second tap bound a second home")
			}
			s.vote(token)
		}
		wantClosed := func(home string) {
			token := h.Resident("reviewer")
			s.bind(token, home, s.name, s.digits).Code(422, "practice_refused")
			estates, screen := h.Get(token, "/api/v1/estates").Want(200), h.Get(token, "/api/v1/me/home").Want(200)
			if strings.Contains(string(estates.Raw)+string(screen.Raw), "体验小区") {
				t.Errorf("after the end: %s\n%s", estates.Raw, screen.Raw)
			}
		}

		_, home := s.start(admin(), "Idempotency-Key", "once")
		if list := h.Get(s.owner, "/api/v1/estates").Want(200); list.Number("total") != 1 {
			t.Errorf("residents are offered the practice estate: %s", list.Raw)
		}
		s.bind(s.owner, home, s.name, s.digits).Code(422, "practice_refused")
		s.bind(h.Resident("stray"), home, s.name, "00000X").Code(422, "practice_refused")
		pasted := s.digits
		visit(home, pasted)
		h.Post(h.Resident("reviewer"), "/api/v1/complaints", map[string]any{"text": "水管漏水"}).Want(201)
		_, home = s.start(admin())
		visit(home, pasted)

		h.Wait(120 * 24 * time.Hour)
		s.runJobs()
		wantClosed(home)

		_, err := h.Identity.AddArea(t.Context(), identity.Console, "520523002", "西洛街道")
		apitest.Check(t, err)
		h.Post(h.Staff(model.RoleAdmin, "520523002"), practicePath, nil).Want(403)
		_, home = s.start(admin())
		visit(home, s.digits)
		h.Do(http.MethodDelete, admin(), practicePath, nil).Want(204)
		wantClosed(home)

		h.Privacy.Retention = 100 * 24 * time.Hour
		h.Wait(101 * 24 * time.Hour)
		apitest.Check(t, h.Privacy.Erase(t.Context()))
		var kept []string
		apitest.Check(t, h.DB.Read(t.Context()).Raw("SELECT id FROM complaints WHERE words <> ''").Scan(&kept).Error)
		if len(kept) != 1 || kept[0] != s.complaint {
			t.Errorf("after the retention period %d open cases have their text, want the real one", len(kept))
		}
	})
}
