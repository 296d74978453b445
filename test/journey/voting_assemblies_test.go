package journey

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/evidence"
	"gongdi/service/evidence/evidencetest"
	"gongdi/service/voting"
)

// wantSeats compares "outcome, and the first letter of each option's standing".
func (v *twelveOwners) wantSeats(motionID, want string) apitest.Answer {
	v.T.Helper()
	tally := v.Get(v.clerk, staffMotion(motionID)+"/tally").Want(200)
	got := tally.Text("outcome") + " "
	for i := range tally.Items("options") {
		got += tally.Text("options", i, "standing")[:1]
	}
	if got != want {
		v.T.Errorf("%s, want %s: %s", got, want, tally.Raw)
	}
	return tally
}

func (v *twelveOwners) soundBundle() (*evidence.Bundle, evidence.Report, []byte) {
	v.T.Helper()
	raw := v.Get(v.clerk, v.staff+"/evidence.zip").Want(200).Raw
	bundle, err := evidence.Open(bytes.NewReader(raw), int64(len(raw)))
	apitest.Check(v.T, err)
	report := bundle.Verify(v.Voting.Key.Public())
	if !report.IsValid() {
		v.T.Errorf("%+v", report.Findings)
	}
	return bundle, report, raw
}

// wantFinding changes one file of a bundle and wants the verifier to name it.
func wantFinding(t *testing.T, raw []byte, file, was, is, code string) {
	t.Helper()
	archive, err := zip.NewReader(bytes.NewReader(raw), int64(len(raw)))
	apitest.Check(t, err)
	var changed bytes.Buffer
	w := zip.NewWriter(&changed)
	for _, f := range archive.File {
		from, err := f.Open()
		apitest.Check(t, err)
		content, err := io.ReadAll(from)
		apitest.Check(t, err)
		if f.Name == file {
			content = bytes.Replace(content, []byte(was), []byte(is), 1)
		}
		to, err := w.Create(f.Name)
		apitest.Check(t, err)
		_, err = to.Write(content)
		apitest.Check(t, err)
	}
	apitest.Check(t, w.Close())
	report, err := evidencetest.Verify(bytes.NewReader(changed.Bytes()), int64(changed.Len()), nil)
	apitest.Check(t, err)
	if !strings.Contains(fmt.Sprint(report.Findings), code) {
		t.Errorf("%s with %s: no %s in %v", file, is, code, report.Findings)
	}
}

