package document

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"strings"
	"time"

	"gongdi/internal/slicex"
	"gongdi/model/quantity"
)

// NoMoneyNote tells residents that a willingness poll (意愿征询) collects no money and is no promise to pay. It is printed
// on the poster that announces a poll, and on its paper forms.
const NoMoneyNote = "这次只问意愿，不收钱，也不算答应出钱。"

// Page layout of a willingness poll's wall poster, in points. Its margins are narrower than the standard ones.
const (
	pollLeft, pollWidth = 42.0, pageWidth - 84.0
	pollTop, pollBottom = 36.0, pageHeight - 28.0
	pollPrintSize       = 9.0
)

// A pollSheet draws the wall poster that announces a willingness poll (意愿征询), legible from a metre away.
type pollSheet struct {
	*sheet
	r       *Result
	details string  // the text printed under the question
	scale   float64 // scale of the large type; reduced to make room for a longer text
	gap     float64 // vertical space between the sections
}

// writePollSheet writes the one-page poster that announces a willingness poll. If the poll's text is too long or
// contains a table, it follows on extra pages.
func writePollSheet(out io.Writer, r *Result) error {
	about, what := r.paperName("公告")
	return writeInParts(out, about+what, 1, 1, func(s *sheet, _, _ int) {
		above, below := PaperMotion{Question: r.Question, Summary: r.Summary, Text: r.Text}.explanation()
		text := strings.TrimSpace(above + "\n" + below + "\n" + r.describeItems())
		p := &pollSheet{sheet: s, r: r}
		hasTable := false
		for _, b := range ParseText(text) {
			hasTable = hasTable || b.Rows != nil
			p.details += b.Text + "\n"
		}
		isWhole := !hasTable && p.fit(p.draw)
		if !isWhole {
			p.details = shorten(r.Summary, 80) + "\n详细内容见附页。"
			p.fit(p.draw)
		}
		p.draw()
		s.copies = []subdocument{{first: 1, footer: func(int, int) {}}}
		if isWhole {
			return
		}
		s.newPage()
		s.beginSubdocument(about + what + "附页")
		s.drawTitle(about, what+"附页")
		var full wallSheet
		full.addText(text)
		for _, b := range full.blocks {
			s.drawWallBlock(b)
		}
	})
}

func (r *Result) describeItems() string {
	labels := slicex.Map(r.Items, func(item Item) string { return item.Label })
	if len(labels) == 0 {
		return ""
	}
	return "想改哪些，可以多选：" + joinLabels(labels) + "。"
}

// fit selects the largest scale, from 100% down to 52%, at which draw fits on one page. It reports whether it found
// one.
func (p *pollSheet) fit(draw func() float64) bool {
	const gaps, leastGap = 7, 5.0
	p.isTrial = true
	defer func() { p.isTrial = false }()
	p.gap = leastGap
	for percent := 100; percent >= 50; percent -= 4 {
		p.scale = float64(percent) / 100
		if spare := draw(); spare >= 0 {
			p.gap += spare / gaps
			return true
		}
	}
	return false
}

// draw draws the poster that announces a poll, and returns the height left on the page.
func (p *pollSheet) draw() float64 {
	r := p.r
	p.drawName(39, 69, "")
	p.drawAcross(43, bold, r.Question)
	p.drawDetails()
	p.drawAcross(21, bold, NoMoneyNote)
	p.drawRuleAcross(3.5)
	p.drawAcross(21, 0, r.Period.describeStart())
	p.drawAcross(36, bold, r.Period.sayMoment(r.Period.Closes)+"截止")
	p.y += p.gap
	p.drawWays()
	p.y += p.gap
	p.drawSender()
	p.y += p.gap
	p.drawSmallPrint()
	return pollBottom - p.y
}

// drawName draws the top of a poll's poster: the name of the place polled, then the headline. placeSize and nameSize
// are their font sizes. paper is a word that ends the headline, such as 结果 (result), or "". A warning follows if the
// result is annulled, replaced or challenged.
func (p *pollSheet) drawName(placeSize, nameSize float64, paper string) {
	r := p.r
	if r.Draft {
		p.drawCentred(pageWidth/2, 14, draftMark, textStyle{size: 14, shade: 90})
	}
	p.y = pollTop
	p.drawAcross(placeSize, bold, r.Scope)
	p.drawAcross(nameSize, bold, r.pollHeadline(paper))
	p.drawRuleAcross(3.5)
	if r.Caveat != "" {
		p.drawAcross(21, bold, shorten(r.CaveatText, 120)+r.describeEffect()+"。")
	}
}

