package journey

import (
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/evidence"
)

func (v servedVote) wantService(served, announced int) {
	v.T.Helper()
	got := v.Get(v.clerk, v.path+"/service").Want(200)
	for state, want := range map[string]int{"served": served, "announced": announced, "unserved": len(v.roll) - served - announced} {
		listed := v.Get(v.clerk, v.path+"/service/voters?state="+state).Want(200).Number("total")
		if got.Number(state, "heads") != float64(want) || listed != float64(want) {
			v.T.Fatalf("want %d %s, %v are listed: %s", want, state, listed, got.Raw)
		}
	}
}

func TestServiceNamesAndAnnouncesExactlyTheUnserved(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openServedVote(t, h, object{"kind": "ordinary", "paper_check": "single"})
		_, home := homeOf(v.roll[0])
		tenant, rest := v.bind("tenant", home, "tenant"), len(v.roll)-4
		var homes []any
		for i, voter := range v.roll {
			if i >= 4 {
				v.Put(v.clerk, v.path+"/ballots/"+v.voter(i), object{"channel": "paper", "choice": "agree", "signed_on": v.today()}).Want(200)
				continue
			}
			for _, p := range voter.(map[string]any)["properties"].([]any) {
				homes = append(homes, p.(map[string]any)["label"])
			}
		}
		check := v.Get(v.clerk, v.path+"/seal-preflight").Want(200)
		if at := slices.Index(warningCodes(check.At("warnings")), "unserved"); at < 0 ||
			!slices.Equal(check.Items("warnings", at, "homes"), homes) {
			t.Fatalf("want %v: %s", homes, check.Raw)
		}
		if got := v.Get(v.clerk, v.path+"/service/voters?q="+url.QueryEscape(homes[0].(string))); got.Number("total") != 1 {
			t.Errorf("%s", got.Raw)
		}

		announced, publish := object{"way": "announced"}, v.path+"/service/announcements"
		v.Post(v.clerk, v.door(0)+"/deliveries", announced).Code(409, "announcement_missing")
		v.Post(v.clerk, publish, object{"voter_ids": []string{"none"}}).Code(422, "invalid_request")
		preview := v.Get(v.clerk, v.path+"/service/announcement-preview").Want(200)
		notice := v.Post(v.clerk, publish, object{"voter_ids": preview.At("voter_ids")}).Want(201).Text("notice_id")
		v.wantService(rest, 4)
		entry := v.Post(v.clerk, v.door(0)+"/deliveries", announced).Want(201).Text("id")
		v.Post(v.clerk, v.door(4)+"/deliveries", announced).Code(409, "announcement_missing")
		v.Post(v.clerk, v.door(0)+"/deliveries/"+entry+"/withdraw", object{"cause": "mistake", "reason": "有误"}).Code(409, "delivery_announced")
		v.Get(v.clerk, v.path+"/service/announcement-preview").Code(409, "nobody_unserved")
		apitest.Check(t, h.Notices.Deliver(t.Context()))
		if !strings.Contains(string(v.Get(tenant, "/api/v1/inbox").Raw), "未送达公告") ||
			!strings.Contains(v.Get(tenant, "/api/v1/notices/"+notice).Want(200).Text("html"), "1栋1单元101、102、103、104</p>") {
			t.Error("the announcement did not reach the resident")
		}
		if warnsOf(v.Get(v.clerk, v.path+"/seal-preflight"), "unserved") || states(v.Get(v.clerk, v.path+"/doors"))["delivered"] != 0 {
			t.Error("an announced door is neither unserved nor delivered")
		}
		if reached := v.countReached(); reached != rest {
			t.Errorf("the overview has %d reached, want %d", reached, rest)
		}

		notice = "/api/v1/staff/notices/" + notice
		v.Post(v.clerk, notice+"/revise", object{"title": "改", "body": "改", "reason": "改动"}).Code(409, "notice_generated")
		v.Post(v.clerk, notice+"/withdraw", object{"reason": "先寄信"}).Want(200)
		v.wantService(rest, 0)
		v.Post(v.clerk, v.door(0)+"/deliveries", announced).Code(409, "announcement_missing")
		if got := v.Get(v.clerk, v.door(0)+"/contacts"); got.Text("withdrawn_deliveries", 0, "withdrawn", "reason") != "先寄信" {
			t.Errorf("%s", got.Raw)
		}
		v.Get(v.clerk, v.path+"/service-record.json").Code(409, "motion_not_closed")
		v.Post(v.clerk, v.path+"/close", object{"reason": "提前结束"}).Want(200)
		var record evidence.ServiceRecord
		apitest.Check(t, json.Unmarshal(v.Get(v.clerk, v.path+"/service-record.json").Want(200).Raw, &record))
		if record.Unserved.Heads != 4 {
			t.Errorf("%+v", record)
		}
	})
}

