package document

import (
	"fmt"
	"io"
	"slices"
	"strconv"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
)

func provenanceText(p model.Provenance) string {
	return "数据截至" + instantText(p.At) + "；制表：" + p.By + "。"
}

// provenanceFacts returns the time of the data and the author as two labelled values.
func provenanceFacts(p model.Provenance) []fact {
	return []fact{{"数据截至", instantText(p.At)}, {"制表", p.By}}
}

// PledgeLine is one row of the pledge list (认缴清单): the part of a pledge that comes from one source of money.
type PledgeLine struct {
	Number                int    // the pledge's number; the rows of one pledge are adjacent
	Contributor, Owners   string // Owners holds masked names, and is empty for a contributor that is not a home.
	Source, Status, Notes string
	Pledged               quantity.Fen
	Takings               collect.Takings
	Counts                bool // the pledge is valid and counts towards the total
	Unpriced              bool // labour or goods without a price
	On                    quantity.Date
}

// SourceTotal holds the totals for one source of money (资金来源).
type SourceTotal struct {
	Source                     string
	Pledged, In, Refunded, Out quantity.Fen // Pledged counts only valid pledges.
}

func (t SourceTotal) balanceLeft() quantity.Fen { return t.In - t.Refunded - t.Out }

// PledgeList holds the data for printing the pledges towards one purpose (认缴清单).
type PledgeList struct {
	Purpose     string
	Lift        bool // the pledges are for a lift, and so depend on its agreement and its vote
	Lines       []PledgeLine
	Collections []string // one sentence about each fundraising collection (筹资)
	Sources     []SourceTotal
	From        model.Provenance
}

// withTotal returns the sources followed by a row with their total.
func withTotal(sources []SourceTotal) []SourceTotal {
	total := SourceTotal{Source: "合计"}
	for _, s := range sources {
		total.Pledged += s.Pledged
		total.In += s.In
		total.Refunded += s.Refunded
		total.Out += s.Out
	}
	return append(slices.Clone(sources), total)
}

// WritePledges writes the pledge list (认缴清单) as an A4 PDF.
func WritePledges(w io.Writer, l PledgeList) error {
	title := "认缴清单"
	if l.Lift {
		title = "出资清单"
	}
	return writeSheet(w, l.Purpose+title, func(s *sheet) {
		s.drawTitle(l.Purpose, title)
		for _, line := range l.Collections {
			s.drawPlain(line)
		}
		closing := closingBlock{words: []string{pledgeNote, pledgeWords(l.Lift), provenanceText(l.From)}}
		if len(l.Lines) == 0 {
			s.drawPlain("暂无认缴。")
			s.end(closing)
			return
		}
		s.drawHeading("认缴和到账")
		s.drawTable(sourceTable(l.Sources, true))
		s.drawHeading("各笔认缴")
		t := table{columns: []column{{"序号", 1.1, centred}, {"出资人", 3.5, flushLeft}, {"来源", 2.3, centred},
			{"认缴（元）", 3.1, flushRight}, {"净到账（元）", 3.1, flushRight}, {"状态", 1.9, centred}, {"说明", 3.4, flushLeft}}}
		for i, p := range l.Lines {
			number, who, notes := strconv.Itoa(p.Number), p.Contributor, p.Notes
			if p.Owners != "" {
				who += "\n" + p.Owners
			}
			if i > 0 && l.Lines[i-1].Number == p.Number { // another source of the same pledge
				number, who, notes = "", "", "同上"
			}
			row := []string{number, who, p.Source, p.Pledged.String(), p.Takings.Unrefunded().String(), p.Status, notes}
			if p.Takings.InKind > 0 {
				row[4] = describeInKind(p.Takings)
			}
			if p.Unpriced {
				row[3] = unpriced
				row[4] = ""
			}
			t.rows = append(t.rows, row)
		}
		s.tableAndEnd(t, closing)
	})
}

const unpriced = "不折价"

// describeInKind returns what stands for labour and goods in a column of money.
func describeInKind(t collect.Takings) string { return "折价 " + t.InKind.String() }

const pledgeNote = "有效认缴不含已撤回、失效、退还的认缴；净到账为到账减退还，不含折价。"

