package casebody

import (
	"gongdi/internal/slicex"
	"gongdi/service/complaints"
)

// DangerQuestion is a follow-up question to the resident about the danger (险情) that they reported.
type DangerQuestion struct {
	Text    string         `json:"text"`
	Hint    string         `json:"hint"`
	Answers []DangerOption `json:"answers"`
}

// DangerOption is one answer to a DangerQuestion.
type DangerOption struct {
	Code  complaints.DangerAnswer `json:"code" enum:"@danger_answer"`
	Label string                  `json:"label"`
}

func newQuestion(q *complaints.DangerQuestion) *DangerQuestion {
	if q == nil {
		return nil
	}
	body := &DangerQuestion{Text: q.Text, Hint: q.Hint}
	body.Answers = slicex.Map(q.Answers, func(option complaints.DangerOption) DangerOption { return DangerOption(option) })
	return body
}
