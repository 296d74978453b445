package bench

import (
	"fmt"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
)

const largeEstateHomes = 3000

// figures are what one round measured, by unit.
type figures map[string]float64

// compareWithBaseline prepares this program and the one that GONGDI_BENCH_BASELINE names on each database, and runs
// their rounds in turn. It reports each figure's median, and its median ratio to the baseline's.
func compareWithBaseline(b *testing.B, times int, prepare func(b *testing.B, path, database string) (round func() figures)) {
	programs := listPrograms(b)
	for engine := range dbtest.EmptyAddresses(b) {
		b.Run(engine, func(b *testing.B) {
			arms := map[string]func() figures{}
			for prefix, path := range programs {
				arms[prefix] = prepare(b, path, dbtest.EmptyAddresses(b)[engine])
			}
			measured := map[string][]float64{}
			for range times {
				for prefix, round := range arms {
					for unit, value := range round() {
						measured[prefix+unit] = append(measured[prefix+unit], value)
					}
				}
			}
			reportMedians(b, measured)
		})
	}
}

// importLargeEstate returns the id of an estate in which each home has one owner with a mobile number. Every tenth
// has a second number.
func (p *program) importLargeEstate() string {
	list := []byte("社区,小区,楼栋,单元,房号,建筑面积,产权人,身份证号,联系电话\n")
	for i := range largeEstateHomes {
		o := inventOwner(0, i)
		phones := fmt.Sprintf("1990777%04d", i)
		if i%10 == 0 {
			phones += fmt.Sprintf("、1990778%04d", i)
		}
		list = fmt.Appendf(list, "测速社区,梅园小区,%s,%s,%s,%d.50,%s,%s,%s\n", o.building, o.unit, o.room, 60+i%40,
			o.name, o.document, phones)
	}
	var imported struct{ Estates []struct{ ID string } }
	apitest.Check(p.b, p.call("POST /staff/roster-imports", p.clerk, list, &imported))
	return imported.Estates[0].ID
}

// publishIn drafts and publishes a vote or a collection for an estate, and returns its path below /staff.
func (p *program) publishIn(estate, path string, draft object) string {
	draft["scope"] = object{"type": "estate", "id": estate}
	var created struct{ ID string }
	apitest.Check(p.b, p.call("POST /staff"+path, p.clerk, draft, &created))
	path += "/" + created.ID
	apitest.Check(p.b, p.call("POST /staff"+path+"/publish", p.clerk, nil, nil))
	return path
}

func (p *program) publishVoteIn(estate string) string {
	return p.publishIn(estate, "/motions", object{"kind": "special", "title": "改造方案", "text": "是否同意？",
		"opens_at": time.Now(), "closes_at": time.Now().AddDate(0, 0, 20)})
}

// timeCall returns the milliseconds of a request that must succeed.
func (p *program) timeCall(route, token string, body, answer any) float64 {
	start := time.Now()
	apitest.Check(p.b, p.call(route, token, body, answer))
	return time.Since(start).Seconds() * 1000
}

// sampleDuring sends a clerk's request and takes samples 10 ms apart until it is answered. It returns the request's
// milliseconds and the largest sample.
func (p *program) sampleDuring(route string, body, answer any, sample func() float64) (milliseconds, peak float64) {
	done := make(chan error, 1)
	go func() {
		start := time.Now()
		err := p.call(route, p.clerk, body, answer)
		milliseconds = time.Since(start).Seconds() * 1000
		done <- err
	}()
	for {
		select {
		case err := <-done:
			apitest.Check(p.b, err)
			return milliseconds, max(peak, sample())
		case <-time.After(10 * time.Millisecond):
			peak = max(peak, sample())
		}
	}
}
