package county

import (
	"cmp"
	"fmt"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/project"
	"gongdi/service/complaints"
	"gongdi/service/reporting"
	"gongdi/service/support/figurelog"
)

const street = "520523002"

func fillCounty(t *testing.T, h *apitest.App, estates, homes int) *gorm.DB {
	t.Helper()
	_, err := Fill(t.Context(), h.DB, h.Voting.Base,
		Size{County: "520523", First: 2, Streets: 2, Estates: estates, Homes: homes,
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
		a := h.Get(token, fmt.Sprintf("/api/v1/%s&page=%d&page_size=%d", path, page+1, size)).Want(200)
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
				for filter, where := range map[string]string{
					"": "1 = 1", "room=0101": "p.room = '101'", "room=1001": "p.room = '1001'", "building=2": "p.label LIKE '2栋%'",
					"unit=2": "p.label LIKE '%2单元%'", "building=1&unit=2&room=302": "p.label = '1栋2单元302'",
					"incomplete=any": "p.incomplete <> ''", "incomplete=area_missing": "p.incomplete = 'area_missing'",
					"incomplete=any&unit=1": "p.incomplete <> '' AND p.label LIKE '%1单元%'",
				} {
					if checkPages(t, h, token, "staff/properties?"+filter, homes+where+" ORDER BY p.estate_id, p.sort_key", area+"%") == 0 {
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

func TestASearchFindsTheHomesWhoseAddressHoldsTheWord(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		db := fillCounty(t, h, 12, 45)
		apitest.Check(t, h.Reporting.Rebuild(t.Context()))
		var last model.Building
		apitest.Check(t, db.Raw(`SELECT b.* FROM buildings b JOIN estates e ON e.id = b.estate_id
WHERE e.name = '模拟小区0011' AND b.label = '1栋'`).Scan(&last).Error)
		clerk, grid := h.Staff(model.RoleStreet, street), h.Staff(model.RoleGrid, street+"001")
		member := h.Get(clerk, "/api/v1/staff/grid-members").Want(200).Text("items", 0, "id")
		h.Put(clerk, "/api/v1/staff/grid-members/"+member+"/buildings",
			map[string]any{"building_ids": []string{last.ID}}).Want(200)
		for _, c := range []struct {
			token, typed, word, estate, where string
			want                              int
		}{
			{clerk, "模拟", "模拟", "", "1 = 1", 270},
			{clerk, "1-2-301", "1栋2单元301", "", "1 = 1", 6},
			{clerk, "1-2-301", "1栋2单元301", last.EstateID, "e.id = @estate", 1},
			{clerk, "小区00112栋1单元2", "小区00112栋1单元2", "", "1 = 1", 2}, // from the estate's name into the room
			{clerk, "1002", "1002", "", "1 = 1", 12},
			{clerk, "101102", "101102", "", "1 = 1", 0}, // not from one room into the next
			{grid, "101", "101", "", "p.building_id = @building", 2},
		} {
			var got, want []string
			apitest.Check(t, db.Raw(`SELECT p.id FROM properties p JOIN estates e ON e.id = p.estate_id
WHERE e.area_code LIKE '520523002%' AND INSTR(CONCAT(e.name, p.label), @word) > 0 AND `+c.where+
				" ORDER BY e.name, p.sort_key",
				map[string]any{"word": c.word, "estate": last.EstateID, "building": last.ID}).Scan(&want).Error)
			for page, more := 1, true; more; page++ {
				a := h.Get(c.token, fmt.Sprintf("/api/v1/staff/search?kind=home&q=%s&estate_id=%s&page=%d",
					url.QueryEscape(c.typed), c.estate, page)).Want(200)
				for i := range a.Items("items") {
					got = append(got, a.Text("items", i, "id"))
				}
				more = a.At("more") == true
			}
			if !slices.Equal(got, want) || len(got) != c.want {
				t.Errorf("%s where %s: %d homes, want %d in the order of these %d", c.typed, c.where, len(got), c.want, len(want))
			}
		}
	})
}

func TestPagesOfMotionsAndOfAResidentsEstatesMakeUpTheWholeList(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		fillCounty(t, h, 22, 2)
		motions := checkPages(t, h, h.Staff(model.RoleCounty, "520523"), "staff/motions?",
			"SELECT id FROM motions ORDER BY created_at DESC, id DESC")
		estates := checkPages(t, h, h.Resident("somebody"), "estates?", "SELECT id FROM estates ORDER BY name, id")
		if motions < 22 || estates != 22 {
			t.Errorf("%d motions, %d estates", motions, estates)
		}
	})
}

func TestCandidatesSayHowManyHomesTheyHave(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		fillCounty(t, h, 2, 45)
		apitest.Check(t, h.Reporting.Rebuild(t.Context()))
		listed := h.Get(h.Staff(model.RoleStreet, street), "/api/v1/staff/project-candidates").Want(200)
		alone, err := h.Projects.EligibilityOf(t.Context(), listed.Text("items", 0, "estate_id"))
		apitest.Check(t, err)
		if listed.Number("items", 0, "homes") != 45 || alone.Homes != 45 {
			t.Errorf("alone %d homes, listed %s", alone.Homes, listed.Raw)
		}
	})
}

