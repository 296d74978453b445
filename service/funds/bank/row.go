package bank

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/workbook"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
)

// bankEntry is a row of a bank statement while it is being parsed.
type bankEntry struct {
	bankLine
	record   *bankRow
	table    *bankTable
	amountAt int          // the index of the column that holds the amount
	written  quantity.Fen // the amount with the sign used in the statement; 0 if unreadable
	flow     flow         // the direction; noFlow until it is determined
	section  flow         // the direction given by the section title above the row
	reversal bool         // the row reverses an earlier credit
	failed   bool         // the statement says that the payment failed or was returned
	undone   bool         // the statement says that the payment was reversed
	opening  bool         // the row is an opening balance, not a transaction
	fault    *Finding     // why the row is excluded
	warnings []Finding
}

// The maximum lengths of the texts in a bank statement row, in characters.
const (
	longestReference = 64
	longestPayer     = 100
	longestWords     = 500
)

var (
	longNumber = regexp.MustCompile(`[0-9]{11}`)
	figure     = regexp.MustCompile(`^[^\p{Han}]*[0-9][^\p{Han}]*[万亿美港欧日元年月0-9]*$`)
)

// newFinding returns an error or warning about one cell of a bank statement row. These are stored unencrypted, so it
// quotes the cell only if it looks like a number or date, or is in an in/out (收/支) or status column.
func (e *bankEntry) newFinding(column int, code, message string) Finding {
	r := e.record
	f := workbook.Finding{Sheet: r.Sheet, Row: r.Number, Column: workbook.ColumnLetters(column),
		Cell: workbook.CellName(column, r.Number), Heading: r.HeadingAt(column), Code: code, Message: message}
	text := r.Shown(column).TypedText()
	word := slices.Contains(r.Columns[stateColumn], column) || slices.Contains(r.Columns[signColumn], column)
	if code != "row_overflows" && !longNumber.MatchString(text) && (word || figure.MatchString(text)) {
		f.Value = rule.Clean(text, 24)
	}
	return Finding{Finding: f}
}

// leaveOut excludes the row from the import with an error. Only the row's first error is kept.
func (e *bankEntry) leaveOut(column int, code, message string) {
	if e.fault == nil {
		e.fault = new(e.newFinding(column, code, message))
	}
}

func (e *bankEntry) warn(column int, code, message string) {
	f := e.newFinding(column, code, message)
	f.Warning = true
	e.warnings = append(e.warnings, f)
}

// readEntry parses one row on its own, without regard to the other rows.
func (t *bankTable) readEntry(r *bankRow, today quantity.Date) *bankEntry {
	e := &bankEntry{bankLine: bankLine{sheet: r.Sheet, row: r.Number}, record: r, table: t, amountAt: -1}
	if r.Overflows(t.amountColumns()...) {
		e.leaveOut(len(r.Header.Headings), "row_overflows", workbook.OverflowMessage)
		return e
	}
	e.readDay(today)
	e.readAmount()
	e.readMarks()
	e.readState()
	e.readReference()
	listed := slices.Concat(r.Columns[wordsColumn], r.Columns[goodsColumn])
	e.words = joinTexts(r, slices.Concat(listed, r.Columns[remarkColumn])...)
	e.listedWords = joinTexts(r, listed...)
	e.formerly.words = joinTexts(r, r.Columns[wordsColumn]...)
	e.formerly.payer = rule.Clean(cmp.Or(r.Text(payerColumn), r.Text(nameColumn)), longestPayer)
	return e
}

// dayOf returns the date of a row and the column that holds it. A cell with only a time of day is skipped in favour of
// the next date column.
func dayOf(r *bankRow) (day quantity.Date, column int) {
	column = r.Column(dayColumn)
	for _, at := range r.Columns[dayColumn] {
		c := r.Shown(at)
		moment, _, sound := c.Instant(quantity.Shanghai)
		if sound && moment.Year() >= 1990 && (c.Kind != workbook.Number || moment.Year() < 2100) {
			return quantity.DateOf(moment), at
		}
		if _, clock := c.TimeOfDay(); !clock && !c.IsNothing() && !strings.Contains(r.HeadingAt(at), "时间") {
			return "", at
		}
	}
	return "", column
}

func (e *bankEntry) readDay(today quantity.Date) {
	day, at := dayOf(e.record)
	switch e.on = day; {
	case day > today:
		e.leaveOut(at, "date_in_future", "交易日期在将来")
	case day != "":
	case e.record.Shown(at).IsNothing():
		e.leaveOut(at, "date_missing", "没有填写交易日期")
	default:
		e.leaveOut(at, "date_unreadable", "交易日期无法识别，请写成 2026-03-05 这样的格式")
	}
}

// firstAmount returns the first non-zero amount in the given columns of a bank statement row, and its column. If a cell
// cannot be parsed, it excludes the row from the import and returns false.
func (e *bankEntry) firstAmount(columns []int) (amount quantity.Fen, column int, sound bool) {
	for _, at := range columns {
		amount, err := e.table.amountAt(e.record, at)
		if err != nil {
			e.leaveOut(at, "amount_unreadable", workbook.ExplainNumber(err, e.table.units[at], "金额不是数字，或者小数超过两位"))
			return 0, at, false
		}
		if amount != 0 {
			return amount, at, true
		}
	}
	return 0, -1, true
}

