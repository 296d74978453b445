package document

import (
	"cmp"
	"fmt"
	"strings"
)

// Layout of a willingness poll's paper form (征询表). Lengths are in points; formLead is the line height as a multiple of
// the font size.
const (
	halfPage      = pageHeight / 2
	formMargin    = 24.0 // margin at the top and bottom of a half page
	clerkCodeSide = 46.0
	formLead      = 1.4
)

// A pollForm holds the state for drawing one home's paper form in a willingness poll (征询表).
type pollForm struct {
	*sheet
	p        Papers
	v        *PaperVoter
	x, width float64
	textSize float64
	isHalf   bool // the form takes half a page, so it never starts a new page
}

func (p Papers) hasPollForms() bool { return p.isPoll() && !p.IsFullLength }

// drawPollForm draws a willingness poll's form on the next half page, or on its own pages if it needs more room.
func (s *sheet) drawPollForm(p Papers, v *PaperVoter) {
	f := &pollForm{sheet: s, p: p, v: v, x: pollLeft, width: pollWidth, isHalf: true}
	if !f.fitHalf() {
		f.drawOnPages()
		return
	}
	if s.y != halfPage {
		s.beginPage()
		s.copies = append(s.copies, subdocument{first: s.pages, footer: func(int, int) {}})
		s.setPen(0.5, 120)
		s.pdf.SetLineType("dashed")
		s.pdf.Line(0, halfPage, pageWidth, halfPage)
		s.y = 0
	}
	end := s.y + halfPage
	s.y += formMargin
	f.drawHead()
	f.drawQuestions()
	s.y = end - formMargin - f.measure(f.drawFoot)
	f.drawFoot()
	s.y = end
	s.halves++
	s.missing = nil
}

// fitHalf selects the largest font size at which the form fits on half a page, and reports whether any size fits. It
// always returns false for a form with a questionnaire.
func (f *pollForm) fitHalf() bool {
	if f.p.hasQuestionnaire() {
		return false
	}
	for f.textSize = 15; f.textSize >= bodySize; f.textSize-- {
		if f.measure(f.drawHead)+f.measure(f.drawQuestions)+f.measure(f.drawFoot) <= halfPage-2*formMargin {
			return true
		}
	}
	return false
}

// measure returns the height that draw would use, without drawing anything.
func (f *pollForm) measure(draw func()) float64 {
	before := *f
	from := f.y
	wasTrial := f.isTrial
	f.isTrial = true
	f.isHalf = true
	draw()
	height := f.y - from
	*f = before
	f.y = from
	f.isTrial = wasTrial
	return height
}

func (f *pollForm) drawOnPages() {
	f.x = left
	f.width = textWidth
	f.textSize = 14
	f.isHalf = false
	f.beginPage()
	f.beginSubdocument(f.p.Estate + f.p.ballotName() + "　" + f.v.Code)
	f.continued = f.drawHead
	f.drawHead()
	f.drawQuestions()
	f.y += bodyLead / 2
	f.needHeight(f.measure(f.drawFoot))
	f.drawFoot()
	f.continued = nil
	f.missing = nil
	f.y = pageHeight
}

// write draws text at the left margin, wrapped to the given width.
func (f *pollForm) write(width float64, k textStyle, text string) {
	if text == "" {
		return
	}
	for _, l := range f.newMeasure(k.size, width, 0).wrapText(f.printableText(text)) {
		if !f.isHalf {
			f.needHeight(k.size * formLead)
		}
		f.drawLine(f.x, f.y, k.size*formLead, l.text, k)
		f.y += k.size * formLead
	}
}

// drawHead draws the header of a willingness poll's paper form (征询表): the title, the home, and the small QR code by
// which a clerk identifies the form.
func (f *pollForm) drawHead() {
	from := f.y
	width := f.drawClerkCode()
	f.write(width, textStyle{size: 15, shade: bold}, f.p.formTitle())
	f.write(width, textStyle{size: 22, shade: bold}, shorten(joinLabels(f.v.homeLabels()), 80))
	f.drawRuleBelow(from)
}

// drawClerkCode draws the clerk's QR code at the right margin, and returns the width that is left beside it.
func (f *pollForm) drawClerkCode() float64 {
	const numberSize, numberWidth = 9.0, 96.0
	codeLeft := f.x + f.width - clerkCodeSide
	f.drawCode(f.v.Code, codeLeft, f.y, clerkCodeSide)
	for i, text := range []string{"社区录入用", f.v.Code} {
		x := codeLeft - 10 - f.newMeasure(numberSize, 0, 0).textLength(text)
		f.drawLine(x, f.y+9+smallLead*float64(i), smallLead, text, textStyle{size: numberSize})
	}
	return f.width - clerkCodeSide - numberWidth
}

// drawRuleBelow ends the header with a line, below the clerk's code that begins at the height codeTop.
func (f *pollForm) drawRuleBelow(codeTop float64) {
	f.y = max(f.y, codeTop+clerkCodeSide) + 6
	f.drawStroke(1.6, f.x, f.y, f.x+f.width, f.y)
	f.y += 8
}

