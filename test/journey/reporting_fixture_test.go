package journey

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/project"
	"gongdi/model/rule/vote"
	"gongdi/service/complaints"
	"gongdi/service/funds/fundstest"
	"gongdi/service/reporting"
)

const assessments = "/api/v1/staff/assessments/"

const boardPath = staffAPI + "board"

// openBoard makes estates of six homes, of 50 to 100 m², each in a community of its own.
func openBoard(h *apitest.App, names ...string) *street {
	s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street), estates: map[string]string{}}
	for _, name := range names {
		list := "小区,社区,楼栋,单元,房号,面积,产权人\n"
		for i, owner := range []rune("甲乙丙丁戊己") {
			list += fmt.Sprintf("%s,%[1]s社区,1栋,1单元,%d01,%d,测试%c\n", name, i+1, 50+10*i, owner)
		}
		s.estates[name] = s.Upload(s.clerk, importsPath, "list.csv", []byte(list)).Want(201).Text("estates", 0, "id")
	}
	return s
}

func (s *street) openSchemeVote(estate string) string {
	return s.put(estate, fields{"kind": "ordinary", "subject": "scheme", "title": "改造方案", "paper_check": "single",
		"closes_at": s.Now().AddDate(0, 0, 20), "count_until": s.Now().AddDate(0, 0, 21)})
}

// enterChoices enters a paper for each voter, in the roll's order, whose choice is not empty.
func (s *street) enterChoices(motion string, choices ...string) {
	s.T.Helper()
	for i, v := range s.voters(motion)[:len(choices)] {
		voter, _ := homeOf(v)
		paper := fields{"channel": "paper", "choice": choices[i], "signed_on": s.day(0)}
		if choices[i] == "invalid" {
			paper["invalid_reason"] = "spoiled"
		}
		if choices[i] != "" {
			s.Put(s.clerk, decisionPath+motion+"/ballots/"+voter, paper).Want(200)
		}
	}
}

// passBoardDays lets time pass, and logs a new clerk in.
func (s *street) passBoardDays(days int) {
	s.Wait(time.Duration(days) * 24 * time.Hour)
	s.clerk = s.Staff(model.RoleStreet, apitest.Street)
}

// findings answers every aspect that staff look at, so that the estate is one
// of the policy's.
func findings() []map[string]any {
	var out []map[string]any
	for _, aspect := range []string{"poor_conditions", "facilities_missing", "worn", "management_missing",
		"strong_complaints"} {
		out = append(out, map[string]any{"aspect": aspect, "answer": "yes", "words": "入户排查所见"})
	}
	for _, aspect := range []string{"shanty_town", "rebuilding", "self_built", "urban_village"} {
		out = append(out, map[string]any{"aspect": aspect, "answer": "no", "words": "棚改、规划部门核实"})
	}
	return out
}

// qualify makes an estate eligible.
func (s *street) qualify(estate string) {
	s.T.Helper()
	path := "/api/v1/staff/estates/" + s.estates[estate]
	s.Do(http.MethodPatch, s.clerk, path, map[string]any{"built_year": 1995, "reason": "档案"}).Want(200)
	if judged := s.Put(s.clerk, path+"/findings",
		map[string]any{"findings": findings()}).Want(200); judged.Text("verdict") != "eligible" {
		s.T.Fatalf("%s", judged.Raw)
	}
}

// wantAt compares the value at a path of an answer, as it prints.
func wantAt(t *testing.T, a apitest.Answer, want any, path ...any) {
	t.Helper()
	if got := a.At(path...); fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("%v is %v, want %v", path, got, want)
	}
}

const exportOffice = "/api/v1/staff/exports"

// taken asks for an export and takes it when it is made.
func (s *street) taken(token string, body map[string]any) (done apitest.Answer, content []byte) {
	s.T.Helper()
	id := s.Post(token, exportOffice, body).Want(202).Text("id")
	apitest.Check(s.T, s.Jobs.RunQueued(s.T.Context(), store.NewID()))
	if done = s.Get(token, exportOffice+"/"+id).Want(200); done.Text("status") != "done" {
		s.T.Fatalf("%s", done.Raw)
	}
	return done, s.Get(token, exportOffice+"/"+id+"/file").Want(200).Raw
}

