package waybody

import (
	"gongdi/api"
	"gongdi/service/projects"
)

// StaffEstateSatisfaction is an estate's satisfaction rate (满意率) with its counts and its source. The type's name is a
// published OpenAPI schema name.
type StaffEstateSatisfaction struct {
	SurveyID  string          `json:"survey_id" doc:"empty for an outside record"`
	RecordID  string          `json:"outside_record_id,omitempty"`
	Answers   int64           `json:"answers" doc:"from this estate"`
	Homes     int64           `json:"homes" doc:"of this estate, when it was published"`
	Rate      *api.Hundredths `json:"satisfied_percent" nullable:"true" doc:"满意率: satisfied of valid; if null, lack says why"`
	Satisfied int64           `json:"satisfied"`
	Valid     int64           `json:"valid" doc:"the answers to the question, without 不清楚; 0 where there is no rate"`
	Unit      string          `json:"unit" example:"户"`
	Formula   string          `json:"formula,omitempty" example:"不含基本满意"`
	Source    string          `json:"source_note,omitempty" doc:"an outside record's mark, or the wording of a question that is not overall"`
	Lack      string          `json:"lack,omitempty" example:"为保护匿名不公布"`
}

// NewEstateSatisfaction converts an estate's satisfaction rate to its response body. It returns nil for nil.
func NewEstateSatisfaction(r *projects.Rate) *StaffEstateSatisfaction {
	if r == nil {
		return nil
	}
	sum := projects.SumRates(r)
	body := &StaffEstateSatisfaction{Answers: r.Answered, Homes: r.Homes, Rate: (*api.Hundredths)(sum.Percent()),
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
