package journey

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const renewedEstate = "甲"

// renewing is a street with one estate, which its community leads through the renewal.
type renewing struct {
	*street
	community string
}

func eachRenewing(t *testing.T, test func(t *testing.T, r *renewing)) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		test(t, &renewing{openBoard(h, renewedEstate), h.Staff(model.RoleCommunity, apitest.Street)})
	})
}

func (r *renewing) writeScheme() string {
	funds := []fields{{"source": "fiscal", "ground": "public_infrastructure", "amount_fen": 170_000_00}}
	body := r.schemeFor(renewedEstate, fields{"funds": funds})
	return schemeOffice + "/" + r.Post(r.community, schemeOffice, body).Want(201).Text("id")
}

// voteOn publishes a scheme, waits for the end of its publicity, and enters a yes for every home.
func (r *renewing) voteOn(scheme string) (motion string) {
	r.Post(r.community, scheme+"/publish", nil).Want(200)
	r.passBoardDays(20)
	r.community = r.Staff(model.RoleCommunity, apitest.Street)
	motion = r.put(renewedEstate, fields{"kind": "ordinary", "subject": "scheme", "paper_check": "single",
		"opens_at": r.Now().Add(time.Minute)})
	r.Put(r.clerk, scheme+"/motion", fields{"motion_id": motion}).Want(204)
	r.Wait(2 * time.Minute)
	r.enterChoices(motion, "agree", "agree", "agree", "agree", "agree", "agree")
	return motion
}

func (r *renewing) pass(scheme string) {
	motion := r.voteOn(scheme)
	r.sealWith(motion)
	r.publicity(renewedEstate, fields{"subject": "result", "about": fields{"type": "motion", "id": motion}})
}

// reachWorks returns the paths of the scheme and of a project that lacks only its start.
func (r *renewing) reachWorks() (scheme, project string) {
	r.qualify(renewedEstate)
	r.carry(renewedEstate, nil)
	scheme = r.writeScheme()
	r.pass(scheme)
	project = r.findProject()
	r.wantWay(renewedEstate, "vote responsible")
	r.edit(project, fields{"responsible_unit": "住建局", "responsible_person": "责任某", "party": "construction_group"})
	r.wantWay(renewedEstate, "vote contractor")
	r.edit(project, fields{"contractor": "某建筑公司"})
	r.wantWay(renewedEstate, "vote started")
	return scheme, project
}

func (r *renewing) findProject() string {
	r.T.Helper()
	list := r.Get(r.clerk, projects).Want(200)
	if len(list.Items("items")) != 1 {
		r.T.Fatalf("want one project: %s", list.Raw)
	}
	return projects + "/" + list.Text("items", 0, "id")
}

// edit saves the project's terms with some changes, as the community.
func (r *renewing) edit(project string, changes fields) apitest.Answer {
	r.T.Helper()
	stored := r.Get(r.community, project).Want(200)
	terms := fields{}
	for name := range strings.FieldsSeq(`batch_year works total_fen money_fen dates responsible_unit responsible_person
		party contractor`) {
		if value := stored.At(name); value != nil {
			terms[name] = value
		}
	}
	return r.Put(r.community, project, withFields(terms, changes)).Want(200)
}

func (r *renewing) setDay(token, project, milestone string) {
	r.Put(token, project+"/dates", fields{"dates": fields{milestone: fields{"actual": r.day(0)}}}).Want(200)
}

func (r *renewing) completeQuantities(project string) {
	works := r.Get(r.community, project).Want(200).Items("works")
	for _, w := range works {
		w.(map[string]any)["done_hundredths"] = w.(map[string]any)["quantity_hundredths"]
	}
	r.edit(project, fields{"works": works})
}

// wantDone compares the completed steps. A star marks an automatic one.
func (r *renewing) wantDone(project, want string) {
	r.T.Helper()
	var done []string
	p := r.Get(r.clerk, project).Want(200)
	for i := range p.Items("steps") {
		if p.At("steps", i, "automatic") == true {
			done = append(done, p.Text("steps", i, "step")+"*")
		} else if p.Text("steps", i, "status") == "done" {
			done = append(done, p.Text("steps", i, "step"))
		}
	}
	if got := strings.Join(done, " "); got != want {
		r.T.Errorf("the completed steps are %q, want %q", got, want)
	}
}

func (r *renewing) recordHandover(token, project string) {
	r.Put(token, project+"/acceptance", fields{"on": r.day(0), "result": "qualified", "reported_on": r.day(0),
		"handed_over_on": r.day(0)}).Want(200)
	r.filePaperAs(token, project, fields{"kind": "acceptance_report"}).Want(201)
	r.filePaperAs(token, project, fields{"kind": "handover_record"}).Want(201)
}

