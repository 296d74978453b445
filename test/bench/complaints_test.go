package bench

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
)

// BenchmarkCases reads what the office works with when the street has 100,000
// cases of five years: its lists with their filters, and a month's figures; and
// what a department works with, to which a quarter of them belong.
func BenchmarkCases(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 100, 1)
		fileMany(b, t.DB, t.Now().UTC(), 100_000, "")
		month := quantity.DateOf(t.Now().AddDate(0, -1, 0))[:7]
		from, until := string(month)+"-01", string(month)+"-28"
		water := t.Department("water", apitest.Street)
		arms := []arm{}
		for _, q := range []struct{ name, path string }{
			{"newest", "complaints"},
			{"overdue", "complaints?list=overdue"},
			{"due-today", "complaints?list=due_today"},
			{"mine", "complaints?list=mine"},
			{"filtered", "complaints?status=assigned&department=water&category=water_drain_works&overdue=true"},
			{"month", "complaints?from=" + from + "&until=" + until},
			{"number", "complaints?q=250000123"},
			{"figures", "complaint-statistics?by=category&from=" + from + "&until=" + until},
		} {
			arms = append(arms, arm{q.name, func(int, int64) error {
				return t.send(http.MethodGet, t.clerk, "/api/v1/staff/"+q.path, "", http.StatusOK)
			}})
		}
		for _, q := range []struct{ name, path string }{
			{"own-newest", "complaints"},
			{"own-mine", "complaints?list=mine"},
			{"own-overdue", "complaints?overdue=true"},
			{"own-answered", "complaints?status=archived"},
			{"own-month", "complaints?from=" + from + "&until=" + until},
		} {
			arms = append(arms, arm{q.name, func(int, int64) error {
				return t.send(http.MethodGet, water, "/api/v1/staff/"+q.path, "", http.StatusOK)
			}})
		}
		compare(b, 1, arms...)
	})
}

// BenchmarkCaseSearch compares a search of 12,000 encrypted texts of 100 characters with their statistics.
func BenchmarkCaseSearch(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 100, 1)
		fileMany(b, t.DB, t.Now().UTC(), 12_000, t.Complaints.Vault.Encrypt("complaint.words", strings.Repeat("楼道的灯坏了好几天，", 10)))
		get := func(path string) func(int, int64) error {
			return func(int, int64) error {
				return t.send(http.MethodGet, t.clerk, "/api/v1/staff/"+path, "", http.StatusOK)
			}
		}
		compare(b, 1, arm{"figures", get("complaint-statistics")},
			arm{"no-hit", get("complaints?q=" + url.QueryEscape("漏水"))},
			arm{"all-hit", get("complaints?q=" + url.QueryEscape("楼道"))})
	})
}

// fileMany writes cases, 20,000 a year: nineteen of twenty are done.
func fileMany(b *testing.B, db *store.DB, now time.Time, count int, encryptedText string) {
	b.Helper()
	categories := []struct{ code, department string }{{"water_drain_works", "water"}, {"lift", "market_regulation"},
		{"other", "street"}, {"greening", "urban_management"}}
	open := []complaint.State{complaint.Submitted, complaint.Accepted, complaint.Assigned, complaint.Taken,
		complaint.InProgress}
	apitest.Check(b, store.Tx(b.Context(), db, func(tx *gorm.DB) error {
		rows, parts := make([]model.Complaint, 0, 1000), make([]model.ComplaintHandler, 0, 1000)
		for i := range count {
			at := now.Add(-time.Duration(count-i) * 26 * time.Minute)
			what := categories[i%len(categories)]
			c := model.Complaint{
				ID: store.NewID(), Number: fmt.Sprintf("25%07d", i), AreaCode: apitest.Street + fmt.Sprintf("%03d", i%12),
				EstateID: fmt.Sprintf("estate%020d", i%100),
				Kind:     model.Complaining, Channel: model.ByMiniProgram, CategoryCode: what.code, DepartmentCode: what.department,
				DepartmentName: "部门", Clause: "负责",
				Status: complaint.Archived, FiledAt: at, DueFrom: at, AcceptDueAt: at.AddDate(0, 0, 1), DueAt: at.AddDate(0, 0, 7),
				FirstDueAt: at.AddDate(0, 0, 7),
				FiledMonth: string(quantity.DateOf(at))[:7], UpdatedAt: at, ResolveDays: 5, Stars: i % 6,
				Words: encryptedText,
			}
			if i%20 == 0 && i > count/2 {
				c.Status = open[i/20%len(open)]
			} else {
				answered := at.Add(time.Duration(i%240) * time.Hour)
				c.AnsweredAt, c.DaysTaken = &answered, i%240/24
			}
			rows = append(rows, c)
			parts = append(parts, model.ComplaintHandler{ComplaintID: c.ID, DepartmentCode: what.department, LeadPart: true,
				State: model.PartAnswered, At: at})
			if len(rows) == cap(rows) {
				apitest.Check(b, tx.CreateInBatches(rows, 100).Error)
				apitest.Check(b, tx.CreateInBatches(parts, 500).Error)
				rows, parts = rows[:0], parts[:0]
			}
		}
		return nil
	}))
}
