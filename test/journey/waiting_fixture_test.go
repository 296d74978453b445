package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
)

const waitingAnswers = staffAPI + "waiting-answers"

// namesOnly is an estate with an open poll. Its list has a name for each of the first six homes, a document too for the
// sixth, and nothing for the seventh.
type namesOnly struct {
	*households
	t        *testing.T
	poll     string
	accounts int
}

func listedAt(home int) inventedPerson { return inventedPerson([]rune(inventedPeople)[home%6]) }

func eachNamesOnly(t *testing.T, test func(t *testing.T, w *namesOnly)) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		list := "小区名称,楼栋,单元,房号,楼层,专有部分面积,产权人,身份证号\n"
		for i, owner := range []string{"测试甲,", "测试乙,", "测试丙,", "测试丁,", "测试戊,", "测试己," + listedAt(5).document(), ","} {
			list += fmt.Sprintf("变迁里,1栋,1单元,%d01,%[1]d,80,%s\n", i+2, owner)
		}
		s := &street{App: h, clerk: h.Staff(model.RoleStreet, apitest.Street)}
		done := s.Upload(s.clerk, importsPath+"?accept_valid=true", "list.csv", []byte(list)).Want(201)
		s.estates = map[string]string{"变迁里": done.Text("estates", 0, "id")}
		w := &namesOnly{t: t, households: &households{stairwell: s.stairwell("变迁里")}}
		w.logStaffIn()
		w.poll = w.put("变迁里", nil)
		test(t, w)
	})
}

func (w *namesOnly) logStaffIn() {
	w.clerk = w.Staff(model.RoleStreet, apitest.Street)
	w.second = w.Staff(model.RoleStreet, apitest.Street)
}

// answerer is an account with its latest request.
type answerer struct {
	w                      *namesOnly
	openID, token, request string
}

// arrive has a new account ask for a home, by default as its listed owner and with a number that the list lacks.
func (w *namesOnly) arrive(home int, more object) *answerer {
	w.accounts++
	a := &answerer{w: w, openID: fmt.Sprint("answerer-", w.accounts)}
	a.token = w.Resident(a.openID)
	code := w.Wechat.PhoneCode(a.openID, fmt.Sprintf("199000008%02d", w.accounts))
	return a.ask(home, withFields(object{"phone_code": code}, more))
}

func (a *answerer) ask(home int, more object) *answerer {
	body := object{"property_id": a.w.home(home), "name": listedAt(home).name(), "to_answer": true}
	a.request = a.w.applyFor(a.token, withFields(body, more)).Want(201).Text("id")
	return a
}

func (a *answerer) send(body object) apitest.Answer {
	return a.w.Put(a.token, ownBindings+"/"+a.request+"/answer", body)
}

func (a *answerer) try(choice string) apitest.Answer {
	return a.send(object{"motion_id": a.w.poll, "choice": choice})
}

func (a *answerer) choose(choice string) *answerer {
	a.w.t.Helper()
	a.try(choice).Want(200).Has(`"state":"waiting"`)
	return a
}

func (a *answerer) fill(survey string, answers object) *answerer {
	a.w.t.Helper()
	a.send(object{"survey_id": survey, "answers": answers}).Want(200)
	return a
}

func (a *answerer) read(path string) apitest.Answer { return a.w.Get(a.token, "/api/v1"+path) }

func (a *answerer) wantState(state string) {
	a.w.t.Helper()
	a.read("/me/bindings").Has(`"state":"` + state + `"`)
}

// id is that of her latest answer.
func (a *answerer) id() string {
	return a.w.column("SELECT id FROM waiting_answers WHERE binding_id = ? ORDER BY id DESC", a.request)[0]
}

func (a *answerer) beDecided(verb string, body any) {
	a.w.t.Helper()
	a.w.Post(a.w.clerk, staffAPI+"bindings/"+a.request+"/"+verb, body).Want(200)
}

// decide accepts or refuses, and wants the outcomes, which spaces separate.
func (w *namesOnly) decide(verb, want string, of ...*answerer) {
	w.t.Helper()
	var ids []string
	for _, a := range of {
		ids = append(ids, a.id())
	}
	got := w.Post(w.clerk, waitingAnswers+"/decide", object{verb: ids}).Want(200)
	wantText(w.t, "outcomes", columnOfItems(got, "outcome"), "["+want+"]")
}

// wantList compares the clerk's list, each row as its room, group and reasons.
func (w *namesOnly) wantList(want ...string) {
	w.t.Helper()
	list := w.Get(w.clerk, waitingAnswers).Want(200)
	var rows []string
	for i := range list.Items("items") {
		group := list.Text("items", i, "group")
		row := []string{strings.TrimPrefix(list.Text("items", i, "label"), "1栋1单元"), group}
		rows = append(rows, strings.Join(append(row, warningCodes(list.At("items", i, "reasons"))...), " "))
		if list.At("items", i, "proposed") != (group == "ticked") {
			w.t.Errorf("the tick of row %d differs from its group", i)
		}
	}
	wantText(w.t, "the list", strings.Join(rows, "; "), strings.Join(want, "; "))
}

func (w *namesOnly) typePaper(home int, choice string, more object) apitest.Answer {
	paper := object{"channel": "paper", "choice": choice, "signed_on": w.day(0)}
	return w.Put(w.clerk, staffAPI+w.ballotOf(w.poll, home), withFields(paper, more))
}

func (w *namesOnly) retract(token string, home int) apitest.Answer {
	return w.Post(token, staffAPI+w.ballotOf(w.poll, home)+"/retraction", object{"reason": "不是这户答的"})
}

func (w *namesOnly) tally() apitest.Answer {
	return w.Get(w.clerk, staffMotion(w.poll)+"/tally").Want(200)
}

// wantResult seals the poll, verifies its bundle, and compares its yeses and noes.
func (w *namesOnly) wantResult(agree, oppose int, printed ...string) {
	w.t.Helper()
	w.Post(w.clerk, staffMotion(w.poll)+"/close", object{"reason": "都答了"}).Want(200)
	w.verifyResult(w.poll, printed...)
	got := w.tally()
	wantText(w.t, "yeses and noes", fmt.Sprint(got.At("agree", "heads"), got.At("oppose", "heads")), fmt.Sprint(agree, oppose))
}

func (w *namesOnly) wantTasks(want string) {
	w.t.Helper()
	jobs := counted(w.Get(w.clerk, staffAPI+"todo").Want(200))
	wantText(w.t, "tasks", fmt.Sprintf("answers %v, requests %v, estates %v",
		jobs["waiting_answers"], jobs["bindings"], jobs["bindings_needed"]), want)
}

func (w *namesOnly) runJobs() {
	apitest.Check(w.t, w.Waiting.EndOverdue(w.t.Context()))
	apitest.Check(w.t, w.Privacy.Erase(w.t.Context()))
}

func (w *namesOnly) passClose() {
	w.Wait(time.Hour)
	w.logStaffIn()
}