func TestProjectsAreListedByTheStepThatTheyAreAt(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		db := fillCounty(t, h, 60, 2)
		var ids []string
		apitest.Check(t, db.Raw("SELECT id FROM projects ORDER BY id").Scan(&ids).Error)
		writeRows(t, h, func(tx *gorm.DB) (err error) {
			for i, id := range ids {
				err = cmp.Or(err,
					tx.Exec("DELETE FROM project_steps WHERE project_id = ? AND step IN ?", id, project.Steps[i%5:]).Error)
			}
			return err
		})
		county := h.Staff(model.RoleCounty, "520523")
		for completed, step := range project.Steps {
			if checkPages(t, h, county, "staff/projects?step="+string(step), `SELECT id FROM projects p
WHERE (SELECT COUNT(*) FROM project_steps s WHERE s.project_id = p.id) = ? ORDER BY batch_year DESC, number`,
				completed) == 0 {
				t.Errorf("no project is at %s", step)
			}
		}
	})
}

func TestTheLedgerGivesAnEstatesSizeAsItIsAlsoRightAfterACorrection(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		db := fillCounty(t, h, 24, 45)
		clerk := h.Staff(model.RoleStreet, street)
		check := func(when string, households float64) (estateID string) {
			t.Helper()
			listed := h.Get(clerk, "/api/v1/staff/projects").Want(200)
			one := h.Get(clerk, "/api/v1/staff/projects/"+listed.Text("items", 0, "id")).Want(200)
			for field, want := range map[string]float64{
				"buildings": 2, "units": 3, "households": households, "area_m2": one.Number("area_m2"),
			} {
				if got := listed.Number("items", 0, field); got != want || one.Number(field) != want {
					t.Errorf("%s: %s listed %v, alone %v, want %v", when, field, got, one.Number(field), want)
				}
			}
			return one.Text("estate_id")
		}
		check("without figures", 45)
		apitest.Check(t, h.Reporting.Rebuild(t.Context()))
		var home model.Property
		apitest.Check(t, db.Where("estate_id = ?", check("with figures", 45)).Take(&home).Error)
		h.Do("PATCH", clerk, "/api/v1/staff/properties/"+home.ID,
			map[string]any{"use": "commercial", "area_m2": 300, "reason": "更正"}).Want(200)
		check("corrected", 44)
	})
}

func TestASurveysRoundCountsAllThatWentBefore(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		db := fillCounty(t, h, 11, 10)
		var ids []string
		apitest.Check(t, db.Raw("SELECT id FROM surveys ORDER BY created_at DESC, id DESC").Scan(&ids).Error)
		writeRows(t, h, func(tx *gorm.DB) (err error) {
			for i, follows := range []string{ids[1], ids[2], ids[3], "", "gone", ids[2]} {
				err = cmp.Or(err, tx.Exec("UPDATE surveys SET follows_id = ? WHERE id = ?", follows, ids[i]).Error)
			}
			return err
		})
		overview := h.Get(h.Staff(model.RoleCounty, "520523"), "/api/v1/staff/overview").Want(200)
		for i, want := range []float64{4, 3, 2, 1, 1, 3} {
			if got := overview.Number("satisfaction", i, "round"); got != want {
				t.Errorf("survey %d is of round %v, want %v", i, got, want)
			}
		}
	})
}

