package lifts

import (
	"fmt"
	"slices"

	"gongdi/service/document"
)

// AgreementSummary is a plain-language summary of the current cost agreement for one home.
type AgreementSummary struct {
	Lines      []document.PlainLine `json:"lines" doc:"what the agreement's standard text means for the home, apart from its share"`
	Clauses    []string             `json:"clauses,omitempty" doc:"the clauses that staff added to the agreement, verbatim" example:"[\"一楼住户不承担电费。\"]"`
	Condition  string               `json:"condition" doc:"a sentence that states what must happen before the agreement takes effect" example:"10户都签了才生效，现在不用交钱"`
	Withdrawal string               `json:"withdrawal" doc:"a sentence that states whether a signature made now can be withdrawn" example:"10户签齐以前，还可以收回"`
}

// Summarize returns the summary of a lift's cost agreement that a home reads before signing. It returns nil if the home
// is not in this plan version, or signed a paper agreement that the owners drew up themselves. isCollecting is true if
// the homes have been told where to pay, so that signing leads to a bill.
func (s *State) Summarize(propertyID string, isCollecting bool) *AgreementSummary {
	at := slices.IndexFunc(s.Homes, func(h HomeState) bool { return h.Share.PropertyID == propertyID })
	if at < 0 || hasSignedOutside(s.Homes[at]) {
		return nil
	}
	paper := s.Paper()
	paying := s.CountPaying()
	summary := &AgreementSummary{
		Lines:      document.SummarizeAgreement(paper, paper.Homes[at]),
		Clauses:    paper.Clauses,
		Condition:  fmt.Sprintf("%d户都签了才生效", paying),
		Withdrawal: fmt.Sprintf("%d户签齐以前，还可以收回", paying),
	}
	if slices.ContainsFunc(s.Homes, hasSignedOutside) {
		summary.Lines = append(summary.Lines, document.PlainLine{Topic: "邻居", Text: "有人签的是另一份纸质协议，\n内容以那份纸为准"})
	}
	switch {
	case s.SignsLast(propertyID):
		summary.Condition = "只差您家了，签了就不能收回"
		summary.Withdrawal = summary.Condition
	case s.IsFinalFor(propertyID):
		summary.Withdrawal = "协议已经签齐，不能自己收回"
	case !isCollecting:
		summary.Condition += "，现在不用交钱"
	}
	return summary
}

// hasSignedOutside reports whether the home has signed a lift's cost agreement on a paper that the owners drew up
// themselves, outside Gongdi.
func hasSignedOutside(h HomeState) bool { return h.Signed() && h.Agreement.IsOutside }
