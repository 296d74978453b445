package bench

import (
	"fmt"
	"net/http"
	"testing"

	"gongdi/api/apitest"
	"gongdi/cmd/demo/county"
	"gongdi/model"
)

// BenchmarkTodoSummary compares the request that each console polls with the whole of 今日待办, in streets of 3,600 and
// 36,000 homes with 20 new dangers.
func BenchmarkTodoSummary(b *testing.B) {
	for _, estates := range []int{27, 270} {
		b.Run(fmt.Sprint(estates), func(b *testing.B) {
			engines(b, func(b *testing.B, address string) {
				t := found(b, address, 1, 0)
				size := county.Size{County: "520523", First: 2, Streets: 1, Estates: estates, Homes: 134, Until: t.Now(), Seed: 1}
				_, err := county.Fill(b.Context(), t.DB, t.Voting.Base, size, func(int) {})
				apitest.Check(b, err)
				clerk := t.Staff(model.RoleStreet, largeStreet)
				for floor := range 20 {
					report := object{"text": fmt.Sprint(floor+1, "楼有煤气味"), "channel": "call"}
					t.Post(clerk, "/api/v1/staff/complaints", report).Want(http.StatusCreated)
				}
				for _, r := range [][2]string{{"todo", ""}, {"badges", "/summary"}, {"poll", "/summary?dangers_only=true"}} {
					b.Run(r[0], func(b *testing.B) {
						var bytes int
						for b.Loop() {
							bytes = len(t.Get(clerk, "/api/v1/staff/todo"+r[1]).Want(http.StatusOK).Raw)
						}
						b.ReportMetric(float64(bytes), "bytes")
					})
				}
			})
		})
	}
}
