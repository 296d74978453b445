package journey

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model/migration"
)

const (
	paperCard  = "您家的纸质票："
	pledgeCard = "您家答应出的钱或力："
	deniedNote = `"note":"您家说没签这张票，等街道核实"`
	struckNote = "这张票核实过了，不算数"
)

// wantCards checks the beginnings of the entries that lead a home screen, and returns that screen.
func (s *street) wantCards(token string, want ...string) apitest.Answer {
	s.T.Helper()
	home := s.Get(token, "/api/v1/me/home").Want(200)
	var got []string
	for i := range home.Items("next") {
		if home.Text("next", i, "code") == "check_entry" {
			got = append(got, strings.TrimPrefix(home.Text("next", i, "title"), "社区登记了"))
		}
	}
	if !slices.EqualFunc(got, want, strings.HasPrefix) || len(got) > 0 && home.Text("next", 0, "code") != "check_entry" {
		s.T.Fatalf("want the cards %q on top: %v", want, home.At("next"))
	}
	return home
}

func pathOfTopCard(home apitest.Answer) string {
	return ownEntries + "/" + home.Text("next", 0, "target_id")
}

func (s *street) putCardAway(token string, home apitest.Answer) apitest.Answer {
	shown := fields{}
	if sum := home.At("next", 0).(map[string]any)["amount_fen"]; sum != nil {
		shown["amount_fen"] = sum
	}
	return s.Put(token, pathOfTopCard(home)+"/seen", shown)
}

func (s *street) wantNothingToProbe(token string) {
	s.T.Helper()
	plan, err := s.Reporting.PlanHomeScreen(s.T.Context(), s.Get(token, "/api/v1/me").Text("id"), nil)
	if err != nil || plan.HasUnseenEntries {
		s.T.Errorf("the home screen still looks for entries: %v", err)
	}
}

// markEntriesEarlier runs the migration's statement, as if the upgrade came now.
func (s *street) markEntriesEarlier() {
	steps, err := migration.Steps()
	apitest.Check(s.T, err)
	s.exec(steps[slices.IndexFunc(steps, func(step migration.Step) bool { return step.Version == 682003 })].Statement)
}

func (w *households) enterGift(fen int) {
	w.Post(w.clerk, pledges, fields{"purpose": fields{"type": "estate", "id": w.estates["变迁里"]}, "source": "cash",
		"contributor": fields{"type": "household", "property_id": w.home(0)}, "amount_fen": fen}).Want(201)
}

func TestEntryCardOfAPaperUntilItIsSeenDeniedAndStruck(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		page := "/api/v1/motions/" + motion
		owner, _ := w.claim("乙", 1, "乙", "document", "verified")
		coOwner, _ := w.claim("丙", 1, "丙", "document", "verified")
		others := []string{w.bind("tenant", w.home(1), "tenant"), w.grant(owner, motion, 1)}
		w.enterYes(motion, 1, nil)
		first := w.wantCards(owner, paperCard+"同意")
		for _, other := range others {
			w.wantCards(other)
			w.putCardAway(other, first).Want(404)
		}
		if counter := w.Get(w.clerk, staffHomes+w.home(1)+"/entries").Want(200); strings.Contains(string(counter.Raw), "says") {
			t.Errorf("the counter reads the choice: %s", counter.Raw)
		}
		w.putCardAway(owner, first).Want(204)
		w.putCardAway(owner, first).Want(204)
		w.wantCards(owner)
		w.wantNothingToProbe(owner)
		w.wantCards(coOwner, paperCard+"同意")

		w.Wait(time.Second)
		w.enterYes(motion, 1, fields{"choice": "oppose", "reason": "看错了"})
		w.putCardAway(coOwner, first).Want(404)
		w.putCardAway(owner, w.wantCards(owner, paperCard+"不同意")).Want(204)
		id := w.deny(owner, motion, 1).Want(201).Text("id")
		w.wantCards(coOwner).Has(deniedNote)
		w.Get(owner, page).Has(deniedNote, id)
		w.Get(owner, "/api/v1/motions").Has(deniedNote)
		if seen := w.Get(others[1], page).Want(200); strings.Contains(string(seen.Raw), id) {
			t.Errorf("a helper reads the denial: %s", seen.Raw)
		}

		w.decideDoubt(w.second, id, "struck").Want(200)
		w.wantCards(owner).Has(`"code":"vote"`, `"topic":"`+struckNote)
		w.Get(owner, page).Has(struckNote)
		w.cast(owner, motion, 1, "agree").Want(200)
		w.Post(w.clerk, decisionPath+motion+"/close", fields{"reason": "都投了"}).Want(200)
		if seen := w.Get(owner, page); strings.Contains(string(seen.Raw), struckNote) {
			t.Errorf("her own ballot is called struck: %s", seen.Raw)
		}
	})
}