// readAmount reads the row's amount, either from separate income and expense columns or from a single amount column.
func (e *bankEntry) readAmount() {
	t := e.table
	came, in, soundIn := e.firstAmount(t.in)
	went, out, soundOut := e.firstAmount(t.out)
	switch {
	case !soundIn || !soundOut:
		return
	case came != 0 && went != 0:
		e.leaveOut(in, "amount_both", "收入和支出都填写了金额")
		return
	case came != 0:
		e.written, e.amountAt, e.flow = came, in, flowIn
	case went != 0:
		e.written, e.amountAt, e.flow = went, out, flowOut
	case len(t.in) == 0 || len(t.out) == 0 && len(t.marks) > 0:
		e.written, e.amountAt, _ = e.firstAmount(t.plain)
	}
	e.amount = max(e.written, -e.written)
	switch currency := e.record.Text(currencyColumn); {
	case e.amount == 0:
		e.leaveOut(t.amountColumns()[0], "amount_missing", "没有填写金额，或者金额为零")
	case e.amount > quantity.MaxFen:
		e.leaveOut(e.amountAt, "amount_too_large", "金额超过上限")
	case e.record.At(e.amountAt).Strike != workbook.NotStruck:
		e.failed = true
		e.leaveOut(e.amountAt, "row_struck", "金额划了删除线，不作为到账；如果确已到账，请去掉删除线")
	case currency != "" && !renminbi.MatchString(rule.Fold(currency)):
		e.leaveOut(e.record.Column(currencyColumn), "currency_unknown", "币种不是人民币，不能登记")
	}
}

var renminbi = regexp.MustCompile(`人民币|rmb|cny|^(?:156|0*1|元|¥|本币)$`)

// readMarks reads the columns of a bank statement row that say whether money came in or went out (收支方向). If they
// contradict each other, the row is left out with an error.
func (e *bankEntry) readMarks() {
	t, marked := e.table, noFlow
	for _, at := range t.marks {
		text := e.record.Shown(at).Text
		f := flowOf(text)
		if slices.Contains(e.record.Columns[signColumn], at) {
			f = flowOfMark(text)
		}
		switch {
		case f == flowNeither:
			e.failed = true
			e.leaveOut(at, "not_counted", "这一笔标为“不计收支”，不作为到账")
		case f == noFlow && len(t.in) > 0 && len(t.out) > 0: // The amount's column already gives the direction.
		case f == noFlow:
			e.leaveOut(at, "direction_unknown", "看不出是收入还是支出，请在这一格写明“收入”或“支出”")
		case marked != noFlow && f != marked, e.flow == flowOut && f == flowIn,
			e.flow == flowIn && f == flowOut && len(t.out) > 0:
			e.leaveOut(at, "direction_unknown", "这一格的收支方向与同一行的其他列不一致，请核对")
		default:
			marked = f
		}
	}
	e.flow = cmp.Or(marked, e.flow)
}

// readState excludes a row that the statement marks as closed, failed, unpaid or refunded, or whose status is not
// recognised.
func (e *bankEntry) readState() {
	r := e.record
	const notStayed = "这一笔已关闭、失败、未支付或已退回，不作为到账；如有部分到账，请按实际金额手工登记"
	for _, at := range r.Columns[stateColumn] {
		c := r.Shown(at)
		if c.IsNothing() {
			continue
		}
		switch outcomeOf(r.HeadingAt(at), c.Text) {
		case didNotStay:
			e.failed, e.undone = true, e.undone || undoneHeading.MatchString(r.HeadingAt(at)+c.Text)
			e.leaveOut(at, "payment_failed", notStayed)
		case outcomeUnknown:
			e.failed = true
			e.leaveOut(at, "state_unknown", "无法识别交易状态；如果确已到账，请把这一格改为“交易成功”")
		case stayed:
		}
	}
	for _, at := range e.table.texts {
		if text := r.At(at).Text; len(text) <= 24 && plainFailure.MatchString(rule.Fold(text)) && e.written > 0 {
			e.failed, e.undone = true, e.undone || undoneHeading.MatchString(text)
			e.leaveOut(at, "payment_failed", notStayed)
		}
	}
}

func (e *bankEntry) readReference() {
	for _, i := range e.record.Columns[referenceColumn] {
		reference, whole := referenceOf(e.record.At(i))
		switch {
		case !whole:
			e.warn(i, "reference_rounded", "流水号被表格存成了数字，末尾几位已经丢失，不能用来核对；请把这一列设为“文本”格式后重新导出")
		case len([]rune(reference)) > longestReference:
			e.warn(i, "reference_too_long", fmt.Sprintf("流水号最多%d个字", longestReference))
		default:
			e.formerly.reference = cmp.Or(e.formerly.reference, reference)
			if !isPlaceholder(reference) {
				e.reference = cmp.Or(e.reference, reference)
			}
		}
	}
}

// otherTexts returns the text of the row's remark columns and unrecognised columns.
func (e *bankEntry) otherTexts() string { return joinTexts(e.record, e.table.texts...) }