func TestAnAssemblyFromItsDraftToItsBundle(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.holdAssembly(nil, nil)
		owner, own := v.bind("owner", v.homes[0], "owner"), v.phone+"/ballots/"+v.voterIDs[0]
		v.Put(owner, own, fields{"answers": v.answers("G")}).Want(200)
		cast := v.Put(owner, own, fields{"answers": v.answers("GECBA")}).Want(200)
		if again := v.Put(owner, own, fields{"answers": v.answers("ABCEG")}).Want(200); !bytes.Equal(again.Raw, cast.Raw) {
			t.Errorf("the same ticks in another order are another ballot: %s", again.Raw)
		}
		v.enterAll(append([]string{""}, clearTicks[1:]...))
		mine := v.Get(owner, v.phone).Want(200)
		if got := fmt.Sprint(mine.Items("my_ballots", 0, "marks", 2, "options")); got != "[A B C E G]" {
			t.Errorf("%s", mine.Raw)
		}
		for token, list := range map[string]string{owner: "/api/v1/motions", v.clerk: "/api/v1/staff/assemblies"} {
			if got := v.Get(token, list).Want(200); got.Number("total") != 1 || got.Text("items", 0, "method") != "assembly" {
				t.Errorf("%s", got.Raw)
			}
		}
		v.Get("", "/api/v1/public/assemblies/"+v.id).Want(200)
		v.Get(v.clerk, v.staff+"/evidence.zip").Code(409, "motion_not_closed")
		v.seal()

		seats := v.wantSeats(v.questions[2], "passed eeeeean")
		if seats.Number("options", 3, "heads") != 6 || seats.Number("options", 3, "area_m2") != 510 ||
			seats.Number("open_seats") != 0 || seats.Number("by_building", 0, "agree", "heads") != 9 {
			t.Errorf("%s", seats.Raw)
		}
		v.wantSeats(v.questions[1], "passed enn")
		if whole := v.Get(owner, v.phone+"/tally").Want(200); whole.Text("outcome") != "passed" ||
			whole.At("abstain") != nil || whole.Number("participating", "heads") != 9 ||
			whole.Number("motions", 0, "agree", "heads") != 9 {
			t.Errorf("%s", whole.Raw)
		}
		v.Get(v.clerk, v.staff+"/result.pdf").Want(200)
		v.Post(v.clerk, staffMotion(v.questions[2])+"/run-off", nil).Code(409, "no_run_off")
		bundle, report, raw := v.soundBundle()
		receipt, err := evidence.ParseReceipt(cast.Raw)
		apitest.Check(t, err)
		if found := bundle.CheckReceipt(receipt, nil); found.Presence != evidence.Present || !found.Current ||
			len(found.Version.Marks) != 3 || report.Questions[2].Options[0].Heads != 9 {
			t.Errorf("%+v", found)
		}
		proof := v.Get(owner, "/api/v1/motions/"+v.id+"/ballots/"+v.voterIDs[0]+"/proof").Want(200)
		if proof.Text("leaf", "digest") != receipt.Digest {
			t.Errorf("%s", proof.Raw)
		}
		wantFinding(t, raw, "ballots.jsonl", `["A","B","D","F","G"]`, `["A","B","D","E","G"]`, "question_differs")
		wantFinding(t, raw, "ballots.jsonl", `["X"]`, `["X","Y"]`, "marks_wrong")
		wantFinding(t, raw, "result.json", `"seats": 5`, `"seats": 6`, "signature_invalid")
		wantFinding(t, raw, "questions.json", "规约全文", "别的规约", "text_changed")
		numbered := v.Get(v.clerk, staffMotion(v.id)+"/receipt-numbers/"+strings.Replace(receipt.Number, " ", "%20", 1))
		if numbered.Want(200).Text("items", 0, "voter_id") != v.voterIDs[0] || numbered.At("items", 0, "current") != true {
			t.Errorf("%s", numbered.Raw)
		}
		v.Get(v.clerk, staffMotion(v.id)+"/receipt-numbers/1234").Code(422, "invalid_request")
	})
}

func TestASubmissionIsStoredWholeOrNotAtAll(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.holdAssembly(nil, nil)
		owner, ballot := v.bind("owner", v.homes[0], "owner"), "/ballots/"+v.voterIDs[0]
		sound := v.answers("A")
		last := func(more fields) []fields { return []fields{sound[0], sound[1], withFields(sound[2], more)} }
		for _, answers := range [][]fields{
			nil, sound[:2], v.answers("ABCDEF"), v.answers(""), v.answers("AA"), v.answers("H"), append(sound, sound[0]),
			last(fields{"choice": "oppose"}), last(fields{"motion_id": v.id}),
			last(fields{"choice": "invalid", "invalid_reason": "spoiled", "options": []string{}}),
		} {
			refused := v.Put(owner, v.phone+ballot, fields{"answers": answers}).Code(422, "invalid_request")
			if !strings.HasPrefix(refused.Text("errors", 0, "location"), "body.answers") {
				t.Errorf("%s", refused.Raw)
			}
		}
		v.enter(1, fields{"answers": v.answers("ABCDEF")}).Code(422, "invalid_request")
		v.Put(v.bind("other", v.homes[1], "owner"), v.phone+ballot, fields{"answers": sound}).Code(403, "not_your_ballot")
		for _, id := range []string{v.id, v.questions[0]} {
			v.Put(owner, "/api/v1/motions/"+id+ballot, fields{"choice": "agree"}).Code(409, "part_of_assembly")
			v.Put(v.clerk, staffMotion(id)+ballot, fields{"channel": "paper", "choice": "agree",
				"signed_on": v.day(0)}).Code(409, "part_of_assembly")
		}
		for _, step := range []string{"publish", "extend", "close", "cancel"} {
			v.Post(v.clerk, staffMotion(v.questions[1])+"/"+step, fields{"reason": "单独"}).Code(409, "part_of_assembly")
		}
		for _, id := range v.questions {
			if tally := v.Get(owner, "/api/v1/motions/"+id+"/tally").Want(200); tally.Number("participating", "heads") != 0 {
				t.Errorf("%s", tally.Raw)
			}
		}
	})
}

