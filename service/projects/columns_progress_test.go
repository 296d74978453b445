package projects

import (
	"testing"

	"gongdi/model"
	"gongdi/model/quantity"
)

func TestTheLedgerLeavesAnUnknownProgressEmpty(t *testing.T) {
	accepted := map[model.Milestone]model.ProjectDate{model.Accepted: {Actual: "2025-11-20"}}
	for want, e := range map[any]Entry{
		"":                 {Dates: accepted},
		quantity.Fen(0):    {},
		quantity.Fen(8500): {Dates: accepted, Project: model.Project{WorksDone: 8500}},
	} {
		if got := (&View{Entry: e}).showWorksDone(); got != want {
			t.Errorf("got %#v, want %#v", got, want)
		}
	}
}
