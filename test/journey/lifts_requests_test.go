package journey

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
)

func TestLiftRequestsFollowAPassedVote(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, first *fiveHomes) {
		f := first.another(map[int]fields{5: {"occupied": true}})
		tenant := f.bind("tenant", f.home(0), "tenant")
		f.exec("UPDATE properties SET tenure = 'unit' WHERE id = ?", f.home(4))
		f.sign(1)
		end := f.Now().Add(10 * time.Minute)
		vote := f.draftLiftVote(fields{"closes_at": end, "count_until": end})
		f.Put(f.clerk, f.path("/motion"), fields{"motion_id": vote}).Want(204)
		f.Post(f.clerk, staffAPI+"motions/"+vote+"/publish", nil).Want(200)
		for i, owner := range f.owners {
			choice := "agree"
			if i == 0 {
				choice = "oppose"
			}
			if i != 4 {
				voter := f.Get(owner, "/api/v1/motions/"+vote).Text("my_ballots", 0, "voter_id")
				f.Put(owner, "/api/v1/motions/"+vote+"/ballots/"+voter, fields{"choice": choice}).Want(200)
			}
		}
		f.wantRequested(0, "", 0)
		f.wantRequested(5, "consent", 0)
		f.Wait(end.Sub(f.Now()) + time.Second)
		apitest.Check(t, f.Voting.SealDue(t.Context()))

		f.sign(2)
		f.wantRequested(0, "sign", 1)
		f.wantRequested(1, "", 0)
		f.wantRequested(2, "", 1)
		f.wantRequested(4, "", 0)
		f.wantRequested(5, "consent", 1)
		f.wantRequested(6, "", 0)
		if got := f.listRequested(tenant); got != "" {
			t.Errorf("a tenant is asked: %s", got)
		}
		f.Get(f.owners[0], homeScreen).Has(`"amount_fen":6000000`, "已有2户签字",
			fmt.Sprintf(`"id":%q,"title":"均摊","leading":true`, f.plan))
		f.Get(tenant, "/api/v1/lift-plans/"+f.plan+"/my-share").Has(`"stage":"agreement"`, "已签2户，还差4户")
		f.Post(f.clerk, f.path("/withdraw"), fields{"reason": "另选方案"}).Want(204)
		f.wantRequested(0, "", 1)
	})
}

func TestLiftRequestsFollowAnAssemblysQuestion(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(_ *testing.T, f *fiveHomes) {
		draft := f.Post(f.clerk, staffAPI+"assemblies", fields{"scope": fields{"type": "unit", "id": f.unit},
			"title": "业主会议", "opens_at": f.Now().Add(-time.Minute), "closes_at": f.Now().Add(time.Hour),
			"motions": []fields{{"kind": "special", "subject": "lift", "title": "加装电梯", "text": "是否同意？"}}}).Want(201)
		assembly := "assemblies/" + draft.Text("id")
		question := draft.Text("motions", 0, "id")
		f.Put(f.clerk, f.path("/motion"), fields{"motion_id": question}).Want(204)
		f.Post(f.clerk, staffAPI+assembly+"/publish", nil).Want(200)
		for _, owner := range f.owners {
			voter := f.Get(owner, "/api/v1/"+assembly).Text("my_ballots", 0, "voter_id")
			f.Put(owner, "/api/v1/"+assembly+"/ballots/"+voter,
				fields{"answers": []fields{{"motion_id": question, "choice": "agree"}}}).Want(200)
		}
		f.wantRequested(0, "", 0)
		f.Post(f.clerk, staffAPI+assembly+"/close", fields{"reason": "都投了"}).Want(200)
		f.wantRequested(0, "sign", 1)
	})
}

func TestLiftRequestsEndWithARefusalOfTheVersion(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, f *fiveHomes) {
		vote := f.decide("agree")
		f.declare("agreement", 0, false).Want(200)
		f.wantRequested(0, "", 1)
		f.agreement().Has(`"refused":true`)
		f.annulDecision(vote)
		f.decide("agree")
		f.wantRequested(0, "", 1)
		f.wantRequested(1, "sign", 2)
		f.sign(1)
		f.pay(100, 1) // the office is no longer told to post the result first
		f.Get(f.clerk, f.path("/way")).Has("还差 4 户签字，其中 1 户不签", `"waiting":false`)

		f.saveVariant(f.plan, withFields(f.terms(5, nil), fields{"cost_fen": 250_000_00}))
		f.confirmRevision().Want(200)
		f.decide("agree")
		f.wantRequested(0, "sign", 2)
		f.declare("agreement", 0, false).Want(200)
		f.Wait(time.Second)
		f.sign(0, 1, 2, 3, 4)
		f.wantForce(2, 5)
		f.admit(fields{}, 5)
		f.wantRequested(5, "sign", 1)
		f.wantRequested(0, "", 2)
	})
}

func TestLiftRequestsPauseForAPaper(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(t *testing.T, f *fiveHomes) {
		f.decide("agree")
		sheet := f.Post(f.clerk, f.path("/sheets"), fields{"kind": "agreement", "accept": true, "agreement_version": 1,
			"homes":         []fields{{"property_id": f.home(0), "signed_on": f.day}},
			"scan_file_ids": []string{f.paperPicture(t)}}).Want(201).Text("id")
		f.wantRequested(0, "", 1)
		f.Post(f.colleague, f.path("/sheets/"+sheet+"/return"), fields{"reason": "勾错了"}).Want(204)
		f.wantRequested(0, "sign", 2)
	})
}

func TestLiftRequestsReturnAfterAStrike(t *testing.T) {
	eachSixHomes(t, func(_ *testing.T, l *liftAccount) {
		l.strike(0, "signature")
		l.wantRequested(0, "sign", 0) // the true owner bound afterwards
	})
}

func TestLiftRequestsSpareALiftThatIsBeingBuilt(t *testing.T) {
	t.Parallel()
	eachFiveHomes(t, func(_ *testing.T, f *fiveHomes) {
		f.decide("agree")
		f.sign(0, 1, 2)
		f.pay(60_000_00, 0, 1, 2)
		f.wantRequested(3, "sign", 1)
		(&liftAccount{money: &f.money}).spend("cash", 150_000)
		f.wantRequested(3, "sign", 1) // money paid is not work done
		f.Put(f.clerk, f.path("/steps/construction"), fields{"begun_on": f.day}).Want(200)
		f.wantRequested(3, "", 1)
	})
}

func TestLiftRequestsAreNotSentForVotesBeforeAnUpgrade(t *testing.T) {
	t.Parallel()
	migration, err := os.ReadFile("../../model/migration/0680_lift_signature_requests.sql")
	apitest.Check(t, err)
	eachFiveHomes(t, func(_ *testing.T, f *fiveHomes) {
		f.decide("agree")
		running := f.another(nil)
		f.ballot(f.owners, "agree", func(motion apitest.Answer) {
			running.link(motion)
			f.exec("DELETE FROM resident_tidings")
			f.exec("ALTER TABLE lift_shares DROP COLUMN asked_to_sign")
			for statement := range strings.SplitSeq(strings.TrimRight(string(migration), ";\n"), ";") {
				f.exec(statement)
			}
		})
		f.sign(1)
		f.wantRequested(0, "sign", 0)
		running.wantRequested(0, "sign", 1)
	})
}