func TestNoOptionIsCountedInSightBeforeTheSeal(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.holdAssembly(nil, nil)
		v.enterAll(clearTicks)
		owner := v.bind("owner", v.homes[6], "owner")
		for range 2 { // while it is open, and while it is counted
			for token, base := range map[string]string{owner: "/api/v1", v.clerk: "/api/v1/staff"} {
				for _, path := range []string{"/assemblies/" + v.id + "/tally", "/motions/" + v.questions[2] + "/tally",
					"/motions/" + v.id + "/tally", "/assemblies/" + v.id, "/motions/" + v.questions[2]} {
					got := string(v.Get(token, base+path).Want(200).Raw)
					for _, telling := range []string{`"standing"`, `"agree":{`, `"outcome":"`, `"passed":t`, `"passed":f`, `"rank"`} {
						if strings.Contains(got, telling) {
							t.Errorf("%s shows %s: %s", path, telling, got)
						}
					}
				}
			}
			v.Wait(11 * time.Minute)
		}
		v.holdAssembly(fields{"live_tally": "full"}, nil)
		v.enterAll(clearTicks)
		v.wantSeats(v.questions[2], "passed eeeeean")
	})
}

func TestAnAssemblysPaperIsJudgedByQuestionAndAsAWhole(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.holdAssembly(nil, nil)
		v.enterAll(clearTicks[:11])
		invalid := func(reason string) fields {
			return fields{"motion_id": v.questions[2], "choice": "invalid", "invalid_reason": reason}
		}
		wantStanding := func(answer apitest.Answer, want string) {
			t.Helper()
			if answer.Want(200).Text("standing") != want {
				t.Errorf("%s, want %s", answer.Raw, want)
			}
		}
		wantStanding(v.enter(12, fields{"answers": []fields{v.answers("")[0], invalid("spoiled")}}), "counted")
		wantStanding(v.enter(7, fields{"answers": []fields{v.answers("")[0], invalid("unsigned")}}), "invalid")
		wantStanding(v.enter(8, fields{"invalid_reason": "unsigned"}), "invalid")
		owner, own := v.bind("owner", v.homes[0], "owner"), "/ballots/"+v.voterIDs[0]
		v.Put(owner, v.phone+own, fields{"answers": v.answers("AB")}).Want(200)
		wantStanding(v.enter(1, fields{"answers": v.answers("BA"), "reason": "重填"}), "counted")
		wantStanding(v.enter(1, fields{"answers": v.answers("ABCEG"), "reason": "重填"}), "conflict")
		if paper := v.Get(owner, v.phone).Items("my_ballots", 0, "paper", "marks", 2, "options"); len(paper) != 5 {
			t.Errorf("the owner is shown %v", paper)
		}
		v.Post(owner, "/api/v1/motions/"+v.id+own+"/conflict", fields{"stands": "paper"}).Want(200)
		running := v.Get(v.clerk, v.staff+"/tally").Want(200)
		v.seal()
		for _, tally := range []apitest.Answer{running, v.Get(v.clerk, v.staff+"/tally").Want(200)} {
			for i, want := range []float64{9, 9, 8} {
				if got := tally.Number("motions", i, "participating", "heads"); got != want {
					t.Errorf("%v take part in question %d", got, i+1)
				}
			}
		}
		v.wantSeats(v.questions[2], "undetermined nnnnnnn")
		if blank := v.wantSeats(v.questions[1], "passed enn"); blank.Number("abstain", "heads") != 1 ||
			blank.Number("invalid", "heads") != 2 {
			t.Errorf("%s", blank.Raw)
		}
		v.soundBundle()
	})
}