func (v servedVote) countReached() int {
	v.Wait(2 * time.Second) // the overview is cached
	return int(v.Get(v.clerk, "/api/v1/staff/overview").Want(200).At("motions", 0, "reached", "heads").(float64))
}

func TestServiceByLettersIsCorrectedAndTakenBack(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openServedVote(t, h, nil)
		for _, bad := range []object{{"way": "letter"}, {"way": "message"}, {"way": "letter", "tracking_number": "=1+1"},
			{"way": "handed", "tracking_number": "XA000001"}, {"way": "handed", "served_on": "2020-01-01"},
			{"way": "handed", "served_on": "2999-01-01"}} {
			v.Post(v.clerk, v.door(0)+"/deliveries", bad).Code(422, "invalid_request")
		}
		receipt, last := v.paperPicture(t), len(v.roll)-1
		mail := func(token, number string, files ...string) apitest.Answer {
			return v.Post(token, v.path+"/deliveries", object{"way": "letter", "items": []object{
				{"voter_id": v.voter(0), "tracking_number": "ｘａ 0000-01", "file_ids": []string{receipt}},
				{"voter_id": v.voter(last), "tracking_number": number, "file_ids": append([]string{}, files...)}}})
		}
		refused := func(a apitest.Answer, field string) {
			t.Helper()
			if !strings.Contains(string(a.Want(422).Raw), "body.items[1]."+field) {
				t.Errorf("%s", a.Raw)
			}
		}
		refused(mail(v.clerk, "XA000001"), "tracking_number")
		refused(mail(v.clerk, "XA000002", "none"), "file_ids")
		v.wantService(0, 0)
		if mail(v.clerk, "XA000002").Want(201).Number("recorded") != 2 || mail(v.clerk, "XA000002").Number("repeated") != 2 {
			t.Error("letters sent twice are not recorded once")
		}

		letter := v.door(0) + "/deliveries/" + v.Get(v.clerk, v.door(0)+"/contacts").Text("deliveries", 0, "id")
		correction := object{"tracking_number": "XA000003", "reason": "抄错"}
		right := "/deliveries/" + v.Post(v.clerk, letter+"/correct", correction).Want(200).Text("id")
		v.Post(v.clerk, letter+"/correct", correction).Code(409, "delivery_withdrawn")
		v.Get(v.clerk, v.door(0)+right+"/files/"+receipt).Want(200)
		v.Get(v.clerk, v.door(1)+right+"/files/"+receipt).Want(404)
		if got := v.Get(v.clerk, v.door(0)+"/contacts"); got.Text("deliveries", 0, "tracking_number") != "XA000003" ||
			got.Text("withdrawn_deliveries", 0, "tracking_number") != "XA000001" {
			t.Errorf("%s", got.Raw)
		}
		v.wantService(2, 0)

		grid := h.Staff(model.RoleGrid, apitest.Street+"001")
		building := v.Get(v.clerk, "/api/v1/staff/estates/"+v.estates["临江花园"]+"/buildings").Text("items", 0, "id")
		member := v.Get(v.clerk, "/api/v1/staff/grid-members").Text("items", 0, "id")
		v.Put(v.clerk, "/api/v1/staff/grid-members/"+member+"/buildings", object{"building_ids": []string{building}}).Want(200)
		refused(mail(grid, "XA000002"), "voter_id")
		if v.Get(grid, v.path+"/service").Number("served", "heads") != 1 ||
			v.Get(grid, v.path+"/service/voters").Number("total") != v.Get(grid, v.path+"/voters").Number("total") {
			t.Error("the grid sees beyond its building")
		}
		returned := object{"cause": "returned", "reason": "查无此人"}
		v.Post(grid, v.door(0)+right+"/withdraw", returned).Code(403, "not_your_delivery")
		for range 2 {
			v.Post(v.clerk, v.door(0)+right+"/withdraw", returned).Want(200)
		}
		own := v.door(1) + "/deliveries/" + v.Post(grid, v.door(1)+"/deliveries", object{"way": "handed"}).Want(201).Text("id")
		v.Post(grid, own+"/withdraw", returned).Code(422, "invalid_request")
		v.Post(grid, own+"/withdraw", object{"cause": "mistake", "reason": "点错"}).Want(200)
		v.wantService(1, 0)
		if v.countReached() != 0 || v.Get(grid, v.path+"/service/voters").At("items", 0, "returned") != true {
			t.Error("a withdrawn delivery counts, or a returned letter is not shown")
		}
	})
}

