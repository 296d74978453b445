package journey

import (
	"bytes"
	"net/http"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/evidence/evidencetest"
)

// phoneOf is the number that the list has for a home, and its owner's id.
func (s *street) phoneOf(home string) string {
	s.T.Helper()
	full := s.Post(s.clerk, "/api/v1/staff/properties/"+home+"/reveal", map[string]any{"reason": "测试"}).Want(http.StatusOK)
	return full.Text("owners", 0, "phone")
}

func TestTheFirstScreenOfThePhoneIsOneCall(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", map[string]any{"kind": "ordinary", "subject": "fund_use", "title": "维修资金",
			"summary": "修屋面，花 10 万元。", "paper_check": "single"})
		voters := s.voters(motion)
		voter, home := homeOf(voters[0])
		s.Do(http.MethodPut, s.clerk, "/api/v1/staff/areas/"+apitest.Street+"/telephone",
			map[string]any{"telephone": "0857-7212345"}).Want(http.StatusNoContent)
		s.Do(http.MethodPut, s.clerk, "/api/v1/staff/areas/"+apitest.Street+"/telephone",
			map[string]any{"telephone": "abc"}).Code(422, "invalid_request")

		number := s.phoneOf(home)
		_, other := s.byPhone("slip", home, "19900000042", "owner")
		if other.Want(201).Text("status") != "pending" || other.Text("pending_because") != "no_match" {
			t.Errorf("another number: %s", other.Raw)
		}
		owner, tied := s.byPhone("owner", home, number, "owner")
		if tied.Want(201).Text("status") != "verified" || tied.Text("unit_id") == "" ||
			tied.Text("telephone") != "0857-7212345" {
			t.Fatalf("the list's own number: %s", tied.Raw)
		}
		first := s.Get(owner, "/api/v1/me/home").Want(200)
		if len(first.Raw) > 20<<10 || first.Text("waiting", 0, "id") != motion || first.Text("waiting", 0, "do") != "vote" ||
			first.Text("waiting", 0, "question") != "您同意使用临江花园的维修资金吗？" || first.Text("homes", 0, "building") == "" {
			t.Errorf("%d bytes: %s", len(first.Raw), first.Raw)
		}
		s.Put(owner, "/api/v1/motions/"+motion+"/ballots/"+voter, map[string]any{"choice": "agree"}).Want(200)
		voted := s.Get(owner, "/api/v1/me/home").Want(200)
		if len(voted.Items("waiting")) != 0 || voted.Text("running", 0, "id") != motion {
			t.Errorf("after the ballot: %s", voted.Raw)
		}
		s.Post(owner, "/api/v1/inbox/read", nil).Want(http.StatusNoContent)
		if left := s.Get(owner, "/api/v1/me/home").Number("unread"); left != 0 {
			t.Errorf("%v messages are unread", left)
		}

		estate := s.estates["临江花园"]
		units := s.Get(owner, "/api/v1/estates/"+estate+"/units").Want(200)
		code := s.Get("", "/api/v1/public/codes/u:"+units.Text("items", 0, "id")).Want(200)
		if code.Text("at", "estate_id") != estate || code.Text("at", "unit") == "" ||
			code.Text("motions", 0, "id") != motion || code.Text("at", "telephone") == "" {
			t.Errorf("a stairwell's code: %s", code.Raw)
		}
		public := s.Get("", "/api/v1/public/motions/"+motion).Want(200)
		if public.Text("summary") != "修屋面，花 10 万元。" || public.Body["outcome"] != nil {
			t.Errorf("%s", public.Raw)
		}
		s.Post(s.clerk, "/api/v1/staff/motions/"+motion+"/close", map[string]any{"reason": "演示"}).Want(200)
		sealed := s.Get(owner, "/api/v1/motions/"+motion).Want(200)
		if sealed.Text("outcome") != "not_passed" || sealed.At("my_ballots", 0, "in_result") != true {
			t.Errorf("after the seal: %s", sealed.Raw)
		}
		s.grantEvidence(owner, motion)
		proof := s.Get(owner, "/api/v1/motions/"+motion+"/evidence.zip").Want(200)
		report, err := evidencetest.Verify(bytes.NewReader(proof.Raw), int64(len(proof.Raw)), nil)
		apitest.Check(t, err)
		if !report.IsValid() || report.Sealed.Motion.Question != "您同意使用临江花园的维修资金吗？" || report.Sealed.Motion.Summary == "" {
			t.Errorf("%+v %+v", report.Findings, report.Sealed.Motion)
		}
	})
}

