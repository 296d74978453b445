package simulation

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"image/png"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/test/takings"
)

// mostRounds bounds the work on open matters. If more is needed, something comes back however often it is finished.
const mostRounds = 10

// replay is one server, on which a month is entered in one order.
type replay struct {
	t     *testing.T
	month *month
	app   *apitest.App
	now   time.Duration

	clerk            string // enters the facts
	second, decider  string // of the street; they confirm and decide, and enter nothing
	estateID, policy string

	ids     map[any]string // the server's ids of the month's homes, subjects, phones and batches, and a sheet's voter
	tokens  map[*phone]string
	numbers map[*sheet]int
	entered map[*fact]bool
	aside   []*fact
	history []slot // with what was done about open matters
	met     map[string]int
	figures map[figureKey]string
	takings takings.Sums // of the accounts that are finished
}

func newReplay(t *testing.T, m *month, db *store.DB, met map[string]int) *replay {
	app := apitest.Open(t, db, nil)
	app.Identity.StaffSession = twoYears
	app.Identity.StaffIdle = twoYears
	app.Identity.ResidentSession = twoYears
	r := &replay{t: t, month: m, app: app, met: met, ids: map[any]string{}, tokens: map[*phone]string{},
		numbers: map[*sheet]int{}, entered: map[*fact]bool{}, figures: map[figureKey]string{},
		takings: takings.Sums{}}
	r.clerk = app.Staff("street", apitest.Street)
	r.second = app.Staff("street", apitest.Street)
	r.decider = app.Staff("street", apitest.Street)
	r.policy = r.must("", "GET /public/privacy", nil).text("version")
	return r
}

// play enters the facts, finishes every open matter, and notes the figures.
func (r *replay) play(slots []slot) {
	for _, s := range slots {
		r.waitUntil(s.enteredAt)
		if s.isFixed {
			r.act(s.fact)
		} else if !r.enter(s.fact) {
			r.aside = append(r.aside, s.fact)
		}
	}
	r.waitUntil(lastEntry + time.Hour)
	r.work()
	for _, s := range r.month.subjects {
		s.finish(r)
	}
}

// waitUntil advances the clock, whose jobs run once a day.
func (r *replay) waitUntil(at time.Duration) {
	isNewDay := at/day > r.now/day
	r.now = at
	r.app.Wait(max(0, instantOf(at).Sub(r.app.Now())))
	if isNewDay {
		apitest.Check(r.t, r.app.Voting.SealDue(r.t.Context()))
		apitest.Check(r.t, r.app.Waiting.EndOverdue(r.t.Context()))
	}
}

// act plays a fixed fact. An entry that it needs has by then passed the colleague too.
func (r *replay) act(f *fact) {
	if slices.ContainsFunc(f.needs, func(needed *fact) bool { return !needed.isFixed }) {
		r.repeat(r.updateRolls, r.retryAside)
	}
	if !r.enter(f) {
		r.t.Fatalf("%+v cannot happen:%s", f, r.describeEntries(figureKey{subject: f.subject, home: f.home}))
	}
}

func (r *replay) enter(f *fact) bool {
	isTooEarly := slices.ContainsFunc(f.needs, func(needed *fact) bool { return !r.entered[needed] })
	if isTooEarly || !f.enter(r) {
		return false
	}
	r.entered[f] = true
	r.note(f)
	return true
}

// note records that the server took a fact, or that an open matter was finished.
func (r *replay) note(f *fact) {
	r.history = append(r.history, slot{f, r.now})
	r.met[f.kind]++
	r.met[f.subject+": "+f.kind]++
}

func (r *replay) retryAside() bool {
	before := len(r.aside)
	r.aside = slices.DeleteFunc(r.aside, r.enter)
	return len(r.aside) < before
}

// work finishes the open matters, each in its one way, and tries again what was put aside.
func (r *replay) work() {
	steps := []func() bool{r.updateRolls, r.decideDoubts}
	for _, s := range r.month.subjects {
		steps = append(steps, func() bool { return s.work(r) })
	}
	r.repeat(append(steps, r.retryAside)...)
}

// repeat takes the steps in turn until none finds anything to do.
func (r *replay) repeat(steps ...func() bool) {
	for range mostRounds {
		hasWorked := false
		for _, step := range steps {
			hasWorked = step() || hasWorked
		}
		if !hasWorked {
			return
		}
	}
	r.t.Fatalf("the open matters do not end; the last was %+v", r.history[len(r.history)-1].fact)
}