func TestChecksAndDisputesCoverTheWholeBallot(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.holdAssembly(fields{"paper_check": "double"}, nil)
		staff, phone, second := staffMotion(v.id), "/api/v1/motions/"+v.id, h.Staff(model.RoleStreet, apitest.Street)
		marked := func(ticks string) fields { return fields{"choice": "abstain", "marks": v.answers(ticks)} }
		v.enter(2, fields{"answers": v.answers("AB")}).Want(200)
		watcher := v.bind("watcher", v.homes[0], "owner")
		reading := phone + "/papers/" + v.voterIDs[1] + "/reading"
		v.Put(watcher, reading, marked("AC")).Code(404, "not_found")
		v.Post(v.clerk, staff+"/scrutineers",
			fields{"binding_id": v.Get(watcher, "/api/v1/me").Text("bindings", 0, "id")}).Want(201)
		if got := v.Get(watcher, phone+"/papers").Want(200); len(got.Items("items", 0, "marks")) != 3 {
			t.Errorf("%s", got.Raw)
		}
		v.Put(watcher, reading, marked("BA")).Code(422, "invalid_request")
		v.Put(watcher, reading, marked("AC")).Want(204)
		if got := v.Get(v.clerk, staff+"/readings").Want(200); got.Text("items", 0, "read", "marks", 2, "options", 1) != "C" ||
			got.Text("items", 0, "read_by", "name") != "监票人" {
			t.Errorf("%s", got.Raw)
		}
		v.Post(watcher, phone+"/confirmations", fields{"voter_ids": v.voterIDs[1:2]}).Want(200)

		v.Put(watcher, v.phone+"/ballots/"+v.voterIDs[0], fields{"answers": v.answers("G")}).Want(200)
		v.Post(v.bind("spouse", v.homes[0], "owner"), phone+"/ballots/"+v.voterIDs[0]+"/dispute", fields{"reason": "没商量"})
		settle := staff + "/disputes/" + v.Get(v.clerk, staff+"/disputes").Want(200).Text("items", 0, "id") + "/settle"
		agreed := fields{"by": "agreement", "signed_on": v.day(0), "choice": "agree"}
		v.Post(v.clerk, settle, agreed).Code(409, "part_of_assembly")
		v.Post(v.clerk, settle, withFields(agreed, marked("A"))).Want(200)
		v.Post(second, staff+"/ballots/"+v.voterIDs[0]+"/confirm", nil).Want(200)
		v.Get(v.clerk, staff+"/seal-preflight").Want(200)
		v.seal()
		if got := v.wantSeats(v.questions[2], "not_passed nnnnnnn"); got.Number("options", 0, "heads") != 2 ||
			got.Number("options", 6, "heads") != 0 || got.At("records_altered") != nil {
			t.Errorf("%s", got.Raw)
		}
		v.soundBundle()
		if !strings.Contains(printedWords(t, v.Get(v.clerk, staff+"/result.pdf")), "某人") {
			t.Error("the announcement names no scrutineer")
		}
		v.exec("UPDATE scrutineers SET name = ?", v.Vault.Encrypt("scrutineer.name", "冒名者"))
		if strings.Contains(printedWords(t, v.Get(v.clerk, staff+"/result.pdf")), "冒名者") {
			t.Error("the announcement names a scrutineer who was not signed")
		}
	})
}