// pollHeadline returns the headline of a poll's poster. It drops the place name from the start, because that is printed
// on its own line. paper is a word for the kind of document, such as 结果 (result), that is added to the poll's name; it
// may be empty.
func (r *Result) pollHeadline(paper string) string {
	published := *r
	published.Draft = false
	about, what := published.paperName(paper)
	for _, said := range []string{"关于", r.Estate, strings.TrimPrefix(r.Scope, r.Estate), "的"} {
		about = strings.TrimPrefix(about, said)
	}
	return strings.TrimSuffix(about, "的") + what
}

func (p *pollSheet) drawAcross(size float64, shade uint8, text string) {
	p.drawColumn(pollLeft, pollWidth, textStyle{size: size, shade: shade}, text)
}

// drawColumn draws text centred in a column. The font shrinks by up to a third to keep the text on one line. A longer
// text wraps, and may shrink further, but never below smallestOnWall.
func (p *pollSheet) drawColumn(x, width float64, k textStyle, text string) {
	const lead, mostLines = 1.3, 3
	if text = p.printableText(strings.Join(strings.Fields(text), " ")); text == "" {
		return
	}
	unit := p.newMeasure(1, 0, 0)
	size := max(k.size*p.scale, smallestOnWall)
	k.size = max(min(size, width/unit.textLength(text)), size*2/3)
	k.size = max(min(k.size, width/unit.widestPhrase(text), mostLines*width/unit.textLength(text)), smallestOnWall)
	m := p.newMeasure(k.size, width, 0)
	for _, l := range balanceLines(m, text) {
		p.drawLine(x+(width-m.textLength(l.text))/2, p.y, k.size*lead, l.text, k)
		p.y += k.size * lead
	}
}

// drawDetails draws the text under the poll's question: centred if it is short, left-aligned otherwise.
func (p *pollSheet) drawDetails() {
	size := max(21*p.scale*p.scale, smallestOnWall)
	text := strings.TrimSpace(p.printableText(strings.ReplaceAll(p.details, NoMoneyNote+"\n", "")))
	m := p.newMeasure(size, pollWidth, 0)
	lines := m.wrapText(text)
	isShort := len(lines) <= 3
	if isShort {
		lines = balanceLines(m, text)
	}
	p.y += size / 4
	for i := 0; text != "" && i < len(lines); i++ {
		x := pollLeft
		if isShort {
			x += (pollWidth - m.textLength(lines[i].text)) / 2
		}
		p.drawLine(x, p.y, size*wallLead, lines[i].text, textStyle{size: size})
		p.y += size * wallLead
	}
}

func (p *pollSheet) drawRuleAcross(thickness float64) {
	p.y += p.gap
	p.drawStroke(thickness, pollLeft, p.y, pollLeft+pollWidth, p.y)
	p.y += p.gap
}

func (s *sheet) drawStroke(thickness, fromX, fromY, toX, toY float64) {
	if !s.isTrial {
		s.setPen(thickness, 0)
		s.pdf.Line(fromX, fromY, toX, toY)
	}
}

// describeStart returns the line printed above a poll's deadline: the original deadline if the poll was extended, or
// the start time if it is later than the publication. Otherwise it returns "".
func (p Period) describeStart() string {
	switch {
	case len(p.Extensions) > 0:
		return "原定" + p.sayMoment(p.Extensions[0].From) + "截止，现延长到"
	case p.Opens.After(p.Published):
		return p.sayMoment(p.Opens) + "开始"
	}
	return ""
}

// sayMoment formats t in colloquial Chinese. The year is left out if t, the period's publication and its closing time
// all fall in the same year.
func (p Period) sayMoment(t time.Time) string {
	text := sayDay(t) + " " + strings.Replace(sayClock(t), "晚上6", "下午6", 1) // An office's closing time is 下午6点, not 晚上6点.
	if t.Equal(quantity.DateOf(t).Start()) && !t.Equal(p.Opens) {
		text = sayDay(t.Add(-time.Hour)) + " 晚上12点"
	}
	year := p.Published.In(quantity.Shanghai).Year()
	if p.Closes.In(quantity.Shanghai).Year() != year {
		return text
	}
	return strings.TrimPrefix(text, fmt.Sprint(year, "年"))
}

