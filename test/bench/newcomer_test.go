package bench

import (
	"fmt"
	"math/rand/v2"
	"net/url"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
)

const (
	newcomers       = 320 // in a round
	newcomersInTurn = 64  // the programs take short turns, because a shared host changes speed within a round
	newcomersAtOnce = 16
)

// BenchmarkNewcomers measures a resident's first visit, seven requests, in estates of 500 and of 5,000 homes.
// GONGDI_BENCH_BASELINE names the program of an earlier release, which then runs in the same rounds.
// Nothing else may use the MySQL server meanwhile, because all of its processor time is counted.
func BenchmarkNewcomers(b *testing.B) {
	programs := listPrograms(b)
	for engine := range dbtest.EmptyAddresses(b) {
		for _, liveTally := range []string{"participation", "full"} {
			b.Run(engine+"/"+liveTally, func(b *testing.B) {
				b.Run("time", func(b *testing.B) { compareNewcomers(b, programs, engine, liveTally) })
				if engine == "mysql" {
					b.Run("trips", func(b *testing.B) { countRoundTrips(b, programs, liveTally) })
				}
			})
		}
	}
}

func compareNewcomers(b *testing.B, programs map[string]string, engine, liveTally string) {
	var database databaseProcess // none for SQLite, whose time is part of the program's
	if engine == "mysql" {
		var err error
		if database, err = findDatabaseProcess(); err != nil {
			b.Logf("the database's processor time cannot be measured, so no sum is reported: %v", err)
		}
	}
	var arms []*newcomerArm
	for prefix, path := range programs {
		for _, homes := range []int{500, 5000} {
			p := startProgram(b, path, dbtest.EmptyAddresses(b)[engine])
			arms = append(arms, &newcomerArm{program: p, name: fmt.Sprint(prefix, homes, "-"), homes: homes})
		}
	}
	figures := map[string][]float64{} // one value a round
	for round := range rounds {
		for _, arm := range arms {
			arm.vote = arm.openVote(round, arm.homes, liveTally)
			arm.spent = spentSeconds{}
		}
		for first := 0; first < newcomers; first += newcomersInTurn {
			for _, i := range rand.Perm(len(arms)) {
				arms[i].takeTurn(first, database)
			}
		}
		for _, arm := range arms {
			for unit, value := range arm.spent.toFigures(database != "") {
				figures[arm.name+unit] = append(figures[arm.name+unit], value)
			}
			b.ReportMetric(arm.readMetric("process_resident_memory_bytes")/(1<<20), arm.name+"MiB")
		}
	}
	reportMedians(b, figures)
	b.ReportMetric(median(divide(figures["5000-cpu-ms"], figures["500-cpu-ms"])), "cpu-5000/500")
}

// newcomerArm is one program with estates of one size.
type newcomerArm struct {
	*program
	name  string // the prefix of its figures
	homes int
	vote  *openVote    // of this round
	spent spentSeconds // in this round
}

// spentSeconds is the elapsed time, and the processor time of the server and of the database.
type spentSeconds struct{ elapsed, server, database float64 }

func (a *newcomerArm) takeTurn(first int, database databaseProcess) {
	serverBefore := a.readMetric("process_cpu_seconds_total")
	databaseBefore := database.readSeconds(a.b)
	began := time.Now()
	a.vote.receiveNewcomers(a.vote.owners[first : first+newcomersInTurn])
	a.spent.elapsed += time.Since(began).Seconds()
	a.spent.server += a.readMetric("process_cpu_seconds_total") - serverBefore
	a.spent.database += database.readSeconds(a.b) - databaseBefore
}

// toFigures returns a round's figures by their units. Processor times are for one visit.
func (s spentSeconds) toFigures(hasDatabase bool) map[string]float64 {
	figures := map[string]float64{"residents/s": newcomers / s.elapsed, "cpu-ms": s.server * 1000 / newcomers}
	if hasDatabase {
		figures["db-cpu-ms"] = s.database * 1000 / newcomers
		figures["sum-cpu-ms"] = figures["cpu-ms"] + figures["db-cpu-ms"]
	}
	return figures
}

// countRoundTrips lets newcomers come one at a time, so that they share no batch and no count.
// The median leaves out the visits during which a background job ran.
func countRoundTrips(b *testing.B, programs map[string]string, liveTally string) {
	for prefix, path := range programs {
		var trips atomic.Int64
		p := startProgram(b, path, startCountingProxy(b, dbtest.EmptyAddresses(b)["mysql"], &trips))
		v := p.openVote(0, 500, liveTally)
		var ofVisit, ofHome []float64
		var beforeHome int64
		v.beforeHome = func() { beforeHome = trips.Load() }
		for _, owner := range v.owners[:51] {
			trips.Store(0)
			apitest.Check(b, v.visit(owner))
			ofVisit = append(ofVisit, float64(trips.Load()))
			ofHome = append(ofHome, float64(trips.Load()-beforeHome))
		}
		b.ReportMetric(median(ofVisit), prefix+"trips/visit")
		b.ReportMetric(median(ofHome), prefix+"trips/home")
	}
}