// renewalHolds counts 应改造户数累计完成率 estate by estate, each row looked at alone.
func (s *street) renewalHolds(when, area string, o *reporting.Overview) {
	s.T.Helper()
	db := s.DB.Read(s.T.Context())
	var estates []model.Estate
	apitest.Check(s.T, db.Find(&estates).Error)
	var want reporting.Progress
	for _, e := range estates {
		if !strings.HasPrefix(e.AreaCode, area) {
			continue
		}
		var homes []model.Property
		apitest.Check(s.T, db.Where("estate_id = ?", e.ID).Find(&homes).Error)
		dwellings := int64(0)
		for _, h := range homes {
			if h.Use == "" || h.Use == model.UseResidential || h.Use == model.UseMixed {
				dwellings++
			}
		}
		entered, accepted := s.stepsDone(e.ID)
		out := entered && !accepted && s.foundOf(e, "excluded") || !entered &&
			(s.foundOf(e, "excluded") || s.foundOf(e, "ineligible"))
		if out {
			continue
		}
		want.Estates, want.Households = want.Estates+1, want.Households+dwellings
		if accepted {
			want.DoneEstates, want.DoneHouseholds = want.DoneEstates+1, want.DoneHouseholds+dwellings
		}
	}
	if o.Done != want {
		s.T.Errorf("%s, %s: renewed %+v, counted %+v", when, area, o.Done, want)
	}
}

// foundOf says whether something speaks against an estate: as of an excluded
// kind, or as one that does not meet a condition.
func (s *street) foundOf(e model.Estate, what string) bool {
	s.T.Helper()
	db := s.DB.Read(s.T.Context())
	var found []model.EstateFinding
	apitest.Check(s.T, db.Where("estate_id = ?", e.ID).Find(&found).Error)
	if what == "excluded" {
		return slices.ContainsFunc(found, func(f model.EstateFinding) bool {
			return f.Answer == project.Yes && slices.Contains([]project.Aspect{"shanty_town", "rebuilding", "self_built",
				"urban_village"}, f.Aspect)
		})
	}
	var cases []model.Complaint
	apitest.Check(s.T, db.Where("estate_id = ?", e.ID).Find(&cases).Error)
	spoke := 0
	for _, c := range cases {
		if !c.FiledAt.Before(s.Now().AddDate(-1, 0, 0)) && (c.Kind == "complaint" || c.Kind == "help") &&
			c.Status != "refused" && c.Status != "merged" {
			spoke++
		}
	}
	return e.BuiltYear != nil && *e.BuiltYear > 2000 || slices.ContainsFunc(found, func(f model.EstateFinding) bool {
		return f.Answer == project.No && (slices.Contains([]project.Aspect{"poor_conditions", "facilities_missing", "worn",
			"management_missing"}, f.Aspect) ||
			f.Aspect == "strong_complaints" && spoke < 3)
	})
}

// stepsDone says whether a project of an estate began with it found eligible,
// and whether one was accepted and handed over.
func (s *street) stepsDone(estateID string) (entered, accepted bool) {
	s.T.Helper()
	var projects []model.Project
	apitest.Check(s.T, s.DB.Read(s.T.Context()).Where("estate_id = ?", estateID).Find(&projects).Error)
	for _, p := range projects {
		var steps []model.ProjectStep
		apitest.Check(s.T, s.DB.Read(s.T.Context()).Where("project_id = ?", p.ID).Find(&steps).Error)
		for _, step := range steps {
			accepted = accepted || step.Step == "acceptance"
			entered = entered || step.Step == "survey" && !strings.Contains(fmt.Sprint(step.Lacked), "eligibility")
		}
	}
	return entered, accepted
}

