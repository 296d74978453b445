// Package county fills a database with a generated county for load tests and the demo: estates, homes, and a year of
// votes, cases, money, projects and satisfaction surveys. Its homes have no owners. It inserts rows in bulk and
// bypasses the services, so its vote results, although signed, count ballots that nobody cast.
package county

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/county"
	"gongdi/service/support/figurelog"
	"gongdi/service/voting/motion"
)

// Size specifies the county to generate: its code, its size, its end date and the random seed.
type Size struct {
	County     string // the county's six-digit division code
	First      int    // the number of the first street; the others are numbered from it
	Streets    int
	Estates    int
	Homes      int // homes per estate
	Until      time.Time
	Seed       uint64
	StreetName string // the name of a single street; if empty, the streets are named 街道1, 街道2 and so on
}

const communitiesOfStreet = 5

// Fill inserts a generated county of the given size into db, one estate per transaction. After each estate it calls
// made(n), where n is the number of estates so far. It stops early if ctx ends. The History that it returns yields the
// county's statistics for past days.
func Fill(ctx context.Context, db *store.DB, keys *motion.Base, size Size,
	made func(estates int)) (*History, error) {
	//nolint:gosec // rows for tests
	b := &builder{keys: keys, size: size, chance: rand.New(rand.NewPCG(size.Seed, 1)),
		history: &History{areas: map[string]bool{}}}
	if err := store.Tx(ctx, db, b.createAreas); err != nil {
		return nil, fmt.Errorf("make the division: %w", err)
	}
	for i := range size.Estates {
		if err := ctx.Err(); err != nil {
			return b.history, err
		}
		street := size.First + i%size.Streets
		area := fmt.Sprintf("%s%03d%03d", size.County, street, 1+i/size.Streets%communitiesOfStreet)
		// The transaction may be retried, so the rows are generated and added to the history before it.
		e := b.drawEstate(i, area)
		if err := store.Tx(ctx, db, e.insertRows); err != nil {
			return b.history, fmt.Errorf("make estate %d: %w", i, err)
		}
		made(i + 1)
	}
	return b.history, nil
}

type builder struct {
	keys    *motion.Base
	size    Size
	chance  *rand.Rand
	history *History
	cases   int
}

func (b *builder) createAreas(tx *gorm.DB) error {
	areas := []model.Area{}
	for s := range b.size.Streets {
		street := fmt.Sprintf("%s%03d", b.size.County, b.size.First+s)
		name := b.size.StreetName
		if name == "" {
			name = fmt.Sprintf("街道%d", b.size.First+s)
		}
		areas = append(areas, model.Area{Code: street, Name: name, Type: model.Street, Parent: b.size.County,
			CreatedAt: b.size.Until})
		for c := range communitiesOfStreet {
			areas = append(areas, model.Area{Code: fmt.Sprintf("%s%03d", street, c+1), Name: fmt.Sprintf("%s第%d社区", name, c+1),
				Type: model.Community, Parent: street, CreatedAt: b.size.Until})
		}
	}
	return county.AddAreas(tx.Clauses(clause.OnConflict{DoNothing: true}), areas...)
}

// timeBeforeEnd returns the instant that is the given number of days, and some random hours, before Size.Until.
func (b *builder) timeBeforeEnd(days int) time.Time {
	return b.size.Until.AddDate(0, 0,
		-days).Add(-time.Duration(b.chance.IntN(20)) * time.Hour).UTC().Truncate(time.Millisecond)
}

// drawEstate generates the random rows of one estate.
func (b *builder) drawEstate(number int, area string) *rows {
	year := 1975 + b.chance.IntN(30)
	e := model.Estate{ID: store.NewID(), AreaCode: area, Name: fmt.Sprintf("模拟小区%04d", number+1), BuiltYear: &year,
		CreatedAt: b.timeBeforeEnd(360)}
	r := &rows{estate: e}
	b.addRenewal(r)
	const perUnit, perBuilding = 20, 40
	for i := range b.size.Homes {
		if i%perBuilding == 0 {
			label := fmt.Sprintf("%d栋", i/perBuilding+1)
			r.buildings = append(r.buildings, model.Building{ID: store.NewID(), EstateID: e.ID, Label: label,
				SortKey: fmt.Sprintf("%06d", i/perBuilding+1)})
		}
		building := &r.buildings[len(r.buildings)-1]
		if i%perUnit == 0 {
			label := fmt.Sprintf("%d单元", i%perBuilding/perUnit+1)
			r.units = append(r.units, model.Unit{ID: store.NewID(), EstateID: e.ID, BuildingID: building.ID, Label: label,
				SortKey: label})
		}
		unit := &r.units[len(r.units)-1]
		floor, size := i%perUnit/2+1, quantity.Area(6000+b.chance.IntN(6000))
		room := fmt.Sprintf("%d%02d", floor, i%2+1)
		r.homes = append(r.homes, model.Property{
			ID: store.NewID(), EstateID: e.ID, BuildingID: building.ID, UnitID: unit.ID, Room: room, Label: building.Label +
				unit.Label + room,
			SortKey: fmt.Sprintf("%08d", i), Floor: &floor, Use: model.UseResidential, Area: &size,
			AreaSource: model.AreaRegistered, Version: 1,
			CreatedAt: e.CreatedAt, UpdatedAt: e.CreatedAt,
		})
	}
	b.addMotion(r, 20+b.chance.IntN(330), true)
	if number%3 == 0 {
		b.addMotion(r, 4+b.chance.IntN(8), false)
	}
	b.addComplaints(r)
	b.addPledges(r)
	if number%5 == 0 {
		b.addSurveys(r)
	}
	b.history.countRows(r)
	return r
}

// rows holds the generated rows of one estate, ready to be inserted.
type rows struct {
	estate     model.Estate
	excluded   bool // the estate is excluded from the renewal policy
	buildings  []model.Building
	units      []model.Unit
	homes      []model.Property
	motions    []model.Motion
	voters     []model.RollVoter
	rolled     []model.RollProperty
	ballots    []model.Ballot
	deliveries []model.Delivery
	results    []model.Result
	passed     []string // ids of the motions that passed
	cases      []model.Complaint
	pledges    []model.Pledge
	parts      []model.PledgePart
	vouchers   []model.Voucher
	lines      []model.LedgerLine
	findings   []model.EstateFinding
	projects   []model.Project
	dates      []model.ProjectDate
	steps      []model.ProjectStep
	surveys    []model.Survey
	asked      []model.SurveyHome
	answers    []model.SurveyResponse
}

func (r *rows) insertRows(tx *gorm.DB) error {
	surveys := slicex.Map(r.surveys, func(s model.Survey) string { return s.ID })
	for _, insert := range []func(*gorm.DB) error{
		insertOf([]model.Estate{r.estate}), insertOf(r.buildings), insertOf(r.units), insertOf(r.homes),
		insertOf(r.motions), insertOf(r.voters), insertOf(r.rolled), insertOf(r.ballots), insertOf(r.deliveries),
		insertOf(r.results), insertOf(r.cases), insertOf(r.pledges), insertOf(r.parts), insertOf(r.vouchers),
		insertOf(r.lines), insertOf(r.findings), insertOf(r.projects), insertOf(r.dates), insertOf(r.steps),
		insertOf(r.surveys), insertOf(r.asked), insertOf(r.answers),
	} {
		if err := insert(tx); err != nil {
			return err
		}
	}
	return figurelog.Record(tx, figurelog.Survey, surveys...)
}

func insertOf[T any](rows []T) func(*gorm.DB) error {
	return func(tx *gorm.DB) error { return store.InsertAll(tx, rows) }
}
