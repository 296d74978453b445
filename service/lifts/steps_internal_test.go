package lifts

import (
	"slices"
	"testing"

	"gongdi/model"
	"gongdi/model/rule/lift"
	"gongdi/service/voting"
)

func TestAStepWaitsForEachOfItsGates(t *testing.T) {
	first := model.Steps[0].Code
	rule := model.StepRule{After: []model.Step{first},
		Gates: []model.Gate{model.GatePaper, model.GateMotion, model.GatePublicity, model.GateObjections}}
	for _, c := range []struct {
		name   string
		change func(f *gateFacts, papers *[]model.File)
		unmet  model.Gate // empty for none
	}{
		{"all is there", func(*gateFacts, *[]model.File) {}, ""},
		{"the step before is not done", func(f *gateFacts, _ *[]model.File) {
			f.isDone[first] = false
		}, model.GateBefore},
		{"no paper", func(_ *gateFacts, papers *[]model.File) { *papers = nil }, model.GatePaper},
		{"no vote", func(f *gateFacts, _ *[]model.File) { f.state.Verdict = voting.VerdictNone }, model.GateMotion},
		{"the vote runs", func(f *gateFacts, _ *[]model.File) { f.state.Verdict = voting.VerdictPending }, model.GateMotion},
		{"the vote failed", func(f *gateFacts, _ *[]model.File) { f.state.Verdict = voting.VerdictNotPassed },
			model.GateMotion},
		{"an undetermined vote has not passed", func(f *gateFacts, _ *[]model.File) {
			f.state.Verdict = voting.VerdictUndetermined
		}, model.GateMotion},
		{"no notice", func(f *gateFacts, _ *[]model.File) { f.facts.Publicity.EndsOn = "" }, model.GatePublicity},
		{"the period's last day is part of it", func(f *gateFacts, _ *[]model.File) { f.facts.Publicity.EndsOn = f.facts.Today },
			model.GatePublicity},
		{"an objection is open", func(f *gateFacts, _ *[]model.File) { f.facts.Publicity.Objections = 1 }, model.GateObjections},
	} {
		papers, facts := []model.File{{}}, gateFacts{
			isDone: map[model.Step]bool{first: true}, state: &State{Verdict: voting.VerdictPassed},
			facts: &lift.Facts{Today: "2026-05-10", Publicity: lift.Publicity{EndsOn: "2026-05-09"}},
		}
		c.change(&facts, &papers)
		var got, want []model.Gate
		for _, u := range facts.unmetGates(rule, papers) {
			got = append(got, u.Gate)
		}
		if c.unmet != "" {
			want = append(want, c.unmet)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: unmet are %v, want %v", c.name, got, want)
		}
	}
}