// someRenewals finds things of estates at random, corrects their year, and has
// the county let projects pass.
func (s *street) someRenewals(r *rand.Rand, round int) {
	s.T.Helper()
	county := s.Staff(model.RoleCounty, "520523")
	for _, estate := range []string{"临江花园", "东门新村", "石岭小区"} {
		path := "/api/v1/staff/estates/" + s.estates[estate]
		if r.IntN(3) == 0 {
			s.Do(http.MethodPatch, s.clerk, path, map[string]any{"built_year": []int{1985, 2000, 2001}[r.IntN(3)],
				"reason": "档案"}).Want(200)
		}
		var found []map[string]any
		for _, f := range findings() {
			switch r.IntN(12) {
			case 0, 1:
				f["answer"] = "unknown"
			case 2:
				f["answer"] = []string{"yes", "no"}[r.IntN(2)]
			}
			if r.IntN(2) == 0 {
				found = append(found, f)
			}
		}
		if len(found) > 0 {
			s.Put(s.clerk, path+"/findings", map[string]any{"findings": found}).Want(200)
		}
		if r.IntN(2) == 0 {
			continue
		}
		p := s.Post(s.clerk, projects, s.renewal(map[string]any{"estate_id": s.estates[estate], "batch_year": 2021 +
			round})).Want(201).Text("id")
		for _, step := range project.Steps[:1+r.IntN(len(project.Steps))] {
			s.Post(county, projects+"/"+p+"/steps/"+string(step)+"/complete",
				map[string]any{"pass_reason": "系统启用以前已完成"}).Want(200)
		}
	}
}

// satisfactionHolds counts the answers to each round's question of satisfaction
// as they are written, with their round by the chain of surveys.
func (s *street) satisfactionHolds(when, area string, o *reporting.Overview) {
	s.T.Helper()
	db := s.DB.Read(s.T.Context())
	var surveys []model.Survey
	apitest.Check(s.T, db.Order("created_at DESC, id DESC").Find(&surveys).Error)
	follows := map[string]string{}
	for _, v := range surveys {
		follows[v.ID] = v.FollowsID
	}
	n := 0
	for _, v := range surveys {
		if v.Stage != model.SurveyPublished || !strings.HasPrefix(v.AreaCode, area) || n == 6 {
			continue
		}
		if n == len(o.Satisfaction) {
			s.T.Fatalf("%s, %s: %s is missing of %d rounds", when, area, v.Title, n)
		}
		got := o.Satisfaction[n]
		n++
		round := 0
		for at := v.ID; at != ""; at = follows[at] {
			round++
		}
		var responses []model.SurveyResponse
		apitest.Check(s.T, db.Where("survey_id = ?", v.ID).Find(&responses).Error)
		var grades [5]int64
		valid, score := int64(0), int64(0)
		for _, one := range responses {
			var answers struct{ S string }
			apitest.Check(s.T, json.Unmarshal([]byte(one.Answers), &answers))
			if i := slices.Index([]string{"very_satisfied", "satisfied", "fairly", "dissatisfied", "very_dissatisfied"},
				answers.S); i >= 0 {
				grades[i]++
				valid++
				score += 100 - 20*int64(i)
			}
		}
		q := got.Questions[0]
		if got.SurveyID != v.ID || got.Round != round || got.Results.Responses != int64(len(responses)) || q.Valid != valid ||
			q.Unknown != int64(len(responses))-valid {
			s.T.Errorf("%s, %s: %s, round %d, %d valid of %d; counted round %d, %d of %d", when, area, got.Title, got.Round,
				q.Valid, got.Results.Responses, round, valid, len(responses))
		}
		for i, c := range q.Counts[:5] {
			if c.N != grades[i] {
				s.T.Errorf("%s, %s: %s %d, counted %d", when, area, c.Code, c.N, grades[i])
			}
		}
		content := grades[0] + grades[1]
		if v.FairlyCounts {
			content += grades[2]
		}
		if valid > 0 && (*q.Rate != opinion.DivideRounded(content*10_000, valid) || *q.Score != opinion.DivideRounded(score*100, valid)) {
			s.T.Errorf("%s, %s: rate %d, score %d of %v", when, area, *q.Rate, *q.Score, grades)
		}
	}
	if n != len(o.Satisfaction) {
		s.T.Errorf("%s, %s: %d rounds, counted %d", when, area, len(o.Satisfaction), n)
	}
}

