package journey

import (
	"slices"
	"testing"

	"gongdi/api/apitest"
)

func eachPlannedLift(t *testing.T, test func(t *testing.T, l *liftAccount)) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newPlannedLift(h, threeShares...)
		first := l.Get(l.clerk, lifts+"?unit_id="+l.unit).Want(200).Text("items", 0, "id") // the fixture's other variant
		l.Post(l.clerk, lifts+"/"+first+"/withdraw", fields{"reason": "另选方案"}).Want(204)
		test(t, l)
	})
}

// sayWilling is the phone's 愿意 or, with a condition, 有条件地愿意.
func (l *liftAccount) sayWilling(token, plan string, home int, condition fields) apitest.Answer {
	l.T.Helper()
	own := l.readOwnShare(token, plan)
	fen := max(int(own.Number("share_fen")), 1) // a tenant reads no share
	body := fields{"plan_version": own.At("version"), "sources": []any{source("cash", fen)}}
	if condition != nil {
		body["only_if"] = condition
	}
	return l.Put(token, "/api/v1/lift-plans/"+plan+"/pledges/"+l.home(home), body)
}

// sayUnwilling is the phone's 不愿意.
func (l *liftAccount) sayUnwilling(token, plan string, home, version int) apitest.Answer {
	return l.Put(token, "/api/v1/units/"+l.unit+"/lift-intents/"+l.home(home),
		fields{"stance": "neutral", "will_pay": "no", "plan_id": plan, "plan_version": version})
}

func (l *liftAccount) readOwnShare(token, plan string) apitest.Answer {
	l.T.Helper()
	return l.Get(token, "/api/v1/lift-plans/"+plan+"/my-share").Want(200)
}

func (l *liftAccount) wantAnswer(token, plan, willPay string, mayAnswer bool) {
	l.T.Helper()
	own := l.readOwnShare(token, plan)
	answer, _ := own.At("answer").(map[string]any)
	got, _ := answer["will_pay"].(string)
	if got != willPay || (own.At("may_answer") == true) != mayAnswer {
		l.T.Errorf("want the answer %q, may answer %v; got %v, %v", willPay, mayAnswer, answer, own.At("may_answer"))
	}
}

// wantOfficeAnswers checks the first homes in the table on the console's page of a variant.
func (l *liftAccount) wantOfficeAnswers(plan string, want ...string) apitest.Answer {
	l.T.Helper()
	page := l.Get(l.clerk, lifts+"/"+plan+"/page").Want(200)
	var got []string
	for i := range want {
		got = append(got, page.Text("homes", i, "answer"))
	}
	if !slices.Equal(got, want) {
		l.T.Errorf("the office reads %q, want %q", got, want)
	}
	return page
}

func TestAnOwnerGoesFromWishToSignatureWithOneQuestion(t *testing.T) {
	eachPlannedLift(t, func(_ *testing.T, l *liftAccount) {
		owner := l.owners[0]
		l.wantPhoneSteps(owner, "answer_share 60000")
		l.wantPhoneSteps(l.owners[5], "read_plan") // it has no share
		l.wantAnswer(l.owners[5], l.plan, "", false)

		pledge := l.sayWilling(owner, l.plan, 0, nil).Want(200).Text("id")
		l.sayWilling(owner, l.plan, 0, nil).Want(200).Has(pledge) // a second tap
		l.pledged(1, 60_000_00)
		l.wantPhoneSteps(owner)
		l.wantAnswer(owner, l.plan, "yes", true)

		l.vote = l.draftLiftVote(nil)
		l.Put(l.clerk, l.at("/motion"), fields{"motion_id": l.vote}).Want(204)
		l.wantPhoneSteps(l.owners[1], "answer_share 90000")
		l.Post(l.clerk, staffAPI+"motions/"+l.vote+"/publish", nil).Want(200)
		l.wantAnswer(l.owners[1], l.plan, "", false)
		for _, token := range l.owners {
			l.wantPhoneSteps(token, "vote")
			voter := l.Get(token, "/api/v1/motions/"+l.vote).Want(200).Text("my_ballots", 0, "voter_id")
			l.Put(token, "/api/v1/motions/"+l.vote+"/ballots/"+voter, fields{"choice": "agree"}).Want(200)
		}
		l.Post(l.clerk, staffAPI+"motions/"+l.vote+"/close", fields{"reason": "都投了"}).Want(200)
		l.wantPhoneSteps(owner, "sign 60000")
		l.wantPhoneSteps(l.owners[1], "sign 90000") // it never answered
		l.signOnPhone(0)
		l.wantPhoneSteps(owner)
		l.pledged(1, 60_000_00)
	})
}

