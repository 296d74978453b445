package document

import (
	"cmp"
	"fmt"
	"strings"
)

// A Mailing holds the data for sending paper ballots by post. Each ballot is printed after an address page.
type Mailing struct {
	ReturnTo    string      // the address and recipient to which the ballot is returned
	Preamble    string      // an assembly's introductory text, printed before its questions
	To          []Addressee // one addressee for each entry of Papers.Voters
	Unaddressed []string    // the homes of each absent voter who has no postal address
}

// Addressee is the recipient of a ballot sent by post.
type Addressee struct {
	Number        int // the voter's position on the voter roll (表决名册)
	Name, Address string
}

// drawLetter draws the letter to voter i for a vote by post: the address page and the ballot. The office's mailing list
// is drawn before the first letter. Blank pages are added so that, in double-sided printing, no sheet of paper belongs
// to two letters.
func (s *sheet) drawLetter(p Papers, i int) {
	if i == 0 {
		s.drawMailingList(p)
		s.padToEvenPages()
	}
	s.drawAddressSheet(p, i)
	s.drawPaper(p, &p.Voters[i])
	if p.Title != "" {
		s.drawFullText(p)
	}
	s.padToEvenPages()
}

// drawFullText draws the full text of the motions for a mailed ballot. drawQuestionBallot omits that text because it is
// on the posted notice, which an absent owner does not see.
func (s *sheet) drawFullText(p Papers) {
	s.beginPage()
	s.beginSubdocument("议题全文　" + p.Title)
	s.drawTitle(p.Title, "议题全文")
	drawText := func(text string) {
		if text = strings.TrimSpace(text); text != "" {
			s.drawParagraph(blankLines.ReplaceAllString(text, "\n"))
		}
	}
	drawText(p.Mailing.Preamble)
	for _, m := range p.Motions {
		if len(p.Motions) > 1 || m.Title != p.Title {
			s.drawHeading(m.Title)
		}
		drawText(m.Text + "\n" + m.Replaces)
		s.drawOptions(m.Selection)
	}
	s.noteMissing()
}

func (s *sheet) padToEvenPages() {
	if s.pages%2 == 0 {
		return
	}
	s.newPage()
	s.copies = append(s.copies, subdocument{first: s.pages, footer: func(int, int) {}})
	s.drawCentredLines(smallSize, bodyLead, "（本页空白）")
}

func (s *sheet) drawMailingList(p Papers) {
	name := p.ballotName() + "寄送清单"
	s.beginSubdocument(p.Estate + name)
	s.drawTitle(p.Estate, name)
	s.drawPlain(fmt.Sprintf("共%d封。本清单由经办人留存，不要寄出。序号为名册上的顺序。", len(p.Voters)))
	if homes := p.Mailing.Unaddressed; len(homes) > 0 {
		s.drawPlain(fmt.Sprintf("另有%d户不在本小区居住，又没有通讯地址，须补录地址、另行送达或者公告：", len(homes)))
		s.drawListing(homes)
	}
	t := table{columns: []column{
		{"序号", 12, centred}, {"房屋", 36, flushLeft}, {"收件人", 28, flushLeft}, {"编号", 42, centred},
		{"挂号单号", 56, flushLeft},
	}}
	for i, v := range p.Voters {
		to := p.Mailing.To[i]
		t.rows = append(t.rows, []string{fmt.Sprint(to.Number), joinLabels(v.homeLabels()), to.Name, v.Code, "\n"})
	}
	s.tableAndEnd(t, closingBlock{words: []string{"打印不算送达。交寄后请登记挂号单号，邮局收据随本清单保存。"}, offices: []string{"经办人"}})
	s.noteMissing()
}

// drawAddressSheet draws a mailed ballot's cover page. The top third, which shows when the letter is folded, is
// reserved for the address.
func (s *sheet) drawAddressSheet(p Papers, i int) {
	v, to, name := &p.Voters[i], p.Mailing.To[i], p.ballotName()
	s.beginPage()
	s.beginSubdocument(fmt.Sprintf("序号%d　%s", to.Number, joinLabels(v.homeLabels())))
	s.writeInSize(largeSize, to.Address+"\n"+to.Name+"　收")
	s.y += bodyLead
	s.drawNote(fmt.Sprintf("寄件人：%s\n无法投递请退回：%s\n序号%d", p.Convener, p.Mailing.ReturnTo, to.Number))
	s.y = max(s.y+bodyLead, pageHeight/3)
	s.setPen(0.4, 150)
	s.pdf.Line(left, s.y, right, s.y)
	s.y += bodyLead
	s.drawTitle("请您填写并交回" + name)
	s.writeInSize(letterSize, fmt.Sprintf("现就“%s”征求您的意见，随信寄上%s%s的%s。请您填写、签名，并写明日期。",
		cmp.Or(p.Title, p.Motions[0].Title), p.Estate, shorten(joinLabels(v.homeLabels()), 80), name))
	s.y += bodyLead / 2
	s.drawVerdict("请在" + instantText(p.earliestClose()) + "前寄到或交回")
	lines := []string{"以收到的时间为准，请留出邮寄时间。", "寄回地址：" + p.Mailing.ReturnTo}
	if p.BallotBox != "" {
		lines = append(lines, "也可以投入票箱："+p.BallotBox)
	}
	if p.Title != "" {
		lines = append(lines, "议题全文附在表决票之后，请先阅读。")
	}
	if p.Telephone != "" {
		lines = append(lines, "咨询电话："+p.Telephone)
	}
	s.writeInSize(letterSize, strings.Join(lines, "\n"))
	s.noteMissing()
}

// letterSize is the font size of a mailed ballot's covering letter, in points.
const letterSize = 14.0