// someAnswers enters answers at random and corrects earlier ones; now and then
// the round ends and the next begins.
func (s *street) someAnswers(r *rand.Rand, survey string, homes []map[string]any) string {
	s.T.Helper()
	at := "/api/v1/staff/surveys/"
	for range 4 {
		grade := []string{"very_satisfied", "satisfied", "fairly", "dissatisfied", "very_dissatisfied", "unknown"}[r.IntN(6)]
		s.Put(s.clerk, at+survey+"/responses/"+homes[r.IntN(len(homes))]["property_id"].(string),
			map[string]any{"visit": "answered", "answers": map[string]any{"s": grade}}).Want(200)
	}
	if r.IntN(2) == 0 {
		return survey
	}
	s.Post(s.clerk, at+survey+"/close", nil).Want(200)
	next := s.Post(s.clerk, at+survey+"/copy", nil).Want(201).Text("id")
	s.Post(s.clerk, at+next+"/publish", nil).Want(200)
	return next
}

// standingOf adds up the pledges of an area that stand, one by one, as each
// says of itself: not those that are withdrawn, have lapsed or were given back.
func (s *street) standingOf(area string) (pledged quantity.Fen) {
	s.T.Helper()
	var all []model.Pledge
	apitest.Check(s.T, s.DB.Read(s.T.Context()).Find(&all).Error)
	clerk := s.Staff(model.RoleStreet, apitest.Street)
	for _, p := range all {
		if !strings.HasPrefix(p.AreaCode, area) {
			continue
		}
		one := s.Get(clerk, pledges+"/"+p.ID).Want(200)
		if !slices.Contains([]string{"withdrawn", "lapsed", "refunded"}, one.Text("status")) {
			pledged += quantity.Fen(one.Number("amount_fen"))
		}
	}
	return pledged
}

// somePromises has homes of a lift's stairwell pledge under conditions, and
// then, round by round, the variant change, the owners refuse it, and another
// be withdrawn: each ends pledges without a word of those who made them.
func (m *money) somePromises(r *rand.Rand, round int) {
	m.T.Helper()
	version := min(round+1, 2)
	if round == 1 {
		revised := m.variant(map[string]any{"reason": "概算调整", "cost_fen": 44000000})
		delete(revised, "unit_id")
		m.Put(m.clerk, lifts+"/"+m.plan, revised).Want(200)
	}
	if round == 3 {
		m.Post(m.clerk, lifts+"/"+m.plan+"/withdraw", map[string]any{"reason": "不装了"}).Want(204)
		return
	}
	for i := range m.homes {
		body := map[string]any{"plan_version": version,
			"sources": []any{source([]string{"cash", "hpf"}[r.IntN(2)], 1+r.IntN(1_000_000))}}
		if r.IntN(2) == 0 {
			body["only_if"] = []map[string]any{{"max_fen": 1}, {"max_fen": 100_000_000}, {"min_homes": 2},
				{"min_homes": 200}}[r.IntN(4)]
		}
		m.pledge(i, body)
	}
	if round == 2 {
		m.ballot(m.owners, "oppose", func(vote apitest.Answer) {
			m.Put(m.clerk, lifts+"/"+m.plan+"/motion", map[string]any{"motion_id": vote.Text("id")}).Want(204)
		})
	}
}

// sheetOf are the rows of a sheet by their first cell.
func (s *street) sheetOf(raw []byte, sheet string) map[string][]string {
	s.T.Helper()
	book, err := excelize.OpenReader(bytes.NewReader(raw))
	apitest.Check(s.T, err)
	rows, err := book.GetRows(sheet)
	apitest.Check(s.T, err)
	out := map[string][]string{}
	for _, row := range rows {
		if len(row) > 0 {
			out[row[0]] = row
		}
	}
	return out
}

// plain is an overview counted straight from the rows, one by one.
type plain struct {
	open, sealed reporting.StageTotals
	turnout      map[quantity.Date]vote.Count
}

