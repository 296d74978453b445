package project

import (
	"gongdi/model/quantity"
	"gongdi/model/rule/way"
)

// Outside is what an estate's way needs of its outside records, beside what its gates read.
type Outside struct {
	way.OpenRecords
	AskedOn, ShownOn, VotedOn quantity.Date // when the recorded willingness, publicity and vote began
}

// recordsOfSteps are the kinds of outside record that can stand in for steps, by the steps' codes.
var recordsOfSteps = map[string]way.RecordKind{
	"ask_willingness": way.WillingnessRecord,
	"write_scheme":    way.SchemeRecord,
	"post_scheme":     way.PublicityRecord,
	"ask_owners":      way.SchemeRecord,
	"satisfaction":    way.SatisfactionRecord,
	"management":      way.ManagerRecord,
}

func (p *Progress) offerRecord(step *way.Step) *way.Step {
	if step == nil {
		return nil
	}
	return p.Outside.Offer(step, recordsOfSteps[step.Code], p.estateLink(way.CheckRecord))
}

// isSchemeRecorded reports whether an outside record says that the scheme passed, even if somebody objects.
func (p *Progress) isSchemeRecorded() bool {
	return p.Scheme.Source == FromOutside && (p.Scheme.Outcome == Passed || p.Scheme.Outcome == Undetermined)
}