// PledgeBook writes the pledge list (认缴清单) as .xlsx.
func PledgeBook(w io.Writer, l PledgeList) error {
	b := newBook(l.From)
	t := b.newSheet("认缴清单", Head{"序号", 8}, Head{"出资人", 30}, Head{"产权人", 16}, Head{"资金来源", 14}, Head{"认缴（元）", 16},
		Head{"净到账（元）", 16}, Head{"计入有效认缴", 14},
		Head{"状态", 12}, Head{"认缴日期", 16}, Head{"说明", 30})
	var pledged, received quantity.Fen
	for _, p := range l.Lines {
		row := []any{int64(p.Number), p.Contributor, p.Owners, p.Source, yuan(p.Pledged), yuan(p.Takings.Unrefunded()),
			yesNo(p.Counts && !p.Unpriced), p.Status, p.On, p.Notes}
		if p.Takings.InKind > 0 {
			row[5] = describeInKind(p.Takings)
		}
		if p.Unpriced {
			row[4] = unpriced
			row[5] = ""
		}
		t.addRow(row...)
		received += p.Takings.Unrefunded()
		if p.Counts {
			pledged += p.Pledged
		}
	}
	t.addRow("", "有效认缴合计", "", "", yuan(pledged), yuan(received), "", "", "", pledgeNote)
	t.finishSheet()
	bySource(b, l.Sources, true)
	writeAboutSheet(b, l.Purpose+"认缴清单", l.From, append([]string{pledgeWords(l.Lift)}, l.Collections...)...)
	return b.writeFile(w)
}

// pledgeWords returns the printed sentence on when a pledge is binding, which differs for a lift.
func pledgeWords(lift bool) string {
	if lift {
		return lapseWords
	}
	return "认缴是意向，到账以前可以撤回。"
}

func yesNo(yes bool) string {
	if yes {
		return "是"
	}
	return "否"
}

// sourceTable returns the table of totals by source of money (资金来源), with a sum row. If the argument pledged is true,
// it adds a column for valid pledges (有效认缴).
func sourceTable(of []SourceTotal, pledged bool) table {
	t := table{columns: []column{{"资金来源", 3, centred}, {"有效认缴（元）", 3, flushRight}, {"收入（元）", 3, flushRight},
		{"退还（元）", 3, flushRight}, {"支出（元）", 3, flushRight}, {"结余（元）", 3, flushRight}}}
	for _, s := range withTotal(of) {
		t.rows = append(t.rows, []string{s.Source, s.Pledged.String(), s.In.String(), s.Refunded.String(), s.Out.String(),
			s.balanceLeft().String()})
	}
	if !pledged {
		t.columns = append(t.columns[:1], t.columns[2:]...)
		for i, row := range t.rows {
			t.rows[i] = append(row[:1], row[2:]...)
		}
	}
	return t
}

func bySource(b *book, of []SourceTotal, pledged bool) {
	fields := []Head{{"资金来源", 16}, {"收入（元）", 18}, {"退还（元）", 18}, {"支出（元）", 18}, {"结余（元）", 18}}
	if pledged {
		fields = append(fields, Head{"有效认缴（元）", 18})
	}
	t := b.newSheet("分来源合计", fields...)
	for _, s := range withTotal(of) {
		row := []any{s.Source, yuan(s.In), yuan(s.Refunded), yuan(s.Out), yuan(s.balanceLeft())}
		if pledged {
			row = append(row, yuan(s.Pledged))
		}
		t.addRow(row...)
	}
	t.finishSheet()
}

// writeAboutSheet adds a worksheet (说明) with the workbook's title, the time of its data, its author and the notes.
func writeAboutSheet(b *book, name string, from model.Provenance, notes ...string) {
	t := b.newSheet("说明", Head{"项目", 16}, Head{"内容", 80})
	t.addRow("名称", name)
	t.writeFacts(from)
	for _, n := range notes {
		t.addRow("注", n)
	}
	t.finishSheet()
}

// LedgerEntry is one voucher's row in the ledger of income and expenses (收支台账).
type LedgerEntry struct {
	On                         quantity.Date
	Purpose                    string // what the money is for; shown when a ledger covers several purposes
	Kind, Source, Who, Note    string
	Reference                  string
	In, Refunded, Out          quantity.Fen // negative for a reversal (冲销), which cancels the original entry
	Ground                     string       // the legal basis of the entry
	EnteredBy, CheckedBy, Mark string
}

func (t *SourceTotal) addEntry(e *LedgerEntry) {
	t.In, t.Refunded, t.Out = t.In+e.In, t.Refunded+e.Refunded, t.Out+e.Out
}

// LedgerList holds the data for printing a ledger of income and expenses (收支台账), with its entries in booking order.
type LedgerList struct {
	Purpose     string
	Several     bool // the ledger covers several purposes
	Entries     []LedgerEntry
	Collections []string // one sentence about each fundraising collection (筹资)
	Sources     []SourceTotal
	From        model.Provenance
}