func TestACommunityWaitsForTheStreetOnlyAtTheHandover(t *testing.T) {
	eachRenewing(t, func(t *testing.T, r *renewing) {
		_, project := r.reachWorks()
		r.wantDone(project, "survey*")
		r.setDay(r.community, project, "started")
		r.wantDone(project, "survey* design*")
		r.setDay(r.community, project, "finished")
		r.wantWay(renewedEstate, "acceptance works_done")
		r.Post(r.community, project+"/reports", fields{"on": r.day(0), "works_done_bp": 10000}).Want(201)
		r.completeQuantities(project)
		r.wantDone(project, "survey* design* construction*")
		r.recordHandover(r.community, project)
		r.wantWay(renewedEstate, "evaluation complete_step")
		for _, step := range []string{"survey", "design", "construction", "acceptance"} {
			r.Post(r.clerk, project+"/steps/"+step+"/complete", fields{}).Want(200)
		}
		r.Put(r.community, staffAPI+"estates/"+r.estates[renewedEstate]+"/management",
			fields{"mode": "community", "begins_on": r.day(0)}).Want(200)
		r.fillSurvey(r.survey(renewedEstate, nil), renewedEstate, 1, fields{"s": "satisfied"})
		r.wantDone(project, "survey* design* construction* acceptance evaluation*")

		const messages = `SELECT COUNT(*) FROM resident_tidings WHERE kind = 'office_project_advanced'
GROUP BY staff_id ORDER BY 1 DESC LIMIT 1`
		if told := r.column(messages); fmt.Sprint(told) != "[4]" {
			t.Errorf("the street got %v messages about four automatic steps", told)
		}
		const actor = `SELECT a.role FROM audit_log l JOIN staff a ON a.id = l.actor_id WHERE l.action LIKE '%advance_design'`
		if roles := r.column(actor); fmt.Sprint(roles) != "[community]" {
			t.Errorf("the design was completed by %v", roles)
		}
	})
}

func TestTheOrderOfFindingsPollAndSchemeDoesNotMatter(t *testing.T) {
	t.Parallel()
	acts := map[rune]func(*renewing){
		'f': func(r *renewing) { r.qualify(renewedEstate) },
		'p': func(r *renewing) { r.carry(renewedEstate, nil) },
		's': func(r *renewing) { r.writeScheme() },
	}
	for _, order := range []string{"fsp", "psf", "spf"} {
		t.Run(order, func(t *testing.T) {
			eachRenewing(t, func(_ *testing.T, r *renewing) {
				for _, act := range order {
					acts[act](r)
				}
				r.wantDone(r.findProject(), "survey*")
			})
		})
	}
}

func TestADepartmentCompletesNoStepAndTheHandoverCatchesUp(t *testing.T) {
	eachRenewing(t, func(t *testing.T, r *renewing) {
		_, project := r.reachWorks()
		r.completeQuantities(project)
		r.nameDepartments(project, "housing").Want(200)
		department := r.Department("housing", apitest.Street)
		r.setDay(department, project, "started")
		r.setDay(department, project, "finished")
		r.Post(department, project+"/reports", fields{"on": r.day(0), "works_done_bp": 10000}).Want(201)
		r.wantWay(renewedEstate, "acceptance accepted")
		r.recordHandover(department, project)
		r.wantDone(project, "survey*")
		wantAt(t, r.Get(r.clerk, project), "acceptance", "completion", "step")
		r.Post(r.clerk, project+"/steps/acceptance/complete", fields{}).Want(200)
		r.wantDone(project, "survey* design* construction* acceptance")
	})
}

func TestAStepThatWasSentBackNeedsTheStreet(t *testing.T) {
	eachRenewing(t, func(t *testing.T, r *renewing) {
		_, project := r.reachWorks()
		r.community = r.Staff(model.RoleCommunity, r.column("SELECT area_code FROM projects")[0])
		r.setDay(r.community, project, "started")
		r.Get(r.clerk, staffAPI+"inbox").Has("甲：“方案和表决”的条件齐备，已自动完成")
		back := fields{"values": fields{"design": "open"}, "reason": "责任单位写错了"}
		r.Post(r.community, project+"/corrections", back).Code(409, "record_final")
		r.Get(r.clerk, project).Has(`"send_back"`)
		r.Post(r.clerk, project+"/corrections", back).Want(204)
		r.Get(r.community, staffAPI+"inbox").Has("已退回")
		wantAt(t, r.edit(project, fields{"responsible_unit": "街道办"}), "责任单位写错了", "steps", 1, "sent_back", "reason")
		r.wantDone(project, "survey*")
		r.wantWay(renewedEstate, "works complete_step").Has("责任单位写错了")
		r.wantNextSteps(r.community)
		r.Post(r.clerk, project+"/steps/design/complete", fields{}).Want(200).Lacks("sent_back")
		r.wantDone(project, "survey* design")
		r.wantWay(renewedEstate, "works finished")
	})
}