func TestWhatOwnersHaveToSettleWaitsOnTheFirstScreenUntilTheCountEnds(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", map[string]any{"kind": "ordinary", "paper_check": "single"})
		voter, home := homeOf(s.voters(motion)[0])
		one, other := s.bind("one", home, "owner"), s.bind("other", home, "owner")
		path := "/api/v1/motions/" + motion + "/ballots/" + voter
		asks := func(when, do string) {
			t.Helper()
			for _, owner := range []string{one, other} {
				first := s.Get(owner, "/api/v1/me/home").Want(200)
				if do == "" && len(first.Items("waiting")) > 0 || do != "" && (len(first.Items("waiting")) != 1 ||
					first.Text("waiting", 0, "do") != do || first.Text("waiting", 0, "homes", 0) == "") {
					t.Errorf("%s: %s", when, first.Raw)
				}
			}
		}
		asks("before anybody voted", "vote")
		s.Put(one, path, map[string]any{"choice": "agree"}).Want(200)
		asks("after one voted", "")
		s.Post(other, path+"/dispute", map[string]any{"reason": "没有商量"}).Want(201)
		asks("while they differ", "settle_dispute")
		s.Do(http.MethodDelete, other, path+"/dispute", nil).Want(http.StatusNoContent)
		today := s.Now().In(time.FixedZone("", 8*3600)).Format(time.DateOnly)
		s.Put(s.clerk, "/api/v1/staff"+strings.TrimPrefix(path, "/api/v1"), map[string]any{"channel": "paper",
			"choice": "oppose", "signed_on": today}).Want(200)
		asks("with another word on paper", "settle_conflict")
		s.Wait(90 * time.Minute) // the phone's time is over, the count goes on
		asks("during the count", "settle_conflict")
		s.Post(one, path+"/conflict", map[string]any{"stands": "paper"}).Want(200)
		asks("after an owner's word", "")
	})
}

func TestAChildSeesWhoseBallotItIsAndProvesANumber(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", map[string]any{"kind": "ordinary"})
		voter, home := homeOf(s.voters(motion)[0])
		owner, tied := s.byPhone("mother", home, s.phoneOf(home), "owner")
		tied.Want(201)
		token := s.Post(owner, "/api/v1/me/grants", map[string]any{"voter_id": voter, "motion_id": motion,
			"until": s.Now().Add(24 * time.Hour)}).Want(201).Text("token")
		child := s.Resident("child")
		invited := s.Get(child, "/api/v1/grants/"+token).Want(200)
		if invited.Text("motion_id") != motion || invited.Text("estate") != "临江花园" || invited.Text("question") == "" ||
			!strings.Contains(invited.Text("principal_masked"), "*") {
			t.Errorf("%s", invited.Raw)
		}
		s.Get(child, "/api/v1/grants/nothing").Code(404, "not_found")
		s.Post(child, "/api/v1/grants/"+token+"/accept", nil).Code(403, "agent_not_verified")
		s.Post(child, "/api/v1/grants/"+token+"/accept",
			map[string]any{"phone_code": h.Wechat.PhoneCode("child", "19900000077")}).Want(200)
		s.Put(child, "/api/v1/motions/"+motion+"/ballots/"+voter, map[string]any{"choice": "agree"}).Want(200)
		s.Get(s.Resident("stranger"), "/api/v1/grants/"+token).Code(409, "grant_ended")
	})
}

