package document

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strings"
	"time"

	"gongdi/internal/slicex"
	"gongdi/model/quantity"
)

// Papers describes a batch of paper ballots to print, one for each voter (表决票、征询表): the motions on them, and the voters
// in door-to-door order.
type Papers struct {
	Estate, Convener string
	Title            string // Title is set for an assembly or a motion with options, whose ballots have their own layout.
	Specimen         bool   // a sample ballot (样张), printed without a signature list
	IsCompact        bool   // do not enlarge the text to fill the page, as on ballots printed before 0.4.0
	IsFullLength     bool   // give a poll or a scheme the layout of other ballots, as printed before 0.6.0
	HasLargeCode     bool   // make the clerk's QR code the large one on a ballot, as printed before 0.7.0
	BallotBox        string // where the ballot box is; may be empty
	Address          string // address of the ballot box; may be empty
	Telephone        string // number for enquiries; may be empty
	ByPhone          bool   // whether voters can also vote on their phones
	PhoneCode        []byte // image of the QR code that opens the first motion on a phone; may be empty
	Privacy          string // the privacy notice: which personal data are stored, and why
	DoorList         bool   // whether the result of any of the motions is published with a list of homes
	Motions          []PaperMotion
	Voters           []PaperVoter
	Mailing          *Mailing // set for ballots sent by post; nil for ballots delivered to the door
}

// PaperMotion is one motion (表决事项) as printed on a paper ballot.
type PaperMotion struct {
	Kind        Kind
	Title, Text string
	Summary     string // printed above Text
	Question    string // printed before the tick boxes; the same wording as on the phone
	Replaces    string // the sentence about the earlier decision that this motion would replace
	Items       []string
	Closes      time.Time
	Form        *PaperForm // the questionnaire printed with the motion; nil if none
	Selection   *Selection // the options to choose from; nil for a yes-or-no motion

	IsScheme   bool // the motion decides a renewal scheme (改造方案), whose ballot has its own layout
	IsRestated bool // Text already contains everything in Summary
}

// PaperVoter is the voter for whom a paper ballot is printed.
type PaperVoter struct {
	Code           string // the ballot paper's code, which a clerk types or scans
	Building, Unit string
	Homes          []PaperHome
	Owners         []string
	Area           quantity.Area
	Notes          map[int]string // notes that apply only to this voter, keyed by the motion's index
}

// PaperHome is one of a voter's homes on a paper ballot. Area is nil if it is unknown.
type PaperHome struct {
	Label string
	Area  *quantity.Area
}

func (v *PaperVoter) homeLabels() []string {
	return slicex.Map(v.Homes, func(h PaperHome) string { return h.Label })
}

// homesText returns the voter's homes as text, each with its area if there are several.
func (v *PaperVoter) homesText() string {
	if len(v.Homes) < 2 {
		return joinLabels(v.homeLabels())
	}
	phrases := make([]string, 0, len(v.Homes))
	for _, h := range v.Homes {
		area := "面积不详"
		if h.Area != nil {
			area = formatArea(*h.Area)
		}
		phrases = append(phrases, h.Label+"（"+area+"）")
	}
	if len(phrases) <= homesInLines {
		return strings.Join(phrases, "\n")
	}
	return joinLabels(phrases)
}

// homesInLines is the most homes that a ballot lists one per line; longer lists are printed as running text.
const homesInLines = 8

func (v *PaperVoter) totalArea() string {
	text := formatHomeArea(v.Area)
	if len(v.Homes) > 1 {
		return "合计 " + text
	}
	return text
}

// papersInPart is how many ballot papers are held in memory before they are written out.
const papersInPart = 50

// WriteBallotPapers writes the paper ballots as an A4 PDF. Ballots delivered to the door are for single-sided printing;
// in an owners' vote, a signature list (签名表) precedes each stairwell's ballots, unless they are specimens. Ballots sent
// by post are for double-sided printing. The file is written in parts, each followed by the PDF comment "%papers
// DONE/TOTAL", from which a client shows the progress.
func WriteBallotPapers(w io.Writer, p Papers) error {
	return writeInParts(w, p.Estate+p.ballotName(), len(p.Voters), papersInPart, func(s *sheet, from, to int) {
		s.drawPapers(p, from, to)
	})
}

func (s *sheet) drawPapers(p Papers, from, to int) {
	for i := from; i < to; i++ {
		if p.Mailing != nil {
			s.drawLetter(p, i)
		} else {
			s.drawVoter(p, i)
		}
	}
}

