package bench

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/funds/dues"
)

// namedEstate is an estate whose list has names, but no ID numbers.
type namedEstate struct {
	*apitest.App
	homes     int
	id, clerk string
}

func newNamedEstate(t testing.TB, address string, homes int) *namedEstate {
	db, err := store.Open(t.Context(), address)
	apitest.Check(t, err)
	t.Cleanup(func() { apitest.Check(t, db.Close()) })
	e := &namedEstate{App: apitest.OpenAtPresent(t, db), homes: homes}
	e.clerk = e.Staff(model.RoleStreet, apitest.Street)
	e.id = e.importList(false).Text("estates", 0, "id")
	return e
}

func phoneOfHome(i int) string { return fmt.Sprintf("1990%07d", i) }

func (e *namedEstate) importList(withPhones bool) apitest.Answer {
	list := []byte("社区,小区,楼栋,单元,房号,建筑面积,产权人,联系电话\n")
	for i := range e.homes {
		o := inventOwner(0, i)
		phone := ""
		if withPhones {
			phone = phoneOfHome(i)
		}
		list = fmt.Appendf(list, "测速社区,测速小区,%s,%s,%s,%d.50,%s,%s\n", o.building, o.unit, o.room, 60+i%40, o.name, phone)
	}
	return e.Upload(e.clerk, "/api/v1/staff/roster-imports", "list.csv", list).Want(http.StatusCreated)
}

func (e *namedEstate) publish(kind string, draft object) string {
	id := e.Post(e.clerk, "/api/v1/staff/"+kind, draft).Want(http.StatusCreated).Text("id")
	e.Post(e.clerk, "/api/v1/staff/"+kind+"/"+id+"/publish", nil).Want(http.StatusOK)
	return id
}

func (e *namedEstate) openCollection() string {
	return e.publish("collections", object{"title": "屋面", "basis": "per_home", "amount_fen": 80_000,
		"due_on": "2099-01-01", "scope": object{"type": "estate", "id": e.id}})
}

// readAllPages reads the homes of a collection that nobody has paid.
func (e *namedEstate) readAllPages(collection string, pageSize int) {
	seen := map[string]bool{}
	for page := 1; (page-1)*pageSize < e.homes; page++ {
		path := fmt.Sprintf("/api/v1/staff/collections/%s/homes?page=%d&page_size=%d", collection, page, pageSize)
		var list struct {
			Items []struct {
				PropertyID string `json:"property_id"`
			}
		}
		// App.Get would add the time of validating the answer against its schema.
		request := must(http.NewRequestWithContext(e.T.Context(), http.MethodGet, e.URL+path, nil))
		request.Header.Set("Authorization", "Bearer "+e.clerk)
		response := must(http.DefaultClient.Do(request))
		apitest.Check(e.T, errors.Join(json.NewDecoder(response.Body).Decode(&list), response.Body.Close()))
		for _, home := range list.Items {
			seen[home.PropertyID] = true
		}
	}
	if len(seen) != e.homes {
		e.T.Fatalf("the pages list %d of %d homes", len(seen), e.homes)
	}
}

// addApplicants has the owners of the first homes apply with a number that the list lacks, and answer a survey. It
// returns the last one's token.
func (e *namedEstate) addApplicants(count int) (token string) {
	survey := e.publish("surveys", object{"title": "满意度", "audience": object{"type": "estate", "id": e.id},
		"unit": "household", "anonymous": false, "opens_at": e.Now(), "closes_at": e.Now().Add(24 * time.Hour),
		"questions": []object{{"code": "y", "type": "yesno", "label": "是否满意"}}})
	homes, err := store.ReadNames(e.DB.Read(e.T.Context()), "SELECT label, id FROM properties")
	apitest.Check(e.T, err)
	privacy := e.Get("", "/api/v1/public/privacy").Text("version")
	for i := range count {
		o := inventOwner(0, i)
		openID := fmt.Sprint("applicant-", i)
		token = e.Resident(openID)
		request := e.Post(token, "/api/v1/me/bindings", object{"property_id": homes[o.building+o.unit+o.room],
			"relation": "owner", "name": o.name, "to_answer": true, "privacy_version": privacy,
			"phone_code": e.Wechat.PhoneCode(openID, phoneOfHome(i))}).Want(http.StatusCreated).Text("id")
		answer := object{"survey_id": survey, "answers": object{"y": true}}
		e.Put(token, "/api/v1/me/bindings/"+request+"/answer", answer).Want(http.StatusOK)
	}
	return token
}

