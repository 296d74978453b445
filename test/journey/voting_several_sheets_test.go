package journey

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
)

// sheetBox is a running vote in which the first home hands in several sheets.
type sheetBox struct {
	*households
	t            *testing.T
	motion, path string // path is the first home's ballot, without the API's prefix
}

func (w *households) openBox(t *testing.T, more fields) sheetBox {
	motion := w.put("变迁里", withFields(fields{"kind": "ordinary", "paper_check": "single"}, more))
	return sheetBox{w, t, motion, w.ballotOf(motion, 0)}
}

func (b sheetBox) enter(choice string, more ...fields) apitest.Answer {
	paper := fields{"channel": "paper", "choice": choice, "signed_on": b.day(0)}
	for _, some := range more {
		paper = withFields(paper, some)
	}
	return b.Put(b.clerk, staffAPI+b.path, paper)
}

func (b sheetBox) log(sheets int, at time.Time) fields {
	line := b.Post(b.clerk, decisionPath+b.motion+"/receipts", fields{"way": "box", "place": "门厅", "sheets": sheets,
		"received_at": at, "collectors": []string{"测试戊", "测试己"}}).Want(201)
	return fields{"receipt_id": line.Text("id")}
}

func (b sheetBox) decide(token string, decision fields) apitest.Answer {
	return b.Post(token, staffAPI+b.path+"/conflict", decision)
}

func (b sheetBox) wantMatters(want string) {
	b.t.Helper()
	var got []string
	matters, _ := b.Get(b.clerk, staffMotion(b.motion)).Want(200).At("open_matters").([]any)
	for _, matter := range matters {
		got = append(got, fmt.Sprint(matter.(object)["code"], " ", matter.(object)["count"]))
	}
	wantText(b.t, "open matters", strings.Join(got, ", "), want)
}

func (b sheetBox) wantSheets(want string) {
	b.t.Helper()
	var got []string
	for _, sheet := range b.Get(b.clerk, staffAPI+b.path).Want(200).Items("sheets") {
		got = append(got, fmt.Sprint(sheet.(object)["sheet"], " ", sheet.(object)["relation"], " ", sheet.(object)["state"]))
	}
	wantText(b.t, "sheets", strings.Join(got, ", "), want)
}

// wantSealed seals the vote, verifies its bundle, and compares its yeses, noes and invalid ballots.
func (b sheetBox) wantSealed(want string, printed ...string) {
	b.t.Helper()
	b.closeAndVerify(b.motion, printed...)
	got := b.Get(b.clerk, staffMotion(b.motion)+"/tally").Want(200)
	wantText(b.t, "yeses, noes and invalid ballots",
		fmt.Sprint(got.At("agree", "heads"), got.At("oppose", "heads"), got.At("invalid", "heads")), want)
}

func (b sheetBox) wantSheetsRequired(want bool) {
	b.t.Helper()
	result := filesIn(b.t, b.Get(b.clerk, decisionPath+b.motion+"/evidence.zip").Want(200).Raw)["result.json"]
	if strings.Contains(string(result), `"several_sheets"`) != want {
		b.t.Errorf("want several_sheets %v in %s", want, result)
	}
}

func (b sheetBox) signedByAgent() fields {
	return fields{"channel": "proxy", "proxy": fields{"agent": "代理某", "matter": "本次表决", "scope": "代为投票", "until": b.day(9)}}
}

var asAnotherSheet = fields{"another": true}

func TestAnInvalidOrLowerSheetNeverDisplacesAValidOneInEitherOrder(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		agent := sheetBox{households: w}.signedByAgent()
		for _, c := range []struct {
			kind        string
			counts, not fields
		}{
			{"ordinary", nil, fields{"choice": "invalid", "invalid_reason": "not_owner"}},
			{"ordinary", nil, agent},
			{"willingness", nil, byTenant},
			{"willingness", agent, fields{"relation": "family"}},
		} {
			sheets := []fields{withFields(fields{"choice": "agree"}, c.counts), withFields(fields{"choice": "oppose"}, c.not)}
			for range 2 {
				b := w.openBox(t, fields{"kind": c.kind})
				line := b.log(2, w.Now())
				b.enter("", sheets[0], line).Want(200)
				b.wantMatters("papers_unentered 1")
				b.enter("", sheets[1], line, asAnotherSheet).Want(200)
				b.wantMatters("")
				b.wantSealed("1 0 0")
				b.wantSheetsRequired(true)
				slices.Reverse(sheets)
			}
		}
	})
}

