package journey

import (
	"maps"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/document/papertest"
	"gongdi/service/voting/motion"
)

// eachCommittee runs a test on an estate whose committee of A to E is formed and filed.
func eachCommittee(t *testing.T, test func(t *testing.T, e *smallEstate, body string)) {
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		e := openSmallEstate(h)
		e.hold("ABCDE", e.election("ABCDE", 5, 0))
		body := "/bodies/" + e.form(nil).Want(201).Text("bodies", 0, "id")
		e.patch(body, fields{"recorded_on": e.day(0)}).Want(200)
		e.waitDays(1)
		test(t, e, body)
	})
}

// vacateSeats records that the first members of the list have left.
func (e *smallEstate) vacateSeats(body string, n int) {
	page := e.page()
	for i := range n {
		e.patch(body+"/members/"+page.Text("bodies", 0, "people", i, "id"), fields{"left_on": e.day(0), "reason": "离任"}).Want(200)
	}
}

// electionOfAll has as many seats as candidates.
func (e *smallEstate) electionOfAll(codes string, more fields) fields {
	q := e.election(codes, len(codes), 0)
	maps.Copy(q, more)
	return q
}

func (e *smallEstate) seatNewcomers() apitest.Answer {
	return e.Post(e.clerk, e.path+"/committee/newcomers", nil)
}

func (e *smallEstate) correctPurpose(id, purpose string) apitest.Answer {
	return e.Put(e.clerk, e.path+"/elections/"+id+"/purpose", fields{"purpose": purpose, "reason": "依据会议公告"})
}

func TestASuccessorCommitteeIsNoByElection(t *testing.T) {
	t.Parallel()
	eachCommittee(t, func(t *testing.T, e *smallEstate, body string) {
		e.hold("FGHIJ", e.electionOfAll("FGHIJ", nil))
		e.vacateSeats(body, 5)
		e.page().Has("待成立").Lacks("须补选")
		e.wantTasks("foundings " + e.day(7))
		e.seatNewcomers().Code(409, "no_newcomers")
		formed := e.form(fields{"replace": true, "term_ends_on": e.day(1000)}).Want(201)
		wantMembers(t, formed, "己director 庚deputy 辛member 壬member 癸member")
		e.correctPurpose(formed.Text("elections", 0, "id"), "by_election").Code(409, "purpose_fixed")

		e.vacateSeats("/bodies/"+formed.Text("bodies", 0, "id"), 5) // this time before the seal
		e.hold("ABCDE", e.electionOfAll("ABCDE", nil))
		wantMembers(t, e.form(fields{"replace": true}).Want(201), "甲director 乙deputy 丙member 丁member 戊member")
	})
}

func TestAnotherBodyNeverJoinsTheCommittee(t *testing.T) {
	t.Parallel()
	eachCommittee(t, func(t *testing.T, e *smallEstate, body string) {
		mislabelled := e.draftAssembly(e.electionOfAll("FGH", fields{"title": "选举监事会", "purpose": "by_election"}))
		e.Get(e.clerk, staffAPI+"motions/"+mislabelled.Text("id")+"/preflight").Has("purpose_differs")
		e.hold("FGH", e.electionOfAll("FGH", fields{"title": "选举监事会"}))
		e.hold("IJK", e.electionOfAll("IJK", fields{"purpose": "other_body"}))
		e.vacateSeats(body, 3)
		e.seatNewcomers().Code(409, "no_newcomers")

		vote := e.hold("FGH", e.electionOfAll("FGH", fields{"title": "选举三人小组"}))
		id, tally := vote.Text("motions", 0, "id"), staffAPI+"motions/"+vote.Text("id")+"/tally"
		signed := string(e.Get(e.clerk, tally).Want(200).Raw)
		e.seatNewcomers().Want(200)
		corrected := e.correctPurpose(id, "other_body").Want(200)
		wantMembers(t, corrected, "丁member 戊member")
		corrected.Has(`"in_error":true`)
		e.Get(e.bind("tenant", e.homes[11], "tenant"), "/api/v1/estates/"+e.id+"/management").Has("测试丁").Lacks("测试己")
		e.seatNewcomers().Code(409, "no_newcomers")
		e.Get(e.clerk, tally).Has(signed)
		e.wantStoredGuess(vote.Text("id"), "other_body", true)

		e.correctPurpose(id, "by_election").Want(200)
		wantMembers(t, e.seatNewcomers().Want(200), "丁member 戊member 己member 庚member 辛member")
	})
}

