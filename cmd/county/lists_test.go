package county

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/changes"
	"gongdi/service/reporting"
	"gongdi/service/store"
)

const street = "520523002"

func fillCounty(t *testing.T, h *apitest.App, estates, homes int) *gorm.DB {
	t.Helper()
	_, err := Fill(t.Context(), h.DB, Size{County: "520523", First: 2, Streets: 2, Estates: estates, Homes: homes,
		Until: h.Now(), Seed: 4}, func(int) {})
	apitest.Check(t, err)
	return h.DB.Read(t.Context())
}

func writeRows(t *testing.T, h *apitest.App, fn func(tx *gorm.DB) error) {
	t.Helper()
	apitest.Check(t, store.Tx(t.Context(), h.DB, fn))
}

// checkPages holds all pages of a list, and one beyond its end, against a plain query.
func checkPages(t *testing.T, h *apitest.App, token, path, query string, args ...any) (rows int) {
	t.Helper()
	var got, want []string
	apitest.Check(t, h.DB.Read(t.Context()).Raw(query, args...).Scan(&want).Error)
	size := min(len(want)/4+1, 190)
	for page := range len(want)/size + 2 {
		a := h.Get(token, fmt.Sprintf("/api/v1/staff/%s&page=%d&page_size=%d", path, page+1, size)).Want(200)
		if int(a.Number("total")) != len(want) {
			t.Fatalf("%s page %d says %v of %d", path, page+1, a.Number("total"), len(want))
		}
		for i := range a.Items("items") {
			got = append(got, a.Text("items", i, "id"))
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("%s by %d: %d rows, want %d in their order", path, size, len(got), len(want))
	}
	return len(want)
}

func TestPagesOfHomesMakeUpTheWholeListAlsoRightAfterACorrection(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		db := fillCounty(t, h, 12, 45)
		writeRows(t, h, func(tx *gorm.DB) error {
			return tx.Exec(`UPDATE properties SET incomplete = CASE room WHEN '101' THEN 'area_missing' ELSE 'owner_missing' END
WHERE room IN ('101', '302')`).Error
		})
		apitest.Check(t, h.Reporting.Rebuild(t.Context()))
		const homes = "SELECT p.id FROM properties p JOIN estates e ON e.id = p.estate_id WHERE e.area_code LIKE ? AND "
		readers := map[string]string{street: h.Staff(model.RoleStreet, street),
			street + "002": h.Staff(model.RoleCommunity, street+"002")}
		check := func() {
			for area, token := range readers {
				for filter, where := range map[string]string{"": "1 = 1", "room=101": "p.room = '101'",
					"incomplete=any": "p.incomplete <> ''", "incomplete=area_missing": "p.incomplete = 'area_missing'"} {
					if checkPages(t, h, token, "properties?"+filter, homes+where+" ORDER BY p.estate_id, p.sort_key", area+"%") == 0 {
						t.Errorf("no homes with %s in %s", filter, area)
					}
				}
			}
		}
		check()
		var id string
		apitest.Check(t, db.Raw(homes+"p.room = '101' LIMIT 1", street+"002%").Scan(&id).Error)
		h.Do("PATCH", readers[street], "/api/v1/staff/properties/"+id,
			map[string]any{"area_m2": 80, "reason": "补录"}).Want(200)
		check()
	})
}

// multiplyCases gives each case of the street seven others, of other kinds, states and days,
// and has the water department help with some.
func multiplyCases(t *testing.T, h *apitest.App) {
	t.Helper()
	var cases, more []model.Complaint
	var helped []model.ComplaintHandler
	apitest.Check(t, h.DB.Read(t.Context()).Where("area_code LIKE ?", street+"%").Order("number").Find(&cases).Error)
	for i := range 7 * len(cases) {
		c := cases[i/7]
		c.ID, c.Number, c.Ticket = store.NewID(), fmt.Sprintf("8%09d", i), fmt.Sprint("T", i%300)
		c.FiledAt, c.DueAt = c.FiledAt.Add(-time.Duration(i%5)*100*time.Hour), c.DueAt.AddDate(0, 0, i%11*9)
		c.FiledMonth, c.Status = string(quantity.DateOf(c.FiledAt))[:7], complaint.States[i%len(complaint.States)]
		c.Reopened = i % 3
		if i%9 == 0 {
			c.Kind, c.Building, c.AreaCode, c.EstateID = "help", "9栋", street, ""
		}
		if more = append(more, c); i%13 == 0 && c.DepartmentCode != "water" {
			helped = append(helped, model.ComplaintHandler{ComplaintID: c.ID, DepartmentCode: "water",
				State: model.PartAnswered, At: c.FiledAt})
		}
	}
	writeRows(t, h, func(tx *gorm.DB) error { return store.InsertAll(tx, more) })
	writeRows(t, h, func(tx *gorm.DB) error { return store.InsertAll(tx, helped) })
}

