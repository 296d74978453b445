package bench

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/cmd/demo/county"
	"gongdi/internal/store"
	"gongdi/model"
)

// grownStreet is a generated street with the requests whose growth is measured, by name.
type grownStreet struct {
	*town
	requests map[string]request
}

type request struct{ token, path string }

// growStreet generates estates of 134 homes, each with a collection, and addresses a notice and a survey to all. In
// another street, an estate with a tenth as many homes is voting.
func growStreet(b *testing.B, address string, estates int) grownStreet {
	const homes = 134
	t := found(b, address, estates*homes/10, 1)
	_, err := county.Fill(b.Context(), t.DB, t.Voting.Base,
		county.Size{County: "520523", First: 2, Streets: 1, Estates: estates, Homes: homes, Until: t.Now(), Seed: 1}, func(int) {})
	apitest.Check(b, err)
	clerk := t.Staff(model.RoleStreet, largeStreet)
	notice, survey := t.addressWholeStreet(b, clerk)
	publish := func(kind string, draft object) string {
		id := t.Post(clerk, "/api/v1/staff/"+kind, draft).Want(http.StatusCreated).Text("id")
		t.Post(clerk, "/api/v1/staff/"+kind+"/"+id+"/publish", nil).Want(http.StatusOK)
		return id
	}
	var ids []string
	apitest.Check(b, t.DB.Read(b.Context()).Raw("SELECT id FROM estates WHERE id <> ? ORDER BY name", t.estate).Scan(&ids).Error)
	for _, id := range ids {
		publish("collections", object{"title": "屋面", "basis": "per_home", "amount_fen": 80_000, "due_on": "2099-01-01",
			"scope": object{"type": "estate", "id": id}})
	}
	ofEstate := publish("surveys", object{"title": "满意度", "audience": object{"type": "estate", "id": ids[0]},
		"unit": "household", "anonymous": false, "opens_at": t.Now(), "closes_at": t.Now().Add(24 * time.Hour),
		"questions": []object{{"code": "y", "type": "yesno", "label": "是否满意"}}})
	owner := t.Resident("owner")
	ownerID := t.Get(owner, "/api/v1/me").Text("id")
	var binding string
	apitest.Check(b, t.DB.Read(b.Context()).Raw("SELECT MIN(id) FROM bindings WHERE estate_id = ?", ids[0]).Scan(&binding).Error)
	apitest.Check(b, store.Tx(b.Context(), t.DB, func(tx *gorm.DB) error {
		return tx.Exec("UPDATE bindings SET resident_id = ? WHERE id = ?", ownerID, binding).Error
	}))

	const staff = "/api/v1/staff/"
	s := grownStreet{t, map[string]request{
		"notice-reminders":   {clerk, staff + "notices/" + notice + "/reminders.xlsx"},
		"survey-reminders":   {clerk, staff + "surveys/" + survey + "/reminders.xlsx"},
		"vote-reminders":     {t.clerk, staff + "motions/" + t.motions[0] + "/reminders.xlsx"},
		"todo":               {t.clerk, staff + "todo.pdf?estate_id=" + t.estate},
		"estate-survey-door": {clerk, staff + "surveys/" + ofEstate + "/doors?q=1-2-301"},
		"street-survey-door": {clerk, staff + "surveys/" + survey + "/doors?q=1-2-301"},
		"bank-one-door":      {clerk, staff + "bank-candidates?q=" + url.QueryEscape("模拟小区0001 1-2-301")},
		"bank-every-estate":  {clerk, staff + "bank-candidates?q=1-2-301"},
		"own-data":           {owner, "/api/v1/me/data"},
	}}
	for name, want := range map[string]int{"estate-survey-door": 1, "street-survey-door": estates, "bank-one-door": 1,
		"bank-every-estate": estates} {
		if total := t.readList(b, clerk, s.requests[name].path).Total; total != want {
			b.Fatalf("%s finds %d, want %d", name, total, want)
		}
	}
	return s
}