func TestEachOfMoreThanAThousandOpenMotionsIsAnnounced(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		db := fillCounty(t, h, 1, 2)
		var open model.Motion
		apitest.Check(t, db.Where("stage = 'published'").Take(&open).Error)
		open.OpensAt = h.Now().UTC().Add(-time.Hour)
		motions := slices.Repeat([]model.Motion{open}, 1100)
		for i := range motions {
			motions[i].ID = store.NewID()
		}
		writeRows(t, h, func(tx *gorm.DB) error { return store.InsertAll(tx, motions) })
		apitest.Check(t, h.Voting.SendReminders(t.Context()))
		var due int64
		apitest.Check(t, db.Table("motion_reminders").Where("kind = ?", model.RemindOpened).Count(&due).Error)
		if due != 1100 {
			t.Errorf("%d motions are announced", due)
		}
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
		c.Reopened, c.Returns, c.Alerts = i%3, i%7/5, i%5
		if i%19 == 0 {
			c.Danger, c.CallBack = model.GasDanger, model.CalledSettled
		}
		if i%9 == 0 {
			c.Kind, c.Building, c.AreaCode, c.EstateID = "help", "9栋", street, ""
		}
		if i%17 == 0 {
			c.DepartmentName, c.Ticket = "县水利局", "金热线7"
		}
		if more = append(more, c); i%13 == 0 && c.DepartmentCode != "water" {
			helped = append(helped, model.ComplaintHandler{ComplaintID: c.ID, DepartmentCode: "water",
				State: []model.HandlerState{model.PartAnswered, model.PartTaken}[i/13%3/2], At: c.FiledAt})
		}
	}
	writeRows(t, h, func(tx *gorm.DB) error { return store.InsertAll(tx, more) })
	writeRows(t, h, func(tx *gorm.DB) error { return store.InsertAll(tx, helped) })
}

func TestPagesOfCasesMakeUpTheWholeListWhateverNarrowsIt(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		db := fillCounty(t, h, 48, 44)
		multiplyCases(t, h)
		water := h.Department("water", street)
		readers := map[string]string{
			h.Staff(model.RoleStreet, street):          "area_code LIKE '520523002%'",
			h.Staff(model.RoleCommunity, street+"001"): "area_code = '520523002001'",
			h.Staff(model.RoleStreet, apitest.Street):  "1 = 0",
			water: `area_code LIKE '520523002%' AND (department_code = 'water'
AND (danger <> '' OR status NOT IN ('submitted', 'accepted', 'refused', 'merged'))
OR id IN (SELECT complaint_id FROM complaint_handlers))`,
		}
		var estate, other model.Estate
		apitest.Check(t, db.Where("area_code = ?", street+"001").Take(&estate).Error)
		apitest.Check(t, db.Where("area_code = ?", street+"002").Take(&other).Error)
		writeRows(t, h, func(tx *gorm.DB) error { return tx.Model(&other).Update("name", "街道宿舍小区").Error })
		from, until := quantity.DateOf(h.Now()).AddDays(-200), quantity.DateOf(h.Now()).AddDays(-100)
		values := map[string]any{"now": h.Now().UTC(), "estate": estate.ID, "other": other.ID, "from": from.Start().UTC(),
			"until": until.Start().UTC(), "end": until.AddDays(1).Start().UTC(),
			"open": openStates}
		const newest, due = " ORDER BY filed_at DESC, id DESC", " ORDER BY due_at, id"
		const work = " ORDER BY danger = '', due_at, id"
		const late = "(status IN @open AND due_at < @now)"
		for filter, where := range map[string]string{
			"":                        "1 = 1" + newest,
			"status=archived":         "status = 'archived'" + newest,
			"status=assigned":         "status = 'assigned'" + due,
			"category=lift&kind=help": "category_code = 'lift' AND kind = 'help'" + newest,
			"department=water":        "department_code = 'water'" + newest,
			"estate_id=" + estate.ID:  "estate_id = @estate" + newest,
			"overdue=true":            late + due,
			"overdue=false":           "NOT " + late + newest,
			"list=reopened":           "reopened > 0 AND status IN @open" + work,
			"list=overdue":            late + work,
			"list=returned":           "status = 'returned'" + work,
			"list=joint_meeting":      "alerts >= 4 AND status IN @open" + work,
			"kind=complaint&q=" + url.QueryEscape("1栋"): "kind = 'complaint' AND building = '1栋'" + newest,
			"q=T7":                               "ticket = 'T7'" + newest,
			"q=" + url.QueryEscape("9栋"):         "building = '9栋'" + newest,
			"q=" + url.QueryEscape("水务"):         "department_name = '县水务局'" + newest,
			"q=" + url.QueryEscape("水利"):         "department_name = '县水利局'" + newest,
			"q=" + url.QueryEscape("金热线7"):       "ticket = '金热线7'" + newest,
			"q=" + url.QueryEscape("小区"):         "estate_id <> ''" + newest,
			"q=" + url.QueryEscape("街道"):         "(department_name = '鼓场街道办事处' OR estate_id = @other)" + newest,
			"q=" + url.QueryEscape(estate.Name):  "estate_id = @estate" + newest,
			"from=" + string(from):               "filed_at >= @from" + newest,
			"until=" + string(until):             "filed_at < @end" + newest,
			"overdue=true&from=" + string(until): late + " AND filed_at >= @until" + due,
		} {
			most := 0
			for token, visible := range readers {
				query := "SELECT id FROM complaints WHERE filed_at <= @now AND " + visible + " AND " + where
				most = max(most, checkPages(t, h, token, "staff/complaints?"+filter, query, values))
			}
			if most < 5 || filter == "" && most < 2000 {
				t.Errorf("%q finds only %d", filter, most)
			}
		}
		checkPages(t, h, water, "staff/complaints?q="+url.QueryEscape("没有的"), "SELECT id FROM complaints WHERE 1 = 0")
		for token, where := range map[string]string{
			water: "status IN @open AND id IN (SELECT complaint_id FROM complaint_handlers WHERE state <> 'answered')",
			h.Staff(model.RoleCommunity, street+"001"): `area_code = '520523002001' AND (status IN ('rated', 'not_rated')
OR status IN ('submitted', 'accepted') AND danger = '' AND suspected_danger = '' AND came_by <> 'hotline_12345' AND reopened = 0
AND about_community = 0)`, // to call back, or to answer directly
			h.Staff(model.RoleStreet, street): `(status IN ('submitted', 'accepted', 'returned', 'extension_asked', 'reopened')
OR status IN @open AND department_code <> 'water')`, // the only department with an account
		} {
			query := "SELECT id FROM complaints WHERE area_code LIKE '520523002%' AND filed_at <= @now AND " + where +
				" ORDER BY status IN ('rated', 'not_rated'), danger = '', due_at, id"
			if n := checkPages(t, h, token, "staff/complaints?list=mine", query, values); n < 5 {
				t.Errorf("only %d cases wait where %s", n, where)
			}
		}
	})
}