func TestChangingTheAnswerChangesThePledge(t *testing.T) {
	eachPlannedLift(t, func(t *testing.T, l *liftAccount) {
		owner := l.owners[0]
		spouse := l.bind("spouse", l.home(0), "owner")
		l.Put(owner, "/api/v1/units/"+l.unit+"/lift-intents/"+l.home(0),
			fields{"stance": "want", "will_pay": "yes", "concerns": []string{"cost"}}).Want(200)
		l.wantOfficeAnswers(l.plan, "none")

		l.sayWilling(owner, l.plan, 0, nil).Want(200)
		l.wantPhoneSteps(spouse)
		l.readOwnShare(spouse, l.plan).Has(`"answered_by":"某人"`)
		l.wantOfficeAnswers(l.plan, "willing", "none")
		for range 2 {
			l.sayUnwilling(spouse, l.plan, 0, 1).Want(200).Has(`"stance":"want"`, `"concerns":["cost"]`)
		}
		l.pledged(0, 0)
		l.wantAnswer(owner, l.plan, "no", true)
		l.wantPhoneSteps(owner)
		l.wantOfficeAnswers(l.plan, "unwilling")

		l.sayWilling(owner, l.plan, 0, fields{"min_homes": 3}).Want(200)
		l.pledged(1, 60_000_00)
		l.sayWilling(l.owners[1], l.plan, 1, fields{"max_fen": 50_000_00}).Want(200)
		l.pledged(1, 60_000_00) // an offer below the share is an answer, and no money
		l.wantPhoneSteps(l.owners[1])
		l.sayUnwilling(l.owners[2], l.plan, 2, 1).Want(200)
		page := l.wantOfficeAnswers(l.plan, "conditional", "conditional", "unwilling")
		if page.Number("homes", 0, "share_answer", "min_homes") != 3 ||
			page.Number("homes", 1, "share_answer", "max_fen") != 50_000_00 {
			t.Errorf("the conditions are lost: %v", page.At("homes"))
		}

		terms := withFields(l.fixedTerms(50_000, 50_000, 100_000), fields{"reason": "修改"})
		delete(terms, "unit_id")
		l.Put(l.clerk, l.at(""), terms).Want(200)
		l.wantPhoneSteps(owner, "answer_share 50000")
		l.wantPhoneSteps(l.owners[2], "answer_share 100000")
		l.wantOfficeAnswers(l.plan, "none", "none", "none")
		l.sayUnwilling(owner, l.plan, 0, 1).Code(409, "plan_outdated")
	})
}

func TestAHomeIsAskedAboutOneVariantAtATime(t *testing.T) {
	eachPlannedLift(t, func(_ *testing.T, l *liftAccount) {
		other := l.Post(l.clerk, lifts, l.fixedTerms(40_000, 60_000, 80_000)).Want(201).Text("id")
		l.sayWilling(l.owners[1], l.plan, 1, nil).Want(200)
		l.wantPhoneSteps(l.owners[1])

		owner := l.owners[0]
		l.wantPhoneSteps(owner, "answer_share 60000")
		l.sayUnwilling(owner, l.plan, 0, 1).Want(200)
		l.wantPhoneSteps(owner, "answer_share 40000")
		l.wantOfficeAnswers(other, "none")
		l.sayUnwilling(owner, other, 0, 1).Want(200)
		l.wantPhoneSteps(owner)
		l.sayWilling(owner, other, 0, nil).Want(200)
		l.wantOfficeAnswers(l.plan, "unwilling", "willing")
		l.wantOfficeAnswers(other, "willing", "none")
	})
}

