package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestTheOfficeAsksWhenPeriodsEnd(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		forgetHolidaysAfter(h, 2026)
		street, path := h.Staff(model.RoleStreet, apitest.Street), "/api/v1/staff/calendar/"
		for query, want := range map[string]string{
			"publicity-end?from=2026-09-24&days=7":   "2026-10-08",
			"publicity-end?from=2026-11-21&days=7":   "2026-11-30",
			"publicity-end?from=2026-12-30&days=366": "2027-12-31",
		} {
			got := h.Get(street, path+query).Want(200)
			if got.Text("date") != want || got.At("provisional") != (want > "2027") {
				t.Errorf("%s: %s, want %s", query, got.Raw, want)
			}
		}
		for _, query := range []string{
			"from=2026-02-30&days=5", "from=x&days=5", "from=2026-09-18&days=0", "from=2026-09-18&days=367",
			"from=2026-09-18", "days=5",
			"from=9999-12-31&days=5", "from=2026-09-18&days=x",
		} {
			h.Get(street, path+"publicity-end?"+query).Want(422)
		}
		both := h.Get(street, path+"holidays?year=2026&until_year=2027").Want(200)
		if both.Text("items", 0, "date") != "2026-01-01" || both.At("published") != false ||
			both.Text("items", len(both.Items("items"))-1, "date") != "2027-10-03" {
			t.Errorf("%s", both.Raw)
		}
		if got := h.Get(street, path+"holidays?year=2027").Want(200); got.At("published") != false ||
			got.Text("items", 1, "date") != "2027-02-05" || got.Text("items", 1, "name") != "春节" {
			t.Errorf("%s", got.Raw)
		}
		notice := object{"text": `{"year":2027,"days":[{"name":"元旦","date":"2027-01-01","isOffDay":true}]}`}
		done := h.Post(h.Staff(model.RoleAdmin, apitest.Street), path+"notices", notice).Want(200)
		if done.Number("year") != 2027 || len(done.Items("added")) != 1 || len(done.Items("removed")) != 0 {
			t.Errorf("%s", done.Raw)
		}
		if got := h.Get(street, path+"publicity-end?from=2026-12-30&days=2").Want(200); got.Text("date") != "2027-01-04" ||
			got.At("provisional") != false {
			t.Errorf("%s", got.Raw)
		}
		if got := h.Get(street, path+"holidays?year=2027").Want(200); got.Number("total") != 13 ||
			got.At("published") != true {
			t.Errorf("%s", got.Raw)
		}
		text := map[string]any{"text": `国务院办公厅关于2027年部分节假日安排的通知
一、元旦：1月1日（周五）至3日（周日）放假，共3天。二、春节：2月5日（农历除夕、周五）至11日放假调休，共7天。1月31日（周日）、2月20日（周六）上班。三、清明节：4月3日至5日放假，共3天。
四、劳动节：5月1日至5日放假调休，共5天。4月25日（周日）、5月8日（周六）上班。五、端午节：6月9日（周三）放假1天，不调休。六、中秋节：9月15日（周三）放假1天，不调休。七、国庆节：10月1日至7日放假调休，共7天。9月26日（周日）、10月9日（周六）上班。`}
		if read := h.Post(street, path+"notices?dry_run=true", text).Want(200); len(read.Items("days")) != 33 ||
			len(read.Items("added")) != 32 {
			t.Errorf("%d days read: %s", len(read.Items("days")), read.Raw)
		}
		if got := h.Get(street, path+"holidays?year=2027").Want(200); got.Number("total") != 13 {
			t.Errorf("a dry run changed the calendar: %s", got.Raw)
		}
		pasted := h.Post(street, path+"notices", text).Want(200)
		if pasted.Number("year") != 2027 || len(pasted.Items("added")) != 32 {
			t.Errorf("%d added: %s", len(pasted.Items("added")), pasted.Raw)
		}
		if got := h.Get(street, path+"publicity-end?from=2027-01-29&days=1").Want(200); got.Text("date") != "2027-01-31" ||
			got.At("provisional") != false {
			t.Errorf("%s", got.Raw)
		}
		h.Post(street, path+"notices", map[string]any{"text": "2027年放假：1月1日放假"}).Code(422, "holidays_incomplete")
		h.Post(h.Staff(model.RoleCommunity, apitest.Street), path+"notices", notice).Code(403, "forbidden")
		h.Post(street, path+"notices", object{"text": "PK"}).Code(422, "holidays_unreadable")
		h.Post(street, path+"notices", object{"text": "{}"}).Code(422, "holidays_no_year")
		h.Post(street, path+"notices", object{"text": `{"year":2027,"days":[{"date":"1","isOffDay":true}]}`}).Code(422, "holidays_wrong_day")
	})
}
