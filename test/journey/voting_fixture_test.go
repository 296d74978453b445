package journey

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"gongdi/api/apitest"
	"gongdi/model"
)

// twelveOwners is an estate whose owners 1–8 have 60 m², 9 and 10 have 90, 11 and 12 have 120, and a vote in it.
type twelveOwners struct {
	*street
	id, staff, phone string // the vote, and its paths
	questions        []string
	voterIDs, homes  []string
}

func openTwelve(t *testing.T, h *apitest.App) *twelveOwners {
	t.Helper()
	list := "小区,社区,楼栋,单元,房号,建筑面积,产权人\n"
	for i, area := range []int{60, 60, 60, 60, 60, 60, 60, 60, 90, 90, 120, 120} {
		list += fmt.Sprintf("十二家,河滨社区,1栋,1单元,%d01,%d,业主%c\n", i+1, area, []rune("子丑寅卯辰巳午未申酉戌亥")[i])
	}
	s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}
	estate := s.Upload(s.clerk, "/api/v1/staff/roster-imports", "list.csv", []byte(list)).Want(201).Text("estates", 0, "id")
	s.estates = map[string]string{"十二家": estate}
	return &twelveOwners{street: s}
}

func lettered(codes string) (options []fields) {
	for _, c := range codes {
		options = append(options, fields{"code": string(c), "label": "选项" + string(c)})
	}
	return options
}

var (
	rulesQuestion   = fields{"kind": "ordinary", "subject": "rules", "title": "管理规约", "text": "规约全文"}
	companyQuestion = fields{"kind": "ordinary", "subject": "hire_manager", "title": "选聘物业", "text": "三家",
		"method": "choose_one", "options": lettered("XYZ")}
	seatsQuestion = fields{"kind": "ordinary", "subject": "committee", "title": "选举委员", "text": "选举办法",
		"method": "election", "options": lettered("ABCDEFG"), "seats": 5, "alternates": 2}
	// The ticks of owners 1 to 12 that elect A to E, and those that leave E and F level.
	clearTicks = strings.Split("ABCEG ABCEG ABCEG ABDEG ABDFG ACDEF   ABDEF  ABCDF ABCDF", " ")
	levelTicks = strings.Split("ABCDE ABCDE ABCDE ABCDF ABCDF ABCDF ABCEF ABCEF   ABDEF ABCD", " ")
)

func (v *twelveOwners) draft(more fields) fields {
	return withFields(fields{"scope": fields{"type": "estate", "id": v.estates["十二家"]}, "title": "首次业主大会",
		"opens_at": v.Now().Add(-time.Minute), "closes_at": v.Now().Add(10 * time.Minute), "paper_check": "single"}, more)
}

// hold drafts and publishes a vote; kind is "motions" or "assemblies".
func (v *twelveOwners) hold(kind string, more fields) {
	v.T.Helper()
	made := v.Post(v.clerk, "/api/v1/staff/"+kind, v.draft(more)).Want(201)
	v.id, v.questions, v.voterIDs, v.homes = made.Text("id"), nil, nil, nil
	v.staff, v.phone = "/api/v1/staff/"+kind+"/"+v.id, "/api/v1/"+kind+"/"+v.id
	for i := 0; kind == "assemblies" && i < len(made.Items("motions")); i++ {
		v.questions = append(v.questions, made.Text("motions", i, "id"))
	}
	v.Post(v.clerk, v.staff+"/publish", nil).Want(200)
	for _, voter := range v.Get(v.clerk, v.staff+"/voters").Want(200).Items("items") {
		id, home := homeOf(voter)
		v.voterIDs, v.homes = append(v.voterIDs, id), append(v.homes, home)
	}
}

func (v *twelveOwners) holdAssembly(more, election fields) {
	v.T.Helper()
	v.hold("assemblies", withFields(more, fields{"motions": []fields{rulesQuestion, companyQuestion,
		withFields(seatsQuestion, election)}}))
}

