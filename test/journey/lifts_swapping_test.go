package journey

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"gongdi/api/apitest"
)

// swappedRun is one of two runs that differ only in what the homes think. In the defiant run homes refuse where the
// other run's stay silent.
type swappedRun struct {
	*ledStairwell
	keen, opposed string // rooms
	isDefiant     bool
	seen          map[string][]string // by stage, reader and request
}

// accidental matches what differs between any two installations: instants, ids, digests, signatures and random codes.
var accidental = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:.+]+|[0-9A-Za-z+/=-]{24,}|"(nickname|remit_code)":"[^"]*"|` +
	`"number":"\w{4} \w{4}"`)

var idInPath = regexp.MustCompile(`[0-9a-z]{26}`)

// look stores everything that the organiser and a neighbour can read of the lift.
func (r *swappedRun) look(stage string) {
	r.T.Helper()
	r.Wait(10 * time.Second) // for the caches
	paths := []string{"/api/v1/me/home", "/api/v1/inbox", "/api/v1/pledges", "/api/v1/notices", "/api/v1/complaints",
		r.unitPath("/organiser"), r.unitPath("/lift-intents")}
	if r.plan != "" {
		paths = append(paths, r.planPath(""), r.planPath("/my-share"), r.planPath("/agreement"), r.planPath("/funds"))
	}
	if r.vote != "" {
		vote := "/api/v1/motions/" + r.vote
		paths = append(paths, "/api/v1/motions", vote, vote+"/tally", vote+"/participation")
	}
	for _, room := range []string{organiserRoom, "202"} {
		for _, path := range paths {
			got := r.Get(r.ownerOf(room), path)
			if !strings.HasSuffix(path, "/participation") { // which exists only after the vote
				got.Want(200)
			}
			text := accidental.ReplaceAllString(string(got.Raw), "…")
			request := fmt.Sprintf("%s: %s reads %s", stage, room, idInPath.ReplaceAllString(path, "{id}"))
			r.seen[request] = strings.Split(text, ",")
		}
	}
}

func (r *swappedRun) wish(room string, body fields) {
	r.T.Helper()
	r.Put(r.ownerOf(room), r.unitPath("/lift-intents/"+r.homeAt(room)), body).Want(200)
}

func (r *swappedRun) playPlan() {
	r.appoint(organiserRoom)
	r.tryPrice(organiserRoom, fields{"propose": true}).Want(200)
	for _, room := range []string{"201", "202", "401", organiserRoom, r.keen} {
		r.wish(room, fields{"stance": "want", "will_pay": "unsure"})
	}
	r.wish(r.opposed, fields{"stance": "against", "will_pay": "unsure", "concerns": []string{"noise"}})
	r.look("wishes")

	r.draftPlan()
	r.wish(r.opposed, fields{"stance": "against", "will_pay": "no", "plan_id": r.plan, "plan_version": 1})
	answer := fields{"accept": true}
	if r.isDefiant {
		answer = fields{"accept": false, "note": "离窗户太近"}
		r.Put(r.clerk, staffAPI+"noted-declines",
			fields{"lift_plan_id": r.plan, "plan_version": 1, "property_id": r.homeAt("602"), "declined": true}).Want(204)
	}
	r.Put(r.ownerOf("101"), r.planPath("/compensation/"+r.homeAt("101")), answer).Want(200)
	r.look("plan")
}

func (r *swappedRun) playVote() {
	r.openVote(nil)
	r.castAll("agree", r.keen)
	r.castAll("oppose", r.opposed)
	if r.isDefiant {
		r.Post(r.clerk, staffAPI+"motions/"+r.vote+"/voters/"+r.voterOf("602")+"/visits", fields{"result": "refused"}).Want(201)
	}
	r.look("first ballots")
	r.castAll("agree", "101 102 201 202 302 401 402 502 601")
	r.wantDoors("ask_votes", "voted", "yyyyyyyyyyyn")
	r.look("ballots")
	r.sealVote()
	r.look("result")
}

func (r *swappedRun) playSignatures() {
	r.declareAll(true, "201 202 301 401 402 502 601")
	if r.isDefiant {
		r.declareAll(false, "501")
		r.declareAll(true, "302")
		r.declareAll(false, "302")
		sheet := r.Post(r.clerk, r.at("/sheets"), withFields(r.newSheet(r.homeAt("602"), 1), fields{"accept": false})).Want(201)
		r.Post(r.colleague, r.at("/sheets/"+sheet.Text("id")+"/confirm"), nil).Want(204)
	}
	r.wantDoors("ask_signatures", "signed", "--yyynyynyyn")
	r.look("signatures")
	r.declareAll(true, "302 501 602")
}

func (r *swappedRun) playMoney() {
	r.nameAccount()
	r.payAll(30_000, "201 202 301 302 401 402 502")
	r.look("payments")
	r.payAll(30_000, "501 601 602")
	r.spend("cash", 300_000)
	settlement := r.settle(50_000)
	if r.isDefiant {
		r.Post(r.ownerOf("501"), "/api/v1/pledges/"+r.pledgeOf("501")+"/top-up/decline",
			fields{"settlement_id": settlement, "part_fen": 35_000_00}).Want(204)
	}
	r.wantDoors("ask_payments", "paid", "--nnnnnnnnnn")
	r.look("top-ups")
}

func TestSwappingWhatHomesThinkChangesNothingThatANeighbourReads(t *testing.T) {
	t.Parallel()
	runs := []*swappedRun{{keen: "301", opposed: "501", isDefiant: true}, {keen: "501", opposed: "301"}}
	for _, r := range runs {
		r.ledStairwell = newLedStairwell(apitest.SQLite(t))
		r.seen = map[string][]string{}
		r.playPlan()
		r.playVote()
		r.playSignatures()
		r.playMoney()
	}
	for request, first := range runs[0].seen {
		if diff := cmp.Diff(first, runs[1].seen[request]); diff != "" {
			t.Errorf("%s:\n%s", request, diff)
		}
	}
}
