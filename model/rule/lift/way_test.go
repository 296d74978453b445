package lift_test

import (
	"slices"
	"strings"
	"testing"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/model/rule/way"
)

type change = func(*lift.Facts)

func newFacts(changes ...change) *lift.Facts {
	f := &lift.Facts{PlanID: "plan", UnitID: "unit", Today: "2026-10-12", CreatedOn: "2026-01-05", Variants: 1, Cost: 300}
	f.Agreement.Missing = []string{"201", "301"}
	for _, s := range model.Steps {
		step := lift.OfficialStep{Code: string(s.Code), Name: s.Name, Department: s.Department}
		for _, before := range s.After {
			step.After = append(step.After, string(before))
		}
		f.Steps = append(f.Steps, step)
	}
	all(changes...)(f)
	return f
}

func all(changes ...change) change {
	return func(f *lift.Facts) {
		for _, apply := range changes {
			apply(f)
		}
	}
}

func madeKnown(f *lift.Facts) {
	f.Vote.Ticks = way.Ticks{way.PostNotice: {}, way.PrintPapers: {}, way.TellGroup: {}}
}

func vote(state way.VoteState) change {
	return func(f *lift.Facts) {
		f.Vote = way.Vote{ID: "vote", State: state, PublishedOn: "2026-02-01", SealedOn: "2026-03-01"}
	}
}

func publicityUntil(day quantity.Date) change {
	return func(f *lift.Facts) {
		f.Publicity = lift.Publicity{NoticeID: "notice", BeginsOn: "2026-04-01", EndsOn: day}
	}
}

func doneUpTo(code string) change {
	return func(f *lift.Facts) {
		for _, s := range f.Steps[1:] {
			f.Record(s.Code, "", "2026-06-01")
			if s.Code == code {
				return
			}
		}
	}
}

func begun(code string) change      { return func(f *lift.Facts) { f.Record(code, "2026-07-01", "") } }
func spent(fen quantity.Fen) change { return func(f *lift.Facts) { f.Money.Spent = fen } }
func owed(fen quantity.Fen) change  { return func(f *lift.Facts) { f.Money.Owed = fen } }
func dueOn(day quantity.Date) change {
	return func(f *lift.Facts) { f.Money.HasAccount, f.Money.DueOn = true, day }
}

func posted(f *lift.Facts)     { f.Vote.ResultPosted = true }
func objected(f *lift.Facts)   { f.Publicity.Objections = 1 }
func refused(f *lift.Facts)    { f.Agreement.Refused = []string{"201"} }
func settled(f *lift.Facts)    { f.Money.SettledOn = "2026-09-01" }
func refundable(f *lift.Facts) { f.Money.Refundable = 10 }
func billsOpen(f *lift.Facts)  { f.Money.UnpaidBills = 20 }
func withdrawn(f *lift.Facts)  { f.WithdrawnOn = "2026-08-01" }
func outvoted(f *lift.Facts)   { f.RivalID = "other" }
func subsidised(f *lift.Facts) { f.Subsidy = 50 }

func denied(f *lift.Facts) { f.Agreement.Denied = []string{"201"} }

func concerned(f *lift.Facts) { f.Concerns = []lift.Concern{{CaseID: "case", DueOn: "2026-10-14"}} }

func enteredLate(f *lift.Facts) {
	f.HasGoneAhead = true
	f.IsEnteredLate = true
}

func allPaid(f *lift.Facts) {
	f.Money = lift.Money{IsBooked: true, Paid: 300, FirstPaidOn: "2026-05-01", LastPaidOn: "2026-05-09"}
}

func allSigned(f *lift.Facts) {
	f.Agreement = lift.Agreement{InForce: true, FirstSignedOn: "2026-03-05", LastSignedOn: "2026-03-09"}
	f.Money.Owed = 300
}

// lapsed is what a revision, an annulment or a struck signature leaves of an agreement.
func lapsed(f *lift.Facts) { f.Agreement = lift.Agreement{Missing: []string{"201"}} }

var (
	passed  = all(vote(way.Passed), posted)
	agreed  = all(passed, allSigned)
	cleared = all(agreed, publicityUntil("2026-04-10"))
	paid    = all(cleared, allPaid)
	built   = all(paid, doneUpTo("registration"), spent(280))
)

// describe writes a way as "stage code target", with the target of an official step only, and "…" if it waits.
func describe(w lift.Way) string {
	words := []string{string(w.Stage)}
	if w.Next != nil {
		words = append(words, w.Next.Code)
		if w.Next.Code == "record_step" {
			words = append(words, w.Next.TargetID)
		}
		if w.Next.Waiting {
			words = append(words, "…")
		}
	}
	return strings.Join(words, " ")
}