// drawWays draws, side by side on a poll's poster, the instructions for answering by phone and on paper. Without a QR
// code it draws only those for paper.
func (p *pollSheet) drawWays() {
	const padding = 8.0
	r := p.r
	frameTop := p.y
	x, width, heading := pollLeft, pollWidth, "请填征询表"
	end := frameTop
	if drawCode := p.newPictureSquare(r.Code); drawCode != nil {
		width /= 2
		side := max(150*p.scale, wallCodeSide)
		p.y += padding
		p.drawColumn(x, width, textStyle{size: 24, shade: bold}, "用手机答")
		drawCode(x+(width-side)/2, p.y+2, side)
		p.y += side + 4
		p.drawColumn(x, width, textStyle{size: 19}, "微信扫一扫")
		end = p.y + padding
		x += width
		heading = "或者填征询表"
	}
	write := func(size float64, shade uint8, text string) {
		p.drawColumn(x+padding, width-2*padding, textStyle{size: size, shade: shade}, text)
	}
	p.y = frameTop + padding
	write(24, bold, heading)
	p.y += 26 * p.scale
	if r.Address == "" {
		write(19, 0, "向社区领表，填好交到")
	} else {
		write(19, 0, "到"+strings.Replace(r.Convener, "居民委员会", "居委会", 1)+"领表、交表")
	}
	write(34, bold, cmp.Or(r.Address, r.BallotBox))
	write(16, 0, r.Hours)
	p.y = max(p.y+padding, end-padding-max(19*p.scale, smallestOnWall)*1.3)
	write(19, 0, "也可交给上门的工作人员")
	p.y += padding
	if !p.isTrial {
		p.drawFrame(pollLeft, frameTop, pollWidth, p.y-frameTop, 1.5)
	}
	p.drawStroke(1.5, x, frameTop, x, p.y)
}

var mobileNumber = regexp.MustCompile(`^(1\d\d)(\d{4})(\d{4})$`)

// drawSender draws the telephone number on the left, and the convener and the date on the right, where the official
// stamp goes.
func (p *pollSheet) drawSender() {
	const width = pollWidth/2 - 10
	from := p.y
	if number := p.r.Telephone; number != "" {
		p.drawColumn(pollLeft, width, textStyle{size: 19}, "有疑问，打电话")
		p.drawColumn(pollLeft, width, textStyle{size: 31, shade: bold}, mobileNumber.ReplaceAllString(number, "$1 $2 $3"))
	}
	end := p.y
	p.y = from + 8*p.scale
	for _, text := range []string{p.r.Convener, dayText(quantity.DateOf(p.r.Period.Published))} {
		p.drawColumn(pollLeft+pollWidth-width, width, textStyle{size: 19}, text)
	}
	p.y = max(p.y, end)
}

func (p *pollSheet) drawSmallPrint() {
	r := p.r
	agreeing := "其中"
	if r.AgreeOfRoll {
		agreeing = "全体户中"
	}
	text := fmt.Sprintf("共%d户，每户一份。%s的户参与，且%s%s同意即通过；不代替业主表决。", r.Roll.Heads, r.Quorum.Ratio, agreeing,
		r.Approval.Ratio)
	if r.DoorList {
		text += "结果按门牌公布是否参与及方式，不公布姓名和选择；各户的选择全部相同时，可以由此推知。"
	}
	if all := r.Period.Extensions; len(all) > 0 {
		text += "延期理由：" + shorten(all[len(all)-1].Reason, 60)
	}
	p.drawFoot(text)
}

// drawFoot draws the poster's footer under a thin line: the small print and the verification digests (指纹).
func (p *pollSheet) drawFoot(text string) {
	lines := append([]string{p.printableText(text)}, p.r.fingerprints()...)
	if len(p.missing) > 0 {
		lines = append(lines, missingNote(p.missing))
	}
	p.drawStroke(0.6, pollLeft, p.y, pollLeft+pollWidth, p.y)
	p.y += 3
	p.drawSmall(pollPrintSize, strings.Join(lines, "\n"))
	if !p.isTrial {
		p.missing = nil
	}
}

func (p *pollSheet) drawSmall(size float64, text string) {
	p.drawLeft(pollWidth, textStyle{size: size}, text)
}

// drawLeft draws left-aligned text at the left margin, wrapped to the given width.
func (p *pollSheet) drawLeft(width float64, k textStyle, text string) {
	for _, l := range p.newMeasure(k.size, width, 0).wrapText(p.printableText(text)) {
		p.drawLine(pollLeft, p.y, k.size*leadOfSize, l.text, k)
		p.y += k.size * leadOfSize
	}
}