func TestAnOwnersNoMustNameItsVariant(t *testing.T) {
	eachPlannedLift(t, func(_ *testing.T, l *liftAccount) {
		intent := "/api/v1/units/" + l.unit + "/lift-intents/" + l.home(0)
		l.Put(l.owners[0], intent, fields{"stance": "want", "will_pay": "unsure"}).Want(200)
		l.Put(l.owners[0], intent, fields{"stance": "against", "will_pay": "no"}).Want(422).Has("body.plan_id")
		l.wantPhoneSteps(l.owners[0], "answer_share 60000")
		l.wantOfficeAnswers(l.plan, "none")
	})
}

func TestAHomeThatHasSignedOrPaidCannotSayNo(t *testing.T) {
	eachPlannedLift(t, func(_ *testing.T, l *liftAccount) {
		l.signOnPhone(0) // the API takes a signature before the vote
		l.enter(l.sayWilling(l.owners[1], l.plan, 1, nil).Want(200).Text("id"), "receipts", "cash", 100).Want(201)
		for home, code := range []string{"agreement_signed", "money_came_in"} {
			l.wantAnswer(l.owners[home], l.plan, "yes", false)
			l.sayUnwilling(l.owners[home], l.plan, home, 1).Code(409, code)
		}
		l.pledged(2, 150_000_00)

		elsewhere := newPlannedLift(l.App, threeShares...).plan
		l.sayUnwilling(l.owners[2], elsewhere, 2, 1).Want(422).Has("body.plan_id")
		intent := "/api/v1/units/" + l.unit + "/lift-intents/" + l.home(2)
		l.Put(l.owners[2], intent, fields{"stance": "want", "will_pay": "no", "plan_id": l.plan}).Want(422).Has("body.plan_version")
		l.Put(l.owners[2], intent, fields{"stance": "want", "will_pay": "yes", "plan_id": l.plan, "plan_version": 1}).
			Want(422).Has("body.will_pay")
	})
}

func TestATenantsYesIsNotTheHomesAnswer(t *testing.T) {
	eachPlannedLift(t, func(_ *testing.T, l *liftAccount) {
		landlord := l.owners[0]
		unit := "/api/v1/units/" + l.unit
		for _, relation := range []string{"tenant", "family"} {
			token := l.bind(relation, l.home(0), relation)
			l.wantPhoneSteps(token)
			l.wantAnswer(token, l.plan, "", false)
			l.sayUnwilling(token, l.plan, 0, 1).Code(403, "owners_only")

			// An older mini-program still sends both.
			l.Put(token, unit+"/lift-intents/"+l.home(0), fields{"stance": "want", "will_pay": "yes"}).Want(200).Has(`"stance":"want"`)
			l.sayWilling(token, l.plan, 0, nil).Want(200)
			l.wantAnswer(landlord, l.plan, "", true)
			l.wantPhoneSteps(landlord, "answer_share 60000")
			l.Get(landlord, "/api/v1/pledges").Want(200).Has(`"pledged_by":"某人"`)
			l.Get(landlord, unit+"/lift-intents").Want(200).Has(`"mine":[]`)
			l.wantOfficeAnswers(l.plan, "none")
		}
		l.Get(l.clerk, staffAPI+"lift-campaigns").Want(200).Has(`"total":0`)
		l.Get(l.clerk, staffAPI+"units/"+l.unit+"/lift-intents").Want(200).Has(`"answers":0`, `"items":[]`)
		l.sayUnwilling(landlord, l.plan, 0, 1).Want(200).Has(`"stance":"neutral"`)
		l.pledged(0, 0)
	})
}