func TestOpeningAnAutomaticProjectFillsItIn(t *testing.T) {
	eachRenewing(t, func(t *testing.T, r *renewing) {
		r.qualify(renewedEstate)
		r.carry(renewedEstate, nil)
		r.writeScheme()
		r.Post(r.community, r.findProject()+"/withdraw", fields{"reason": "误建"}).Want(204)
		wantAt(t, r.Get(r.clerk, projects), 0, "total")

		var both sync.WaitGroup
		terms := fields{"estate_id": r.estates[renewedEstate], "batch_year": 2028, "contractor": "某建筑公司"}
		both.Go(func() { r.qualify(renewedEstate) })
		both.Go(func() { r.qualify(renewedEstate) })
		both.Wait()
		project := r.findProject()
		opened := r.Post(r.clerk, projects, terms).Want(201)
		opened.Has(`"number":"2028-0001"`, "甲2028年", "某建筑公司")
		if got := r.findProject(); got != project {
			t.Errorf("the project is %s, and was %s", got, project)
		}
		r.Post(r.clerk, projects, terms).Code(409, "project_exists")
	})
}

func TestAPassedSchemeReachesTheLedgerWithoutOverwriting(t *testing.T) {
	eachRenewing(t, func(t *testing.T, r *renewing) {
		r.qualify(renewedEstate)
		r.carry(renewedEstate, nil)
		scheme := r.writeScheme()
		project := r.findProject()
		r.edit(project, fields{"dates": fields{"finished": fields{"planned": "2027-09-30"}}})
		r.voteOn(scheme)
		r.Wait(3 * time.Hour)
		apitest.Check(t, r.Voting.SealDue(t.Context()))
		r.clerk = r.Staff(model.RoleStreet, apitest.Street)
		r.community = r.Staff(model.RoleCommunity, apitest.Street)
		filled := r.Get(r.clerk, project).Want(200)
		wantAt(t, filled, float64(170_000_00), "total_fen")
		wantAt(t, filled, "2026-12-01", "dates", "started", "planned")
		wantAt(t, filled, "2027-09-30", "dates", "finished", "planned")

		r.edit(project, fields{"total_fen": 180_000_00})
		revised := r.schemeFor(renewedEstate, fields{"reason": "只改排水", "funds": []fields{},
			"contents": []any{planned("drainage", 60000, 9000000)}})
		delete(revised, "scope")
		r.Put(r.clerk, scheme, revised).Want(200)
		r.pass(scheme)
		if p := r.Get(r.clerk, project).Want(200); len(p.Items("works")) != 1 || p.Number("total_fen") != 180_000_00 {
			t.Errorf("want the new works and the typed total: %s", p.Raw)
		}
	})
}

func TestEveryPlaceReadsTheProjectsMoney(t *testing.T) {
	eachRenewing(t, func(t *testing.T, r *renewing) {
		scheme, project := r.reachWorks()
		id := r.estates[renewedEstate]
		owner := r.bind("owner", r.column("SELECT id FROM properties WHERE estate_id = ?", id)[0], "owner")
		page := func() apitest.Answer { return r.Get(r.clerk, staffAPI+"estates/"+id+"/page").Want(200) }
		funds := func() apitest.Answer { return r.Get(owner, "/api/v1/estates/"+id+"/funds").Want(200) }
		works := func() apitest.Answer { return r.Get(owner, "/api/v1/estates/"+id+"/works").Want(200) }
		sheet := func() string {
			return fmt.Sprint(table(t, r.Get(r.clerk, staffAPI+"board.xlsx").Want(200).Raw, "进展表"))
		}
		onPhone := strings.Replace(scheme, "/staff", "", 1)
		r.edit(project, fields{"money_fen": fields{"central": 100_000_00, "county": 70_000_00}})
		r.Get(r.clerk, scheme).Want(200).Lacks("project_difference")

		r.edit(project, fields{"total_fen": 1_880_000_00, "money_fen": fields{"central": 1_700_000_00, "unit": 150_000_00}})
		const total = float64(1_880_000_00)
		wantAt(t, page(), total, "planned_money", "total_fen")
		wantAt(t, page(), float64(1_700_000_00), "planned_money", "sources", 0, "amount_fen")
		wantAt(t, funds(), total, "planned_total_fen")
		wantAt(t, funds(), float64(150_000_00), "planned", 1, "amount_fen")
		wantAt(t, works(), total, "project", "total_fen")
		if got := sheet(); !strings.Contains(got, " 188") || !strings.Contains(got, " 170") {
			t.Errorf("the board's sheet is %s", got)
		}
		for _, voted := range []apitest.Answer{r.Get(r.clerk, scheme), r.Get(owner, onPhone)} {
			wantAt(t, voted.Want(200), float64(170_000_00), "estimate_fen")
			voted.Has("总投资表决时是170,000元，现在是1,880,000元")
		}

		r.edit(project, fields{"total_fen": 0})
		wantAt(t, page(), nil, "planned_money", "total_fen")
		wantAt(t, funds(), nil, "planned_total_fen")
		wantAt(t, works(), nil, "project", "total_fen")
		if got := sheet(); !strings.Contains(got, "未填") {
			t.Errorf("the board's sheet is %s", got)
		}
	})
}