// measureRequest repeats a request until this process has used half a second of processor time. It returns the
// milliseconds of one request in this process and the database server, and its statements.
func (s grownStreet) measureRequest(b *testing.B, name string, database databaseProcess) figures {
	const self = databaseProcess("/proc/self/stat")
	r := s.requests[name]
	ownBefore := self.readSeconds(b)
	databaseBefore := database.readSeconds(b)
	statementsBefore := s.DB.CountStatements()
	times := 0.0
	for ; self.readSeconds(b)-ownBefore < 0.5; times++ {
		apitest.Check(b, s.send(http.MethodGet, r.token, r.path, "", http.StatusOK))
	}
	own := self.readSeconds(b) - ownBefore
	measured := figures{"cpu-ms": 1000 * own / times, "statements": float64(s.DB.CountStatements()-statementsBefore) / times}
	if database != "" {
		measured["with-database-ms"] = 1000 * (own + database.readSeconds(b) - databaseBefore) / times
	}
	return measured
}

// BenchmarkGrowth sends the same requests in turn to streets of 5,000 and 50,000 homes. It reports the larger one's
// figures, and their ratios to the smaller one's. The aim is 16 where the answer grows with the street, otherwise 3.
func BenchmarkGrowth(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		var database databaseProcess
		if strings.HasPrefix(address, "mysql:") {
			var err error
			if database, err = findDatabaseProcess(); err != nil {
				b.Logf("the database server's processor time is left out: %v", err)
			}
		}
		small := growStreet(b, address, 37)
		large := growStreet(b, newAddressLike(b, address), 373)
		for name := range large.requests {
			b.Run(name, func(b *testing.B) {
				measured := map[string][]float64{}
				for range 3 {
					ofSmall := small.measureRequest(b, name, database)
					for unit, value := range large.measureRequest(b, name, database) {
						measured[unit] = append(measured[unit], value)
						measured[unit+"/small"] = append(measured[unit+"/small"], value/ofSmall[unit])
					}
				}
				reportMedians(b, measured)
			})
		}
	})
}

var peakMemory = regexp.MustCompile(`VmHWM:\s*(\d+) kB`)

// measurePeak sends one request to a newly started program. It returns the peak of its resident memory in MiB, and the
// processor time in seconds. Nobody logs in there, because a password's hash takes more memory than most requests.
func (t *town) measurePeak(b *testing.B, path, route string, body any) (peak, seconds float64) {
	p := newProgram(b, path, t.address, "GONGDI_DATA_KEY_FILE="+t.KeyFile)
	pid := p.serve()
	process := databaseProcess(fmt.Sprintf("/proc/%d/stat", pid))
	readPeak := func() float64 {
		status := must(os.ReadFile(fmt.Sprintf("/proc/%d/status", pid)))
		return must(strconv.ParseFloat(string(peakMemory.FindSubmatch(status)[1]), 64)) / 1024
	}
	b.Logf("%s: %.0f MiB before %s", filepath.Base(path), readPeak(), route)
	before := process.readSeconds(b)
	err := p.call(route, t.clerk, body, nil)
	if errors.Is(err, io.EOF) { // on a busy machine
		b.Logf("%s ended after the server's write timeout", route)
	} else {
		apitest.Check(b, err)
	}
	return readPeak(), process.readSeconds(b) - before
}

