package opinion

import (
	"fmt"
	"slices"
)

// AgreeOption is the code of the option that means yes in a consent question of type Single.
const AgreeOption = "agree"

// templateConsentLabel is the first question of 入户意愿调查表, which earlier releases stored without a mark.
const templateConsentLabel = "您家是否同意对本小区进行改造"

// FindConsent returns the index of the consent question, or -1. Without a marked one it is our template's question.
func FindConsent(questions []Question) int {
	if i := slices.IndexFunc(questions, func(q Question) bool { return q.Consent }); i >= 0 {
		return i
	}
	return slices.IndexFunc(questions, func(q Question) bool { return q.IsTemplateConsent() })
}

// IsTemplateConsent recognizes our template's question by its code and its words: a clerk may have reworded the
// template to ask anything.
func (q *Question) IsTemplateConsent() bool {
	return q.Code == "agree" && q.Label == templateConsentLabel && q.whyUnfitForConsent() == "" &&
		slices.Contains(q.Options, Option{Code: AgreeOption, Label: "同意"})
}

// whyUnfitForConsent says why a question cannot be the consent question; it is empty if it can.
func (q *Question) whyUnfitForConsent() string {
	switch {
	case q.Type != YesNo && q.Type != Single:
		return "改造意愿题应为是否题或单选题"
	case q.Type == Single && !hasOption(q.Options, AgreeOption):
		return "改造意愿题应有一个表示同意的选项，选项编码为 " + AgreeOption
	case q.ShowIf != nil:
		return "改造意愿题每户都要问，不能有显示条件"
	case q.Matrix != "":
		return "改造意愿题应单独成题，不能放在矩阵里"
	case q.Sensitive:
		return "改造意愿题不能设为敏感信息"
	}
	return ""
}

func (c *checker) checkConsent(all []Question, i int) {
	place := fmt.Sprintf("[%d].consent", i)
	if first := FindConsent(all); first != i {
		c.addFinding(place, "一份问卷只能有一道改造意愿题，第 "+Numbers(all)[first]+" 题已经是了")
	} else if why := all[i].whyUnfitForConsent(); why != "" {
		c.addFinding(place, why)
	}
}

// CountConsent counts the answers to a consent question. 不清楚 takes part and does not agree; who skipped the
// question does not take part.
func (f *Figure) CountConsent() (participating, agree int64) {
	yes := AgreeOption
	if f.Question.Type == YesNo {
		yes = "true"
	}
	for _, c := range f.Counts {
		if c.Code == yes {
			agree = c.N
		}
	}
	return f.Valid + f.Unknown, agree
}

// DecideConsent reports whether two thirds of an estate's homes answered the consent question, and whether in
// addition two thirds of those agreed.
//
// Choice: the law sets no threshold for a survey; this is that of a willingness vote.
func DecideConsent(homes, participating, agree int64) (hasQuorum, isAgreed bool) {
	hasQuorum = homes > 0 && 3*participating >= 2*homes
	return hasQuorum, hasQuorum && 3*agree >= 2*participating
}