// answers agrees to the rules, chooses company X and ticks candidates.
func (v *twelveOwners) answers(ticks string) []fields {
	return []fields{
		{"motion_id": v.questions[0], "choice": "agree"},
		{"motion_id": v.questions[1], "choice": "agree", "options": []string{"X"}},
		{"motion_id": v.questions[2], "choice": "agree", "options": strings.Split(ticks, "")},
	}
}

func (v *twelveOwners) enter(owner int, more fields) apitest.Answer {
	return v.Put(v.clerk, v.staff+"/ballots/"+v.voterIDs[owner-1],
		withFields(fields{"channel": "paper", "signed_on": v.day(0)}, more))
}

func (v *twelveOwners) enterAll(ticks []string) {
	v.T.Helper()
	for i, own := range ticks {
		if own != "" {
			v.enter(i+1, fields{"answers": v.answers(own)}).Want(200)
		}
	}
}

func staffMotion(id string) string { return "/api/v1/staff/motions/" + id }

func (v *twelveOwners) seal() {
	v.T.Helper()
	v.Post(v.clerk, v.staff+"/close", fields{"reason": "都投了"}).Want(200)
}

// confirmNoneCame has two accounts of the street say that no printed paper came back.
func (s *street) confirmNoneCame(motion string) {
	s.T.Helper()
	for range 2 {
		s.Put(s.Staff(model.RoleStreet, apitest.Street), checklists+motion+"/enter_papers", object{"done": true}).Want(204)
	}
}

// confirmWriteOff has two accounts of the street write off logged papers.
func (s *street) confirmWriteOff(motion string, sheets int) {
	s.T.Helper()
	path := staffMotion(motion) + "/write-offs"
	list := s.Post(s.clerk, path, object{"sheets": sheets, "reason": "多数了"}).Want(200)
	id := list.Text("items", len(list.Items("items"))-1, "id")
	s.Post(s.Staff(model.RoleStreet, apitest.Street), path+"/"+id+"/confirm", nil).Want(200)
}

const checklists = staffAPI + "checklists/"

// prepare ticks the three lines after which a vote or survey waits for residents.
func (s *street) prepare(id string) {
	s.T.Helper()
	for _, code := range []string{"post_notice", "print_papers", "tell_group"} {
		s.Put(s.clerk, checklists+id+"/"+code, object{"done": true}).Want(204)
	}
}

var wished = []map[string]any{
	{"code": "w", "type": "ranking", "label": "最想改造的内容", "wish": true, "required": true, "most": 2,
		"options": []map[string]any{{"code": "lift", "label": "加装电梯"}, {"code": "pipes", "label": "管网"},
			{"code": "roof", "label": "屋面"}}},
	{"code": "y", "type": "yesno", "label": "是否愿意出资"},
	{"code": "n", "type": "number", "label": "愿意出多少", "unit": "元", "min": 0,
		"show_if": map[string]any{"question": "y", "equals": true}},
	{"code": "d", "type": "yesno", "label": "家中有无残疾人", "sensitive": true},
	{"code": "t", "type": "text", "label": "意见"},
}

func (s *street) motionFor(estate string, more map[string]any) map[string]any {
	body := map[string]any{
		"scope": map[string]any{"type": "estate", "id": s.estates[estate]}, "kind": "willingness", "title": "改造意愿",
		"text":     "是否愿意？",
		"opens_at": s.Now().Add(-time.Minute), "closes_at": s.Now().Add(time.Hour), "count_until": s.Now().Add(2 * time.Hour),
	}
	for k, v := range more {
		body[k] = v
	}
	return body
}

// form publishes a motion that carries a questionnaire.
func (s *street) form(estate string, more map[string]any) (motion, survey string) {
	s.T.Helper()
	motion = s.Post(s.clerk, "/api/v1/staff/motions", s.motionFor(estate, more)).Want(http.StatusCreated).Text("id")
	survey = s.Post(s.clerk, "/api/v1/staff/surveys", s.surveyFor(estate,
		map[string]any{"motion_id": motion, "questions": wished})).Want(http.StatusCreated).Text("id")
	s.Post(s.clerk, "/api/v1/staff/motions/"+motion+"/publish", nil).Want(http.StatusOK)
	return motion, survey
}

