package bench

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/cmd/demo/county"
	"gongdi/model"
)

// BenchmarkBoard compares the board of a street of 300 estates and 50,000 homes, after a year of work, with the list
// of those estates: the console's first page, and all rows in two pages. Every fifth estate has a collection. The aim
// is at most 3 times the list, or 100 ms.
func BenchmarkBoard(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 64, 0)
		_, err := county.Fill(b.Context(), t.DB, t.Voting.Base,
			county.Size{County: "520523", First: 2, Streets: 1, Estates: 300, Homes: 167, Until: t.Now(), Seed: 1}, func(int) {})
		apitest.Check(b, err)
		clerk := t.Staff(model.RoleStreet, "520523002")
		estates := t.Get(clerk, "/api/v1/staff/estates?page_size=60").Want(200)
		for i := range estates.Items("items") {
			id := t.Post(clerk, "/api/v1/staff/collections", object{"title": "屋面", "basis": "per_home", "amount_fen": 80_000,
				"scope":  object{"type": "estate", "id": estates.Text("items", i, "id")},
				"due_on": t.Now().AddDate(0, 1, 0).Format(time.DateOnly)}).Want(201).Text("id")
			t.Post(clerk, "/api/v1/staff/collections/"+id+"/publish", nil).Want(200)
		}
		read := func(list string, pages, size int) float64 {
			start := time.Now()
			for page := range pages {
				path := fmt.Sprintf("/api/v1/staff/%s?page=%d&page_size=%d", list, page+1, size)
				apitest.Check(b, t.send(http.MethodGet, clerk, path, "", http.StatusOK))
			}
			return time.Since(start).Seconds() * 1000
		}
		measure := func(name string, pages, size int) {
			var lists, boards []float64
			for range 41 {
				lists = append(lists, read("estates", pages, size))
				boards = append(boards, read("board", pages, size))
			}
			b.ReportMetric(median(divide(boards, lists)), name+"-×list")
			b.ReportMetric(median(boards), name+"-ms")
		}
		measure("page", 1, 50)
		measure("all", 2, 200)
	})
}