func TestTheWorkOfTheDayCountsEachOfMoreThan500Cases(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		db := fillCounty(t, h, 16, 44)
		multiplyCases(t, h)
		now := h.Now().UTC()
		writeRows(t, h, func(tx *gorm.DB) error { // all wait for the street, and those of one block are late too
			return tx.Exec(`UPDATE complaints SET status = 'submitted', due_at = CASE building WHEN '9栋' THEN ? ELSE ? END`,
				now.AddDate(0, 0, -2), now.AddDate(0, 0, 2)).Error
		})
		var want []complaints.PlaceCount
		apitest.Check(t, db.Raw(`SELECT c.estate_id, COALESCE(e.name, '') AS estate, c.building, COUNT(*) AS count,
SUM(c.building = '9栋') AS overdue FROM complaints c LEFT JOIN estates e ON e.id = c.estate_id
WHERE c.area_code LIKE ? GROUP BY c.estate_id, e.name, c.building`, street+"%").Scan(&want).Error)
		today, err := h.Reporting.Todo(t.Context(),
			model.Caller{Kind: model.StaffSession, Role: model.RoleStreet, AreaCode: street})
		apitest.Check(t, err)
		jobs, cases := map[string]reporting.Job{}, today.Total
		for _, j := range today.Jobs {
			if jobs[j.Code] = j; !strings.HasPrefix(j.Code, "cases") {
				cases -= j.Count
			}
		}
		var all, late int64
		for _, p := range want {
			all, late = all+p.Count, late+p.Overdue
			code := "cases"
			if p.Overdue > 0 {
				code = "cases_overdue"
			}
			if !slices.ContainsFunc(jobs[code].Places, func(w reporting.Waiting) bool {
				return p == complaints.PlaceCount{EstateID: w.EstateID, Estate: w.Estate, Building: w.Building,
					Count: w.Count, Overdue: w.Overdue}
			}) {
				t.Errorf("no place %+v", p)
			}
		}
		if j := jobs["cases"]; all <= 500 || cases != all || j.Count != all-late || j.Overdue != 0 ||
			jobs["cases_overdue"].Count != late {
			t.Errorf("%d cases in the total, %d wait, %d of them late; want %d and %d", cases, j.Count, j.Overdue, all, late)
		}
	})
}

