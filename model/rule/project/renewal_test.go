package project

import (
	"testing"

	"gongdi/model/quantity"
)

func TestWhichHomesShouldBeRenewedAndWhichWere(t *testing.T) {
	const day quantity.Date = "2026-03-01"
	for _, c := range []struct {
		says string
		of   Renewal
		due  bool
		done quantity.Date
	}{
		{"found eligible", Renewal{Verdict: Eligible}, true, ""},
		{"not looked at, or not to the end", Renewal{Verdict: Incomplete}, true, ""},
		{"found ineligible", Renewal{Verdict: NotEligible}, false, ""},
		{"of an excluded kind", Renewal{Verdict: Excluded}, false, ""},
		{"accepted and handed over", Renewal{Verdict: Eligible, Entered: true, RenewedOn: day}, true, day},
		{"accepted, its eligibility not looked at to the end", Renewal{Verdict: Incomplete, RenewedOn: day}, true, day},
		{"accepted although it is none of the policy's", Renewal{Verdict: NotEligible, RenewedOn: day}, false, ""},
		{"accepted although it is excluded", Renewal{Verdict: Excluded, RenewedOn: day}, false, ""},
		{"eligible when its project began, and no more", Renewal{Verdict: NotEligible, Entered: true}, true, ""},
		{"renewed, and no more eligible since", Renewal{Verdict: NotEligible, Entered: true, RenewedOn: day}, true, day},
		{"to be pulled down before it was renewed", Renewal{Verdict: Excluded, Entered: true}, false, ""},
		{"to be pulled down after it was renewed", Renewal{Verdict: Excluded, Entered: true, RenewedOn: day}, true, day},
	} {
		if due, done := c.of.Counts(); due != c.due || done != c.done {
			t.Errorf("%s: %t since %q, want %t since %q", c.says, due, done, c.due, c.done)
		}
	}
}

// TestOnlyTheYearSpeaksOfAnEstateNobodyLookedAt holds the fallback, whatever
// cases there are.
func TestOnlyTheYearSpeaksOfAnEstateNobodyLookedAt(t *testing.T) {
	for year := 1980; year < 2010; year++ {
		for _, cases := range []int64{0, 2, 3, 50} {
			verdict, _ := CheckEligibility(Estate{BuiltYear: &year, BuiltUntil: 2000, Cases: cases, Strong: 3})
			if due, _ := (Renewal{Verdict: verdict}).Counts(); due != (year <= 2000) {
				t.Errorf("built in %d, %d cases: %t", year, cases, due)
			}
		}
	}
	verdict, _ := CheckEligibility(Estate{BuiltUntil: 2000, Strong: 3})
	if due, _ := (Renewal{Verdict: verdict}).Counts(); !due {
		t.Error("an estate whose year is not known is left out")
	}
}

func TestAProjectIsCompleteFromItsLastFact(t *testing.T) {
	const december, january, february = "2026-12-28", "2027-01-05", "2027-02-10"
	for _, c := range []struct {
		name             string
		of               Course
		started, renewed quantity.Date
	}{
		{"nothing is recorded", Course{}, "", ""},
		{"accepted is not yet complete", Course{Accepted: december}, december, ""},
		{"the handover completes it", Course{Accepted: december, HandedOver: january}, december, january},
		{"a later confirmation moves nothing", Course{Accepted: december, HandedOver: january, Confirmed: february}, december, january},
		{"a waived step stands in for a later handover", Course{Accepted: december, Confirmed: january, HandedOver: february}, december, january},
		{"a waived step stands in for both", Course{Confirmed: january}, january, january},
		{"a rejection undoes the step", Course{Started: december, Accepted: january, Confirmed: january, IsRejected: true}, december, ""},
		{"a repeated acceptance counts from its day", Course{Accepted: february, Confirmed: january}, january, february},
	} {
		if c.of.StartedOn() != c.started || c.of.RenewedOn() != c.renewed {
			t.Errorf("%s: started %q, complete %q", c.name, c.of.StartedOn(), c.of.RenewedOn())
		}
	}
}