func TestATieIsEndedByALotOrAnotherVote(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		lot := fields{"drawn": []string{"F"}, "drawn_on": v.day(0), "witnesses": []string{"见证甲", "见证乙"}}
		v.holdAssembly(nil, nil)
		v.enterAll(levelTicks)
		v.seal()
		election := staffMotion(v.questions[2])
		v.wantSeats(v.questions[2], "partly_elected eeeettn")
		v.Post(v.clerk, election+"/lot", lot).Code(409, "no_lot")
		next := v.Post(v.clerk, election+"/run-off", nil).Want(201)
		if next.Number("seats") != 1 || len(next.Items("options")) != 2 || next.Text("options", 0, "code") != "E" ||
			next.Text("follows_id") != v.questions[2] || v.Post(v.clerk, election+"/run-off", nil).Text("id") != next.Text("id") ||
			warnsOf(v.Post(v.clerk, staffMotion(next.Text("id"))+"/publish", nil).Want(200), "notice_short") {
			t.Errorf("%s", next.Raw)
		}

		v.holdAssembly(nil, fields{"tie": "lot"})
		v.enterAll(levelTicks)
		election = staffMotion(v.questions[2])
		v.Post(v.clerk, election+"/lot", lot).Code(409, "motion_not_closed")
		v.seal()
		v.wantSeats(v.questions[2], "partly_elected eeeettn")
		v.Post(v.clerk, election+"/run-off", nil).Code(409, "no_run_off")
		v.Post(v.clerk, election+"/lot", withFields(lot, fields{"drawn": []string{"G"}})).Code(422, "invalid_request")
		v.Post(v.clerk, election+"/lot", lot).Want(201)
		v.Post(v.clerk, election+"/lot", lot).Code(409, "no_lot")
		if got := v.wantSeats(v.questions[2], "passed eeeeaen"); got.Text("lot", "witnesses", 1) != "见证乙" {
			t.Errorf("%s", got.Raw)
		}
		_, report, raw := v.soundBundle()
		if len(report.Lots) != 1 || report.Questions[2].OpenSeats != 1 {
			t.Errorf("the lot does not stand beside the sealed count: %+v", report.Lots)
		}
		wantFinding(t, raw, "lots.jsonl", `["F"]`, `["E"]`, "lot_not_signed")
		if d := v.decision(v.questions[2]); len(d.Elected()) != 5 || d.Elected()[4].Code != "F" || d.Alternates()[0].Code != "E" {
			t.Errorf("%+v", d)
		}
		v.exec(`UPDATE motion_lots SET record = REPLACE(record, '["F"]', '["E"]')`)
		if d := v.decision(v.questions[2]); d.Outcome != "undetermined" || len(d.Elected()) != 0 {
			t.Errorf("a lot that was changed decides: %+v", d)
		}
	})
}

func (v *twelveOwners) decision(id string) voting.Decision {
	v.T.Helper()
	m, err := v.Voting.FindPublished(v.T.Context(), id)
	apitest.Check(v.T, err)
	d, err := voting.DecisionOf(v.DB.Read(v.T.Context()), v.Voting.Key, m)
	apitest.Check(v.T, err)
	return d
}

func TestAnElectionAloneWithAWithdrawal(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.hold("motions", seatsQuestion)
		owner, own := v.bind("owner", v.homes[0], "owner"), v.phone+"/ballots/"+v.voterIDs[0]
		for _, ticks := range []string{"", "ABCDEF", "AA", "H"} {
			v.Put(owner, own, fields{"choice": "agree", "options": strings.Split(ticks, "")}).Code(422, "invalid_request")
		}
		v.Put(owner, own, fields{"choice": "oppose"}).Want(200)
		v.Put(owner, own, fields{"choice": "agree", "options": strings.Split(clearTicks[0], "")}).Want(200)
		v.Get(owner, "/api/v1/assemblies/"+v.id).Code(404, "not_found")
		for i, ticks := range clearTicks {
			if i > 0 && ticks != "" {
				v.enter(i+1, fields{"choice": "agree", "options": strings.Split(ticks, "")}).Want(200)
			}
		}
		v.Post(v.clerk, v.staff+"/withdrawals", fields{"code": "H", "reason": "搬走"}).Code(422, "invalid_request")
		v.Post(v.clerk, v.staff+"/withdrawals", fields{"code": "B", "reason": "搬走"}).Want(200)
		if got := v.Get(owner, v.phone).Want(200); got.At("options", 1, "withdrawn") != true ||
			len(got.Items("my_ballots", 0, "options")) != 5 ||
			!strings.Contains(string(v.Get(owner, "/api/v1/inbox").Want(200).Raw), "选项B退出了") {
			t.Errorf("%s", got.Raw)
		}
		v.seal()
		v.Post(v.clerk, v.staff+"/withdrawals", fields{"code": "A", "reason": "搬走"}).Code(409, "motion_closed")
		if got := v.wantSeats(v.id, "passed eneeeen"); got.Number("options", 1, "heads") != 8 {
			t.Errorf("%s", got.Raw)
		}
		v.soundBundle()
		v.exec("UPDATE motions SET contest = REPLACE(contest, '选项A', '别人')")
		if d := v.decision(v.id); d.Outcome != "undetermined" {
			t.Errorf("a candidate who was not signed is elected: %+v", d)
		}
	})
}

