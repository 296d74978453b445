package journey

import (
	"testing"

	"gongdi/api/apitest"
)

// noteYes is the console's 代记愿意.
func (l *liftAccount) noteYes(i, version, yuan int) apitest.Answer {
	return l.Post(l.clerk, pledges, fields{"purpose": l.purpose(), "contributor": l.household(i), "source": "cash",
		"amount_fen": yuan * 100, "plan_version": version})
}

func TestAClerkNotesAYesToALiftShare(t *testing.T) {
	eachPlannedLift(t, func(t *testing.T, l *liftAccount) {
		owner := l.owners[0]
		l.noteDecline(0, 1, true).Want(204)
		pledge := l.noteYes(0, 1, 60_000).Want(201).Text("id")
		l.noteYes(0, 1, 60_000).Want(201) // a second click
		l.pledged(1, 60_000_00)
		page := l.wantOfficeAnswers(l.plan, "willing", "none").Has("pledge_noted_staff").Lacks("decline_noted")
		wantAt(t, page, pledge, "homes", 0, "noted_pledge_id")
		l.wantAnswer(owner, l.plan, "yes", true)
		l.readOwnShare(owner, l.plan).Has("pledge_noted_at")
		l.wantTold(0, "答应为电梯出60,000.00元")

		l.Post(l.clerk, pledges+"/"+pledge+"/withdraw", nil).Want(200)
		l.wantOfficeAnswers(l.plan, "none").Lacks("pledge_noted")
		l.wantTold(0, "原来记的是：装电梯愿意出60,000元")
		l.wantPhoneSteps(owner, "answer_share 60000")

		l.noteYes(0, 1, 60_000).Want(201)
		l.sayWilling(owner, l.plan, 0, nil).Want(200)
		l.wantOfficeAnswers(l.plan, "willing").Lacks("pledge_noted").Lacks("noted_pledge_id")
		l.noteYes(0, 1, 60_000).Code(409, "owner_has_pledged")

		l.noteYes(1, 1, 90_000).Want(201)
		l.sayUnwilling(l.owners[1], l.plan, 1, 1).Want(200)
		l.noteYes(1, 1, 90_000).Code(409, "home_has_answered")
		l.entered("lift", l.plan, l.household(1), "cash", 90_000_00).Code(409, "home_has_answered")
		l.entered("lift", l.plan, l.household(1), "donation", 500_00).Want(201)
		l.wantOfficeAnswers(l.plan, "willing", "unwilling")

		terms := withFields(l.fixedTerms(50_000, 50_000, 100_000), fields{"reason": "修改"})
		delete(terms, "unit_id")
		l.Put(l.clerk, l.at(""), terms).Want(200)
		l.noteYes(2, 1, 150_000).Code(409, "plan_outdated")
	})
}

func TestNoPledgeExceedsTheLiftsCost(t *testing.T) {
	eachPlannedLift(t, func(t *testing.T, l *liftAccount) {
		const cost = 300_000_00
		l.pledge(0, fields{"sources": []any{source("cash", 60_000_00)}}).Want(200)
		for _, refused := range []apitest.Answer{
			l.pledge(0, fields{"sources": []any{source("cash", 3_062_500_00)}}), // in place of her earlier one
			l.pledge(1, fields{"sources": []any{source("cash", cost), source("donation", 1)}}),
			l.pledge(1, fields{"sources": []any{source("cash", cost), source("cash", 1)}}),
			l.entered("lift", l.plan, l.household(1), "cash", cost+1),
			l.entered("lift", l.plan, l.household(1), "donation", cost+1),
			l.entered("lift", l.plan, l.household(1), "in_kind", cost+1),
			l.entered("lift", l.plan, fields{"type": "all_owners"}, "common_income", cost+1),
		} {
			refused.Code(409, "above_lift_cost").Has("不能超过整部电梯的总价，最多 300,000.00 元")
			wantAt(t, refused, float64(cost), "at_most_fen")
		}
		l.pledged(1, 60_000_00)
		wantAt(t, l.Get(l.owners[2], "/api/v1/lift-plans/"+l.plan+"/funds").Want(200), float64(60_000_00), "pledged_fen")
		l.pledge(1, fields{"sources": []any{source("cash", cost)}}).Want(200)
	})
}

func TestAGiftCanCoverALiftThatHasOverrunItsPlan(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(shares ...int) *liftAccount) {
		l := signed(threeShares...)
		l.pay(threeShares...)
		l.spend("cash", 300_000)
		l.settle(20_000, 4_000, 6_000, 10_000)
		wantAt(t, l.entered("lift", l.plan, l.household(0), "donation", 320_000_01), float64(320_000_00), "at_most_fen")
		l.entered("lift", l.plan, l.household(0), "donation", 320_000_00).Want(201)
	})
}