// WriteLedger writes a ledger of income and expenses (收支台账) as an A4 PDF.
func WriteLedger(w io.Writer, l LedgerList) error {
	return writeSheet(w, l.Purpose+"收支台账", func(s *sheet) {
		s.drawTitle(l.Purpose, "收支台账")
		for _, line := range l.Collections {
			s.drawPlain(line)
		}
		closing := closingBlock{words: []string{"按入账先后排列；冲销以负数另记一笔，抵销原凭证；原凭证注明“已冲销”，不抹去。", provenanceText(l.From)},
			offices: []string{"制表", "复核"}}
		if len(l.Entries) == 0 {
			s.drawPlain("暂无收支。")
			s.end(closing)
			return
		}
		s.drawHeading("分来源合计")
		s.drawTable(sourceTable(l.Sources, false))
		s.drawHeading("收支明细")
		t := table{columns: []column{{"序号", 1.2, centred}, {"日期", 2.2, centred}, {"摘要、凭证号", 6.8, flushLeft},
			{"收入（元）", 3.3, flushRight}, {"支出、退还（元）", 3.3, flushRight}, {"结余（元）", 3.3, flushRight}}}
		var sum SourceTotal
		for i, e := range l.Entries {
			sum.addEntry(&e)
			t.rows = append(t.rows, []string{strconv.Itoa(i + 1), dayInCell(e.On), e.describeEntry(l.Several),
				amountOrBlank(e.In), amountOrBlank(e.Refunded + e.Out), sum.balanceLeft().String()})
		}
		t.rows = append(t.rows, []string{"", "", "合计", sum.In.String(), (sum.Refunded + sum.Out).String(),
			sum.balanceLeft().String()})
		s.tableAndEnd(t, closing)
	})
}

func amountOrBlank(f quantity.Fen) string {
	if f == 0 {
		return ""
	}
	return f.String()
}

func (e *LedgerEntry) describeEntry(several bool) string {
	text := e.Kind + "　" + e.Source
	if e.Mark != "" {
		text += "（" + e.Mark + "）"
	}
	if e.Who != "" {
		text += "　" + e.Who
	}
	for _, more := range []string{e.Note, e.Ground, e.Reference} {
		if more != "" {
			text += "\n" + more
		}
	}
	if several {
		text += "\n" + e.Purpose
	}
	return text
}

// LedgerBook writes a ledger of income and expenses (收支台账) as .xlsx.
func LedgerBook(w io.Writer, l LedgerList) error {
	b := newBook(l.From)
	t := b.newSheet("收支台账", Head{"序号", 6}, Head{"日期", 16}, Head{"项目", 30}, Head{"类别", 8}, Head{"资金来源", 14},
		Head{"出资人或收款人", 30}, Head{"摘要", 30}, Head{"凭证号", 20},
		Head{"收入（元）", 16}, Head{"退还（元）", 16}, Head{"支出（元）", 16}, Head{"结余（元）", 16}, Head{"依据", 20}, Head{"备注", 12},
		Head{"经办", 12}, Head{"复核", 12})
	var sum SourceTotal
	for i, e := range l.Entries {
		sum.addEntry(&e)
		t.addRow(int64(i+1), e.On, e.Purpose, e.Kind, e.Source, e.Who, e.Note, e.Reference, yuan(e.In), yuan(e.Refunded),
			yuan(e.Out), yuan(sum.balanceLeft()), e.Ground, e.Mark, e.EnteredBy, e.CheckedBy)
	}
	t.addRow("", "", "合计", "", "", "", "", "", yuan(sum.In), yuan(sum.Refunded), yuan(sum.Out), yuan(sum.balanceLeft()),
		"", "", "", "")
	t.finishSheet()
	bySource(b, l.Sources, false)
	writeAboutSheet(b, l.Purpose+"收支台账", l.From, append([]string{"按入账先后排列；冲销以负数另记一笔，抵销原凭证。"}, l.Collections...)...)
	return b.writeFile(w)
}

// Certificate holds the data of a certificate of one contributor's pledges and payments (出资证明).
type Certificate struct {
	Number          string
	Owners          []string // the payers' names; empty if only the home is known
	Home            string   // empty for a contributor without a home
	Purpose, Scheme string
	Lift            bool          // the pledges are for a lift, and so depend on its agreement and its vote
	Share           *quantity.Fen // the home's cost share after subsidy; nil if it has none
	Parts           []CertifiedPart
	Vouchers        []CertifiedVoucher
	RefundDue       quantity.Fen // refund owed for withdrawn or lapsed pledges
	PaidByOthers    quantity.Fen // paid for the same home by other payers, such as former owners
	Issuer          string       // the issuing office: 社区居民委员会 or 街道办事处
	On              quantity.Date
	From            model.Provenance
}

// CertifiedPart holds the amounts pledged, paid and refunded for one source of money on a contribution certificate.
type CertifiedPart struct {
	Source  string
	Pledged quantity.Fen
	collect.Takings
	HousingFund bool
}