func TestTheSellersBallotStandsBesideTheBuyersInvalidSheetAndALateOne(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		seller, _ := w.claim("甲", 0, "甲", "document", "verified")
		b := w.openBox(t, fields{"closes_at": w.Now().Add(time.Minute)})
		b.log(2, w.Now())
		b.enter("agree").Want(200)
		w.Wait(time.Second)
		w.sellDaysAgo(0, 0)
		buyers := fields{"invalid_reason": "not_owner"}
		b.enter("invalid", buyers).Code(422, "reason_required")
		b.enter("invalid", buyers, asAnotherSheet, fields{"reason": "又一张"}).Code(422, "invalid_request")
		b.enter("invalid", buyers, asAnotherSheet).Want(200).Has(`"standing":"invalid"`)
		w.Wait(2 * time.Minute)
		b.enter("invalid", fields{"invalid_reason": "late"}, asAnotherSheet).Want(200).Has(`"late":true`)
		b.wantSheets("1 owner counted, 2 owner invalid, 3 owner unconfirmed")
		entries := staffMotion(b.motion) + "/entries"
		wantAt(t, w.Get(w.clerk, entries), true, "items", 0, "scan_missing")
		w.Post(w.clerk, staffAPI+b.path+"/scans", fields{"file_ids": []string{w.paperPicture(t)}}).Want(204)
		w.Get(w.clerk, entries).Lacks("scan_missing")
		w.Get(seller, ownEntries).Want(200).Has(`"says":"同意"`, `"total":1`)
		b.wantSealed("1 0 0")
	})
}

func TestAnOwnersSecondSheetCountsAsTypedAndTakesItsOwnPlaceOnTheLine(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		b := w.openBox(t, fields{"closes_at": w.Now().Add(time.Minute), "paper_check": "double"})
		inTime := w.Now()
		w.Wait(2 * time.Minute)
		line := b.log(1, inTime)
		b.enter("agree", line).Want(200)
		b.enter("agree", line).Want(200) // A repeated request is no further sheet.
		b.enter("agree", line, asAnotherSheet).Want(200).Has(`"receipt_missing":true`)
		b.enter("agree", asAnotherSheet).Want(200).Has(`"receipt_missing":true`)
		wantText(t, "entries", columnOfItems(w.Get(w.clerk, staffMotion(b.motion)+"/entries").Want(200), "sheet"), "[1 2 3]")

		voter, _ := homeOf(w.voters(b.motion)[0])
		attach := fmt.Sprint(decisionPath, b.motion, "/receipts/", b.log(2, inTime)["receipt_id"], "/papers")
		w.Post(w.clerk, attach, fields{"voter_ids": []string{voter, voter}}).Want(200)
		for checked, sheet := range []int{3, 1, 2} {
			b.wantMatters(fmt.Sprint("paper_unconfirmed ", 3-checked))
			w.Get(w.second, staffMotion(b.motion)+"/papers?voter_id="+voter).Has(fmt.Sprintf(`"sheet":%d`, sheet))
			confirm := fmt.Sprint(staffAPI, b.path, "/confirm?sheet=", sheet)
			w.Post(w.second, confirm, nil).Want(200).Has(`"standing":"counted"`)
			w.Post(w.second, confirm, nil).Code(409, "nothing_to_confirm") // from a stale page
		}
		b.wantMatters("")
		b.wantSealed("1 0 0")
	})
}

