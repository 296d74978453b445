package document

import (
	"fmt"
	"io"

	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// BlankSurvey writes a questionnaire to hand out: A4. Its fields and numbers are those of the
// console's form for entering papers.
func BlankSurvey(w io.Writer, v *model.Survey, questions []opinion.Question, from model.Provenance) error {
	s, err := newSheet(v.Title)
	if err != nil {
		return fmt.Errorf("write a blank questionnaire: %w", err)
	}
	s.drawTitle(v.Title)
	if v.Stage == model.SurveyDraft {
		s.drawVerdict("样张：问卷尚未发布，请勿发放")
	}
	s.drawFacts(textWidth, fact{"调查单位", from.Unit}, fact{"调查范围", v.AudienceLabel},
		fact{"截止时间", instantText(v.ClosesAt)})
	if v.Intro != "" {
		s.drawParagraph(v.Intro)
	}
	s.skipHeight(6)
	if v.Anonymous {
		s.drawPlain("本问卷匿名，请不要写姓名和房号。填好后请当面交给工作人员录入。")
	} else {
		s.drawPlain("住址：" + fillIn + "小区＿＿＿栋＿＿＿单元＿＿＿＿室")
		s.drawPlain("填写人：☐ 产权人　☐ 家里人　☐ 租户")
	}
	s.drawPlain("请在方框里打勾或在横线上填写，截止前交回工作人员。已在手机上填过的，不必再填。")
	s.drawQuestions(questions, true)
	return s.writeFile(w)
}