func TestChangedSeatsAndTicksAreNotSealed(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		for _, change := range []string{
			`UPDATE motions SET questions = REPLACE(questions, '"seats":5', '"seats":6') WHERE id = ?`,
			`UPDATE ballots SET marks = REPLACE(marks, '"A"', '"G"') WHERE motion_id = ?`,
		} {
			v.holdAssembly(nil, nil)
			v.enterAll([]string{"A"})
			v.exec(change, v.id)
			v.Post(v.clerk, v.staff+"/close", fields{"reason": "都投了"}).Code(409, "evidence_broken")
		}
	})
}

func TestDraftsOfOptionsAndAssemblies(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		const assemblies = "/api/v1/staff/assemblies"
		named := func(option fields) fields {
			return fields{"options": append(lettered("ABCDEF"), withFields(fields{"code": "G", "label": "业主子"}, option))}
		}
		for _, wrong := range []fields{
			{"method": "yes_no"}, {"seats": 8}, {"seats": 0}, {"alternates": 6}, {"options": lettered("ABCDEA")},
			{"kind": "willingness"}, {"method": "choose_one", "seats": 0, "alternates": 0}, named(fields{"owner_id": "x"}),
			named(fields{"ref": fields{"type": "scheme", "id": "x"}}), named(fields{"ref": fields{"type": "lift_plan", "id": "x"}}),
			named(fields{"ref": fields{"type": "mode", "id": "x"}}),
		} {
			question := withFields(seatsQuestion, wrong)
			v.Post(v.clerk, "/api/v1/staff/motions", v.draft(question)).Code(422, "invalid_request")
			v.Post(v.clerk, assemblies, v.draft(fields{"motions": []fields{question}})).Code(422, "invalid_request")
		}
		made := v.Post(v.clerk, assemblies, v.draft(fields{"unfinished": true,
			"motions": []fields{companyQuestion, rulesQuestion, withFields(seatsQuestion, fields{"seats": 9})}})).Want(201)
		path, rules := assemblies+"/"+made.Text("id"), made.Text("motions", 1, "id")
		v.Post(v.clerk, path+"/publish", nil).Code(409, "not_ready")
		v.Put(v.clerk, staffMotion(rules)+"/files", fields{"file_ids": []string{v.paperPicture(t)}}).Want(204)
		home := v.homeIn(v.estates["十二家"])
		changed := v.Put(v.clerk, path, v.draft(fields{"motions": []fields{withFields(rulesQuestion, fields{"id": rules}),
			withFields(seatsQuestion, named(fields{"property_id": home, "consented": true}))}})).Want(200)
		if changed.Text("motions", 0, "id") != rules || changed.Text("motions", 1, "options", 6, "owner_id") == "" {
			t.Errorf("%s", changed.Raw)
		}
		v.Get(v.clerk, staffMotion(made.Text("motions", 0, "id"))).Code(404, "not_found")
		warnings := fmt.Sprint(v.Post(v.clerk, path+"/publish", nil).Want(200).Items("warnings"))
		if strings.Count(warnings, "consent_missing") != 6 || strings.Count(warnings, "candidate_unlinked") != 6 {
			t.Errorf("%s", warnings)
		}
		if public := v.Get("", "/api/v1/public/assemblies/"+made.Text("id")).Want(200); bytes.Contains(public.Raw, []byte(home)) ||
			public.Text("motions", 1, "options", 6, "building") != "1栋" {
			t.Errorf("%s", public.Raw)
		}
		copied := v.Post(v.clerk, staffMotion(made.Text("id"))+"/copy", nil).Want(201).Text("id")
		again := v.Get(v.clerk, assemblies+"/"+copied).Want(200)
		file := "/files/" + again.Text("motions", 0, "file_ids", 0)
		v.Get(v.clerk, staffMotion(again.Text("motions", 0, "id"))+file).Want(200)
		v.Do("DELETE", v.clerk, staffMotion(copied), nil).Want(204)
		v.Get(v.clerk, staffMotion(rules)+"/files/"+v.Get(v.clerk, path).Text("motions", 0, "file_ids", 0)).Want(200)
		v.Post(v.clerk, path+"/extend", fields{"closes_at": v.Now().Add(time.Hour), "reason": "人少"}).Want(200)
		v.Post(v.clerk, path+"/cancel", fields{"reason": "重来"}).Want(200)
		if got := v.Get(v.clerk, staffMotion(rules)).Want(200); got.Text("status") != "cancelled" {
			t.Errorf("%s", got.Raw)
		}
	})
}

