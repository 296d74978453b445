package project

import (
	"fmt"
	"testing"

	"gongdi/model/rule/way"
)

func TestAStepIsDueOnceItsConditionsHoldAndLaterWorkHasBegun(t *testing.T) {
	for _, c := range []struct {
		name string
		is   change
		want string
	}{
		{"nothing is due without a project", willing, "[]"},
		{"a project makes the survey due", all(willing, opened), "[survey]"},
		{"unless a condition is unmet", all(wish(way.Passed, true), opened), "[]"},
		{"a design waits for the works", all(approved, filled), "[]"},
		{"one act catches up on several steps", all(approved, filled, built), "[design construction]"},
		{"an annulled vote completes nothing", all(approved, filled, built, decided(way.Annulled, true)), "[]"},
		{"a step that was sent back holds up the later ones", all(approved, filled, built, sentBack(Design)), "[]"},
		{"the handover is never due", all(finished, handedOver, rated), "[]"},
		{"the evaluation is", all(delivered, rated), "[evaluation]"},
		{"an old import is left alone", all(willing, importedOld), "[]"},
		{"and so is a stopped project", all(willing, opened, func(p *Progress) { p.Project.StoppedOn = "2026-06-01" }), "[]"},
	} {
		if p := newProgress(c.is); fmt.Sprint(p.ListDue()) != c.want {
			t.Errorf("%s: got %v, want %s", c.name, p.ListDue(), c.want)
		}
	}
}

func TestAProjectIsDueForAWillingEstateWithAScheme(t *testing.T) {
	for _, c := range []struct {
		name string
		is   change
		want bool
	}{
		{"willingness alone opens none", willing, false},
		{"nor does a scheme alone", all(eligible, published), false},
		{"both do", all(willing, published), true},
		{"a building's draft is enough", all(willing, func(p *Progress) { p.Buildings = []Building{{Plan: Plan{ID: "s"}}} }), true},
		{"and so is a passed scheme", decided(way.Passed, false), true},
		{"an excluded estate gets none", all(willing, published, found(Excluded)), false},
		{"nor one that has a project", all(admitted, published), false},
	} {
		if p := newProgress(c.is); p.IsProjectDue() != c.want {
			t.Errorf("%s: got %t", c.name, !c.want)
		}
	}
}