// decideDoubts strikes every doubtful act but a true owner's paper, with a second person where one is asked for.
func (r *replay) decideDoubts() bool {
	for count := 0; ; count++ {
		open := r.list("/staff/doubts?status=open")
		if len(open) == 0 {
			return count > 0
		}
		d := open[0] // deciding one doubt may end others
		request := "POST /staff/doubts/" + d.text("id") + "/decide"
		body := object{"outcome": "struck", "reason": "比对了笔迹"}
		if r.isTrueOwnersPaper(d) {
			body["outcome"] = "stands"
			body["file_ids"] = r.uploadScan(r.decider)
		}
		decided := r.must(r.decider, request, body)
		if decided.text("status") == "open" {
			decided = r.must(r.second, request, body)
		}
		if decided.text("status") != body["outcome"] || count > len(r.month.facts) {
			r.t.Fatalf("the doubt %v does not end: %s", d, decided)
		}
		r.note(&fact{kind: "a doubt is decided: " + decided.text("status"), home: d.text("label"),
			detail: d.text("title") + " " + d.text("cause")})
	}
}

// try sends "METHOD /path" below /api/v1. It must succeed, or be refused with one of the given codes.
func (r *replay) try(token, request string, body object, refusals ...string) answer {
	r.t.Helper()
	method, path, _ := strings.Cut(request, " ")
	var content any
	if body != nil {
		content = body
	}
	return r.accept(request, body, r.app.Do(method, token, "/api/v1"+path, content), refusals)
}

func (r *replay) must(token, request string, body object) answer {
	r.t.Helper()
	return r.try(token, request, body)
}

func (r *replay) accept(request string, body object, got apitest.Answer, refusals []string) answer {
	r.t.Helper()
	a := answer{object: got.Body, request: request, status: got.Status, raw: got.Raw}
	if testing.Verbose() && *firstMonth != 0 && !strings.HasPrefix(request, http.MethodGet) {
		r.t.Logf("%s %s %v: %d %s", dateOf(r.now), request, body, a.status, a.text("code")+a.text("standing"))
	}
	if !a.isOK() && !slices.Contains(refusals, a.text("code")) {
		r.t.Fatalf("on %s, with %v: %s", dateOf(r.now), body, a)
	}
	return a
}

func (r *replay) upload(token, path, name string, content []byte) answer {
	r.t.Helper()
	return r.accept("POST "+path, nil, r.app.Upload(token, "/api/v1"+path, name, content), nil)
}

func (r *replay) uploadScan(token string) (fileIDs []string) {
	var scan bytes.Buffer
	apitest.Check(r.t, png.Encode(&scan, image.NewGray(image.Rect(0, 0, 8, 8))))
	return []string{r.upload(token, "/staff/files", "paper.png", scan.Bytes()).text("id")}
}

// list returns the items of a list, as the colleague sees them. A month's lists fit on one page.
func (r *replay) list(path string) []object {
	r.t.Helper()
	return r.must(r.second, "GET "+path, nil).list("items")
}

var idMember = regexp.MustCompile(`"\w*_id":"\w*"`)

// noteFigures notes members of an answer for the comparison, without the ids in them.
func (r *replay) noteFigures(subject string, from object, names ...string) {
	for _, name := range names {
		text, err := json.Marshal(from[name])
		apitest.Check(r.t, err)
		r.figures[figureKey{subject: subject, name: name}] = idMember.ReplaceAllString(string(text), "id")
	}
}

// noteHomes notes what counts for each home, so that a failure names the home and two faults cannot cancel out. The
// query reads the tables, because the API tells nobody that.
func (r *replay) noteHomes(subject, query, id string) {
	var rows []struct{ PropertyID, Answer, Channel string }
	apitest.Check(r.t, r.app.DB.Read(r.t.Context()).Raw(query, id).Scan(&rows).Error)
	for _, row := range rows {
		key := figureKey{subject: subject, home: r.findFlat(row.PropertyID).label(), name: "answer"}
		r.figures[key] = fmt.Sprintf("%q by %q", row.Answer, row.Channel)
	}
}

// describeEntries lists what was entered about a figure's home, in the order of entry.
func (r *replay) describeEntries(key figureKey) (lines string) {
	for _, s := range r.history {
		isOfSubject := s.subject == "" || s.subject == key.subject
		if key.home != "" && s.home == key.home && isOfSubject {
			lines += fmt.Sprintf("\n\t%s %s %s", instantOf(s.enteredAt).Format("01-02 15:04"), s.kind, s.detail)
		}
	}
	return lines
}