func TestTheStreetIsWarnedOfProxyPapersWhenTheClockSeals(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.hold("motions", withFields(rulesQuestion, fields{"count_until": v.Now().Add(11 * time.Minute)}))
		for owner := 1; owner <= 4; owner++ {
			v.enter(owner, fields{"channel": "proxy", "choice": "agree",
				"proxy": fields{"agent": "代办人", "matter": "表决", "scope": "全权", "until": v.day(9)}}).Want(200)
		}
		v.Wait(12 * time.Minute)
		apitest.Check(t, v.Voting.SealDue(t.Context()))
		if inbox := string(v.Get(v.clerk, "/api/v1/staff/inbox").Want(200).Raw); !strings.Contains(inbox, "4 张委托票") ||
			!strings.Contains(inbox, "401") {
			t.Errorf("%s", inbox)
		}
	})
}

func TestACorrectedRollSaysWhomThePublishedOneWouldElect(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.holdAssembly(nil, nil)
		owner := v.bind("owner", v.homes[8], "owner")
		apitest.Check(t, v.Voting.SendReminders(t.Context()))
		for _, list := range []string{"/api/v1/me/home", "/api/v1/inbox"} {
			got := string(v.Get(owner, list).Want(200).Raw)
			if !strings.Contains(got, v.id) || strings.Contains(got, "选举委员") {
				t.Errorf("%s does not show the assembly as one: %s", list, got)
			}
		}
		v.enterAll(levelTicks)
		v.Do("PATCH", v.clerk, "/api/v1/staff/properties/"+v.homes[3], fields{"area_m2": 61, "reason": "实测"}).Want(200)
		corrections := staffMotion(v.id) + "/roll-corrections"
		id := v.Post(v.clerk, corrections, fields{"property_ids": v.homes[3:4], "reason": "实测"}).Want(201).Text("id")
		v.Post(h.Staff(model.RoleStreet, apitest.Street), corrections+"/"+id+"/apply", nil).Want(200)
		v.seal()
		v.wantSeats(v.questions[2], "passed eeeeaen")
		_, report, _ := v.soundBundle()
		if got := fmt.Sprint(*report.Questions[2].Uncorrected); got != "{partly_elected [A B C D]}" {
			t.Errorf("as published: %s", got)
		}
		v.exec("UPDATE roll_corrections SET reason = '别的理由'")
		if strings.Contains(printedWords(t, v.Get(v.clerk, v.staff+"/result.pdf")), "别的理由") {
			t.Error("the announcement prints a correction that was not signed")
		}
	})
}
