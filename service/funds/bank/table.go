package bank

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
)

// bankTable holds the rows below one header of a bank statement, with the meaning of its columns.
type bankTable struct {
	rows []*bankRow

	in, out, plain []int // the columns of incoming amounts, outgoing amounts, and amounts of either direction
	marks          []int // columns that state the direction
	texts          []int // remark columns and unrecognised columns
	units          map[int]workbook.Unit
	title          flow   // the direction of all rows, as given by a title above them or by the sheet's name
	holder         string // the account holder's name, if the statement gives it
	ownName        bool   // nameColumn holds the account holder's name, not the payer's
}

// head returns the table's first row, through which its headings are looked up.
func (t *bankTable) head() *bankRow { return t.rows[0] }

// readLayout determines the meaning of the table's columns from their headings and contents.
func (t *bankTable) readLayout() {
	r := t.head()
	t.in, t.out = slices.Clone(r.Columns[inColumn]), slices.Clone(r.Columns[outColumn])
	for _, at := range r.Columns[amountColumn] {
		switch flowOfColumn(r, at) {
		case flowIn:
			t.in = append(t.in, at)
		case flowOut:
			t.out = append(t.out, at)
		default:
			t.plain = append(t.plain, at)
		}
	}
	t.texts = slices.Concat(r.Columns[wordsColumn], r.Columns[goodsColumn], r.Columns[remarkColumn], r.Unnamed())
	t.findMarks()
	t.readUnits()
	t.title = flowOfTitle(r.Sheet)
	for _, line := range r.Header.Above {
		t.title = cmp.Or(flowOfTitle(line), t.title)
		if m := holderLine.FindStringSubmatch(line); m != nil {
			t.holder = rule.Fold(m[1])
		}
	}
	t.ownName = len(r.Columns[payerColumn])+len(r.Columns[partyColumn]) > 0 && !t.namesArePayers() ||
		t.isConstant(nameColumn) && t.isStatement() || strings.HasPrefix(r.HeadingAt(r.Column(nameColumn)), "本方")
}

var holderLine = regexp.MustCompile(`(?:^|\s)(?:本方|账户|客户)?(?:户\s*名|账户名称?|客户名称|单位名称|企业名称)\s*[:：]\s*\[?([^\s\]]+)`)

// flowOfColumn returns whether a bank statement's column holds money coming in or going out. It reads that from
// brackets after the column's heading, or from the row above the heading.
func flowOfColumn(r *bankRow, at int) flow {
	_, aside := workbook.NormalizeHeading(r.HeadingAt(at))
	group := r.GroupAt(at)
	if group == "" && at > 0 && r.HeadingAt(at-1) != "" && !slices.Contains(r.Columns[amountColumn], at-1) &&
		slices.Contains(r.Unnamed(), at-1) {
		group = r.GroupAt(at - 1) // The group heading spans 笔数 and 金额 without merged cells.
	}
	return cmp.Or(flowOf(aside), flowOf(group))
}

// findMarks finds the columns of a bank statement that say whether money came in or went out, such as 借/贷. It
// recognises them by their headings, or else by their cell values.
func (t *bankTable) findMarks() {
	r := t.head()
	if t.marks = r.Columns[signColumn]; len(t.marks) > 0 || len(t.in) > 0 && len(t.out) > 0 {
		return
	}
	unnamed := slices.Concat(r.Unnamed(), r.Columns[remarkColumn])
	for _, at := range slices.Concat(unnamed, r.Columns[stateColumn], r.Columns[wordsColumn]) {
		filled, flows := 0, 0
		for _, row := range t.rows {
			if c := row.Shown(at); !c.IsNothing() {
				filled++
				if flowOf(c.Text) != noFlow {
					flows++
				}
			}
		}
		if flows > 0 && (flows == len(t.rows) || slices.Contains(unnamed, at) && 2*flows >= filled) {
			t.marks = append(t.marks, at)
		}
	}
}

