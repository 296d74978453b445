package simulation

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

var (
	firstMonth = flag.Uint64("shuffle.seed", 0, "TestShuffle draws its month from this seed, not from the fixed ones")
	monthCount = flag.Uint64("shuffle.count", 1, "TestShuffle plays so many seeds, from -shuffle.seed on")
)

// shuffleSeeds are known to produce every kind of fact between them.
var shuffleSeeds = []uint64{1, 2, 3}

// TestShuffle enters the facts of one month in several orders, and requires the same figures from each.
func TestShuffle(t *testing.T) {
	seeds := shuffleSeeds
	if *firstMonth != 0 {
		seeds = nil
		for i := range *monthCount {
			seeds = append(seeds, *firstMonth+i)
		}
	}
	met := map[string]int{}
	played := 0
	for _, seed := range seeds {
		t.Run(fmt.Sprint("sqlite/", seed), func(t *testing.T) {
			played++
			shuffleMonth(t, seed, dbtest.SQLiteAddress, met)
		})
	}
	if os.Getenv("GONGDI_TEST_MYSQL") != "" {
		t.Run(fmt.Sprint("mysql/", seeds[0]), func(t *testing.T) { shuffleMonth(t, seeds[0], dbtest.ServerAddress, met) })
	}
	t.Logf("entered: %v", met)
	if *firstMonth != 0 || played < len(seeds) || t.Failed() {
		return
	}
	for _, kind := range slices.Concat(registerKinds, voteKinds, surveyKinds, moneyKinds) {
		if met[kind] == 0 {
			t.Errorf("the fixed seeds never produced %q", kind)
		}
	}
}

// shuffleMonth compares each order with the first, and counts in met the kinds of fact that the server took.
func shuffleMonth(t *testing.T, seed uint64, newDatabase func(testing.TB) string, met map[string]int) {
	defer func() {
		if t.Failed() {
			t.Logf("replay: go test ./test/simulation -run TestShuffle -shuffle.seed=%d (-v logs every request)", seed)
		}
	}()
	m := drawMonth(seed)
	var first *replay
	for _, o := range orders {
		t.Run(o.name, func(t *testing.T) {
			r := openReplay(t, m, newDatabase(t), met)
			r.play(m.schedule(o))
			if first == nil {
				first = r
				return
			}
			compareReplays(t, first, r)
		})
	}
}

func openReplay(t *testing.T, m *month, address string, met map[string]int) *replay {
	db, err := store.Open(t.Context(), address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	if err := db.DisableSync(t.Context()); err != nil {
		t.Fatal(err)
	}
	return newReplay(t, m, db, met)
}

// figureKey names something that must be equal in every order. The home is empty for a total.
type figureKey struct{ subject, home, name string }

// compareReplays reports each figure that differs. For a home's it adds how that home's facts were entered.
func compareReplays(t *testing.T, a, b *replay) {
	keys := maps.Clone(a.figures)
	maps.Copy(keys, b.figures)
	hasDifferingHome := map[string]bool{} // such a subject's totals explain nothing more
	for key := range keys {
		if key.home != "" && a.figures[key] != b.figures[key] {
			hasDifferingHome[key.subject] = true
		}
	}
	byName := func(x, y figureKey) int { return strings.Compare(fmt.Sprint(x), fmt.Sprint(y)) }
	for _, key := range slices.SortedFunc(maps.Keys(keys), byName) {
		if a.figures[key] == b.figures[key] {
			continue
		}
		if key.home == "" && hasDifferingHome[key.subject] {
			t.Errorf("%v depends on the order", key)
			continue
		}
		report := fmt.Sprint(key, " depends on the order")
		for _, r := range []*replay{a, b} {
			report += fmt.Sprintf("\n%s: %.400s%s", r.t.Name(), r.figures[key], r.describeEntries(key))
		}
		t.Error(report)
	}
}
