package bank

import (
	"cmp"
	"context"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/fault"
	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
)

// Errors that reject a whole bank statement file.
var (
	ErrNoBankHeader = fault.New(fault.Invalid, "bank_list_no_header",
		"没有找到表头：应有“交易日期”和“收入金额”（或“贷方发生额”“金额”）等列名"+workbook.AdviceForNoHeader)
	ErrTooManyMovements = fault.New(fault.TooLarge, "bank_list_too_many", "一个文件最多 5000 行，请按日期分成几个文件")
	ErrBankUnreadable   = fault.New(fault.Invalid, "bank_list_unreadable",
		"文件无法读取：请用 Excel 或 WPS 打开，另存为 .xlsx 格式（不加密码）后再上传")
)

const mostMovements = 5000

// Finding is an error or warning about a cell of a bank statement.
type Finding struct {
	workbook.Finding
	Warning bool
}

// bankLine is one readable row of a bank statement.
type bankLine struct {
	sheet            string
	row              int
	direction        model.Direction
	on               quantity.Date
	amount           quantity.Fen
	reference, payer string
	words            string
	listedWords      string // the remark without remarkColumn, from which releases up to 0.7.0 built the key
	formerly         legacyKeyFields
}

// legacyKeyFields holds the fields of a bank statement row as releases up to schema 297001 parsed them. Those releases
// used these values to build the key that identifies a bank transaction.
type legacyKeyFields struct{ reference, payer, words string }

// bankSheet is the state of a bank statement while it is being parsed.
type bankSheet struct {
	today    quantity.Date
	rows     int
	lines    []bankLine
	findings []Finding

	tables  []*bankRows
	entries []*bankEntry
}

// bankRow is a data row of a bank statement, below the column headings.
type bankRow = workbook.Record[bankColumn]

// readBank reads the rows below the header of each visible sheet that has one.
func readBank(ctx context.Context, src io.ReaderAt, size int64, today quantity.Date) (*bankSheet, error) {
	b := &bankSheet{today: today}
	headers, err := bankLists.Read(ctx, src, size, b.takeRow)
	switch {
	case errors.Is(err, workbook.ErrUnreadable):
		return nil, ErrBankUnreadable.WithDetailOf(err)
	case errors.Is(err, workbook.ErrTooLarge):
		return nil, ErrTooManyMovements.WithDetailOf(err)
	case err != nil:
		return nil, err
	case headers == 0:
		return nil, ErrNoBankHeader
	}
	b.resolveRows()
	return b, nil
}

// takeRow handles one row of a bank statement file. It keeps transactions and opening balances, grouped by the header
// that they come under, and skips totals and other text. It returns ErrTooManyMovements if the file has too many
// transactions.
func (b *bankSheet) takeRow(r *bankRow) error {
	if len(b.tables) == 0 || b.tables[len(b.tables)-1].header != r.Header {
		b.tables = append(b.tables, &bankRows{header: r.Header})
	}
	t := b.tables[len(b.tables)-1]
	switch kind := kindOfRow(r); kind {
	case noRow:
		t.section = cmp.Or(sectionFlow(r), t.section)
	case datedSumRow:
		e := bankEntry{record: r}
		e.warn(r.Column(dayColumn), "sum_line", "这一行是合计，不作为到账")
		b.findings = append(b.findings, e.warnings...)
	case openingRow:
		t.all = append(t.all, placedRow{r, kind, t.section})
	case movementRow:
		if b.rows++; b.rows > mostMovements {
			return ErrTooManyMovements
		}
		t.all = append(t.all, placedRow{r, kind, t.section})
	}
	return nil
}

// bankRows holds the rows below one header, in file order.
type bankRows struct {
	header  *workbook.Header
	all     []placedRow
	section flow
}

type placedRow struct {
	*bankRow
	kind    rowKind
	section flow
}

// rowKind classifies a row of a bank statement as a transaction, an opening balance, a total or other text.
type rowKind uint8

const (
	noRow rowKind = iota // a title, a signature, a line of sums
	datedSumRow
	openingRow // 期初余额
	movementRow
)

var (
	sumWords = regexp.MustCompile(`^(?:本[页日月期年]|当[日月]|[日月]|借方|贷方|收入|支出|交易)*(?:合计|总计|小计|累计|汇总|总笔数|总金额)` +
		`(?:金额|笔数|发生额|收入|支出)?(?:[:(].*|[0-9].*)?$|^(?:sub)?total:?$`)
	openingWords = regexp.MustCompile(`^(?:期初|[年月]初|承[前上]页|上[期页月年日](?:结转|余额|结余))`)
	footerWords  = regexp.MustCompile(`^(?:合计|总计|小计|本页|本期|期末|过次页|[借贷]方|收入|支出|累计|总笔数|制表|打印|导出|#|共[0-9计]|第[0-9]+页)`)
)