func TestAByElectionFillsOnlyTheCommitteesVacancies(t *testing.T) {
	t.Parallel()
	eachCommittee(t, func(t *testing.T, e *smallEstate, body string) {
		q := e.electionOfAll("FG", fields{"purpose": "by_election"})
		e.Get(e.clerk, staffAPI+"motions/"+e.draftAssembly(q).Text("id")+"/preflight").Has("seats_above_vacancies").Lacks("committee_size")
		id := e.hold("FG FG G", q).Text("motions", 0, "id")
		e.seatNewcomers().Code(409, "no_vacancy")
		e.correctPurpose(id, "new_committee").Code(409, "purpose_fixed")
		e.waitDays(2)
		e.vacateSeats(body, 1)
		page := e.seatNewcomers().Want(200)
		wantMembers(t, page, "乙deputy 丙member 丁member 戊member 庚member")
		if page.Text("unseated", 0, "name") != "测试己" || page.Text("bodies", 0, "people", 4, "since_on") != e.day(0) {
			t.Errorf("%s", page.Raw)
		}
		e.seatNewcomers().Code(409, "no_vacancy")
	})
}

func TestACommitteeStandsUntilItsEndDate(t *testing.T) {
	t.Parallel()
	eachCommittee(t, func(t *testing.T, e *smallEstate, body string) {
		for _, days := range []int{30, 2} {
			e.Post(e.clerk, e.path+body+"/end", fields{"on": e.day(days), "reason": "集体辞职"}).Want(200)
		}
		e.waitDays(1)
		tenant, public := e.bind("tenant", e.homes[11], "tenant"), "/api/v1/estates/"+e.id+"/management"
		e.Get(tenant, public).Has(`"stands":true`)
		e.vacateSeats(body, 1)
		e.Get(e.clerk, staffAPI+"todo").Has("主任空缺")
		e.waitDays(1)
		e.Get(tenant, public).Has(`"bodies":[]`)
		e.wantTasks()
		e.Post(e.clerk, e.path+body+"/end", fields{"on": e.day(9), "reason": "改期"}).Code(409, "body_ended")
	})
}

func (e *smallEstate) wantStoredGuess(voteID, purpose string, authentic bool) {
	e.T.Helper()
	db := e.DB.Read(e.T.Context())
	m, err := motion.Read(db, voteID)
	apitest.Check(e.T, err)
	holds, err := motion.IsAuthentic(db, e.Vault, m)
	apitest.Check(e.T, err)
	if c := m.Questions[0].Contest; string(c.Purpose) != purpose || !c.PurposeGuessed || holds != authentic {
		e.T.Errorf("purpose %q, guessed %v, authentic %v", c.Purpose, c.PurposeGuessed, holds)
	}
}

func TestTheUpgradeGuessesWhatCommitteeElectionsWereFor(t *testing.T) {
	t.Parallel()
	eachCommittee(t, func(t *testing.T, e *smallEstate, body string) {
		first := e.page().Text("elections", 0, "vote_id")
		e.vacateSeats(body, 1)
		second := e.hold("F", e.electionOfAll("F", nil)).Text("id")
		e.wantStoredGuess(second, "by_election", true)
		e.seatNewcomers().Want(200)
		apitest.Check(t, store.Tx(t.Context(), e.DB, func(tx *gorm.DB) error {
			for _, id := range []string{first, second} {
				m, err := motion.Read(tx, id)
				apitest.Check(t, err)
				m.Questions[0].Contest.Purpose, m.Questions[0].Contest.PurposeGuessed, m.MAC = "", false, ""
				apitest.Check(t, motion.Save(tx, m))
			}
			return motion.Authenticate(tx, e.Vault, first)
		}))
		apitest.Check(t, e.Voting.BackfillPurposes(t.Context()))
		e.wantStoredGuess(first, "new_committee", true)
		e.wantStoredGuess(second, "by_election", false)
		e.correctPurpose(e.page().Text("elections", 0, "id"), "other_body").Want(200)
		apitest.Check(t, e.Voting.BackfillPurposes(t.Context()))
		e.wantStoredGuess(second, "other_body", false)
	})
}

