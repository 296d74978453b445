package surveys

import (
	"fmt"

	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/document"
)

const consentRule = "一个小区三分之二以上的住户回答本题，其中三分之二以上同意，为同意改造。答“不清楚”的算作参与，不算同意；没有回答本题的不算参与。"

// AnonymousConsentWarning is the warning shown for an anonymous survey whose consent question cannot count as consent
// to renewal.
const AnonymousConsentWarning = "匿名问卷的回答无法核对，所以同意不计入小区的改造意愿；只问一个小区的，不同意照常计入。要取得改造意愿，请发起意愿征询或实名问卷。"

// UnplacedWarning is the warning shown for the draft of an anonymous survey of a community or street.
const UnplacedWarning = "匿名问卷只有一套全体的数字，不分小区统计，也不计入各小区的满意率。要各小区的满意率，请每个小区各发一份。"

// Verdict returns the Chinese label of the outcome of an estate's final consent count, or "" if the count is not final.
func (p PlaceConsent) Verdict() string {
	hasQuorum, isAgreed := opinion.DecideConsent(p.Homes, p.Participating, p.Agree)
	switch {
	case !p.IsFinal:
		return ""
	case p.IsDoubted:
		return "有回答待核实"
	case p.IsHidden:
		return "不公布，不计入改造意愿"
	case isAgreed && p.CanAgree:
		return "同意改造"
	case isAgreed:
		return "匿名，同意不计入"
	case hasQuorum:
		return "同意不足三分之二"
	default:
		return "参与不足三分之二"
	}
}

// newConsentReport converts the consent results to their printed form. It returns nil if c is nil.
func newConsentReport(v *model.Survey, c *ConsentResults) *document.SurveyConsent {
	if c == nil {
		return nil
	}
	out := &document.SurveyConsent{Notes: []string{"题目：" + c.Question, consentRule}}
	if !isWide(v) && v.AudienceType != model.ToEstate {
		out.Notes = append(out.Notes, "本问卷只调查了小区的一部分，不计入小区的改造意愿。")
	}
	if !v.Anonymous {
		out.Notes = append(out.Notes, fmt.Sprintf("本题的 %d 份回答中，由工作人员代为录入 %d 份。", c.Whole.Participating, c.ByStaff))
	}
	if !v.CanGiveConsent() {
		out.Notes = append(out.Notes, AnonymousConsentWarning)
	}
	for _, p := range append([]PlaceConsent{c.Whole}, c.Estates...) {
		out.Places = append(out.Places, document.SurveyConsentPlace{Label: p.Label, Verdict: p.Verdict(), Homes: p.Homes,
			Participating: p.Participating, Agree: p.Agree, IsHidden: p.IsHidden})
	}
	return out
}