// BenchmarkMemoryOfImport imports 50,000 stored homes with a new number for every owner. That may take twice the
// memory of its dry run.
func BenchmarkMemoryOfImport(b *testing.B) {
	const homes = 50_000
	listHomes := func(version int) []byte {
		list := []byte("社区,小区,楼栋,单元,房号,建筑面积,产权人,联系电话\n")
		for i := range homes {
			o := inventOwner(0, i%500)
			list = fmt.Appendf(list, "测速社区,第%d小区,%s,%s,%s,%d.%02d,%s,1990%02d%05d\n", i/500+1, o.building, o.unit, o.room,
				60+i%40, i/500, inventOwner(0, i).name, version, i)
		}
		return list
	}
	programs := listPrograms(b)
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 64, 0)
		t.Upload(t.clerk, "/api/v1/staff/roster-imports", "list.csv", listHomes(0)).Want(http.StatusCreated)
		version := 0
		for prefix, path := range programs {
			version++
			apitest.Check(b, t.Reporting.CatchUp(b.Context()))
			const route = "POST /staff/roster-imports"
			dryRun, _ := t.measurePeak(b, path, route+"&dry_run=true", listHomes(version))
			peak, seconds := t.measurePeak(b, path, route, listHomes(version))
			var changes int
			apitest.Check(b, t.DB.Read(b.Context()).Raw("SELECT COUNT(*) FROM property_changes").Scan(&changes).Error)
			if changes != version*homes {
				b.Fatalf("%d changes after %d lists", changes, version)
			}
			b.ReportMetric(peak, prefix+"MiB")
			b.ReportMetric(peak/dryRun, prefix+"MiB/dry-run")
			b.ReportMetric(seconds, prefix+"cpu-s")
		}
	})
}

// BenchmarkMemoryOfCertificates prints certificates for 1,000 homes. That may take 1.5 times the memory of 2,000 slips.
func BenchmarkMemoryOfCertificates(b *testing.B) {
	programs := listPrograms(b)
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 2000, 0)
		collection := t.Post(t.clerk, "/api/v1/staff/collections", object{"title": "屋面防水", "basis": "per_m2", "amount_fen": 2000,
			"scope": object{"type": "estate", "id": t.estate}, "due_on": "2099-01-01"}).Want(http.StatusCreated).Text("id")
		t.Post(t.clerk, "/api/v1/staff/collections/"+collection+"/publish", nil).Want(http.StatusOK)
		t.addPaidPledges(b, 1000)
		for prefix, path := range programs {
			slips, _ := t.measurePeak(b, path, "GET /staff/collections/"+collection+"/slips.pdf", nil)
			peak, _ := t.measurePeak(b, path, "GET /staff/certificates.pdf?purpose_type=estate&purpose_id="+t.estate, nil)
			b.ReportMetric(peak, prefix+"MiB")
			b.ReportMetric(peak/slips, prefix+"MiB/slips")
		}
	})
}

// addPaidPledges has the first homes pledge and pay 800 yuan each to their estate.
func (t *town) addPaidPledges(b *testing.B, count int) {
	var homes []model.Property
	apitest.Check(b, t.DB.Read(b.Context()).Order("sort_key").Limit(count).Find(&homes).Error)
	var pledges []model.Pledge
	var parts []model.PledgePart
	var receipts []model.Voucher
	for _, h := range homes {
		pledges = append(pledges, model.Pledge{ID: h.ID, PurposeType: model.ForEstate, PurposeID: t.estate, EstateID: t.estate,
			AreaCode: apitest.Street, Contributor: model.Household, PropertyID: h.ID, Label: h.Label, Stage: model.PledgeMade,
			CreatedAt: t.Now(), UpdatedAt: t.Now()})
		parts = append(parts, model.PledgePart{PledgeID: h.ID, Source: model.Cash, Amount: 800_00})
		receipts = append(receipts, model.Voucher{ID: h.ID, Slot: h.ID, PurposeType: model.ForEstate, PurposeID: t.estate,
			PledgeID: h.ID, Kind: model.Receipt, Source: model.Cash, Amount: 800_00, Stage: model.VoucherBooked,
			OnDate: "2026-09-02", Reference: h.Label, EnteredAt: t.Now()})
	}
	apitest.Check(b, store.Tx(b.Context(), t.DB, func(tx *gorm.DB) error {
		apitest.Check(b, store.InsertAll(tx, pledges))
		apitest.Check(b, store.InsertAll(tx, parts))
		return store.InsertAll(tx, receipts)
	}))
}
