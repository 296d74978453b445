package simulation

import (
	"flag"
	"maps"
	"os"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

const (
	day      = 24 * time.Hour
	week     = 7 * day
	twoYears = 731 * day
)

// action reports whether its event happened.
type action struct {
	weight int
	run    func(*world) bool
}

// deck deals actions, which gives each its turn even in a single run.
type deck struct {
	actions map[string]action
	left    []string
}

func (d *deck) deal(w *world) string {
	if len(d.left) == 0 {
		for _, name := range slices.Sorted(maps.Keys(d.actions)) {
			d.left = append(d.left, slices.Repeat([]string{name}, d.actions[name].weight)...)
		}
	}
	i := w.draw(len(d.left))
	name := d.left[i]
	d.left = slices.Delete(d.left, i, i+1)
	return name
}

// listUnseen returns the actions that have not succeeded yet. From the second year they get a turn in every step, so
// that a rare one does not prolong the run.
func (d *deck) listUnseen(seen map[string]bool) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(d.actions)), func(name string) bool { return seen[name] })
}

// Ordinary work has more weight, so that events find work under way.
var actions = map[string]action{
	"bind":               {3, (*world).bind},
	"grant":              {2, (*world).grant},
	"sign":               {1, (*world).sign},
	"end a binding":      {1, (*world).endBinding},
	"strike":             {1, (*world).strike},
	"death":              {1, (*world).recordDeath},
	"heir":               {1, (*world).approveHeir},
	"sale by form":       {1, (*world).sellByForm},
	"sale by PATCH":      {1, (*world).sellByPatch},
	"sale by import":     {1, (*world).sellByImport},
	"correct a home":     {1, (*world).correctHome},
	"change an account":  {1, (*world).changeStaff},
	"add a home":         {1, (*world).addHome},
	"retire a home":      {1, (*world).retireHome},
	"renumber a home":    {1, (*world).renumberHome},
	"renumber building":  {1, (*world).renumberBuilding},
	"renumber stairwell": {1, (*world).renumberStairwell},
	"rename an estate":   {1, (*world).renameEstate},
	"move an estate":     {1, (*world).moveEstate},
	"retire an estate":   {1, (*world).retireEstate},
	"import an old list": {2, (*world).importOldList},
	"publish a vote":     {3, (*world).publishVote},
	"play a poll":        {2, (*world).playPoll},
	"replace":            {1, (*world).replaceDecision},
	"cast":               {3, (*world).cast},
	"seal":               {2, (*world).sealEarly},
	"annul":              {1, (*world).annul},
	"object":             {1, (*world).object},
	"withdraw a notice":  {1, (*world).withdrawNotice},
	"answer":             {1, (*world).answerObjection},
	"other work":         {1, (*world).startWork},
	"stop a project":     {1, (*world).stopProject},
	"take back":          {3, (*world).takeBack},
	"learn of it late":   {1, (*world).learnLate},
	"enter a late paper": {1, (*world).enterLatePaper},
	"sign on paper":      {1, (*world).signOnPaper},
	"hold an election":   {1, (*world).publishElection},
	"deny before seal":   {2, (*world).denyBeforeSeal},
	"deny after seal":    {1, (*world).denyAfterSeal},
	"deny a signature":   {1, (*world).denySignature},
	"decide a doubt":     {3, (*world).decideSomeDoubt},
	"handle papers":      {2, (*world).handlePapers},
	"correct a roll":     {1, (*world).correctRoll},
}

// longPause is the longest time between two steps. The short run has fewer steps in its two years.
var longPause = 25 * day

var stride = flag.Int("stride", 1, "check the invariants other than those of money after every so many steps")

func TestMain(m *testing.M) {
	if os.Getenv("GONGDI_TEST_LONG") != "" {
		longPause = 11 * day
	}
	// Defaults that the command line overrides.
	for name, value := range map[string]string{"rapid.checks": "1", "rapid.steps": "3", "rapid.nofailfile": "true"} {
		if err := flag.Set(name, value); err != nil {
			panic(err)
		}
	}
	m.Run()
}

// fixedSeeds are known to meet every action and case. Another seed need only hold the invariants.
var fixedSeeds = []string{"90215", "1"}

func TestTwoYears(t *testing.T) { playSeeds(t, fixedSeeds, simulate) }