func (t *bankTable) amountColumns() []int { return slices.Concat(t.in, t.out, t.plain) }

func (t *bankTable) readUnits() {
	r := t.head()
	above := workbook.UnitAbove(r.Header.Above, workbook.Money)
	t.units = map[int]workbook.Unit{}
	for _, at := range slices.Concat(t.amountColumns(), r.Columns[balanceColumn], r.Columns[feeColumn]) {
		t.units[at] = workbook.UnitOf(r.HeadingAt(at), workbook.Money).
			Or(workbook.UnitOf(r.GroupAt(at), workbook.Money)).Or(above)
		if above.Unknown != "" && t.units[at].Unknown == "" && t.units[at].Power == 0 {
			t.units[at] = above // 元 of another currency
		}
	}
}

// isStatement reports whether the table is a bank's statement of one account rather than a list of payers.
func (t *bankTable) isStatement() bool {
	r := t.head()
	signs := []bool{len(t.rows) > 1, len(t.out)+len(t.marks) > 0, len(r.Columns[accountColumn]) > 0,
		strings.Contains(r.HeadingAt(r.Column(inColumn)), "贷")}
	return slicex.Count(signs, func(isPresent bool) bool { return isPresent }) > 1 || len(r.Columns[balanceColumn]) > 0
}

// namesArePayers reports whether a bank statement's name column (姓名) holds the payers rather than the account holder.
// That is assumed if the names vary and the table has no column for the account's own number.
func (t *bankTable) namesArePayers() bool {
	return !t.isConstant(nameColumn) && len(t.head().Columns[accountColumn]) == 0
}

// isConstant reports whether a column has the same non-empty text in every row.
func (t *bankTable) isConstant(column bankColumn) bool {
	first := t.head().Text(column)
	return first != "" && !slices.ContainsFunc(t.rows, func(r *bankRow) bool { return r.Text(column) != first })
}

// takesOutgoing reports whether the table's columns can represent outgoing payments.
func (t *bankTable) takesOutgoing() bool { return len(t.out) > 0 || len(t.marks) > 0 || len(t.in) == 0 }

// listsReceipts reports whether the table looks like a list of payments received. If it has a payee column, it must
// have several rows, all with the same payee. Otherwise it must have a heading such as 到账日期 (date received) or 缴款人
// (payer).
func (t *bankTable) listsReceipts() bool {
	r := t.head()
	if len(r.Columns[payeeColumn]) > 0 {
		return len(t.rows) > 1 && t.isConstant(payeeColumn)
	}
	return slices.ContainsFunc(r.Header.Headings, func(heading string) bool {
		return receiptWords.MatchString(rule.Fold(heading)) && !strings.HasPrefix(heading, "付款日") &&
			!strings.HasPrefix(heading, "付款时") && !strings.HasPrefix(heading, "付款金")
	})
}

var accountNumber = regexp.MustCompile(`[0-9*][0-9* -]{4,}[0-9*]`)

// otherParty returns the name of a row's counterparty: the payer of an incoming payment or the payee of an outgoing
// one. It returns "" if the statement shows that this name is the account holder's own.
func (t *bankTable) otherParty(r *bankRow, f flow) string {
	payer := r.Text(payerColumn)
	if f == flowOut && len(r.Columns[payeeColumn]) > 0 {
		payer = r.Text(payeeColumn)
	}
	party := strings.Trim(accountNumber.ReplaceAllString(r.Text(partyColumn), ""), " \t\n/|,，:：;；-_()（）")
	name := cmp.Or(payer, party)
	if !t.ownName {
		name = cmp.Or(name, r.Text(nameColumn))
	}
	if folded := rule.Fold(name); folded == t.holder || t.ownName && folded == rule.Fold(r.Text(nameColumn)) &&
		len(r.Columns[accountColumn]) > 0 {
		return ""
	}
	return rule.Clean(name, longestPayer)
}