func TestACommitteeMemberWhoDiedIsPointedOut(t *testing.T) {
	t.Parallel()
	eachCommittee(t, func(t *testing.T, e *smallEstate, body string) {
		home := staffHomes + e.homes[0]
		death := e.Post(e.clerk, home+"/deaths", fields{"owner_id": e.Get(e.clerk, home).Text("owners", 0, "id"),
			"on": e.day(0), "reason": "死亡证明"}).Text("id")
		e.wantTasks()
		e.Post(e.Staff(model.RoleStreet, apitest.Street), staffAPI+"endings/"+death+"/confirm", nil).Want(200)
		e.Get(e.clerk, staffAPI+"todo").Has("已登记去世")
		draft := e.draftAssembly(e.electionOfAll("A", nil)).Text("id")
		e.Post(e.clerk, staffAPI+"assemblies/"+draft+"/publish", nil).Want(409).Has("已登记去世")
		e.vacateSeats(body, 1)
		e.page().Has("须补选").Lacks("已登记去世")
	})
}

func TestAnAnnulledElectionSeatsNobodyOnTheCommittee(t *testing.T) {
	t.Parallel()
	eachCommittee(t, func(t *testing.T, e *smallEstate, body string) {
		annul := func(vote apitest.Answer) {
			path := staffAPI + "motions/" + vote.Text("motions", 0, "id") + "/annul"
			ending := e.Post(e.clerk, path, fields{"by": "court", "document": "民初1号", "on": e.day(0), "reason": "程序违法"}).Want(200)
			e.Post(e.Staff(model.RoleStreet, apitest.Street), staffAPI+"endings/"+ending.Text("id")+"/confirm", nil).Want(200)
		}
		e.vacateSeats(body, 1)
		annul(e.hold("F", e.electionOfAll("F", nil)))
		e.seatNewcomers().Code(409, "no_newcomers")
		annul(e.hold("FGHIJ", e.electionOfAll("FGHIJ", nil)))
		e.page().Has("须补选").Lacks("待成立")

		vote := e.hold(rankedTicks, e.election("ABCDEFG", 5, 2))
		formed := e.form(fields{"replace": true}).Want(201)
		body = "/bodies/" + formed.Text("bodies", 0, "id")
		annul(vote)
		e.vacateSeats(body, 1)
		e.patch(body+"/members/"+formed.Text("bodies", 0, "people", 5, "id"), fields{"office": "member", "reason": "递补"}).Code(409, "alternate_not_next")
		e.Get(e.bind("tenant", e.homes[11], "tenant"), "/api/v1/estates/"+e.id+"/management").Has("民初1号")
		pdf := e.Get(e.clerk, e.path+body+"/filing.pdf").Want(200).Raw
		papertest.CheckPDF(t, "filing-annulled.pdf", pdf)
		if text := strings.Join(papertest.Paragraphs(t, pdf), ""); !strings.Contains(text, "选举已撤销") {
			t.Errorf("the filing papers say %s", text)
		}
	})
}

func TestARunOffCompletesTheCommitteeThatItFollows(t *testing.T) {
	t.Parallel()
	eachCommittee(t, func(t *testing.T, e *smallEstate, _ string) {
		tied := e.hold(tiedTicks, e.electionOfAll("ABCDEFG", fields{"seats": 5, "purpose": "new_committee"}))
		id := e.Post(e.clerk, staffAPI+"motions/"+tied.Text("motions", 0, "id")+"/run-off", nil).Want(201).Text("id")
		path := staffAPI + "motions/" + id
		opens, err := time.Parse(time.RFC3339, e.Post(e.clerk, path+"/publish", nil).Want(200).Text("opens_at"))
		apitest.Check(t, err)
		e.Wait(opens.Sub(e.Now()) + time.Minute)
		e.waitDays(0)
		for _, v := range e.voters(id) {
			voter, _ := homeOf(v)
			e.Put(e.clerk, path+"/ballots/"+voter, fields{"channel": "paper", "signed_on": e.day(0), "choice": "agree", "options": []string{"F"}}).Want(200)
		}
		e.Post(e.clerk, path+"/close", fields{"reason": "全部收回"}).Want(200)
		wantMembers(t, e.form(fields{"replace": true}).Want(201), "甲director 乙deputy 丙member 丁member 己member")
	})
}