// drawVoter draws the ballot of voter i, preceded by the signature list if the voter is the first of a stairwell.
// Specimens have no signature list. Nor do a willingness poll's forms (征询表), unless p.IsFullLength is set.
func (s *sheet) drawVoter(p Papers, i int) {
	v := &p.Voters[i]
	if p.hasPollForms() {
		s.drawPollForm(p, v)
		return
	}
	if !p.Specimen && (i == 0 || v.Building != p.Voters[i-1].Building || v.Unit != p.Voters[i-1].Unit) {
		s.beginPage()
		s.beginSubdocument(p.Estate + v.Building + v.Unit + p.ballotName() + "签名表")
		s.signatureList(p, v.Building, v.Unit)
		s.noteMissing()
	}
	s.drawPaper(p, v)
}

func (s *sheet) drawPaper(p Papers, v *PaperVoter) {
	s.beginPage()
	if p.hasPollForms() {
		s.drawPollForm(p, v)
		return
	}
	if p.hasSchemeForms() {
		s.drawSchemeForm(p, v)
		return
	}
	if p.Title != "" {
		s.drawQuestionBallot(p, v)
		return
	}
	s.beginSubdocument(p.Estate + p.ballotName() + "　" + v.Code)
	s.continued = func() { s.drawContinuation(v) }
	s.drawBallot(p, v)
	s.continued = nil
}

// drawContinuation draws the home and the code at the top of a ballot's continuation page, so that a loose or scanned
// page can be matched to its voter.
func (s *sheet) drawContinuation(v *PaperVoter) {
	const side = 64.0
	s.drawCode(v.Code, right-side, s.y, side)
	m := s.newMeasure(bodySize, 0, 0)
	for i, text := range []string{"房屋：" + joinLabels(v.homeLabels()), "产权人：" + orUnknown(joinLabels(v.Owners)),
		"编号：" + v.Code + "（右边的码是社区录入用的）"} {
		letters := []rune(strings.ReplaceAll(s.printableText(text), "\n", " "))
		if n := m.fitCharacters(letters, textWidth-side-30); n < len(letters) {
			letters = append(letters[:n], '…')
		}
		s.drawLine(left, s.y+bodyLead*float64(i), bodyLead, string(letters), textStyle{size: bodySize})
	}
	s.y += side + 12
	s.setPen(0.4, 150)
	s.pdf.Line(left, s.y, right, s.y)
	s.y += 6
}

// explanation arranges m.Summary and m.Text for the ballot paper without repetition. atBoxes holds the lines that occur
// in both, such as the amount that a home would pay. It is printed beside the tick boxes, on the page that is signed.
// above holds the remaining wording, and is printed under the motion's heading. If m.Text contains the whole summary,
// atBoxes is empty.
func (m PaperMotion) explanation() (above, atBoxes string) {
	question, summary := strings.TrimSpace(m.Question), strings.TrimSpace(m.Summary)
	text := "\n" + strings.TrimSpace(blankLines.ReplaceAllString(lineEnds.Replace(m.Text), "\n")) + "\n"
	if question != "" {
		text = strings.ReplaceAll(text, "\n"+blankLines.ReplaceAllString(question, "\n")+"\n", "\n")
		if strings.HasSuffix(question, "？") || strings.HasSuffix(question, "?") { // a whole sentence
			text = "\n" + strings.TrimPrefix(text[1:], question)
		}
	}
	summary = blankLines.ReplaceAllString(summary, "\n")
	if summary == question || strings.Contains(text, summary) {
		return strings.TrimSpace(text), ""
	}
	var own, shared []string
	for line := range strings.SplitSeq(summary, "\n") {
		if before, after, found := strings.Cut(text, "\n"+line+"\n"); found {
			text = before + "\n" + after
			shared = append(shared, line)
		} else {
			own = append(own, line)
		}
	}
	if m.IsRestated {
		summary = ""
	} else if len(shared) > 0 {
		summary = strings.Join(own, "")
	}
	return strings.TrimSpace(summary + text), strings.Join(shared, "\n")
}

func (p Papers) isPoll() bool { return len(p.Motions) > 0 && p.Motions[0].Kind == Willingness }

func (p Papers) hasQuestionnaire() bool {
	return slices.ContainsFunc(p.Motions, func(m PaperMotion) bool { return m.Form != nil })
}

func (p Papers) ballotName() string {
	if p.isPoll() {
		return "征询表"
	}
	return "表决票"
}

func (p Papers) procedureName() string {
	if p.isPoll() {
		return "征询"
	}
	return "表决"
}

// beginPage starts a new page unless the current one is empty, and restarts the section numbering.
func (s *sheet) beginPage() {
	if s.y > top {
		s.newPage()
	}
	s.section, s.part = 0, 0
}