func (p CertifiedPart) listCells() []string {
	return []string{p.Source, p.Pledged.String(), p.Received.String(), p.Refunded.String(), p.Unrefunded().String()}
}

// CertifiedVoucher is one payment or refund listed on a contribution certificate.
type CertifiedVoucher struct {
	On                      quantity.Date
	Kind, Source, Reference string
	Fen                     quantity.Fen
}

// WriteCertificates writes contribution certificates (出资证明) as an A4 PDF. Each certificate starts a new page.
//
// Law: 住房公积金管理条例 art. 24 (withdrawal by owners); 金府办〔2021〕140号 二(四).
func WriteCertificates(w io.Writer, all []Certificate) error {
	const name = "出资证明"
	return writeInParts(w, name, len(all), papersInPart, func(s *sheet, from, to int) {
		for i := from; i < to; i++ {
			s.beginPage()
			s.beginSubdocument(name + "　" + all[i].Number)
			drawCertificate(s, &all[i])
			s.noteMissing()
		}
	})
}

func drawCertified(s surface, c *Certificate, sum CertifiedPart) {
	words := fmt.Sprintf("认缴 %s 元，已到账 %s 元", sum.Pledged, sum.Received)
	switch {
	case sum.Refunded > sum.Received:
		words = fmt.Sprintf("交款 %s 元，领取本户退款 %s 元", sum.Received, sum.Refunded)
	case sum.Refunded > 0:
		words += fmt.Sprintf("，已退还 %s 元，净到账 %s 元", sum.Refunded, sum.Unrefunded())
	}
	if sum.InKind > 0 {
		words += fmt.Sprintf("；另有捐物、投工投劳折价 %s 元", sum.InKind)
	}
	s.drawParagraph("兹证明上述出资人为“" + c.Purpose + "”" + words + "。")
	if c.PaidByOthers > 0 {
		s.drawParagraph("本户另有记在其他交款人名下的款项，不在本证明之内。")
	}
	if c.RefundDue > 0 {
		s.drawParagraph("尚有 " + c.RefundDue.String() + " 元应予退还。")
	}
}

func drawCertificate(s surface, c *Certificate) {
	s.drawTitle("出资证明")
	share := ""
	if c.Share != nil {
		share = c.Share.String() + " 元（扣除补贴和其他资金后）"
	}
	payer := joinLabels(c.Owners)
	if len(c.Owners) == 0 {
		payer = "本户（交款人未登记）"
	}
	s.drawFacts(fact{"编号", c.Number}, fact{"出资人", payer}, fact{"房屋", c.Home},
		fact{"项目", c.Purpose}, fact{"方案", c.Scheme}, fact{"本户分摊额", share})
	s.skipHeight(6)
	sum, fund := CertifiedPart{Source: "合计"}, false
	t := table{columns: []column{{"资金来源", 3, centred}, {"认缴（元）", 3, flushRight}, {"到账（元）", 3, flushRight},
		{"退还（元）", 3, flushRight}, {"净到账（元）", 3, flushRight}}}
	for _, p := range c.Parts {
		cells := p.listCells()
		if p.InKind > 0 {
			cells = []string{p.Source, p.Pledged.String(), describeInKind(p.Takings), "", ""}
		}
		t.rows = append(t.rows, cells)
		sum.Pledged += p.Pledged
		sum.Takings = sum.Plus(p.Takings)
		fund = fund || p.HousingFund
	}
	t.rows = append(t.rows, sum.listCells())
	s.drawTable(t)
	if len(c.Vouchers) == 0 {
		s.drawPlain("截至出具之日没有到账登记。")
	} else {
		s.drawPlain("到账和退还的凭证：")
		t = table{columns: []column{{"日期", 2.9, centred}, {"类别", 1.6, centred}, {"资金来源", 2.6, centred},
			{"金额（元）", 3, flushRight}, {"凭证号", 5, flushLeft}}}
		for _, v := range c.Vouchers {
			t.rows = append(t.rows, []string{dayText(v.On), v.Kind, v.Source, v.Fen.String(), v.Reference})
		}
		s.drawTable(t)
	}
	drawCertified(s, c, sum)
	if c.Share != nil {
		words := "住房公积金的提取额以本户扣除补贴后的分摊额 " + c.Share.String() + " 元为限，限产权人，由住房公积金管理中心审定。"
		if !fund {
			words = "如提取住房公积金，" + words
		}
		s.drawParagraph(words)
	}
	s.drawLastNotes(signedAndSealedHeight, pledgeWords(c.Lift)+"本证明不作收款凭据，涂改、未盖章无效。", provenanceText(c.From))
	s.signedAndSealed(c.Issuer, dayText(c.On), "经办人", "复核人")
}
