package bench

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"gongdi/api/apitest"
)

// BenchmarkEstatePage compares the processor time of an estate's page with that of the estate's and its project's
// pages together in the program that GONGDI_BENCH_BASELINE names, or else in this one. The aim is at most 1.
func BenchmarkEstatePage(b *testing.B) {
	current := buildProgram(b)
	baseline := os.Getenv("GONGDI_BENCH_BASELINE")
	if baseline == "" {
		baseline = current
	}
	now, before := startRenewal(b, current), startRenewal(b, baseline)
	var ratios, spent []float64
	for range rounds {
		page := now.measure(now.estatePage)
		spent = append(spent, page)
		ratios = append(ratios, page/before.measure(before.estatePage, before.projectPage))
	}
	b.ReportMetric(1000*median(spent), "cpu-ms/page")
	b.ReportMetric(median(ratios), "cpu/baseline")
}

// renewal is a program with one estate that has 120 homes, two sealed votes, a scheme and a project.
type renewal struct {
	*program
	estatePage, projectPage string
}

func startRenewal(b *testing.B, path string) *renewal {
	p := startProgram(b, path, "sqlite:"+filepath.Join(b.TempDir(), "gongdi.db"))
	send := func(route string, body any) string {
		var answer struct{ ID string }
		apitest.Check(b, p.call(route, p.clerk, body, &answer))
		return answer.ID
	}
	list := bytes.NewBufferString("小区,楼栋,单元,房号,建筑面积,产权人\n")
	for i := range 120 {
		fmt.Fprintf(list, "测试小区,%d栋,1单元,%d01,80,测试%c\n", i/6+1, i%6+1, '一'+rune(i))
	}
	var imported struct{ Estates []struct{ ID string } }
	apitest.Check(b, p.call("POST /staff/roster-imports", p.clerk, list.Bytes(), &imported))
	estate := imported.Estates[0].ID
	scope := object{"type": "estate", "id": estate}
	scheme := send("POST /staff/schemes", object{"scope": scope, "title": "改造方案",
		"contents": []object{{"code": "roof", "quantity_hundredths": 100, "estimate_fen": 100}}})
	send("POST /staff/schemes/"+scheme+"/publish", nil)
	for _, draft := range []object{{"kind": "willingness"}, {"kind": "ordinary", "subject": "scheme"}} {
		draft["scope"], draft["title"], draft["text"], draft["paper_check"] = scope, "改造", "是否同意？", "single"
		draft["opens_at"], draft["closes_at"] = time.Now().Add(-time.Minute), time.Now().Add(time.Hour)
		motion := "/staff/motions/" + send("POST /staff/motions", draft)
		send("POST "+motion+"/publish", nil)
		var voters struct {
			Items []struct {
				ID string `json:"voter_id"`
			}
		}
		apitest.Check(b, p.call("GET "+motion+"/voters?page_size=200", p.clerk, nil, &voters))
		today := time.Now().UTC().Add(8 * time.Hour).Format(time.DateOnly)
		for _, voter := range voters.Items {
			send("PUT "+motion+"/ballots/"+voter.ID, object{"channel": "paper", "choice": "agree", "signed_on": today})
		}
		send("POST "+motion+"/close", object{"reason": "全部收回"})
	}
	project := send("POST /staff/projects", object{"estate_id": estate, "batch_year": time.Now().Year()})
	return &renewal{p, "/staff/estates/" + estate + "/page", "/staff/projects/" + project + "/page"}
}

// measure returns the server's processor seconds for reading each of some pages once.
func (r *renewal) measure(paths ...string) float64 {
	const times = 100
	start := r.readMetric("process_cpu_seconds_total")
	for range times {
		for _, path := range paths {
			apitest.Check(r.b, r.call("GET "+path, r.clerk, nil, nil))
		}
	}
	return (r.readMetric("process_cpu_seconds_total") - start) / times
}