// openVote is an owners' vote in an estate where nobody has logged in yet.
type openVote struct {
	*program
	estate, motion, privacy string
	owners                  []listedOwner
	acknowledged            atomic.Int64
	beforeHome              func() // called before a visit's last request; may be nil
}

type listedOwner struct{ building, unit, room, name, document string }

// inventOwner puts 20 homes in a unit and five units in a building.
func inventOwner(round, i int) listedOwner {
	document, sum := fmt.Sprintf("520523%d01%02d%03d", 1950+round, i/1000+1, i%1000), 0
	for _, digit := range document {
		sum = (sum + int(digit-'0')) * 2 % 11
	}
	return listedOwner{fmt.Sprint(i/100+1, "栋"), fmt.Sprint(i%100/20+1, "单元"), fmt.Sprintf("%d0%d", i%20/2+1, i%2+1),
		string([]rune{'王', '松' + rune(i/70), '海' + rune(i%70)}), document + "10X98765432"[sum:sum+1]}
}

func (p *program) openVote(round, homes int, liveTally string) *openVote {
	v, list := &openVote{program: p}, []byte("社区,小区,楼栋,单元,房号,建筑面积,产权人,身份证号\n")
	for i := range homes {
		o := inventOwner(round, i)
		v.owners = append(v.owners, o)
		list = fmt.Appendf(list, "测速社区,%c园小区,%s,%s,%s,%d.50,%s,%s\n", '梅'+rune(round), o.building, o.unit, o.room,
			60+i%40+round, o.name, o.document)
	}
	rand.Shuffle(homes, func(i, j int) { v.owners[i], v.owners[j] = v.owners[j], v.owners[i] })
	var imported struct{ Estates []struct{ ID string } }
	var motion, privacy struct{ ID, Version string }
	apitest.Check(p.b, p.call("POST /staff/roster-imports", p.clerk, list, &imported))
	v.estate = imported.Estates[0].ID
	apitest.Check(p.b, p.call("POST /staff/motions", p.clerk, object{"scope": object{"type": "estate", "id": v.estate},
		"kind": "special", "title": "改造方案", "text": "是否同意？", "live_tally": liveTally,
		"opens_at": time.Now(), "closes_at": time.Now().AddDate(0, 0, 20)}, &motion))
	apitest.Check(p.b, p.call("POST /staff/motions/"+motion.ID+"/publish", p.clerk, nil, nil))
	apitest.Check(p.b, p.call("GET /public/privacy", "", nil, &privacy))
	v.motion, v.privacy = "/motions/"+motion.ID, privacy.Version
	return v
}

func (v *openVote) receiveNewcomers(owners []listedOwner) {
	var next atomic.Int64
	var group sync.WaitGroup
	for range newcomersAtOnce {
		group.Go(func() {
			for i := next.Add(1); i <= int64(len(owners)) && !v.b.Failed(); i = next.Add(1) {
				if err := v.visit(owners[i-1]); err != nil {
					v.b.Error(err)
				}
			}
		})
	}
	if group.Wait(); v.b.Failed() {
		v.b.FailNow()
	}
}

// visit fails unless the tally holds every ballot that was acknowledged before it was requested.
func (v *openVote) visit(o listedOwner) (err error) {
	var got struct {
		Token     string
		Items     []struct{ ID, Room string }
		MyBallots []struct {
			VoterID string `json:"voter_id"`
		} `json:"my_ballots"`
		Participating struct{ Heads int64 }
		Running       []struct{}
	}
	step := func(route string, body any) {
		if err == nil {
			err = v.call(route, got.Token, body, &got)
		}
	}
	step("POST /auth/wechat", object{"code": v.wechat.LoginCode("owner-" + o.document)})
	step("GET /estates/"+v.estate+"/properties?"+url.Values{"building": {o.building}, "unit": {o.unit}}.Encode(), nil)
	for _, door := range got.Items {
		if door.Room == o.room {
			step("POST /me/bindings", object{"property_id": door.ID, "name": o.name, "id_last6": o.document[12:],
				"relation": "owner", "privacy_version": v.privacy})
		}
	}
	step("GET "+v.motion, nil)
	for _, ballot := range got.MyBallots {
		step("PUT "+v.motion+"/ballots/"+ballot.VoterID, object{"choice": []string{"agree", "oppose"}[rand.IntN(5)/4]})
	}
	cast := v.acknowledged.Add(1)
	step("GET "+v.motion+"/tally", nil)
	if v.beforeHome != nil {
		v.beforeHome()
	}
	step("GET /me/home", nil)
	if err == nil && (got.Participating.Heads < cast || len(got.Running) != 1) {
		err = fmt.Errorf("%d of %d ballots counted, %d votes done", got.Participating.Heads, cast, len(got.Running))
	}
	return err
}