// countRowsOfPages returns the rows that MariaDB reads for all pages of a collection's homes.
func countRowsOfPages(t testing.TB, homes int) int64 {
	e := newNamedEstate(t, dbtest.ServerAddress(t), homes)
	collection := e.openCollection()
	return dbtest.CountRowsRead(t, e.DB, func() { e.readAllPages(collection, 50) })
}

// countRowsOfScreens returns the rows that MariaDB reads for the screens of one applicant.
func countRowsOfScreens(t testing.TB, homes int) int64 {
	e := newNamedEstate(t, dbtest.ServerAddress(t), homes)
	e.openCollection()
	token := e.addApplicants(1)
	return dbtest.CountRowsRead(t, e.DB, func() {
		e.Get(token, "/api/v1/estates/"+e.id+"/properties?building=1&unit=1").Has(`"no_documents":true`)
		e.Get(token, "/api/v1/me/bindings").Has(`"no_documents":true`)
		e.Get(token, "/api/v1/me/home").Want(http.StatusOK)
		e.Get(token, "/api/v1/inbox").Want(http.StatusOK)
	})
}

// countRowsOfVerifying returns the rows that MariaDB reads for an import whose numbers verify an applicant in each home.
func countRowsOfVerifying(t testing.TB, homes int) int64 {
	e := newNamedEstate(t, dbtest.ServerAddress(t), homes)
	e.addApplicants(homes)
	rows := dbtest.CountRowsRead(t, e.DB, func() { e.importList(true) })
	var counted int
	apitest.Check(t, e.DB.Read(t.Context()).Raw("SELECT COUNT(*) FROM survey_responses").Scan(&counted).Error)
	if counted != homes {
		t.Fatalf("the answers of %d of %d applicants count", counted, homes)
	}
	return rows
}

// rowGrowths lists the jobs whose rows may grow by a factor of at most aim when the estate grows tenfold.
var rowGrowths = []struct {
	name       string
	countRows  func(t testing.TB, homes int) int64
	homes, aim int
}{
	{"collection-pages", countRowsOfPages, 300, 16},
	{"applicant-screens", countRowsOfScreens, 100, 2},
	{"verifying-import", countRowsOfVerifying, 100, 16},
}

func skipWithoutServer(t testing.TB) {
	if os.Getenv("GONGDI_TEST_MYSQL") == "" {
		t.Skip("GONGDI_TEST_MYSQL names no server")
	}
}

func TestRowsReadGrowNoFasterThanTheAnswer(t *testing.T) {
	skipWithoutServer(t)
	for _, job := range rowGrowths {
		t.Run(job.name, func(t *testing.T) {
			small := job.countRows(t, job.homes/5)
			large := job.countRows(t, job.homes*2)
			t.Logf("%d rows, then %d", small, large)
			if small == 0 || large > small*int64(job.aim) {
				t.Errorf("%d rows, and %d for ten times the homes; the aim is %d times", small, large, job.aim)
			}
		})
	}
}

// BenchmarkRowsOfEstate reports the rows that MariaDB reads in an estate, and their ratio to a tenth as many homes.
func BenchmarkRowsOfEstate(b *testing.B) {
	skipWithoutServer(b)
	for _, job := range rowGrowths {
		b.Run(job.name, func(b *testing.B) {
			small := job.countRows(b, job.homes)
			large := job.countRows(b, job.homes*10)
			b.ReportMetric(float64(large), "rows")
			b.ReportMetric(float64(large)/float64(small), "rows/small")
		})
	}
}

// BenchmarkCollectionPages reads all pages of 300 and of 3,000 unpaid homes in turn, each time from an outdated cache.
// The larger may take 16 times as long.
func BenchmarkCollectionPages(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		timer := func(e *namedEstate) func(pageSize int) float64 {
			collection := e.openCollection()
			return func(pageSize int) float64 {
				apitest.Check(b, store.Tx(b.Context(), e.DB, func(tx *gorm.DB) error { return dues.OutdateSums(tx, e.id) }))
				start := time.Now()
				e.readAllPages(collection, pageSize)
				return time.Since(start).Seconds()
			}
		}
		timeSmall := timer(newNamedEstate(b, address, 300))
		timeLarge := timer(newNamedEstate(b, newAddressLike(b, address), 3_000))
		for _, pageSize := range []int{50, 200} {
			var ratios []float64
			for range 7 {
				ratios = append(ratios, timeLarge(pageSize)/timeSmall(pageSize))
			}
			b.ReportMetric(median(ratios), fmt.Sprint("×300/page-", pageSize))
		}
	})
}