func TestPagesOfCasesMakeUpTheWholeListWhateverNarrowsIt(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		db := fillCounty(t, h, 24, 90)
		multiplyCases(t, h)
		water := h.Department("water", street)
		readers := map[string]string{
			h.Staff(model.RoleStreet, street):          "area_code LIKE '520523002%'",
			h.Staff(model.RoleCommunity, street+"001"): "area_code = '520523002001'",
			h.Staff(model.RoleStreet, apitest.Street):  "1 = 0",
			water: `area_code LIKE '520523002%' AND (department_code = 'water'
OR id IN (SELECT complaint_id FROM complaint_handlers))`,
		}
		var estate model.Estate
		apitest.Check(t, db.Where("area_code = ?", street+"001").Take(&estate).Error)
		from, until := quantity.DateOf(h.Now()).AddDays(-200), quantity.DateOf(h.Now()).AddDays(-100)
		values := map[string]any{"now": h.Now().UTC(), "estate": estate.ID, "from": from.Start().UTC(),
			"until": until.Start().UTC(), "end": until.AddDays(1).Start().UTC(),
			"open": slices.DeleteFunc(slices.Clone(complaint.States), func(s complaint.State) bool { return !s.Open() })}
		const newest, due = " ORDER BY filed_at DESC, id DESC", " ORDER BY due_at, id"
		const late = "(status IN @open AND due_at < @now)"
		for filter, where := range map[string]string{
			"":                                   "1 = 1" + newest,
			"status=archived":                    "status = 'archived'" + newest,
			"status=assigned":                    "status = 'assigned'" + due,
			"category=lift&kind=help":            "category_code = 'lift' AND kind = 'help'" + newest,
			"department=water":                   "department_code = 'water'" + newest,
			"estate_id=" + estate.ID:             "estate_id = @estate" + newest,
			"overdue=true":                       late + due,
			"overdue=false":                      "NOT " + late + newest,
			"list=reopened":                      "reopened > 0 AND status IN @open" + due,
			"q=T7":                               "ticket = 'T7'" + newest,
			"q=" + url.QueryEscape("9栋"):         "building = '9栋'" + newest,
			"q=" + url.QueryEscape("水务"):         "department_code = 'water'" + newest,
			"q=" + url.QueryEscape(estate.Name):  "estate_id = @estate" + newest,
			"from=" + string(from):               "filed_at >= @from" + newest,
			"until=" + string(until):             "filed_at < @end" + newest,
			"overdue=true&from=" + string(until): late + " AND filed_at >= @until" + due,
		} {
			most := 0
			for token, visible := range readers {
				query := "SELECT id FROM complaints WHERE filed_at <= @now AND " + visible + " AND " + where
				most = max(most, checkPages(t, h, token, "complaints?"+filter, query, values))
			}
			if most < 5 || filter == "" && most < 2000 {
				t.Errorf("%q finds only %d", filter, most)
			}
		}
	})
}

func TestOnlyAVeryLargeCountyShowsFiguresThatAreSecondsOldAndSaysSo(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		db := fillCounty(t, h, 2, 10)
		apitest.Check(t, h.Reporting.Rebuild(t.Context()))
		read := func(code string) (o *reporting.Overview, cases int64) {
			area, err := h.Reporting.Area(t.Context(), model.Caller{Kind: model.StaffSession, AreaCode: code}, code)
			apitest.Check(t, err)
			o, err = h.Reporting.Overview(t.Context(), area)
			apitest.Check(t, err)
			return o, o.Cases[len(o.Cases)-1].Received
		}
		var c model.Complaint
		apitest.Check(t, db.Where("area_code LIKE ?", street+"%").Take(&c).Error)
		fileCase := func() {
			c.ID, c.Number = store.NewID(), c.Number+"1"
			writeRows(t, h, func(tx *gorm.DB) error { return tx.Create(&c).Error })
			writeRows(t, h, func(tx *gorm.DB) error { return changes.Record(tx, changes.Cases, c.AreaCode) })
		}
		want := func(when string, ofCounty, ofStreet int64) {
			t.Helper()
			_, county := read("520523")
			if _, own := read(street); county != ofCounty || own != ofStreet {
				t.Errorf("%s: %d cases in the county, %d in the street", when, county, own)
			}
		}
		fileCase()
		want("in a small county", 5, 3)

		var estate model.Figure
		apitest.Check(t, db.Where("kind = 'estate' AND body LIKE '%520523003%'").Take(&estate).Error)
		more := slices.Repeat([]model.Figure{estate}, 2000)
		for i := range more {
			more[i].SubjectID, more[i].Version = store.NewID(), estate.Version+1
		}
		writeRows(t, h, func(tx *gorm.DB) error { return store.InsertAll(tx, more) })
		writeRows(t, h, func(tx *gorm.DB) error { return tx.Exec("UPDATE figure_versions SET version = version + 1").Error })
		apitest.Check(t, h.Reporting.CatchUp(t.Context()))
		want("stored", 5, 3)

		fileCase()
		filed := h.Now()
		want("while the change is new", 5, 4)
		if o, _ := read("520523"); o.AsOf.After(filed.Add(time.Millisecond)) {
			t.Errorf("figures without a case of %v are as of %v", filed, o.AsOf)
		}
		writeRows(t, h, func(tx *gorm.DB) error {
			return tx.Exec("UPDATE figure_changes SET id = ?", strings.Repeat("0", store.IDLength)).Error
		})
		want("when nobody has stored it for long", 6, 4)
	})
}
