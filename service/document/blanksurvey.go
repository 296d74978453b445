package document

import (
	"io"

	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// BlankForm holds the data for printing a blank questionnaire to hand out.
type BlankForm struct {
	Survey            *model.Survey
	Questions         []opinion.Question
	DoorNotice        string // the introduction's last part, which says that answers are linked to the home; may be empty
	AsksEstate        bool   // ask for the estate, because the survey covers several estates
	Office, Telephone string // the office where the form is handed in, and its telephone number
	Code              []byte // image of the QR code that opens the survey on a phone; may be empty
	From              model.Provenance
}

const (
	draftFormMark     = "样张：问卷尚未发布，请勿发放"
	anonymousFormNote = "本问卷匿名，请不要写姓名和房号。工作人员录入时看得到答案，但不记是哪一户。"
	whoFilledIn       = "填写人：☐ 产权人　☐ 家里人　☐ 租户"
)

// WriteBlankSurvey writes a blank questionnaire as an A4 PDF. Its questions, and their numbers if it prints any, match
// the console's form for entering paper responses.
func WriteBlankSurvey(w io.Writer, f BlankForm) error {
	return writeInParts(w, f.Survey.Title, 1, 1, func(s *sheet, _, _ int) {
		if !s.drawShortForm(f) {
			s.drawLongForm(f)
		}
	})
}

func (s *sheet) drawLongForm(f BlankForm) {
	v := f.Survey
	s.drawTitle(v.Title)
	if v.Stage == model.SurveyDraft {
		s.drawVerdict(draftFormMark)
	}
	s.drawFacts(fact{"调查单位", f.From.Unit}, fact{"调查范围", v.AudienceLabel},
		fact{"截止时间", instantText(v.ClosesAt)})
	if v.Intro != "" {
		s.drawParagraph(v.Intro)
	}
	s.skipHeight(6)
	if v.Anonymous {
		s.drawPlain(anonymousFormNote)
	} else {
		s.drawPlain("住址：" + fillIn + "小区＿＿＿栋＿＿＿单元＿＿＿＿室")
		s.drawPlain(whoFilledIn)
	}
	s.drawPlain("请在方框里打勾或在横线上填写，截止前交回工作人员。已在手机上填过的，不必再填。")
	s.drawQuestions(f.Questions, true)
}