func TestEntryCardOfASumIsTheSellersAndReturnsWhenItChanges(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		seller, _ := w.claim("甲", 0, "甲", "document", "verified")
		w.enterGift(50_001)
		first := w.wantCards(seller, pledgeCard+"500.01元")
		w.putCardAway(seller, first).Want(204)
		w.wantNothingToProbe(seller)
		w.enterGift(500_000)
		w.putCardAway(seller, first).Want(404)
		w.putCardAway(seller, w.wantCards(seller, pledgeCard+"5,000元")).Want(204)

		w.enterSigned(w.Post(w.clerk, lifts, w.variant(nil)).Want(201).Text("id"), 0, 1)
		w.Wait(time.Second)
		w.transfer(0, "", "戊")
		buyer, _ := w.claim("戊", 0, "戊", "document", "verified")
		w.wantCards(buyer)
		signed := w.wantCards(seller, "您家签的电梯协议：出")
		signed.Has(`"scan_file_ids":[]`)
		w.Get(seller, ownEntries+"?denied=true").Has(`"total":0`)
		w.Post(seller, pathOfTopCard(signed)+"/denial", nil).Want(201)
		w.Get(seller, ownEntries+"?denied=true").Has(`"total":1`, `"act":"signature"`)
		w.wantNothingToProbe(seller)
	})
}

func TestEntryCardFromBeforeTheUpgradeEndsWithItsVote(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		motion := w.openVote()
		earlier, _ := w.claim("甲", 0, "甲", "document", "verified")
		w.enterYes(motion, 0, nil)
		w.markEntriesEarlier()
		w.markEntriesEarlier() // a start that was cut off repeats it
		w.enterYes(motion, 1, nil)
		w.wantCards(earlier, paperCard)
		w.Post(w.clerk, decisionPath+motion+"/close", fields{"reason": "都投了"}).Want(200)
		w.wantCards(earlier)
		later, _ := w.claim("乙", 1, "乙", "document", "verified")
		w.wantCards(later, paperCard)

		w.Wait(time.Second)
		w.strikeTogether(w.second, w.deny(earlier, motion, 0).Want(201).Text("id"))
		w.Get(earlier, "/api/v1/motions/"+motion).Has(struckNote)
	})
}

func TestEntryCardFromBeforeTheUpgradeEndsWithItsLift(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		owner, _ := w.claim("甲", 0, "甲", "document", "verified")
		w.enterGift(50_000)
		w.Wait(time.Second)
		plan := w.Post(w.clerk, lifts, w.variant(nil)).Want(201).Text("id")
		w.enterSigned(plan, 0)
		w.markEntriesEarlier()
		w.wantCards(owner, "您家签的电梯协议", pledgeCard)
		w.exec("UPDATE lift_plans SET stage = 'withdrawn' WHERE id = ?", plan)
		w.wantCards(owner, pledgeCard)
	})
}

func TestEntryCardOfATopUp(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(threeShares...)
		l.spend("cash", 300_000)
		l.Post(l.clerk, pledges+"/"+l.pledges[0]+"/top-up", fields{"settlement_id": l.settle(50_000, 10_000, 15_000, 25_000),
			"part_fen": 7_000_000, "signed_on": l.day, "file_ids": []string{l.paperPicture(t)}}).Want(204)
		l.markEntriesEarlier()
		l.putCardAway(l.owners[0], l.wantCards(l.owners[0], "您家答应补交：一共出70,000元")).Want(204)
		l.wantCards(l.owners[0])
	})
}

func TestEntryCardOfACandidacyAndOfAnAssemblysPaper(t *testing.T) {
	t.Parallel()
	eachHouseholds(t, func(t *testing.T, w *households) {
		owner, _ := w.claim("甲", 0, "甲", "document", "verified")
		var options []fields
		for home := range 3 {
			options = append(options, fields{"code": fmt.Sprint("c", home), "label": fmt.Sprint("候选人", home),
				"owner_id": w.owner(home), "consented": true})
		}
		made := w.Post(w.clerk, staffAPI+"assemblies", fields{"title": "业主大会", "text": "两项议题",
			"scope":    fields{"type": "estate", "id": w.estates["变迁里"]},
			"opens_at": w.Now().Add(-time.Minute), "closes_at": w.Now().Add(time.Hour),
			"motions": []fields{{"kind": "ordinary", "title": "门禁", "text": "是否同意"}, {"kind": "ordinary", "title": "选举",
				"text": "选两人", "subject": "committee", "method": "election", "seats": 2, "options": options}}}).Want(201)
		assembly := made.Text("id")
		w.Post(w.clerk, staffAPI+"assemblies/"+assembly+"/publish", nil).Want(200)
		named := w.wantCards(owner, "您家有人当候选人：候选人0")
		w.putCardAway(owner, named).Want(204)

		w.Put(w.clerk, staffAPI+strings.Replace(w.ballotOf(assembly, 0), "motions", "assemblies", 1), fields{
			"channel": "paper", "signed_on": w.day(0), "answers": []fields{{"motion_id": made.Text("motions", 1, "id"),
				"choice": "agree", "options": []string{"c1", "c2"}}}}).Want(200)
		w.wantCards(owner, paperCard+"共2题").Has(`["门禁：弃权","选举：候选人1、候选人2"]`)
		w.Post(w.second, staffAPI+w.ballotOf(assembly, 0)+"/confirm", nil).Want(200)

		id := w.Post(owner, pathOfTopCard(named)+"/denial", nil).Want(201).Text("id")
		w.Get(w.clerk, decisionPath+assembly+"/seal-preflight").Has("否认同意过当候选人")
		w.Post(w.clerk, decisionPath+assembly+"/close", fields{"reason": "都投了"}).Code(409, "denial_open")
		w.strikeTogether(w.second, id)
		w.Get(owner, "/api/v1/assemblies/"+assembly).Has(`"withdrawn":true`)
		w.closeAndVerify(assembly)
	})
}