// formTitle returns the title of a poll's paper form, including the estate, such as 邮电局宿舍改造意愿征询表.
func (p Papers) formTitle() string {
	if len(p.Motions) > 1 {
		return p.Estate + "意愿征询表"
	}
	stem, remark := splitTitle(p.Motions[0].Title)
	subject := SubjectOf(poll.ending.ReplaceAllString(stem, ""))
	if !strings.Contains(subject, p.Estate) {
		subject = p.Estate + subject
	}
	return subject + "意愿征询表" + remark
}

// drawQuestions draws the poll's questions, beside the QR code that opens the poll on a phone.
func (f *pollForm) drawQuestions() {
	width := f.width
	page := f.pages
	codeEnd := f.y
	if len(f.p.PhoneCode) > 0 {
		width -= phoneCodeSide + 12
		codeEnd = f.drawPhoneCode(f.p, f.x+f.width-phoneCodeSide, f.y, "也可以用手机答")
	}
	for i, m := range f.p.Motions {
		f.drawQuestion(i, width)
		if f.pages == page {
			f.y = max(f.y, codeEnd)
		}
		if m.Form != nil {
			f.drawForm(*m.Form)
		}
	}
}

func (f *pollForm) drawQuestion(index int, width float64) {
	m := f.p.Motions[index]
	question := cmp.Or(m.Question, m.Title)
	questionStyle := f.questionStyle(question)
	above, below := m.explanation()
	text := strings.Join([]string{above, below, f.v.Notes[index], m.Replaces}, "\n")
	text = strings.TrimSpace(blankLines.ReplaceAllString(strings.ReplaceAll(text, NoMoneyNote, ""), "\n"))
	page := f.pages
	endBand := f.measureBand(fmt.Sprintf("question:%d", index))
	f.write(width, questionStyle, question)
	f.write(width, textStyle{size: f.textSize}, text)
	if !f.isHalf { // Keep the question, the tick boxes and the signature on one page.
		f.keepTogether(f.measure(func() { f.drawBoxes(m, width) }) + f.measure(f.drawFoot) + bodyLead)
	}
	if f.pages > page {
		endBand = f.measureBand(fmt.Sprintf("question:%d", index))
		f.write(width, questionStyle, question)
	}
	f.drawBoxes(m, width)
	endBand()
}

func (f *pollForm) questionStyle(question string) textStyle {
	if len([]rune(question)) > 28 {
		return textStyle{size: f.textSize + 3, shade: bold}
	}
	return textStyle{size: f.textSize + 9, shade: bold}
}

func (f *pollForm) drawBoxes(m PaperMotion, width float64) {
	f.write(width, textStyle{size: f.textSize, shade: bold}, NoMoneyNote)
	f.drawChoiceBoxes(m, width)
}

func (f *pollForm) drawChoiceBoxes(m PaperMotion, width float64) {
	f.y += f.textSize - 8
	f.write(width, textStyle{size: 23, shade: bold}, "☐ 同意　☐ 不同意　☐ 弃权")
	f.write(width, textStyle{size: bodySize}, "只选一个，打√")
	if len(m.Items) > 0 {
		f.write(width, textStyle{size: f.textSize}, "想改哪些，可以多选：\n"+strings.Join(m.boxedItems(), "　"))
	}
}

// drawFoot draws the bottom of a poll's form: the signature line, and where and when to hand the form in.
func (f *pollForm) drawFoot() {
	endBand := f.measureBand("signature")
	f.y += 12
	f.write(f.width, textStyle{size: 16}, "签名＿＿＿＿＿＿＿＿＿＿＿＿　　日期＿＿＿月＿＿＿日")
	f.write(f.width, textStyle{size: 11}, "不是产权人的，请打√：☐ 家庭成员　☐ 承租人")
	endBand()
	f.y += 4
	closes := f.p.earliestClose()
	handIn := Period{Closes: closes}.sayMoment(closes) + "前交到" + cmp.Or(f.p.BallotBox, f.p.Convener)
	if f.p.Address != "" {
		handIn += "（" + f.p.Address + "）"
	}
	f.write(f.width, textStyle{size: bodySize, shade: bold}, handIn)
	help := "也可交给上门的工作人员。"
	if f.p.Telephone != "" {
		help += "有疑问，打电话 " + mobileNumber.ReplaceAllString(f.p.Telephone, "$1 $2 $3")
	}
	f.write(f.width, textStyle{size: bodySize}, help)
	f.y += 3
	f.drawStroke(0.5, f.x, f.y, f.x+f.width, f.y)
	f.y += 3
	note := "每户一份，产权人的意见优先。个人信息只用于这次征询。"
	if f.p.DoorList {
		note += "结果按门牌公布是否参与及方式，不公布选择。"
	}
	if len(f.missing) > 0 {
		note += missingNote(f.missing)
	}
	f.write(f.width, textStyle{size: smallSize}, note)
}
