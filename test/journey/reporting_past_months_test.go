package journey

import (
	"strings"
	"testing"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model/quantity"
)

// wantLedgerOf compares a month's 完成投资 and 新增停车位, which are parted by a space.
func (s *street) wantLedgerOf(month, want string) {
	s.T.Helper()
	rows := s.sheetOf(s.Get(s.clerk, staffAPI+"reports/monthly.xlsx?month="+month).Want(200).Raw, "统计指标")
	got := strings.NewReplacer(",", "", ".00", "").Replace(rows["完成投资"][3] + " " + rows["新增停车位"][3])
	if got != want {
		s.T.Errorf("the ledger of %s has %s, want %s", month, got, want)
	}
}

func (s *street) newParking(estate string, places int, more fields) fields {
	return s.renewal(withFields(fields{"estate_id": s.estates[estate], "works": []fields{{"class": "complete",
		"item": "停车位", "unit": "个", "quantity_hundredths": 9000, "done_hundredths": places * 100}},
		"dates": fields{"started": fields{"actual": "2026-08-03"}}}, more))
}

func TestAPastMonthHasTheLedgerOfItsLastDay(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园")
		s.goTo("2026-11-10")
		project := projects + "/" + s.Post(s.clerk, projects, s.newParking("甲园", 10, fields{"paid_bp": 2000})).
			Want(201).Text("id")
		edit := func(places int, more fields) {
			body := s.newParking("甲园", places, more)
			delete(body, "estate_id")
			s.Put(s.clerk, project, body).Want(200)
		}
		s.goTo("2026-12-10")
		edit(30, fields{"paid_bp": 5000})
		s.goTo("2027-01-10")
		edit(50, fields{"paid_bp": 5000, "total_fen": 800_000_00})
		s.goTo("2027-02-10")
		report := s.Post(s.clerk, project+"/reports", fields{"on": "2027-02-08", "works_done_bp": 8000, "paid_bp": 7500})
		report.Want(201)
		s.goTo("2027-04-06")
		// The works ended in March, and their last quantity is entered in April.
		edit(90, fields{"paid_bp": 9000, "total_fen": 800_000_00, "dates": fields{
			"started": fields{"actual": "2026-08-03"}, "finished": fields{"actual": "2027-03-30"}}})
		for _, today := range []quantity.Date{"2027-04-07", "2027-09-01"} {
			s.goTo(today)
			for month, want := range map[string]string{
				"2026-07": "0 0", "2026-09": "未填 未填", "2026-10": "100000 10", "2026-11": "100000 10",
				"2026-12": "250000 30", "2027-01": "400000 50", "2027-02": "600000 50", "2027-03": "600000 90",
				"2027-04": "720000 90",
			} {
				s.wantLedgerOf(month, want)
			}
		}
	})
}

func TestAPastMonthHasTheZonesBudgetOfItsLastDay(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园")
		s.goTo("2026-11-10")
		const heads = "项目编号,片区,小区,年度,总投资(万元),支付进度(%)"
		s.importLedger(heads + "|K,东片,甲园,2026,900,10|K,东片,乙园,2026,900,10")
		s.goTo("2026-12-10")
		s.Put(s.clerk, s.findProject("甲园")+"/zone-payment", fields{"paid_bp": 3000}).Want(200)
		s.goTo("2027-02-03")
		for _, estate := range []string{"甲园", "乙园"} {
			s.Post(s.clerk, s.findProject(estate)+"/reports",
				fields{"on": "2027-01-30", "works_done_bp": 5000, "paid_bp": 5000}).Want(201)
		}
		s.importLedger(heads + "|K,东片,甲园,2026,1000,60|K,东片,乙园,2026,1000,60")
		s.goTo("2027-06-01")
		for month, want := range map[string]string{"2026-10": "0 0", "2026-11": "900000 0", "2026-12": "2700000 0",
			"2027-01": "4500000 0", "2027-02": "6000000 0", "2027-06": "6000000 0"} {
			s.wantLedgerOf(month, want)
		}
	})
}

func TestAnEarlierReleasesLedgerCountsFromItsLastChange(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := openBoard(h, "甲园", "乙园", "丙园")
		s.goTo("2026-11-10")
		project := projects + "/" + s.Post(s.clerk, projects, s.newParking("甲园", 10, nil)).Want(201).Text("id")
		s.importLedger("项目编号,片区,小区,年度,总投资(万元),支付进度(%)|K,东片,乙园,2026,900,10|K,东片,丙园,2026,900,10")
		s.Post(s.clerk, project+"/reports", fields{"on": "2026-09-08", "works_done_bp": 2000, "paid_bp": 2000}).Want(201)
		s.goTo("2027-03-01")
		apitest.Check(t, store.Tx(t.Context(), s.DB, func(tx *gorm.DB) error {
			if err := tx.Exec("DELETE FROM zone_readings").Error; err != nil {
				return err
			}
			return tx.Exec("DELETE FROM project_readings").Error
		}))
		for range 2 {
			apitest.Check(t, s.Projects.BackfillReadings(t.Context()))
			for month, want := range map[string]string{"2026-08": "未填 未填", "2026-09": "100000 未填",
				"2026-11": "1000000 10", "2027-02": "1000000 10"} {
				s.wantLedgerOf(month, want)
			}
		}
	})
}