func TestTheOfficesScreensAreFilledByFewCalls(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("临江花园", map[string]any{"kind": "ordinary", "paper_check": "double"})
		staff, colleague := "/api/v1/staff/motions/"+motion, h.Staff(model.RoleStreet, apitest.Street)
		voter, home := homeOf(s.voters(motion)[0])

		me := s.Get(s.clerk, "/api/v1/staff/session").Want(200)
		if len(me.Items("rights")) < 20 || me.Text("rights", 0) == "" {
			t.Errorf("%s", me.Raw)
		}
		allowed := s.Get(s.clerk, staff).Want(200).Items("allowed")
		if len(allowed) == 0 || contains(allowed, "publish") || !contains(allowed, "close") ||
			!contains(allowed, "enter_paper") {
			t.Errorf("an open motion allows %v", allowed)
		}

		visits := staff + "/voters/" + voter + "/visits"
		s.Post(s.clerk, visits, map[string]any{"result": "met", "at": s.Now().Add(time.Hour)}).Code(422, "invalid_request")
		made := s.Post(s.clerk, visits, map[string]any{"result": "refused", "at": s.Now()}).Want(201)
		if made.Text("staff", "name") == "" {
			t.Errorf("%s", made.Raw)
		}
		doors := s.Get(s.clerk, staff+"/doors?building=*").Want(200)
		door, buildings := findDoor(doors, home)
		if buildings != len(doors.Items("buildings")) || door["voter_id"] != voter || door["visit"] != "refused" {
			t.Errorf("%d buildings, %v", buildings, door)
		}
		s.Do(http.MethodDelete, colleague, visits+"/"+made.Text("id"), nil).Code(403, "not_your_visit")
		s.Do(http.MethodDelete, s.clerk, visits+"/"+made.Text("id"), nil).Want(http.StatusNoContent)

		scan := s.Upload(s.clerk, "/api/v1/staff/files", "a.png", photo(t)).Want(201).Text("id")
		today := s.Now().In(time.FixedZone("", 8*3600)).Format(time.DateOnly)
		s.Get(s.clerk, staff+"/ballots/"+voter).Code(404, "not_found")
		s.Put(s.clerk, staff+"/ballots/"+voter, map[string]any{"channel": "paper", "choice": "oppose", "signed_on": today,
			"scan_file_ids": []string{scan}}).Want(200)
		own, others := s.Get(s.clerk, staff+"/ballots/"+voter).Want(200), s.Get(colleague, staff+"/ballots/"+voter).Want(200)
		if own.Text("state") != "unconfirmed" || own.Text("choice") != "oppose" || others.Body["choice"] != nil ||
			len(others.Items("scan_file_ids")) != 1 {
			t.Errorf("%s\n%s", own.Raw, others.Raw)
		}

		picture := staff + "/ballots/" + voter + "/scans/" + scan + "?size=thumb"
		link := s.Post(s.clerk, "/api/v1/staff/file-links",
			map[string]any{"paths": []string{picture}}).Want(200).Text("items", 0, "url")
		if policy := s.Get("", link).Want(200).Header.Get("Cross-Origin-Resource-Policy"); policy != "same-origin" {
			t.Errorf("a file of the office is %s", policy)
		}
		s.Get("", strings.Replace(link, "size=thumb&", "", 1)).Code(401, "token_missing")
		s.Get("", strings.Replace(link, picture, staff+"/doors?", 1)).Code(401, "token_missing")

		page := s.Get(s.clerk, "/api/v1/staff/properties/"+home+"/page").Want(200)
		if page.Text("home", "id") != home || page.Text("motions", 0, "voter_id") != voter ||
			page.At("motions", 0, "unconfirmed") != true {
			t.Errorf("%s", page.Raw)
		}
		todo := s.Get(colleague, "/api/v1/staff/todo").Want(200)
		if todo.Number("total") < 1 || todo.Text("soon", 0, "id") != motion || len(todo.Items("danger")) != 0 {
			t.Errorf("%s", todo.Raw)
		}
		public := s.Get("", "/api/v1/public/codes/m:"+motion).Want(200)
		for _, shown := range []apitest.Answer{doors, others, page, todo, public, s.Get(colleague, staff+"/doors?building=*"),
			s.Get(colleague, "/api/v1/staff/properties/"+home+"/page")} {
			if bytes.Contains(shown.Raw, []byte("oppose")) {
				t.Errorf("a choice before the seal: %s", shown.Raw)
			}
			for _, person := range people(t) {
				if bytes.Contains(shown.Raw, []byte(person)) {
					t.Errorf("%s in %s", person, shown.Raw)
				}
			}
		}
		s.Wait(6 * time.Minute)
		s.Get("", link).Code(401, "token_missing")
	})
}

func TestBeforeThereIsAMiniProgramPapersNameATelephone(t *testing.T) {
	t.Parallel()
	s := open(t, apitest.SQLite(t))
	s.Codes.OnPaper, s.Voting.ByPhone = true, false
	motion := s.put("临江花园", nil)
	for _, path := range []string{"/codes/motion/" + motion + "/card.pdf", "/codes/estate/" + s.estates["临江花园"] +
		"/card.pdf", "/motions/" + motion + "/poster.pdf"} {
		if paper := s.Get(s.clerk, "/api/v1/staff"+path).Want(200); !bytes.HasPrefix(paper.Raw, []byte("%PDF")) {
			t.Errorf("%s is no document", path)
		}
	}
	if kit := s.Get(s.clerk, "/api/v1/staff/motions/"+motion+"/kit").Want(200); strings.Contains(kit.Text("text"),
		"点击打开") || strings.Contains(kit.Text("text"), "手机") || !strings.Contains(kit.Text("text"), "票箱") {
		t.Errorf("%s", kit.Raw)
	}
	if asked := s.Wechat.Calls("/wxa/getwxacodeunlimit") + s.Wechat.Calls("/wxa/generate_urllink"); asked != 0 {
		t.Errorf("the platform was asked for %d codes", asked)
	}
}

// findDoor finds a home in a plan of doors, and counts the buildings in it.
func findDoor(plan apitest.Answer, home string) (door map[string]any, buildings int) {
	seen := map[any]bool{}
	for _, u := range plan.Items("units") {
		unit := u.(map[string]any)
		seen[unit["building"]] = true
		for _, f := range unit["floors"].([]any) {
			for _, d := range f.(map[string]any)["homes"].([]any) {
				if d.(map[string]any)["property_id"] == home {
					door = d.(map[string]any)
				}
			}
		}
	}
	return door, len(seen)
}