func (s *sheet) signatureList(p Papers, building, unit string) {
	s.drawTitle(p.Estate+building+unit, p.ballotName()+"领取、交回签名表")
	t := table{columns: []column{
		{"序号", 12, centred}, {"房屋", 30, flushLeft}, {"产权人", 30, flushLeft}, {"编号", 42, centred},
		{"领取签名、日期", 34, flushLeft}, {"交回签名、日期", 34, flushLeft},
	}}
	for _, v := range p.Voters {
		if v.Building == building && v.Unit == unit {
			t.rows = append(t.rows, []string{
				numberText(int64(len(t.rows) + 1)), joinLabels(v.homeLabels()), joinLabels(v.Owners), v.Code, "\n", "",
			})
		}
	}
	s.tableAndEnd(t, closingBlock{words: []string{"本表随" + p.ballotName() + "一并保存，证明已经送达。经办人、见证人请在末页签名。"},
		offices: []string{"经办人", "见证人"}})
}

// blankLines matches the blank lines between paragraphs. They are removed in print, where they would cost a second
// page.
var blankLines = regexp.MustCompile(`\n\s*\n`)

// heading returns the motion's title, or a generic heading if the title equals the question.
func (m PaperMotion) heading() string {
	if m.Title == m.Question {
		return "征求意见的事项"
	}
	return m.Title
}

func (m PaperMotion) boxedItems() []string {
	return slicex.Map(m.Items, func(item string) string { return "☐ " + item })
}

func (s *sheet) drawBallot(p Papers, v *PaperVoter) {
	s.drawTitle(p.Estate, p.ballotName())
	// Drawn in the gap under the title, so that MeasureBallot stays correct for ballots printed without this line.
	if p.isPoll() {
		s.drawCentred(pageWidth/2, s.y-bodyLead-1, NoMoneyNote, textStyle{size: 14, shade: bold})
	}
	drawFacts := func(x, width float64) {
		s.drawFactsAt(x, width,
			fact{"房屋", v.homesText()}, fact{"产权人", orUnknown(joinLabels(v.Owners))},
			fact{"专有部分面积", v.totalArea()}, fact{"交回截止", instantText(p.earliestClose())}, fact{"召集人", p.Convener})
	}
	if p.HasLargeCode {
		s.drawBesideCode(s.newQRSquare(v.Code), v.Code, func(width float64) { drawFacts(left, width) })
	} else {
		s.drawBetweenCodes(p, v, left, right, drawFacts)
	}
	if len(p.Motions) > 1 && len(p.PhoneCode) > 0 {
		s.drawCentred(pageWidth/2, top-bodyLead, "扫码打开第一个事项，其余事项在手机首页。", textStyle{size: adviceSize})
	}
	s.fillBallot(p, v, func(on *sheet) {
		on.continued = func() { on.drawContinuation(v) }
		on.drawMotions(p, v)
		on.noteMissing()
	})
}

// drawMotions draws the body of a ballot, below its header: each motion with its tick boxes, and the signature area.
func (s *sheet) drawMotions(p Papers, v *PaperVoter) {
	advice := adviceSize * min(s.zoom, 1.2)
	instructions := strings.Join(p.fillingInstructions(), "\n")
	signing := s.sizedHeight(advice, instructions) + 4 + signingHeight + smallLead*math.Ceil(s.zoom-1)
	if len(s.missing) > 0 {
		signing += bodyLead/2 + s.noteHeight(missingNote(s.missing))
	}
	boxesPage := 0
	for i, m := range p.Motions {
		s.drawHeading(m.heading())
		page := s.pages
		atBoxes := s.drawExplanation(m)
		ticking := s.lead() * 5
		if atBoxes != "" { // Three of the reserved lines are for the question.
			ticking += max(s.sizedHeight(s.size(), atBoxes+"\n"+m.Question)-3*s.lead(), 0)
		}
		note := strings.TrimSpace(v.Notes[i] + "\n" + m.Replaces)
		if note != "" {
			ticking += s.sizedHeight(s.size(), note)
		}
		if i == len(p.Motions)-1 && m.Form == nil { // Keep the last tick boxes and the signature on one page.
			ticking += s.sizedHeight(s.size(), "☐ "+strings.Join(m.Items, "　　☐ ")) + signing
		}
		s.keepTogether(ticking)
		if s.pages > page { // Repeat the heading, so that the boxes never appear without their subject.
			s.drawPlain("（接上页）" + m.heading())
		}
		if atBoxes != "" {
			s.drawPlain(atBoxes)
		}
		s.skipHeight(6)
		endBand := s.measureBand(fmt.Sprintf("question:%d", i))
		if m.Question != "" {
			s.drawPlain(m.Question)
		}
		if note != "" {
			s.drawPlain(note)
		}
		s.drawYesOrNo()
		if len(m.Items) > 0 {
			s.drawPlain("希望改造的内容（可多选）：")
			s.drawChoices(m.boxedItems())
		}
		endBand()
		if m.Form != nil {
			s.drawForm(*m.Form)
		}
		boxesPage = s.pages
	}
	s.skipHeight(bodyLead / 2)
	s.needHeight(signing) // Keep the instructions on the same page as the signature.
	s.writeInSize(advice, instructions)
	s.skipHeight(4)
	s.drawPlacesToSign(p)
	if s.isFitting && s.pages > boxesPage { // Reject a font size that separates the signature from the boxes.
		s.newPage()
	}
}