func TestABuyerIsAskedAboutTheShareWhateverTheSellerSaid(t *testing.T) {
	eachPlannedLift(t, func(_ *testing.T, l *liftAccount) {
		l.sayWilling(l.owners[0], l.plan, 0, nil).Want(200)
		l.sayUnwilling(l.owners[1], l.plan, 1, 1).Want(200)
		for home, step := range []string{"answer_share 60000", "answer_share 90000"} {
			(&households{stairwell: l.stairwell}).transfer(home, "", "戊")
			l.wantPhoneSteps(l.bind(step, l.home(home), "owner"), step)
		}
		l.wantOfficeAnswers(l.plan, "none", "none")
	})
}

func TestOwnMoneyIsBookedOnAShareThatWasPledgedFromTheHousingFund(t *testing.T) {
	eachPlannedLift(t, func(t *testing.T, l *liftAccount) {
		for home, yuan := range threeShares[:2] {
			l.pledge(home, fields{"sources": []any{source("hpf", yuan*100)}}).Want(200)
			l.signOnPhone(home)
		}
		open := l.Get(l.clerk, pledges+"?purpose_type=lift&q=101&purpose_id="+l.plan).Want(200)
		if open.Text("items", 0, "open", 0, "source") != "cash" || open.Number("items", 0, "open", 0, "amount_fen") != 60_000_00 {
			t.Errorf("the till offers no cash: %s", open.Raw)
		}
		first := l.enter(l.pledges[0], "receipts", "cash", 20_000).Want(201)
		l.check(l.enter(l.pledges[0], "receipts", "hpf", 10_000).Want(201)).Want(200)
		l.enter(l.pledges[0], "receipts", "cash", 30_001).Code(409, "above_pledge")
		l.check(l.enter(l.pledges[0], "receipts", "cash", 30_000).Want(201)).Want(200)
		l.check(first).Want(200)
		l.enter(l.pledges[0], "receipts", "hpf", 1).Code(409, "above_pledge")

		file := workbook(t, bankHeads, []any{l.day, "70000.00", "", "测试乙", "电梯款", "20260501000001"},
			[]any{l.day, "20000.00", "", "住房公积金管理中心", "电梯款", "20260501000002"})
		list := l.Upload(l.clerk, bankLists, "a.xlsx", file).Want(201).Text("id")
		booked := l.Post(l.clerk, bankLists+"/"+list+"/book", fields{"rows": []any{
			fields{"row": 2, "pledge_id": l.pledges[1]}, fields{"row": 3, "pledge_id": l.pledges[1]}}}).Want(200)
		for i, want := range []string{"cash", "hpf"} {
			l.Post(l.colleague, staffAPI+"receipts/"+booked.Text("entered", i, "receipt_id")+"/check", nil).Want(200).
				Has(`"source":"` + want + `"`)
			if got := l.status(l.pledges[i]); got != "received" {
				t.Errorf("pledge %d is %s", i, got)
			}
		}
		l.pledged(2, 150_000_00)
		l.sound()
	})
}

func TestTheHomeScreenSaysThatALiftIsPaidForAndNotBegun(t *testing.T) {
	eachSixHomes(t, func(_ *testing.T, l *liftAccount) {
		l.pay(sixOf(50_000)...)
		l.spend("cash", 149_999)
		l.homeScreenOf(l.owners[0]).Lacks(`"paid_without_works":true`)
		l.spend("cash", 1)
		l.homeScreenOf(l.owners[0]).Has(`"paid_without_works":true`, `"advance_fen":15000000`)
		l.spend("cash", 1_234)
		l.readOwnShare(l.owners[0], l.plan).Has(`"advance_fen":15123400`)
		l.settle(0)
		l.homeScreenOf(l.owners[0]).Lacks(`"paid_without_works":true`, "advance_fen")
	})
}
