package simulation

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"gongdi/api/apitest"
	"gongdi/internal/store"
)

var (
	communityNames = []string{"石岭社区", "河滨社区"}
	china          = time.FixedZone("", 8*3600)
)

// world is a running server beside the model of what it should hold.
type world struct {
	*coverage
	t       *rapid.T
	test    *testing.T
	app     *apitest.App
	handler http.Handler
	elapsed time.Duration
	serial  int // makes names and labels unique
	checks  int
	slips   int

	street, second, auditor, admin string // tokens
	impartial                      string // of the street; enters and checks nothing
	clerks, communities            [2]string

	estates    []*estate
	homes      []*home
	accounts   []*account
	votes      []*vote
	objections []*objection
	endings    []*ending // those that can be taken back
	focus      *home     // what the last step was about

	acts []*act

	pots   []*pot
	stakes []*stake
	pot    *pot // what the last action with money was about, until it is checked
}

// ending is a recorded event, with what taking it back does to the model.
type ending struct {
	id      string
	home    *home
	undo    func()
	refusal func() string // of taking it back now

	preview answer
}

func newWorld(t *rapid.T, test *testing.T, db *store.DB, c *coverage) *world {
	app := apitest.Open(runScoped{test, t}, db, nil)
	app.Identity.StaffSession, app.Identity.StaffIdle, app.Identity.ResidentSession = 9*twoYears, 9*twoYears, 9*twoYears
	app.Wait(22 * time.Hour) // 08:00 in China
	w := &world{coverage: c, t: t, test: test, app: app, handler: app.API.Handler(),
		street: app.Staff("street", apitest.Street), second: app.Staff("street", apitest.Street),
		auditor: app.Staff("auditor", apitest.Street), admin: app.Staff("admin", apitest.Street)}
	c.listOperations(app.API.Routes())
	w.impartial = app.Staff("street", apitest.Street)
	for community := range 2 {
		e := w.importEstate(community, 2)
		w.communities[community] = w.get(w.street, "/staff/estates?q="+e.name).list("items")[0].text("area")
		w.clerks[community] = app.Staff("community", w.communities[community])
		w.estates = append(w.estates, e)
		w.findEligible(e)
		w.startProject(e)
		w.planLift(e.stairs[0])
		w.newPot("estate", e.id, e)
		w.addHomeTo(e.stairs[1])
	}
	for range 2 {
		w.agreeOnLift()
	}
	for range 8 {
		w.bind()
	}
	return w
}

// draw returns a number below n. It spreads rapid's draws, which favour small numbers.
func (w *world) draw(n int) int {
	return rand.New(rand.NewPCG(rapid.Uint64().Draw(w.t, "choice"), uint64(w.elapsed))).IntN(n)
}

// pick draws one of the things that fit, or nil.
func pick[T any](w *world, things []*T, fits func(*T) bool) *T {
	if things = filter(things, fits); len(things) == 0 {
		return nil
	}
	return things[w.draw(len(things))]
}

// prefer draws one of the things, mostly one of the best. It returns nil if there are none.
func prefer[T any](w *world, things []*T, isBest func(*T) bool) *T {
	if best := pick(w, things, isBest); best != nil && w.draw(4) > 0 {
		return best
	}
	return pick(w, things, func(*T) bool { return true })
}

func filter[T any](things []*T, fits func(*T) bool) []*T {
	return slices.DeleteFunc(slices.Clone(things), func(thing *T) bool { return !fits(thing) })
}

// pickHome always finds one: every estate keeps some homes.
func (w *world) pickHome() *home {
	w.focus = pick(w, w.homes, (*home).isLiving)
	return w.focus
}

func (w *world) livingHomes(e *estate) []*home {
	return filter(w.homes, func(h *home) bool { return h.estate == e && h.isLiving() })
}

func (w *world) focusOn(e *estate)      { w.focus = w.livingHomes(e)[0] }
func (w *world) clerk(e *estate) string { return w.clerks[e.community] }
func (w *world) today() string          { return w.app.Now().In(china).Format(time.DateOnly) }
func (w *world) next() int              { w.serial++; return w.serial }

// drawPastDay returns today or a day up to half a year ago, but none before the earliest.
func (w *world) drawPastDay(earliest string) string {
	ago := []time.Duration{0, day, longPause, 180 * day}[w.draw(4)]
	return max(earliest, w.app.Now().Add(-ago).In(china).Format(time.DateOnly))
}

func (w *world) advanceClock() {
	w.wait([]time.Duration{0, day, longPause}[w.draw(3)] + time.Minute)
	w.followClock()
	for _, v := range filter(w.votes, isClosed) {
		w.seal(v)
	}
}

// newPerson invents somebody, with a valid document number.
func (w *world) newPerson() *person {
	n, letters := w.next(), []rune("安柏春德芳国华建康兰明宁平强荣顺涛文秀英")
	document, sum := fmt.Sprintf("52052319%02d0101%03d", 50+n/1000, n%1000), 0
	for _, digit := range document {
		sum = (sum + int(digit-'0')) * 2 % 11
	}
	return &person{name: string([]rune{[]rune("赵钱孙李周吴郑王冯陈蒋沈韩杨朱秦许何吕张孔曹严魏陶姜谢邹苏潘")[n/400], letters[n/20%20], letters[n%20]}),
		document: document + "10X98765432"[sum:sum+1], phone: fmt.Sprintf("1990%07d", n)}
}

// record submits an ending, after its preview, and has it confirmed if it asks for that.
func (w *world) record(token, request string, body object, undo func()) *ending {
	body["reason"] = "模拟"
	preview := w.must(token, request+"?dry_run=true", body)
	w.must(token, request, body)
	e := &ending{id: w.get(w.street, "/staff/endings?page_size=1").list("items")[0].text("id"), home: w.focus, undo: undo}
	e.preview = preview
	e.refusal = func() string { return "" }
	w.confirmIfAsked(token, e.id, preview)
	if undo != nil {
		w.endings = append(w.endings, e)
	}
	return e
}

func (w *world) confirmIfAsked(first, id string, a answer) {
	if a.object["needs_second"] == true {
		own := w.try(first, "POST /staff/endings/"+id+"/confirm", nil)
		w.require(own.status == http.StatusForbidden, "confirmed by the same person: %s", own)
		w.must(w.second, "POST /staff/endings/"+id+"/confirm", nil)
	}
}

// takeBack reverts one of the latest endings. Later work may forbid that, and then nothing changes.
func (w *world) takeBack() bool {
	if len(w.endings) == 0 {
		return false
	}
	i := len(w.endings) - 1 - w.draw(min(6, len(w.endings)))
	return w.revert(w.endings[i])
}

func (w *world) revert(e *ending) bool {
	w.endings = filter(w.endings, func(other *ending) bool { return other != e })
	w.focus = e.home
	request, body := "POST /staff/endings/"+e.id+"/revert", object{"reason": "登记有误"}
	if !w.expect(e.refusal(), w.try(w.street, request+"?dry_run=true", body)) {
		return false
	}
	w.confirmIfAsked(w.street, e.id, w.must(w.street, request, body))
	e.undo()
	w.followRegister(w.street, e.home.estate)
	return true
}

// change sets a value of the model and returns what sets it back.
func change[T any](field *T, value T) (undo func()) {
	was := *field
	*field = value
	return func() { *field = was }
}