// countPlainly counts motions, row by row, in an area.
func (s *street) countPlainly(area string) plain {
	s.T.Helper()
	db := s.DB.Read(context.Background())
	out := plain{turnout: map[quantity.Date]vote.Count{}}
	var motions []model.Motion
	apitest.Check(s.T, db.Find(&motions).Error)
	for _, m := range motions {
		if !strings.HasPrefix(m.AreaCode, area) || m.Stage != model.StagePublished && m.Stage != model.StageSealed ||
			m.OpensAt.After(s.Now()) {
			continue
		}
		stage := &out.open
		if m.Stage == model.StageSealed {
			stage = &out.sealed
			if stage.Agree == nil {
				stage.Agree = &vote.Count{}
			}
		}
		stage.Motions++
		var voters []model.RollVoter
		var deliveries []model.Delivery
		var visits []model.DoorVisit
		var ballots []model.Ballot
		for _, into := range []any{&voters, &deliveries, &visits, &ballots} {
			apitest.Check(s.T, db.Where("motion_id = ?", m.ID).Find(into).Error)
		}
		reached := map[string]bool{}
		for _, d := range deliveries {
			reached[d.VoterID] = true
		}
		for _, v := range visits {
			reached[v.VoterID] = reached[v.VoterID] || v.Result != model.NobodyHome && v.Result != model.MovedAway
		}
		for _, v := range voters {
			one := vote.Count{Heads: 1, Area: v.Area}
			stage.Roll = stage.Roll.Add(one)
			part := v.Choice != "" && v.Choice != vote.Invalid
			if reached[v.ID] || part || v.Unconfirmed > 0 {
				stage.Reached = stage.Reached.Add(one)
			}
			if !part {
				continue
			}
			stage.Part = stage.Part.Add(one)
			if v.Choice == vote.Agree && stage.Agree != nil {
				*stage.Agree = stage.Agree.Add(one)
			}
			for _, b := range ballots {
				if b.VoterID == v.ID && b.Version == v.CurrentVersion {
					day := quantity.DateOf(b.CastAt)
					out.turnout[day] = out.turnout[day].Add(one)
				}
			}
		}
	}
	return out
}

// holds compares what the overview answers with what is counted by other means: while
// the changes are in the log, which reading leaves as it is, and when they are stored.
func (s *street) holds(when string, by *reporting.Service) {
	s.T.Helper()
	const logged, version = "SELECT COUNT(*) FROM figure_changes", "SELECT version FROM figure_versions"
	entries, before := s.count(logged), s.count(version)
	s.compareOverview(when, by)
	if s.count(logged) != entries || s.count(version) != before {
		s.T.Errorf("%s: reading has written", when)
	}
	apitest.Check(s.T, errors.Join(by.CatchUp(s.T.Context()), s.Surveys.RefreshFigures(s.T.Context())))
	if left := s.count(logged); left != 0 {
		s.T.Errorf("%s: %d changes stay in the log", when, left)
	}
	s.compareOverview(when+", stored", by)
}

func (s *street) compareOverview(when string, by *reporting.Service) {
	s.T.Helper()
	ctx := context.Background()
	for _, area := range []string{"520523", apitest.Street, apitest.Street + "001", apitest.Street + "002"} {
		caller := model.Caller{Kind: model.StaffSession, Role: model.RoleCounty, AreaCode: area}
		at, err := by.Area(ctx, caller, area)
		apitest.Check(s.T, err)
		o, err := by.Overview(ctx, at)
		apitest.Check(s.T, err)
		want := s.countPlainly(area)
		maps.DeleteFunc(want.turnout, func(d quantity.Date,
			_ vote.Count) bool {
			return d <= quantity.DateOf(s.Now()).AddDays(-30)
		})
		for _, stage := range []struct {
			name      string
			got, want reporting.StageTotals
		}{{"open", o.Open, want.open}, {"sealed", o.Sealed, want.sealed}} {
			stage.want.Passed = stage.got.Passed
			got, wanted := stage.got, stage.want
			if fmt.Sprint(got.Agree != nil, got.Motions, got.Roll, got.Reached, got.Part) != fmt.Sprint(wanted.Agree != nil,
				wanted.Motions, wanted.Roll, wanted.Reached, wanted.Part) ||
				got.Agree != nil && *got.Agree != *wanted.Agree {
				s.T.Errorf("%s, %s, %s: %+v, counted %+v", when, area, stage.name, got, wanted)
			}
		}
		if len(o.Turnout) != len(want.turnout) {
			s.T.Errorf("%s, %s: turnout %v, counted %v", when, area, o.Turnout, want.turnout)
		}
		for _, d := range o.Turnout {
			if want.turnout[d.Day] != d.Count {
				s.T.Errorf("%s, %s: turnout %v, counted %v", when, area, d, want.turnout[d.Day])
			}
		}
		s.casesHold(when, caller, o)
		s.moneyHolds(when, area, o)
		s.renewalHolds(when, area, o)
		s.satisfactionHolds(when, area, o)
	}
}

