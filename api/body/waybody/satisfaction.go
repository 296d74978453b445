package waybody

import (
	"gongdi/api"
	"gongdi/service/projects"
)

// EstateSatisfaction is an estate's satisfaction rate (满意率) with its counts and its source.
type EstateSatisfaction struct {
	SurveyID  string          `json:"survey_id" doc:"the id of the survey; empty for an outside record (线下登记)"`
	RecordID  string          `json:"outside_record_id,omitempty"`
	Answers   int64           `json:"answers" doc:"the number of responses from this estate"`
	Homes     int64           `json:"homes" doc:"the number of homes in this estate when the survey was published, or the number that the outside record gives"`
	Rate      *api.Hundredths `json:"satisfied_percent" nullable:"true" doc:"the satisfaction rate (满意率): satisfied as a percentage of valid; if null, lack gives the reason"`
	Satisfied int64           `json:"satisfied"`
	Valid     int64           `json:"valid" doc:"the number of answers to the satisfaction question, not counting 不清楚; 0 if there is no rate"`
	Unit      string          `json:"unit" example:"户"`
	Formula   string          `json:"formula,omitempty" example:"不含基本满意"`
	Source    string          `json:"source_note,omitempty" doc:"a note on the satisfaction rate's source, such as an outside record, a question that is not the overall one, or an earlier survey"`
	Lack      string          `json:"lack,omitempty" example:"为保护匿名不公布"`
}

// NewEstateSatisfaction converts an estate's satisfaction rate to its response body. It returns nil for nil.
func NewEstateSatisfaction(r *projects.Rate) *EstateSatisfaction {
	if r == nil {
		return nil
	}
	sum := projects.SumRates(r)
	body := &EstateSatisfaction{Answers: r.Answered, Homes: r.Homes, Rate: (*api.Hundredths)(sum.Percent()),
		Satisfied: sum.Numerator(), Valid: sum.Valid, Unit: sum.Unit(), Source: r.DescribeSource(), Lack: r.DescribeLack()}
	if body.Rate != nil {
		body.Formula = sum.DescribeFormula()
	}
	if r.Record != nil {
		body.RecordID = r.Record.ID
	} else {
		body.SurveyID = r.Survey.ID
	}
	return body
}
