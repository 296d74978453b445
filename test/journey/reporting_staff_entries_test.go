package journey

import (
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func (r recorder) wantDoubted(estate string, want bool) {
	r.T.Helper()
	r.wantMention(r.clerk, boardPath+"?estate_ids="+r.estates[estate], "doubted_motion_id", want)
}

// bindVoter binds the owner of a vote's nth home, and returns her token and the path of her ballot.
func (r recorder) bindVoter(motion string, n int) (token, ballot string) {
	voter, home := homeOf(r.voters(motion)[n])
	return r.bind("owner-"+home, home, "owner"), "motions/" + motion + "/ballots/" + voter
}

func TestAnEstateNeedsAttentionOnlyWhileStaffsEntriesTurnItsVerdict(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		vote := r.openSchemeVote("甲")
		owner, ballot := r.bindVoter(vote, 5)
		r.Put(owner, "/api/v1/"+ballot, fields{"choice": "oppose"}).Want(200)
		r.enterChoices(vote, "agree", "agree", "agree", "agree", "agree", "agree")

		// Whoever typed the paper is not offered to settle it.
		conflicts := decisionPath + vote + "/voters?status=conflict"
		colleague := r.Staff(model.RoleStreet, apitest.Street)
		r.Get(r.clerk, conflicts).Has(`"own_conflict":true`)
		r.Get(colleague, conflicts).Has(`"conflict":true`).Lacks("own_conflict")
		r.wantMention(r.clerk, staffAPI+"todo", "conflict", false)
		r.wantMention(colleague, staffAPI+"todo", "conflict", true)
		r.Post(colleague, staffAPI+ballot+"/conflict", fields{"stands": "paper", "witnesses": []string{"见证甲", "见证乙"}}).Want(200)
		r.sealWith(vote)
		r.wantDoubted("甲", false) // 5 of 6 would do

		deny := func(n int) string {
			token, _ := r.bindVoter(vote, n)
			_, home := homeOf(r.voters(vote)[n])
			return r.denyEntry(token, home, vote).Want(201).Text("id")
		}
		deny(0)
		r.wantDoubted("甲", false) // 4 of 5
		deny(1)
		r.wantDoubted("甲", false) // 3 of 4, and 340 of 450 m² take part
		third := deny(2)
		r.wantDoubted("甲", true) // no quorum
		judge := r.Staff(model.RoleStreet, apitest.Street)
		scan := r.Upload(judge, staffAPI+"files", "a.png", photo(t)).Want(201).Text("id")
		r.decideDoubt(judge, third, "stands", scan).Want(200)
		r.wantDoubted("甲", false)
		wantPrinted(t, r.getSummary("甲"), "改造方案613") // entered, replaced, denied
	}, "甲")
}

func TestAMergedCaseFollowsItsHostInAnotherCommunity(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		file := func(estate string) string {
			return r.Post(r.Resident("of-"+r.estates[estate]), ownCasesPath, fields{"text": "路灯不亮", "category": "other",
				"contact": "none", "estate_id": r.estates[estate]}).Want(201).Text("id")
		}
		area := r.column("SELECT area_code FROM estates WHERE id = ?", r.estates["乙"])[0]
		want := func(field string) {
			t.Helper()
			wantAt(t, r.Get(r.clerk, staffAPI+"overview?area="+area).Want(200), 1, "cases", 0, field)
			apitest.Check(t, r.Reporting.CatchUp(t.Context()))
		}
		host := file("甲")
		r.Post(r.clerk, cases+file("乙")+"/merge", word("into", host)).Want(200)
		want("open")
		r.passBoardDays(30)
		want("late")
		wantPrinted(t, r.Get(r.clerk, staffAPI+"reports/departments.pdf"), "此前各月受理、至今逾期未办结的1件")
		r.steps(r.clerk, host, "accept")
		r.Post(r.clerk, cases+host+"/assign", word("department", "housing")).Want(200)
		wantAt(t, r.Get(r.clerk, staffAPI+"overview?area="+area).Want(200), "housing", "cases", 0, "department")
	}, "甲", "乙")
}