func TestDifferingSheetsHoldTheSealUntilTheOwnerOrAColleagueDecides(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		owner, _ := w.claim("甲", 0, "甲", "document", "verified")
		second := fields{"stands": "paper", "sheet": 2}
		open := func(kind string) sheetBox {
			b := w.openBox(t, fields{"kind": kind})
			b.log(2, w.Now())
			b.enter("agree").Want(200)
			b.enter("oppose", asAnotherSheet).Want(200).Has(`"standing":"conflict"`)
			b.wantMatters("sheets_differ 1")
			w.Post(w.clerk, decisionPath+b.motion+"/close", fields{"reason": "都投了"}).Code(409, "result_not_ready")
			return b
		}

		b := open("ordinary")
		w.wantMessage(owner, "ballot_conflict", "交来的几张纸不一样")
		w.Get(w.second, staffAPI+"todo").Has(`"conflicts"`)
		w.Get(w.clerk, staffMotion(b.motion)+"/voters?status=conflict").Has(`"sheets_differ":true`, `"own_conflict":true`)
		w.Get(w.second, staffAPI+b.path).Want(200).Has(`"choice":"agree"`, `"choice":"oppose"`)
		b.decide(w.clerk, second).Code(403, "own_entry")
		b.decide(w.second, fields{"stands": "paper"}).Code(422, "invalid_request")
		b.decide(w.second, second).Want(200)
		b.decide(w.second, second).Code(409, "no_conflict")
		w.Get(w.second, staffAPI+b.path).Want(200).Lacks(`"choice"`)
		b.wantSheets("1 owner set_aside, 2 owner counted")
		b.wantSealed("0 1 0", "对照原件确认先后的：共1套，以在后的一份计票")

		b = open("willingness")
		b.decide(w.second, fields{"stands": "neither"}).Want(200)
		b.enter("agree", byTenant, asAnotherSheet).Want(200)
		b.wantSealed("0 0 1", "不能确认先后的：共1户")

		b = open("ordinary")
		if shown := w.Get(owner, "/api/v1/motions/"+b.motion); shown.Text("my_ballots", 0, "sheets", 1, "choice") != "oppose" {
			t.Errorf("the owner sees %s", shown.Raw)
		}
		w.Post(owner, "/api/v1/"+b.path+"/conflict", fields{"stands": "phone"}).Code(422, "invalid_request")
		w.Post(owner, "/api/v1/"+b.path+"/conflict", second).Want(200)
		b.wantSealed("0 1 0", "经业主本人确认的：共1套")

		b = open("ordinary")
		w.cast(owner, b.motion, 0, "abstain").Want(200)
		b.decide(w.second, second).Code(409, "no_conflict")
		b.wantSealed("0 0 0")
	})
}

func TestACorrectionOrRetractionNamesItsSheet(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		b := w.openBox(t, nil)
		b.log(2, w.Now())
		b.enter("agree").Want(200)
		b.enter("abstain", asAnotherSheet).Want(200)
		b.enter("oppose", fields{"reason": "看错了"}).Want(200)
		b.wantSheets("1 owner conflict, 2 owner conflict")
		b.enter("agree", fields{"reason": "看错了", "sheet": 3}).Code(422, "invalid_request")
		b.enter("invalid", fields{"reason": "没有签名", "sheet": 1, "invalid_reason": "unsigned"}).Want(200)
		b.wantSheets("1 owner invalid, 2 owner counted")

		b.enter("agree", asAnotherSheet).Want(200)
		b.enter("agree", asAnotherSheet).Want(200)
		w.Post(w.clerk, staffAPI+b.path+"/retraction", fields{"reason": "录错户", "sheet": 3}).Want(200)
		b.wantSheets("1 owner invalid, 2 owner conflict, 4 owner conflict")
		w.Post(w.clerk, staffAPI+b.path+"/retraction", fields{"reason": "录错户"}).Want(200)
		b.wantSealed("0 1 0")
	})
}

func TestACorrectedPaperOfAnAgentKeepsItsAgentAndItsScan(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		b := w.openBox(t, nil)
		b.enter("agree", fields{"channel": "proxy"}).Code(422, "invalid_request")
		w.Post(w.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{b.motion}}).Want(200)
		scan := w.paperPicture(t)
		w.Post(w.clerk, staffAPI+"sheets/"+codesOf(t, w.App, b.motion)[0], withFields(b.signedByAgent(), fields{"signed_on": w.day(0),
			"scan_file_ids": []string{scan}, "entries": []fields{{"motion_id": b.motion, "choice": "agree"}}})).Want(200)
		b.enter("oppose", fields{"channel": "proxy", "reason": "看错了", "sheet": 1}).Want(200)
		w.Get(w.clerk, staffAPI+b.path).Has(scan)
		voter, _ := homeOf(w.voters(b.motion)[0])
		w.Get(w.second, staffMotion(b.motion)+"/voters/"+voter+"/paper").Want(200).
			Has(`"relation":"agent"`, `"agent_masked":"代*某"`, `"proxy_until":"`+w.day(9)).Lacks("代理某", `"choice"`)
		b.wantSealed("0 1 0")
		b.wantSheetsRequired(false)
	})
}