// drawExplanation draws a motion's text on a ballot paper. It leaves out the lines that belong beside the tick boxes,
// such as the amount that a home would pay, and returns them.
func (s *sheet) drawExplanation(m PaperMotion) string {
	text, atBoxes := m.explanation()
	if text != "" {
		s.drawParagraph(text)
	}
	return atBoxes
}

// drawYesOrNo draws the tick boxes for agree, disagree and abstain. On an enlarged ballot, the hint goes on its own
// line.
func (s *sheet) drawYesOrNo() {
	const choices, hint = "☐ 同意　　☐ 不同意　　☐ 弃权", "（只选一项，打√）"
	if s.zoom == 1 {
		s.writeInSize(largeSize, choices+"　"+hint)
		return
	}
	s.writeInSize(largeSize*s.zoom, choices)
	s.writeInSize(bodySize, hint)
}

func (s *sheet) drawPlacesToSign(p Papers) {
	room := strings.Repeat("\n", int(math.Ceil(s.zoom)))
	s.zoom = 1 // The table's headings already fill their cells.
	s.requireHeight(signingHeight)
	endBand := s.measureBand("signature")
	places := table{
		columns: []column{
			{"产权人签名（单位盖章）", 40, flushLeft}, {"代理人签名（附授权委托书）", 40, flushLeft}, {"监护人签名（未成年人等）", 38, flushLeft}, {"签署日期", 29,
				centred},
		},
		rows: [][]string{{room, "", "", "\n年　　月　　日"}},
	}
	if p.isPoll() {
		places.columns[1].head, places.columns[2].head = "承租人或家庭成员签名", "与产权人的关系"
		places.rows[0][2] = "☐ 承租人\n☐ 家庭成员"
	}
	s.drawTable(places)
	s.drawNote("经办人：＿＿＿＿＿＿　　见证人：＿＿＿＿＿＿　　收到时间：＿＿＿＿＿＿＿＿")
	endBand()
	s.drawNote(p.privacyText(strings.Replace(p.Privacy, "本次表决", "本次"+p.procedureName(), 1)))
}

// Base font sizes on a yes-or-no ballot, which must be legible to a 75-year-old: largeSize for the choices and
// adviceSize for the instructions. They may be adjusted to fit the page.
const (
	largeSize  = 16.0
	adviceSize = 11.5
)

// signingHeight is the height, in points, reserved for a ballot's signature area and the lines under it. An enlarged
// ballot needs more.
const signingHeight = 104.0

func (p Papers) earliestClose() time.Time {
	var at time.Time
	for _, m := range p.Motions {
		if at.IsZero() || m.Closes.Before(at) {
			at = m.Closes
		}
	}
	return at
}

func (p Papers) fillingInstructions() []string {
	who := "请产权人本人签名并写明日期；共有的房屋由一人签名即可，一名产权人只计一票。"
	if p.isPoll() {
		who = "每户填写一份，请签名并写明日期；产权人、承租人或家庭成员均可填写，产权人的意见优先。"
	}
	void := "未签名、多选、涂改不清、无授权代签、逾期交回的，按无效处理。"
	if p.ByPhone {
		void += "与手机上提交的不一致的，以手机为准，直到本人确认。"
	}
	lines := []string{"填写说明：1. " + who, "2. " + void}
	if !p.isPoll() {
		lines = append(lines, "3. 委托他人签名的，须附授权委托书，写明代理人姓名、代理事项、权限和期限（《民法典》第一百六十五条）。")
	}
	box := "票箱"
	if p.BallotBox != "" {
		box += "（" + p.BallotBox + "）"
	}
	hand := fmt.Sprintf("%d. 填好后投入%s，或者交给社区和上门的工作人员。", len(lines)+1, box)
	if p.Telephone != "" {
		hand += "咨询电话：" + p.Telephone + "。"
	}
	return append(lines, hand)
}

func orUnknown(text string) string { return cmp.Or(text, "（登记不详，请填写）") }