// playSeeds plays fixed seeds, or the one that -rapid.seed names. MySQL takes only the first.
func playSeeds(t *testing.T, seeds []string, play func(*testing.T, string, func(testing.TB) string)) {
	named := flag.Lookup("rapid.seed").Value.String()
	defer setSeed(t, named)
	if named != "0" {
		seeds = []string{named}
	}
	for _, seed := range seeds {
		setSeed(t, seed)
		t.Run("sqlite/"+seed, func(t *testing.T) { play(t, seed, dbtest.SQLiteAddress) })
	}
	if os.Getenv("GONGDI_TEST_MYSQL") != "" {
		setSeed(t, seeds[0])
		t.Run("mysql/"+seeds[0], func(t *testing.T) { play(t, seeds[0], dbtest.ServerAddress) })
	}
}

// reportGap fails the run of a fixed seed that has missed something. For another seed it only logs that.
func reportGap(t *testing.T, fixed []string, seed, format, name string) {
	if slices.Contains(fixed, seed) {
		t.Errorf(format, name)
	} else {
		t.Logf(format, name)
	}
}

func setSeed(t *testing.T, seed string) {
	if err := flag.Set("rapid.seed", seed); err != nil {
		t.Fatal(err)
	}
}

// runScoped releases a server and its database after each run rather than after the test.
type runScoped struct {
	testing.TB
	run *rapid.T
}

func (r runScoped) Cleanup(f func()) { r.run.Cleanup(f) }

func openWorld(run *rapid.T, t *testing.T, newDatabase func(testing.TB) string, met *coverage) *world {
	db, err := store.Open(t.Context(), newDatabase(runScoped{t, run}))
	if err != nil {
		run.Fatal(err)
	}
	if err := db.DisableSync(t.Context()); err != nil {
		run.Fatal(err)
	}
	w := newWorld(run, t, db, met)
	run.Cleanup(func() { w.check(db.Close()) })
	return w
}

func simulate(t *testing.T, seed string, newDatabase func(testing.TB) string) {
	steps := 0
	var met *coverage
	names := slices.AppendSeq(slices.Collect(maps.Keys(actions)), maps.Keys(moneyActions))
	names = slices.AppendSeq(names, maps.Keys(liftActions))
	rapid.Check(t, func(run *rapid.T) {
		// A history depends on what it has met, so the replay of a failure must begin with nothing.
		met = newCoverage()
		steps = 0
		w := openWorld(run, t, newDatabase, met)
		decks, seen := []*deck{{actions: actions}, {actions: liftActions}, {actions: moneyActions}}, map[string]bool{}
		step := func(*rapid.T) {
			steps++
			w.advanceClock()
			w.followCaveats()
			w.followWords()
			for _, d := range decks {
				turns := []string{d.deal(w)}
				if w.elapsed > twoYears/2 {
					turns = append(turns, d.listUnseen(seen)...)
				}
				for _, name := range turns {
					run.Logf("== %s", name)
					w.app.Wait(time.Second)
					hasHappened := d.actions[name].run(w)
					w.followCaveats()
					w.followWords()
					if hasHappened {
						met.happened[name]++
						seen[name] = true
						w.checkMoneyMoved()
					}
				}
			}
			w.checkAfterStep()
		}
		// A run goes on for a while if an event has not had its chance.
		for w.elapsed < twoYears || len(seen) < len(names) && w.elapsed < 2*twoYears {
			run.Repeat(map[string]func(*rapid.T){"step": step})
		}
		w.postponePoll()
		w.postponePoll() // the clock's jobs run in the other order
		for i := 0; i < 20 && len(met.listUnmetCases()) > 0; i++ {
			w.addHome() // one without a bound owner
			w.playPoll()
		}
		w.checkEverything()
	})
	t.Logf("%d steps: %v", steps, met.happened)
	t.Logf("doubts: %v", met.doubted)
	t.Logf("waiting answers: %v", met.answered)
	t.Logf("predicted refusals: %v", met.refused)
	t.Logf("%d of %d writing operations succeeded", met.countCalled(), len(met.operations))
	for _, name := range met.listUnmetCases() {
		reportGap(t, fixedSeeds, seed, "no waiting answer met the case %q", name)
	}
	for _, name := range names {
		if met.happened[name] == 0 {
			reportGap(t, fixedSeeds, seed, "%q never succeeded", name)
		}
	}
}