func TestATenantsSheetIsTakenAfterTheOwnersPhoneBallot(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		owner, _ := w.claim("甲", 0, "甲", "document", "verified")
		b := w.openBox(t, fields{"kind": "willingness"})
		b.log(1, w.Now())
		w.cast(owner, b.motion, 0, "agree").Want(200)
		b.enter("oppose", byTenant).Code(409, "owner_has_answered")
		b.enter("oppose", byTenant, asAnotherSheet).Want(200)
		w.Get(owner, "/api/v1/motions/"+b.motion).Lacks(`"conflict":true`)
		b.wantSealed("1 0 0")
	})
}

func TestStruckSheetsStayTypedAndTheOwnersTrueSheetIsAnother(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		owner, _ := w.claim("甲", 0, "甲", "document", "verified")
		b := w.openBox(t, nil)
		b.log(3, w.Now())
		b.enter("agree").Want(200)
		b.enter("agree", asAnotherSheet).Want(200)
		w.decideDoubt(w.second, w.deny(owner, b.motion, 0).Want(201).Text("id"), "struck").Want(200)
		w.wantTurnout(b.motion, 0)
		b.wantMatters("papers_unentered 1")
		w.Wait(time.Second)
		b.enter("oppose").Want(200)
		b.wantSealed("0 1 0")
	})
}

func TestADenialLeavesAnInvalidSheetWhetherOrNotTheOwnersIsCheckedYet(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		owner, _ := w.claim("甲", 0, "甲", "document", "verified")
		for _, isCheckedFirst := range []bool{true, false} {
			b := w.openBox(t, fields{"paper_check": "double"})
			check := func() { w.Post(w.second, staffAPI+b.path+"/confirm", nil).Want(200) }
			b.enter("agree").Want(200)
			if isCheckedFirst {
				check()
			}
			b.enter("invalid", fields{"invalid_reason": "not_owner"}, asAnotherSheet).Want(200)
			w.decideDoubt(w.second, w.deny(owner, b.motion, 0).Want(201).Text("id"), "struck").Want(200)
			check()
			b.wantSealed("0 0 1")
		}
	})
}

func TestAnAssemblysFurtherSheetIsTakenByDoorAndByCode(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		v := openTwelve(t, h)
		v.holdAssembly(nil, nil)
		v.Post(v.clerk, staffAPI+"sheets/print", object{"motion_ids": []string{v.id}}).Want(200)
		v.enter(1, fields{"answers": v.answers("AB")}).Want(200)
		v.enter(1, fields{"invalid_reason": "unsigned", "another": true}).Want(200)
		v.Post(v.clerk, staffAPI+"sheets/"+codesOf(t, h, v.id)[0], fields{"channel": "paper", "signed_on": v.day(0), "another": true,
			"entries": []fields{{"motion_id": v.id, "choice": "abstain", "marks": v.answers("AC")}}}).Want(200).Has(`"standing":"conflict"`)
		v.Post(v.clerk, v.staff+"/close", fields{"reason": "都投了"}).Code(409, "result_not_ready").Has("sheets_differ")

		colleague := &households{stairwell: &stairwell{street: v.street}, second: h.Staff("street", apitest.Street)}
		v.Post(colleague.second, staffMotion(v.id)+"/ballots/"+v.voterIDs[0]+"/conflict", fields{"stands": "neither"}).Want(200)
		colleague.closeAndVerify(v.id, "不能确认先后的：共1套")
	})
}

func TestAPaperIsTypedAgainForTheVoterThatACorrectionGivesItsHome(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		b := w.openBox(t, fields{"closes_at": w.Now().Add(time.Minute)})
		inTime := w.Now()
		w.Wait(2 * time.Minute)
		line := b.log(1, inTime)
		b.enter("agree", line).Want(200) // the buyer's, who bought before the publication
		w.sellDaysAgo(0, 5)
		w.applyProposals(b.motion, "move owners")
		b.wantMatters("papers_unentered 1")
		w.Wait(time.Second)
		b.path = w.ballotOf(b.motion, 0)
		b.enter("agree", line).Want(200).Has(`"standing":"counted"`)
		b.wantSealed("1 0 0")
	})
}
