package document

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/settle"
)

// Settlement is a lift's final account (结算表).
type Settlement struct {
	Unit, Reason, Issuer string
	Number               int
	Version              int // version of the agreement; 0 if none came into force
	InEffect             bool
	IsSuspended          bool // ballots of the lift's vote were ruled invalid after sealing, so its outcome is in question
	settle.Result
	Unpaid                  quantity.Fen
	Returned                quantity.Fen // unused outside money, such as subsidy, returned to its providers
	Homes                   []SettledHome
	ComputedBy, ConfirmedBy string
	ComputedAt              time.Time
	ConfirmedAt             *time.Time
}

// SettledHome is one home's row in a lift's final account (结算表).
type SettledHome struct {
	Label             string
	Share, Part, Paid quantity.Fen
}

// WriteSettlement writes a lift's final account (结算表) as an A4 PDF for the stairwell. Up to 36 homes usually fit on one
// page.
func WriteSettlement(w io.Writer, t *Settlement) error {
	return writeSheet(w, t.Unit+"加装电梯结算表", func(s *sheet) {
		s.drawTitle(t.Unit, "加装电梯结算表")
		s.y -= smallLead
		state, day := "草稿，未经复核，不作收款、退款的依据", ""
		if t.ConfirmedAt != nil {
			state, day = fmt.Sprintf("第 %d 次结算", t.Number), dayText(quantity.DateOf(*t.ConfirmedAt))
			if !t.InEffect {
				state += "，已经失效，仅供存档"
			} else if t.IsSuspended {
				state += "。业主表决结果待定，应补的款项暂不收取"
			}
		}
		s.drawNote(fmt.Sprintf("%s。账目截至%s。金额单位：元。事由：%s", state, instantText(t.ComputedAt),
			strings.Join(strings.Fields(t.Reason), " ")))
		s.skipHeight(4)
		s.drawTable(t.tabulateCost())
		notes := t.explain()
		lines := len(s.newMeasure(smallSize, textWidth, 0).wrapText(notes))
		s.drawFittedTable(t.tabulateHomes(), float64(lines)*(smallLead+1.5)+3*bodyLead)
		s.drawNote(notes)
		s.skipHeight(bodyLead / 2)
		for _, pair := range [][2]string{{"经办：" + t.ComputedBy, t.Issuer + "（盖章）"}, {"复核：" + t.ConfirmedBy, day}} {
			s.needHeight(bodyLead)
			s.drawLine(left, s.y, bodyLead, s.printableText(pair[0]), textStyle{size: bodySize})
			s.drawCentred(right-textWidth/4, s.y, s.printableText(pair[1]), textStyle{size: bodySize})
			s.y += bodyLead
		}
	})
}

func (t *Settlement) tabulateCost() table {
	return table{
		columns: []column{{"已支出", 1, centred}, {"加：投工捐物", 1, centred}, {"加：待付", 1, centred},
			{"减：补贴等", 1, centred}, {"各户共担", 1, centred}},
		rows: [][]string{{t.Spent.String(), amountOrBlank(t.InKind), t.Unpaid.String(), t.Outside.String(),
			t.Burden.String()}},
	}.withoutEmptyColumns()
}

func (t *Settlement) tabulateHomes() table {
	out := table{columns: []column{{"房号", 1.4, centred}, {"协议分摊额", 1, flushRight}, {"应承担", 1, flushRight},
		{"已交", 1, flushRight}, {"应补", 1, flushRight}, {"应退", 1, flushRight}}}
	add := func(label string, f [5]quantity.Fen) {
		out.rows = append(out.rows, []string{label, amountOrBlank(f[0]), f[1].String(), f[2].String(),
			amountOrBlank(f[3]), amountOrBlank(f[4])})
	}
	var sums [5]quantity.Fen
	for _, h := range t.Homes {
		figures := [5]quantity.Fen{h.Share, h.Part, h.Paid, max(h.Part-h.Paid, 0), max(h.Paid-h.Part, 0)}
		add(h.Label, figures)
		for i, fen := range figures {
			sums[i] += fen
		}
	}
	add("合计", sums)
	return out
}

func (t *Settlement) explain() string {
	text := fmt.Sprintf("各户共担的金额按第 %d 版协议的分摊额比例分到各户，算到分。", t.Version)
	if t.Version == 0 {
		text = "协议没有生效，费用按各户所交的比例分担，任何一户都不用补交。"
	}
	text += "已交不含已经退还的钱。"
	if t.InKind > 0 {
		text += "投工捐物计入已交和费用，不退现金。"
	}
	if t.Uncovered > 0 {
		text += "另有 " + t.Uncovered.String() + " 元无人承担，另行协商。"
	}
	if t.Returned > 0 {
		text += "补贴等未用的 " + t.Returned.String() + " 元退还出资方。"
	}
	if slices.ContainsFunc(t.Homes, func(h SettledHome) bool { return h.Part > max(h.Share, h.Paid) }) {
		text += "超过协议分摊额的部分，经本户在手机上或者签字同意后补交。"
	}
	return text + "退款原路退回；账上的钱不够时，各户按同一比例先退。本结算不改变表决和协议。"
}

// drawFittedTable draws a table with one line per row, shrinking the rows to fit the page. The argument below is the
// height to leave free under it. If the text would be too small to read, the table is drawn normally across pages.
func (s *sheet) drawFittedTable(t table, below float64) {
	const lowestRow, tallestRow = 9.5, 24.0
	height := min((s.heightLeft()-below-underTable)/float64(len(t.rows)+1), tallestRow)
	if height < lowestRow {
		s.drawTable(t)
		return
	}
	s.drawShade(left, s.y, textWidth, height, 236)
	for n, row := range append([][]string{t.listHeads()}, t.rows...) {
		x := left
		for i, width := range t.columnWidths() {
			text, size := s.printableText(row[i]), min(bodySize-1, height*0.78)
			length := s.newMeasure(size, 0, 0).textLength(text)
			if room := width - 2*cellPad; length > room {
				size, length = size*room/length, room
			}
			at := x + (width-length)/2
			if n > 0 && t.columns[i].stand == flushRight {
				at = x + width - cellPad - length
			}
			s.drawFrame(x, s.y, width, height, 0.5)
			s.drawLine(at, s.y, height, text, textStyle{size: size})
			x += width
		}
		s.y += height
	}
	s.y += underTable
}