var openStates = slices.DeleteFunc(slices.Clone(complaint.States), func(s complaint.State) bool { return !s.Open() })

const statisticsOfCases = `SELECT COUNT(*) AS received, SUM(status IN @open AND due_at >= @now) AS open,
SUM(status IN @open) AS unfinished,
SUM(status NOT IN @open AND answered_at <= due_at) AS in_time,
SUM(status NOT IN @open AND answered_at > due_at OR status IN @open AND due_at < @now) AS late,
SUM(status NOT IN @open AND answered_at IS NULL) AS unanswered, COUNT(answered_at) AS answered,
SUM(returns > 0) AS returned, SUM(reopened > 0) AS reopened, SUM(stars > 0) AS rated, SUM(stars > 3) AS satisfied,
SUM(status NOT IN @open AND answered_at IS NOT NULL) AS settled,
SUM(status NOT IN @open AND answered_at IS NOT NULL AND call_back <> '') AS called_back FROM complaints WHERE `

func TestStatisticsOfCasesAreWhatTheRowsAddUpTo(t *testing.T) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		db := fillCounty(t, h, 8, 44)
		multiplyCases(t, h)
		reader := model.Caller{Kind: model.StaffSession, Role: model.RoleStreet, AreaCode: street}
		for by, column := range map[complaints.GroupBy]string{
			complaints.ByCategory: "category_code", complaints.ByEstate: "estate_id",
			complaints.ByDepartment: "CASE WHEN status IN ('submitted', 'accepted', 'refused', 'returned') THEN 'street' ELSE department_code END",
			complaints.ByMonth:      "filed_month", complaints.ByCommunity: "area_code",
		} {
			parts, err := h.Complaints.Figures(t.Context(), reader, complaints.Filter{}, by)
			apitest.Check(t, err)
			var received int64
			for i, got := range parts {
				where := "area_code LIKE '520523002%' AND (" + column + " = @part OR @whole)"
				values := map[string]any{"open": openStates, "now": h.Now().UTC(), "part": got.Part, "whole": i == len(parts)-1}
				var want complaints.Figures
				var days []int64
				apitest.Check(t, db.Raw(statisticsOfCases+where, values).Scan(&want).Error)
				apitest.Check(t, db.Raw("SELECT days_taken FROM complaints WHERE answered_at IS NOT NULL AND "+where+
					" ORDER BY days_taken DESC", values).Scan(&days).Error)
				for longer, day := range days { // the least day within which the share was answered
					if within := len(days) - longer; within*2 >= len(days) {
						want.MedianDays = day
						if within*10 >= len(days)*9 {
							want.NinetiethDays = day
						}
					}
				}
				want.FirstAnswers = want.Answered
				want.InTimeRate = new(quantity.BasisPoints(want.InTime * 10_000 / (want.InTime + want.Late)))
				if want.Part, want.Label = got.Part, got.Label; !reflect.DeepEqual(got, want) {
					t.Errorf("by %s:\n got %+v\nwant %+v", by, got, want)
				}
				received += got.Received
			}
			if whole := parts[len(parts)-1].Received; received != 2*whole || whole < 300 {
				t.Errorf("by %s the parts have %d of %d cases", by, received-whole, whole)
			}
		}
	})
}

func TestOnlyAVeryLargeCountyShowsStoredFiguresAndSaysHowOldTheyAre(t *testing.T) {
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
			writeRows(t, h, func(tx *gorm.DB) error { return figurelog.Record(tx, figurelog.Cases, c.AreaCode) })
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
		h.Wait(time.Minute)
		want("when nobody has stored it for long", 5, 4)
		apitest.Check(t, h.Reporting.CatchUp(t.Context()))
		want("caught up", 6, 4)
		if o, _ := read("520523"); o.AsOf.Before(filed.Add(50 * time.Second)) {
			t.Errorf("figures stored a minute after %v are as of %v", filed, o.AsOf)
		}
	})
}