// kindOfRow classifies a row. A row with a date and an amount is a transaction whatever word it starts with, unless a
// cell labels it as a total, such as 合计, and the row has no party or reference number.
func kindOfRow(r *bankRow) rowKind {
	var words []string
	for _, c := range r.Cells {
		if !c.IsNothing() {
			words = append(words, rule.Fold(c.Text))
		}
	}
	day, _ := dayOf(r)
	amount := r.HasValue(inColumn, outColumn, amountColumn)
	named := slices.ContainsFunc([]bankColumn{payerColumn, partyColumn, referenceColumn}, func(c bankColumn) bool {
		return r.HasValue(c) && !sumWords.MatchString(rule.Fold(r.Text(c)))
	})
	sum := slices.ContainsFunc(words, sumWords.MatchString)
	switch {
	case len(words) == 0:
		return noRow
	case slices.ContainsFunc(words, openingWords.MatchString) && (day == "" || !amount) && !named:
		return openingRow
	case day != "" && amount && sum && !named:
		return datedSumRow
	case day != "" && amount:
		return movementRow
	case sum && !named, footerWords.MatchString(words[0]) && !named,
		len(words) == 1 && day == "" && !figure.MatchString(words[0]),
		!amount && !named && !r.HasValue(dayColumn, nameColumn):
		return noRow
	}
	return movementRow
}

// sectionFlow reads a section title in a bank statement, such as 二、支出明细, and returns whether the rows below it are
// money in or money out. It returns noFlow for any other row.
func sectionFlow(r *bankRow) flow {
	filled := slices.DeleteFunc(slices.Clone(r.Cells), workbook.Cell.IsNothing)
	if len(filled) != 1 || len(filled[0].Text) > 60 || strings.ContainsAny(filled[0].Text, ":：") {
		return noFlow
	}
	return flowOfTitle(filled[0].Text)
}

// readTable parses the rows of one table. It returns them in file order, or in reverse if the table starts with the
// latest row.
func (b *bankSheet) readTable(rows *bankRows) []*bankEntry {
	t := &bankTable{}
	for _, r := range rows.all {
		if r.kind == movementRow {
			t.rows = append(t.rows, r.bankRow)
		}
	}
	if len(t.rows) == 0 {
		return nil
	}
	t.readLayout()
	var entries []*bankEntry
	for _, r := range rows.all {
		e := &bankEntry{record: r.bankRow, table: t, opening: true}
		if r.kind == movementRow {
			e = t.readEntry(r.bankRow, b.today)
			b.entries = append(b.entries, e)
		}
		e.section = r.section
		entries = append(entries, e)
	}
	entries = t.inOrderOfTime(entries)
	if t.resolveDirections(entries) {
		r, at := t.head(), t.plain[0]
		b.findings = append(b.findings, Finding{Warning: true, Finding: workbook.Finding{
			Sheet: r.Sheet, Row: r.Header.Row, Column: workbook.ColumnLetters(at), Cell: workbook.CellName(at, r.Header.Row),
			Heading: r.HeadingAt(at), Code: "direction_assumed", Message: "表中没有写明收入还是支出，已全部按收入读取，请核对其中没有支出",
		}})
	}
	markReversals(entries)
	t.checkBalances(entries)
	entries = slices.DeleteFunc(entries, func(e *bankEntry) bool { return e.opening })
	for _, e := range entries {
		e.payer = t.otherParty(e.record, e.flow)
	}
	return entries
}

// resolveRows finishes reading a bank statement. It puts the usable rows of all its tables into b.lines, and the errors
// and warnings about rows into b.findings, in file order.
func (b *bankSheet) resolveRows() {
	var inTime []*bankEntry
	for _, rows := range b.tables {
		inTime = append(inTime, b.readTable(rows)...)
	}
	slices.SortStableFunc(inTime, func(x, y *bankEntry) int { return cmp.Compare(x.on, y.on) })
	excludeReversed(inTime)
	warnOfReturns(inTime)
	for _, e := range b.entries {
		if e.fault != nil {
			b.findings = append(b.findings, *e.fault)
			continue
		}
		if e.direction = model.MoneyIn; e.flow == flowOut {
			e.direction = model.MoneyOut
		}
		b.lines, b.findings = append(b.lines, e.bankLine), append(b.findings, e.warnings...)
	}
	b.tables, b.entries = nil, nil
}
