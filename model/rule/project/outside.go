package project

import (
	"gongdi/model/quantity"
	"gongdi/model/rule/way"
)

// Outside holds data on an estate's polls, publicity periods and votes that were held offline and then recorded (线下登记).
// It is used together with Facts to work out the estate's stage and next step.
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

// isSchemeRecorded reports whether the owners' consent to the estate's renewal scheme rests on the record of a vote
// that was held offline (线下登记) and passed. It is true even while somebody contests that record.
func (p *Progress) isSchemeRecorded() bool {
	return p.Scheme.Source == FromOutside && (p.Scheme.Outcome == Passed || p.Scheme.Outcome == Undetermined)
}