func (s *street) casesHold(when string, caller model.Caller, o *reporting.Overview) {
	s.T.Helper()
	figures, err := s.Complaints.Figures(context.Background(), caller, complaints.Filter{}, complaints.ByDepartment)
	apitest.Check(s.T, err)
	if len(figures) != len(o.Cases) {
		s.T.Fatalf("%s: %d departments, the cases' own statistics have %d", when, len(o.Cases), len(figures))
	}
	for i, f := range figures {
		want := reporting.Cases{
			Department: f.Part, Label: f.Label, Received: f.Received, InTime: f.InTime, Late: f.Late, Pending: f.Open,
			Returned: f.Returned,
			Reopened: f.Reopened, Rated: f.Rated, Satisfied: f.Satisfied,
		}
		if o.Cases[i] != want {
			s.T.Errorf("%s, %s: %+v, the cases' own statistics have %+v", when, caller.AreaCode, o.Cases[i], want)
		}
	}
}

func (s *street) moneyHolds(when, area string, o *reporting.Overview) {
	s.T.Helper()
	in := fundstest.ReceivedBySource(s.T, s.Funds, model.Purpose{}, area)
	pledged := s.standingOf(area)
	for _, m := range o.Money[:len(o.Money)-1] {
		if m.Received != in[m.Source] {
			s.T.Errorf("%s, %s: %s received %d, the ledger has %d", when, area, m.Source, m.Received, in[m.Source])
		}
		delete(in, m.Source)
	}
	if whole := o.Money[len(o.Money)-1]; len(in) > 0 || whole.Pledged != pledged {
		s.T.Errorf("%s, %s: pledged %d, counted %d; sources missing %v", when, area, whole.Pledged, pledged, in)
	}
}

// byPhone ties a resident to a home who shows a telephone and types nothing.
func (s *street) byPhone(openID, home, number, relation string) (string, apitest.Answer) {
	s.T.Helper()
	token := s.Resident(openID)
	return token, s.Post(token, "/api/v1/me/bindings", map[string]any{
		"property_id": home, "phone_code": s.Wechat.PhoneCode(openID, number), "relation": relation,
		"privacy_version": s.Get("", "/api/v1/public/privacy").Text("version"),
	})
}

// states counts the doors of a plan by what is known of them.
func states(plan apitest.Answer) map[string]int {
	out := map[string]int{}
	for u := range plan.Items("units") {
		for f := range plan.Items("units", u, "floors") {
			for h := range plan.Items("units", u, "floors", f, "homes") {
				out[plan.Text("units", u, "floors", f, "homes", h, "state")]++
			}
		}
	}
	return out
}

// saysWhoMadeIt holds that a workbook's properties and each of its printed
// pages name who made it, a member of the street's staff, and when: at, or up
// to a minute before.
func saysWhoMadeIt(t *testing.T, name string, content []byte, at time.Time) {
	t.Helper()
	f, err := excelize.OpenReader(bytes.NewReader(content))
	apitest.Check(t, err)
	props, err := f.GetDocProps()
	apitest.Check(t, err)
	created, err := time.Parse(time.RFC3339, props.Created)
	apitest.Check(t, err)
	if !strings.HasPrefix(props.Creator, "鼓场街道　") || created.After(at) || created.Before(at.Add(-time.Minute)) ||
		props.Modified != props.Created || props.LastModifiedBy != props.Creator {
		t.Errorf("%s is by %q of %s, at %s: %+v", name, props.Creator, props.Created, at, props)
	}
	words := "&R数据截至" + created.In(time.FixedZone("", 8*3600)).Format("2006年1月2日 15:04") + "；制表：" + props.Creator + "。"
	for _, sheet := range f.GetSheetList() {
		footer, err := f.GetHeaderFooter(sheet)
		apitest.Check(t, err)
		if footer == nil || !strings.HasSuffix(footer.OddFooter, words) {
			t.Errorf("%s, %s: the footer is %+v, without %q", name, sheet, footer, words)
		}
	}
}