func TestStageAndNextStep(t *testing.T) {
	for _, c := range []struct {
		name  string
		facts change
		want  string
	}{
		{"a new plan is put to the vote", all(), "plan ask_owners"},
		{"a drafted vote is published", vote(way.Draft), "plan publish_draft"},
		{"an open vote is made known", vote(way.Open), "vote collect_ballots"},
		{"and then waits for ballots", all(vote(way.Open), madeKnown), "vote collect_ballots …"},
		{"a held vote is released", vote(way.Held), "vote end_hold"},
		{"a closed vote is counted", vote(way.Counting), "vote count_and_seal"},
		{"a failed vote is posted too", vote(way.Failed), "vote post_result"},
		{"a failed vote is asked again", all(vote(way.Failed), posted), "vote ask_again"},
		{"a cancelled vote is asked again", vote(way.Cancelled), "vote ask_again"},
		{"an annulled vote is asked again", vote(way.Annulled), "vote ask_again"},
		{"an undetermined vote is asked again", all(vote(way.Undetermined), posted), "vote ask_again"},
		{"a passed vote is posted", vote(way.Passed), "agreement post_result"},
		{"then the homes sign", passed, "agreement collect_signatures …"},
		{"a refusal is the office's task", all(passed, refused), "agreement collect_signatures"},
		{"an agreed plan is posted", agreed, "publicity post_publicity"},
		{"a publicity runs through its last day", all(agreed, publicityUntil("2026-10-12")), "publicity wait_publicity …"},
		{"an objection is answered at once", all(agreed, publicityUntil("2026-10-12"), objected), "publicity answer_objections"},
		{"an objection outlasts the period", all(cleared, objected), "publicity answer_objections"},
		{"homes need an account to pay into", all(agreed, publicityUntil("2026-10-11")), "payment name_account"},
		{"homes that agreed on paper pay without one", all(cleared, func(f *lift.Facts) { f.IsVoteOutside = true }), "payment collect_payments"},
		{"payments wait through their last day", all(cleared, dueOn("2026-10-12")), "payment collect_payments …"},
		{"nobody waits for homes that were not told where to pay", all(cleared, func(f *lift.Facts) { f.Money.Paid = 1 }), "payment collect_payments"},
		{"late payments are a task", all(cleared, dueOn("2026-10-11")), "payment collect_payments"},
		{"a paid lift begins its official steps", paid, "approval record_step assessment"},
		{"a step that a department has begun waits", all(paid, doneUpTo("assessment"), begun("permit")), "approval record_step permit …"},
		{"a denied signature holds up the permit", all(paid, doneUpTo("assessment"), denied), "approval wait_denial …"},
		{"works follow the notification", all(paid, doneUpTo("notification")), "works record_step construction"},
		{"inspection follows the works", all(paid, doneUpTo("construction")), "acceptance record_step inspection"},
		{"an expected subsidy is recorded", all(built, subsidised), "settlement record_step subsidy"},
		{"expenses come before the settlement", all(built, spent(0)), "settlement record_expenses"},
		{"a registered lift is settled", built, "settlement settle"},
		{"an overpayment is refunded while signatures are missing", all(agreed, refundable, func(f *lift.Facts) {
			f.Agreement = lift.Agreement{Missing: []string{"101"}}
			f.Money.HasOverpayment = true
		}), "agreement pay_refunds"},
		{"a surplus is refunded", all(built, settled, refundable), "settlement pay_refunds"},
		{"an overrun is collected", all(built, settled, owed(20), billsOpen), "settlement collect_balances …"},
		{"and then its bills are paid", all(built, settled, billsOpen), "settlement record_expenses"},
		{"nothing is refunded on an outdated settlement", all(built, settled, refundable, func(f *lift.Facts) { f.Money.IsOutdated = true }), "settlement settle_again"},
		{"a settled lift without balances is done", all(built, settled), "done"},
		{"a lift whose money the office never held needs no settlement", all(cleared, doneUpTo("registration")), "done"},

		{"a withdrawn plan without money needs nothing", all(passed, withdrawn), "given_up"},
		{"a withdrawn plan gives its money back", all(paid, withdrawn, refundable), "given_up pay_refunds"},
		{"it is settled first if money was spent", all(paid, withdrawn, refundable, spent(60), func(f *lift.Facts) { f.Money.NeedsSettlement = true }), "given_up settle_again"},
		{"a variant gives way to the one in force", all(passed, outvoted), "agreement follow_variant"},
		{"after it has returned its money", all(passed, outvoted, refundable), "agreement pay_refunds"},
		{"a revision is checked first", all(paid, func(f *lift.Facts) { f.Revision = lift.PendingCheck{"a"} }), "approval check_revision"},
		{"so is a withdrawal", all(paid, func(f *lift.Facts) { f.Withdrawal = lift.PendingCheck{"a"} }), "approval check_withdrawal"},
		{"so is a signed sheet", all(passed, func(f *lift.Facts) { f.Signatures = lift.PendingCheck{"a"} }), "agreement check_signatures"},
		{"so is an account", all(cleared, func(f *lift.Facts) { f.Money.Account = lift.PendingCheck{"a"} }), "payment check_account"},
		{"so is a settlement", all(built, func(f *lift.Facts) { f.Money.Settlement = lift.PendingCheck{"a"} }), "settlement check_settlement"},
		{"a lift is not done while a voucher waits", all(built, settled, func(f *lift.Facts) { f.Money.Vouchers = lift.PendingCheck{"a"} }), "settlement check_vouchers"},

		{"a publicity before the vote does not replace it", publicityUntil("2026-04-10"), "plan ask_owners"},
		{"missing signatures are in the way of a posted plan", all(passed, publicityUntil("2026-10-20")), "publicity collect_signatures …"},
		{"homes that have all signed are not told the result", all(vote(way.Passed), allSigned), "publicity post_publicity"},
		{"a paid lift still needs its publicity for the permit", all(agreed, allPaid), "payment post_publicity"},
		{"a design fee does not end that need", all(agreed, allPaid, spent(149)), "payment post_publicity"},
		{"nor does half of the cost", all(agreed, allPaid, spent(150)), "payment post_publicity"},
		{"the whole cost does not move a lift past its approval", all(paid, spent(300)), "approval record_step assessment"},
		{"nor does a settlement that only asks for money", all(paid, spent(59), settled, billsOpen), "approval record_step assessment"},
		{"one that leaves a quarter of the bills does", all(agreed, allPaid, spent(60), settled, billsOpen), "works record_expenses"},
		{"a paid and settled lift is not told to begin its publicity", all(agreed, allPaid, spent(280), settled), "done"},
		{"nor to record its assessment", all(paid, spent(280), settled), "done"},
		{"an early settlement leaves the registration to be done", all(paid, doneUpTo("acceptance"), spent(280), settled), "settlement record_step registration"},
		{"a top-up during the works does not end them", all(paid, doneUpTo("notification"), spent(200), settled, billsOpen, owed(20)), "works record_step construction"},
		{"an unpaid share does not hold up approvals that have begun", all(cleared, doneUpTo("assessment")), "approval record_step permit"},
		{"works that began early catch up on their records", all(paid, begun("construction")), "works record_step assessment"},
		{"a lift entered after it was built is not put to the vote", all(allPaid, spent(280), begun("construction"), enteredLate), "works settle …"},
		{"one that was only paid for is", all(allPaid, spent(280)), "plan ask_owners"},
		{"a revision during the works is", all(paid, doneUpTo("notification"), spent(200), lapsed, vote(way.NoVote)), "works ask_owners"},
		{"and so is a lift whose vote was annulled", all(built, settled, lapsed, vote(way.Annulled)), "settlement ask_again"},

		{"a concern comes before the ballots", all(vote(way.Open), concerned), "vote answer_concerns"},
		{"and before the payments", all(cleared, concerned), "payment answer_concerns"},
		{"a second check comes before it", all(passed, concerned, func(f *lift.Facts) { f.Signatures = lift.PendingCheck{"a"} }), "agreement check_signatures"},
		{"so does a refund", all(vote(way.Annulled), refundable, concerned), "vote pay_refunds"},
		{"a finished lift stays finished while it is answered", all(built, settled, concerned), "done answer_concerns"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := describe(lift.FindWay(newFacts(c.facts))); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestWhatWasSkippedIsLacking(t *testing.T) {
	w := lift.FindWay(newFacts(agreed, allPaid, spent(280), settled))
	var codes []string
	for _, o := range w.Lacking {
		codes = append(codes, o.Code)
	}
	if want := []string{"publicity", "step_notification", "step_construction", "step_registration"}; !slices.Equal(codes, want) {
		t.Errorf("got %v, want %v", codes, want)
	}
	if w := lift.FindWay(newFacts(paid)); len(w.Lacking) > 0 || w.Since != "2026-05-09" {
		t.Errorf("a lift in order: %+v", w)
	}
}

func TestAConcernIsLackingAtEveryStage(t *testing.T) {
	for _, facts := range []change{all(), vote(way.Open), paid, all(built, settled), withdrawn} {
		w := lift.FindWay(newFacts(facts, concerned))
		if len(w.Lacking) != 1 || w.Lacking[0].Code != "concerns" || w.Next.TargetID != "case" || w.Next.DueOn != "2026-10-14" {
			t.Errorf("%+v, %+v", w, w.Next)
		}
	}
}

func TestMoneyPaidIsNotWorkDone(t *testing.T) {
	for _, c := range []struct {
		name  string
		facts change
		want  bool
	}{
		{"less than half is a deposit", all(paid, spent(149)), false},
		{"half is an advance", all(paid, spent(150)), true},
		{"also while a department has the papers", all(paid, spent(150), doneUpTo("assessment"), begun("permit")), true},
		{"also after the notification", all(paid, spent(150), doneUpTo("notification")), true},
		{"works that have begun are paid for", all(paid, spent(150), begun("construction")), false},
		{"so is a settled lift", all(paid, spent(280), settled), false},
		{"a withdrawn lift is settled instead", all(paid, spent(150), withdrawn), false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := lift.FindWay(newFacts(c.facts))
			if w.PaidWithoutWorks != c.want || c.want && !w.IsTask() {
				t.Errorf("%+v, a task: %t", w, w.IsTask())
			}
		})
	}
}

func TestTheRecordsCompleteTheStepsThatTheyProve(t *testing.T) {
	const early = "scheme 01-05, vote 03-01"
	const late = "publicity 04-10, objections 04-10"
	wished := func(f *lift.Facts) { f.Wishes = lift.Period{BegunOn: "2026-01-01", DoneOn: "2026-02-02"} }
	recorded := func(f *lift.Facts) { f.Record("agreement", "", "2026-06-01") }
	for _, c := range []struct {
		name  string
		facts change
		want  string
	}{
		{"a plan proves itself", all(), "scheme 01-05"},
		{"the wishes end with the plan", wished, "intents 01-05, scheme 01-05"},
		{"a running vote proves nothing", vote(way.Open), "scheme 01-05"},
		{"nor does a publicity without a vote", publicityUntil("2026-04-10"), "scheme 01-05"},
		{"nor an offline vote with an objection", all(passed, func(f *lift.Facts) { f.IsRecordObjected = true }), "scheme 01-05"},
		{"a publicity runs through its last day", all(passed, publicityUntil("2026-10-12")), early},
		{"each step has the date of its records", cleared, early + ", agreement 03-09, " + late},
		{"an open objection leaves its step open", all(cleared, objected), early + ", agreement 03-09, publicity 04-10"},
		{"the last answer dates the objections", all(cleared, func(f *lift.Facts) { f.Publicity.LastHandledOn = "2026-04-20" }),
			early + ", agreement 03-09, publicity 04-10, objections 04-20"},
		{"a recorded date prevails", all(agreed, recorded), early + ", agreement 06-01"},
		{"but not on a denied signature", all(cleared, recorded, denied), early + ", " + late},
		{"nor on a struck one", all(passed, recorded, func(f *lift.Facts) { f.Agreement.LacksStruck = true }), early},
	} {
		var done []string
		for _, s := range newFacts(c.facts).ListSteps() {
			if s.DoneOn != "" {
				done = append(done, s.Code+" "+string(s.DoneOn[5:]))
			}
			if !slices.Contains(lift.Stages, s.Stage) {
				t.Errorf("step %s has no stage", s.Code)
			}
		}
		if got := strings.Join(done, ", "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestALiftIsCompleteOnlyWithItsInspection(t *testing.T) {
	for want, facts := range map[string]change{"已结算": all(paid, spent(280), settled), "已完成": all(built, settled)} {
		if w := lift.FindWay(newFacts(facts)); w.Stage != lift.Done || w.StageName != want {
			t.Errorf("want %s: %+v", want, w)
		}
	}
}

func TestOneVariantLeadsItsStairwell(t *testing.T) {
	ordered := []change{all(paid, withdrawn), all(passed, outvoted), all(), vote(way.Failed), enteredLate, vote(way.Draft), vote(way.Open), passed, paid}
	for i := range ordered[1:] {
		if behind, ahead := newFacts(ordered[i]), newFacts(ordered[i+1]); !lift.TakesPrecedence(ahead, behind) || lift.TakesPrecedence(behind, ahead) {
			t.Errorf("variant %d does not lead variant %d", i+1, i)
		}
	}
}