func TestServiceWarningsComeOnceForEachClose(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		closes := h.Now().Add(72*time.Hour + 10*time.Minute)
		v := openServedVote(t, h, object{"kind": "ordinary", "closes_at": closes, "count_until": closes.Add(48 * time.Hour)})
		after := func(d time.Duration, warnings int, tasks float64) {
			t.Helper()
			h.Wait(d)
			for range 2 {
				apitest.Check(t, h.Voting.WarnOfUnserved(t.Context()))
			}
			var told int
			apitest.Check(t, h.DB.Read(t.Context()).Raw("SELECT COUNT(DISTINCT at) FROM resident_tidings WHERE kind = 'office_unserved'").Scan(&told).Error)
			v.clerk = h.Staff(model.RoleStreet, apitest.Street)
			if got := counted(v.Get(v.clerk, "/api/v1/staff/todo").Want(200))["unserved"]; told != warnings || got != tasks {
				t.Fatalf("%d warnings and %v tasks", told, got)
			}
		}
		extend := func(by time.Duration) {
			v.Post(v.clerk, v.path+"/extend", object{"closes_at": closes.Add(by), "reason": "参与不足"}).Want(200)
		}
		after(0, 0, 0)
		after(3*time.Hour, 1, 1)
		extend(time.Hour)
		after(time.Second, 2, 1)
		extend(24 * time.Hour)
		after(time.Second, 2, 0)
		notice := v.Post(v.clerk, v.path+"/service/announcements", object{}).Want(201).Text("notice_id")
		after(24*time.Hour, 2, 0)
		v.Post(v.clerk, "/api/v1/staff/notices/"+notice+"/withdraw", object{"reason": "先上门"}).Want(200)
		after(0, 3, 1)
		after(72*time.Hour, 4, 0)
	})
}

func TestServiceIsNotWhatAnImpostorOpened(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		served := func(want float64) {
			t.Helper()
			if got := w.Get(w.clerk, "/api/v1/staff/motions/"+motion+"/service").Want(200); got.Number("served", "heads") != want {
				t.Fatalf("%s", got.Raw)
			}
		}
		stranger, binding := w.claim("stranger", 0, "甲", "phone", "verified")
		w.Get(stranger, "/api/v1/motions/"+motion).Want(200)
		served(1)
		ending := w.Post(w.clerk, binding+"/end", object{"reason": "冒用", "cause": "not_the_person"}).Want(200).Text("id")
		w.act(w.second, ending, "confirm").Want(200)
		served(0)
		w.actTogether(ending, "revert")
		served(1)
	})
}

func TestServiceOfAnAssemblyIsOneForAllQuestions(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		draft := s.Post(s.clerk, "/api/v1/staff/assemblies", object{
			"scope": object{"type": "estate", "id": s.estates["临江花园"]}, "title": "业主大会",
			"motions":  []object{{"kind": "ordinary", "title": "管理规约", "text": "是否同意？"}, {"kind": "ordinary", "title": "议事规则", "text": "是否同意？"}},
			"opens_at": s.Now().Add(-time.Minute), "closes_at": s.Now().Add(time.Hour)}).Want(201)
		id := draft.Text("id")
		s.Get(s.clerk, "/api/v1/staff/motions/"+id+"/service").Code(409, "motion_not_published")
		s.Post(s.clerk, "/api/v1/staff/assemblies/"+id+"/publish", nil).Want(200)
		s.Get(s.clerk, "/api/v1/staff/motions/"+draft.Text("motions", 0, "id")+"/service").Code(409, "part_of_assembly")
		v := servedVote{s, "/api/v1/staff/motions/" + id, s.voters(id)}
		_, first := homeOf(v.roll[0])
		_, second := homeOf(v.roll[1])
		s.Get(s.bind("reader", first, "owner"), "/api/v1/assemblies/"+id).Want(200)
		s.Put(s.bind("voter", second, "owner"), "/api/v1/assemblies/"+id+"/ballots/"+v.voter(1), object{"answers": []object{
			{"motion_id": draft.Text("motions", 0, "id"), "choice": "agree"},
			{"motion_id": draft.Text("motions", 1, "id"), "choice": "oppose"}}}).Want(200)
		if text := s.Get(s.clerk, v.path+"/service/announcement-preview").Text("body"); !strings.Contains(text, "（2）议事规则") {
			t.Error(text)
		}
		s.Post(s.clerk, v.path+"/service/announcements", object{}).Want(201)
		s.Post(s.clerk, "/api/v1/staff/assemblies/"+id+"/close", object{"reason": "提前结束"}).Want(200)
		s.Get(s.clerk, v.path+"/service-record.json").Want(200)
		v.wantService(2, len(v.roll)-2)
	})
}
