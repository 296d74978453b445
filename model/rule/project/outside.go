package project

import (
	"gongdi/model/quantity"
	"gongdi/model/rule/way"
)

// Outside holds the data from an estate's offline records (线下登记) that its stage and next step need, in addition to
// Facts.
type Outside struct {
	way.OpenRecords
	AskedOn, ShownOn, VotedOn quantity.Date // start dates of the recorded willingness poll, publicity period and vote
}

// recordsOfSteps maps a next step's code to the kind of offline record (线下登记) that can replace the step.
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

// isSchemeRecorded reports whether an offline record says that the scheme passed, even if somebody objects.
func (p *Progress) isSchemeRecorded() bool {
	return p.Scheme.Source == FromOutside && (p.Scheme.Outcome == Passed || p.Scheme.Outcome == Undetermined)
}