// grantEvidence has an owner ask for a motion's bundle, and the street grant it.
func (s *street) grantEvidence(owner, motion string) {
	s.T.Helper()
	s.Put(owner, "/api/v1/motions/"+motion+"/evidence-request", map[string]any{"reason": "核对"}).Want(200)
	requests := "/api/v1/staff/motions/" + motion + "/evidence-requests"
	id := s.Get(s.clerk, requests).Want(200).Text("items", 0, "id")
	s.Post(s.clerk, requests+"/"+id+"/answer", map[string]any{"status": "granted"}).Want(204)
}

// stored lists the files in a server's folder.
func stored(t testing.TB, h *apitest.App) []string {
	t.Helper()
	var found []string
	apitest.Check(t, filepath.WalkDir(h.FilesFolder, func(path string, entry os.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !strings.HasPrefix(entry.Name(), ".") {
			found = append(found, path)
		}
		return err
	}))
	return found
}

// servedVote is a running vote whose ballots are being served.
type servedVote struct {
	*street
	path string
	roll []any
}

func openServedVote(t *testing.T, h *apitest.App, more map[string]any) servedVote {
	s := open(t, h)
	id := s.put("临江花园", more)
	return servedVote{s, "/api/v1/staff/motions/" + id, s.voters(id)}
}

func (v servedVote) voter(i int) string { id, _ := homeOf(v.roll[i]); return id }

func (v servedVote) door(i int) string { return v.path + "/voters/" + v.voter(i) }

// codesOf are the codes of the sheets that were printed, in walking order.
func codesOf(t testing.TB, h *apitest.App, motion string) []string {
	t.Helper()
	var codes []string
	apitest.Check(t, h.DB.Read(context.Background()).Raw(`SELECT s.code FROM sheets s
JOIN sheet_ballots b ON b.sheet_id = s.id
JOIN roll_voters v ON v.motion_id = b.motion_id AND v.id = b.voter_id WHERE b.motion_id = ? ORDER BY v.position`,
		motion).Scan(&codes).Error)
	return codes
}

// oneBuildingOf gives the grid a building, and wants the lists to hold no other.
func (s *street) oneBuildingOf(things ...string) {
	s.T.Helper()
	buildings := s.Get(s.clerk, "/api/v1/staff/estates/"+s.estates["临江花园"]+"/buildings").Want(200)
	label := buildings.Text("items", 0, "building")
	grid := s.Staff(model.RoleGrid, apitest.Street+"001")
	member := s.Get(s.clerk, "/api/v1/staff/grid-members").Want(200).Text("items", 0, "id")
	s.Put(s.clerk, "/api/v1/staff/grid-members/"+member+"/buildings",
		map[string]any{"building_ids": []string{buildings.Text("items", 0, "id")}}).Want(200)
	for _, path := range things {
		narrowed := s.Get(s.clerk, path+"/reminders?page_size=200&building="+label).Want(200)
		seen := s.Get(grid, path+"/reminders?page_size=200").Want(200)
		if seen.Number("total") == 0 || seen.Number("total") != narrowed.Number("total") ||
			seen.Number("total") >= s.Get(s.clerk, path+"/reminders").Number("total") {
			s.T.Errorf("%s: the grid sees %v doors, its building has %v", path, seen.Number("total"), narrowed.Number("total"))
		}
		book, err := excelize.OpenReader(bytes.NewReader(s.Get(grid, path+"/reminders.xlsx").Want(200).Raw))
		apitest.Check(s.T, err)
		rows, err := book.GetRows("待提醒名单")
		apitest.Check(s.T, err)
		if len(rows) != int(seen.Number("total"))+1 || rows[1][0] != label {
			s.T.Errorf("%s: the workbook has %d rows", path, len(rows))
		}
	}
}

func wantSplit(got apitest.Answer, of string, wechat, inboxOnly, all int) {
	got.T.Helper()
	for way, n := range map[string]int{
		"wechat": wechat, "sms": 0, "inbox_only": inboxOnly, "not_reached": all - wechat - inboxOnly,
	} {
		if got.Want(200).Number(of, way) != float64(n) {
			got.T.Errorf("%s.%s is not %d: %s", of, way, n, got.Raw)
		}
	}
}
