package projects

import (
	"cmp"
	"context"
	"io"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/document"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
)

// ledgerSheet holds the parsed content of an imported project ledger file.
type ledgerSheet struct {
	rows   []ledgerRow
	works  map[string][]workLine // work items by project number
	odd    []workbook.Finding    // warnings about content that was skipped or interpreted
	faults []workbook.Finding    // errors in the rows of work items
}

type workLine struct {
	model.ProjectWork
	estate string // may be empty
}

type ledgerRow struct {
	sheet string
	row   int
	cells map[int]workbook.Cell // the non-empty cells, by index in columns
	wrong map[int]string        // error messages for cells that cannot be read at all, by index in columns
	heads map[int]columnHeading

	overflows bool  // a line of text with more fields than the header
	merged    []int // the amount columns whose cell is merged with that of the project above

	isPaidMerged bool // the 支付进度 cell is merged with that of the project above
	titleYear    int  // the year in the title above the row; 0 if none

	// number and the following fields say which estate and stored project the imported row refers to. They are set by
	// identifyRows.
	number string // the project number; empty if the file has none
	place  site
	old    *View             // the stored project; nil for a new one
	fault  *workbook.Finding // the error for which the row is skipped

	// isGrouped and the following fields describe the row's renewal zone (片区), in which several estates may share one
	// budget. They are set by groupZones.
	isGrouped bool        // the file itself assigns the project to its zone (片区)
	zone      *zoneImport // nil if neither the file nor the stored projects place it in a zone
	shared    []int       // the columns whose amounts belong to the zone rather than the project
}

func (r *ledgerRow) cellText(head string) string {
	return cellText(r.cells[columnNamed(head)].TypedText())
}

func readLedger(ctx context.Context, src io.ReaderAt, size int64) (*ledgerSheet, error) {
	r := ledgerReader{out: &ledgerSheet{works: map[string][]workLine{}}}
	err := workbook.ReadWithMerges(ctx, src, size, r.takeRow)
	if err == nil && !r.found {
		err = ErrNoLedger
	}
	return r.out, err
}

// resolveCells returns the effective value of each cell in a worksheet row. A ditto mark (同上, 〃) takes the value of the
// cell above. A cell that is merged with the one above takes its value from wide, a copy of the row in which every cell
// of a merged range holds that range's value. The columns whose positions are in amounts hold figures such as money.
// Merged values are not repeated there, so that each figure counts only once.
func (r *ledgerReader) resolveCells(row workbook.Row, wide []workbook.Cell, amounts []int) []workbook.Cell {
	cells := make([]workbook.Cell, len(wide))
	copy(cells, row.Cells)
	for at := range cells {
		if row.MergedFromAbove(at) && !slices.Contains(amounts, at) {
			cells[at] = wide[at]
		}
		if workbook.IsDitto(cells[at].Text) && at < len(r.last) {
			cells[at] = r.last[at]
		} else if workbook.IsDitto(cells[at].Text) && r.last != nil {
			cells[at] = workbook.Cell{}
		}
	}
	r.last = cells
	return cells
}

// listAmountPlaces returns the positions of the worksheet's columns that hold money, areas or counts.
func (r *ledgerReader) listAmountPlaces() (amounts []int) {
	for i, h := range r.heads {
		if m := columns[i].measure(); m != 0 && m != workbook.Percent {
			amounts = append(amounts, h.at)
		}
	}
	return amounts
}

var (
	sumLabel     = regexp.MustCompile(`^([合总小共累]计|汇总|total)($|[:(0-9])|[合总小]计(\(.*\))?:?$`)
	footnote     = regexp.MustCompile(`^(注|备注|说明|填表|填报|制表|审核|联系|.{0,4}负责人).{0,6}:`)
	sectionTitle = regexp.MustCompile(`20[1-9]\d年`)
)

// readProject parses a worksheet row and adds it to the imported rows. It skips rows that are not projects, such as
// totals and signatures.
func (r *ledgerReader) readProject(row workbook.Row, wide []workbook.Cell) error {
	amounts := r.listAmountPlaces()
	cells := r.resolveCells(row, wide, amounts)
	p := ledgerRow{sheet: r.sheet, row: row.Number, cells: map[int]workbook.Cell{}, wrong: map[int]string{},
		heads: r.heads, titleYear: r.year}
	for i, h := range r.heads {
		if h.at < len(cells) && !columns[i].isNothing(cells[h.at]) {
			p.cells[i], p.wrong[i] = cells[h.at], whatIsWrong(i, cells[h.at])
		}
	}
	if r.skipRow(row, &p) {
		return nil
	}
	p.refuseBareSums()
	p.overflows = row.Overflows(r.fields, amounts...)
	for i, h := range r.heads {
		if columns[i].read != nil && slices.Contains(amounts, h.at) && row.MergedFromAbove(h.at) {
			p.merged = append(p.merged, i)
		}
		p.isPaidMerged = p.isPaidMerged || i == paidColumn && row.MergedFromAbove(h.at)
	}
	if r.out.rows = append(r.out.rows, p); len(r.out.rows) > mostRows {
		return ErrLedgerLong
	}
	return nil
}

// leastBareSum is the least amount that is read as yuan although no unit is stated. No renewal costs less, and offices
// usually count in 万元.
const leastBareSum quantity.Fen = 10_000_00

// refuseBareSums marks the row's sums of money that have no unit as wrong, unless one of them is so large that they
// must be yuan.
func (r *ledgerRow) refuseBareSums() {
	var bare []int
	for i, cell := range r.cells {
		if !columns[i].isMoney() || columns[i].read == nil || r.heads[i].unit.Written {
			continue
		}
		// Only a cell with a unit of its own can be read in a column whose unit is unknown.
		_, err := cell.Hundredths(workbook.Money, workbook.Unit{Written: true, Unknown: "?"})
		switch n, _ := r.readAmount(i); {
		case err == nil || n == 0:
		case quantity.Fen(n) >= leastBareSum:
			return
		default:
			bare = append(bare, i)
		}
	}
	for _, i := range bare {
		r.wrong[i] = "没有写明单位，不能确定是元还是万元；请在列名中写明（元）或者（万元）"
	}
}

// skipRow reports whether a row is not imported as a project, such as a total, a footnote, the continuation of a merged
// row, or a section title. For a section title it records the year.
func (r *ledgerReader) skipRow(row workbook.Row, p *ledgerRow) bool {
	number := roster.Fold(p.cellText(numberHead))
	estate := roster.Fold(p.cellText(estateHead))
	words := cellWords(row.Cells)
	first := roster.Fold(cmp.Or(words...))
	switch {
	case slices.ContainsFunc([]string{first, number, estate}, sumLabel.MatchString),
		footnote.MatchString(cmp.Or(estate, number, first)):
	case r.isContinued(row, p):
		r.out.odd = append(r.out.odd, p.newFinding(estateHead, "row_continued", "合并单元格的续行未录入，改造内容请写在“改造内容”表中"))
	case number+estate == "", (number == "" || estate == "") && sectionTitle.MatchString(foldYears(number+estate)):
		title := strings.Join(words[:min(len(words), r.heads[estateColumn].at+1)], ";")
		if years := findTitleYears(first, title); len(years) > 0 {
			r.year = soleYear(years)
		}
		if len(p.cells) > 1 || len(listAmounts([]*ledgerRow{p}, totalColumn)) > 0 {
			r.out.odd = append(r.out.odd, p.newFinding(estateHead, "row_skipped", "没有写小区名称，这一行未录入"))
		}
	default:
		return false
	}
	return true
}

// isContinued reports whether a row of an imported project ledger (项目台账) belongs to the same project as the row above,
// because their project number or estate cells are merged.
func (r *ledgerReader) isContinued(row workbook.Row, p *ledgerRow) bool {
	if len(r.out.rows) == 0 {
		return false
	}
	last := &r.out.rows[len(r.out.rows)-1]
	if p.cellText(numberHead) == "" {
		return row.MergedFromAbove(r.heads[estateColumn].at) && p.cellText(yearHead) == last.cellText(yearHead)
	}
	estate := p.cellText(estateHead)
	return row.MergedFromAbove(r.heads[numberColumn].at) && (estate == "" || estate == last.cellText(estateHead))
}

// whatIsWrong returns the error message for a cell that cannot be read at all, such as a formula error, or "" if the
// cell may be readable.
func whatIsWrong(column int, c workbook.Cell) string {
	switch {
	case c.Kind == workbook.Fault:
		return "单元格里是公式错误 " + c.Text + "，请改为实际内容"
	case workbook.IsDitto(c.Text):
		return "写的是“同上”，但上面没有内容"
	case c.Strike != workbook.NotStruck:
		return "单元格划了删除线，请删除其中的内容，或者去掉删除线"
	case column == numberColumn && c.HasLostDigits():
		return "项目编号被表格软件当成数字保存，末尾几位已经丢失；请先把这一列设为“文本”格式，再重新填写"
	}
	return ""
}

// newFinding returns an import error or warning about one cell of the row. The argument head is the heading of its
// column. It quotes the cell's value, except in the column 责任人, which holds a person's name.
func (r *ledgerRow) newFinding(head, code, message string) workbook.Finding {
	f := workbook.Finding{Sheet: r.sheet, Row: r.row, Column: head, Heading: head, Code: code, Message: message,
		Label: store.FitColumn(cmp.Or(r.number, r.cellText(estateHead)), 32)}
	if h, there := r.heads[columnNamed(head)]; there {
		f.Cell, f.Heading = workbook.CellName(h.at, r.row), h.label
	}
	if head != "责任人" {
		f.Value = store.FitColumn(r.cellText(head), 60)
	}
	return f
}

func (r *ledgerRow) newFault(head, code, message string) *workbook.Finding {
	return new(r.newFinding(head, code, message))
}

// headFinding returns an import error or warning about a cell, labelled with the given column heading.
func headFinding(sheet string, row, at int, heading, code, message string) workbook.Finding {
	return workbook.Finding{Sheet: sheet, Row: row, Column: heading, Cell: workbook.CellName(at, row), Heading: heading,
		Code: code, Message: message}
}

// cellText trims a cell's text and removes the apostrophe that document.SafeText adds on export.
func cellText(text string) string { return document.PlainText(strings.TrimSpace(text)) }

var worksHeads = []string{numberHead, "类别", "内容", "单位", "数量", "完成"}

func worksHead(cells []string) map[string]int {
	if !slices.ContainsFunc(cells, func(text string) bool { return strings.Contains(text, "类") }) {
		return nil
	}
	found := map[string]int{}
	for at, text := range cells {
		if name := normalizeHead(text); slices.Contains(worksHeads, name) {
			found[name] = at
		}
	}
	if len(found) < len(worksHeads) {
		return nil
	}
	at := slices.IndexFunc(cells, func(text string) bool { return columnByName(normalizeHead(text)) == estateColumn })
	if at >= 0 {
		found[estateHead] = at
	}
	return found
}

// readWork parses one row of the imported worksheet of work items (改造内容). It stores the item in r.out.works under its
// project number, or an error in r.out.faults. A row without a project number is skipped. The argument wide is a copy
// of the row in which every cell of a merged range holds that range's value.
func (r *ledgerReader) readWork(row workbook.Row, wide []workbook.Cell) {
	amounts := []int{r.works["数量"], r.works["完成"]}
	cells := r.resolveCells(row, wide, amounts)
	cell := func(name string) workbook.Cell {
		if at, there := r.works[name]; there && at < len(cells) && !cells[at].IsNothing() {
			return cells[at]
		}
		return workbook.Cell{}
	}
	of := func(name string) string { return cellText(cell(name).TypedText()) }
	if of(numberHead) == "" {
		return
	}
	w := model.ProjectWork{Item: of("内容"), Unit: of("单位")}
	wrong, at := readWord(of("类别"), model.WorkClasses, func(c model.WorkClass) { w.Class = c }), "类别"
	for name, into := range map[string]*int64{"数量": &w.Quantity, "完成": &w.Done} {
		n, err := cell(name).Hundredths(workbook.Count, workbook.Unit{})
		if *into = n; cell(name).Kind != workbook.Empty && (err != nil || n < 0) {
			wrong, at = workbook.ExplainNumber(err, workbook.Unit{}, "应为最多两位小数的数字"), name
		}
	}
	switch {
	case row.Overflows(r.fields, amounts...):
		wrong = workbook.OverflowMessage
	case wrong == "" && (w.Item == "" || len([]rune(w.Item)) > 100 || len([]rune(w.Unit)) > 16):
		wrong, at = "没有写明，或者太长", "内容"
	case wrong == "":
		r.out.works[of(numberHead)] = append(r.out.works[of(numberHead)], workLine{w, of(estateHead)})
		return
	}
	r.out.faults = append(r.out.faults, headFinding(r.sheet, row.Number, r.works[at], at, "work_unreadable", wrong))
}

// Export writes the project ledger as .xlsx, in the format that ImportLedger reads, and records the export in the audit
// log.
func (s *Service) Export(ctx context.Context, caller model.Caller, f Filter, w io.Writer) error {
	views, total, err := s.List(ctx, caller, f, 0, mostRows)
	if err != nil {
		return err
	}
	if total > mostRows {
		return ErrLedgerLong
	}
	err = s.Audit.Commit(ctx, audit.Entry{Actor: caller, Right: model.ExportProjects, Verb: "export",
		ObjectType: "project", AreaCode: caller.AreaCode})
	if err != nil {
		return err
	}
	estates := slicex.Map(views, func(v View) string { return v.EstateID })
	said, err := s.consentsOf(ctx, estates)
	if err != nil {
		return err
	}
	ledger := document.Grid{Name: ledgerTab}
	for _, part := range sections {
		for _, c := range part.columns {
			ledger.Heads = append(ledger.Heads, document.GridHead{Group: part.name, Name: c.head, Width: c.width})
		}
	}
	works := document.Grid{Name: worksTab}
	for i, name := range worksHeads {
		works.Heads = append(works.Heads, document.GridHead{Name: name, Width: []float64{14, 10, 30, 10, 14, 14}[i]})
	}
	works.Heads = append(works.Heads, document.GridHead{Name: estateHead, Width: 18})
	listed := map[zoneKey]bool{}
	for i := range views {
		views[i].Consents = said[views[i].EstateID]
		key := zoneKey{views[i].StreetCode, views[i].Zone}
		ledger.Rows = append(ledger.Rows, listCells(&views[i], !listed[key]))
		listed[key] = true
		for _, work := range views[i].Works {
			works.Rows = append(works.Rows, []any{views[i].Number, model.WorkClasses[work.Class], work.Item, work.Unit,
				showQuantity(work.Planned()), showQuantity(work.Finished()), views[i].Estate})
		}
	}
	from, err := identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now())
	if err != nil {
		return err
	}
	return document.WriteGrids(w, from, ledger, works)
}

func showQuantity(a quantity.Amount) any {
	if a.Hundredths == 0 {
		return ""
	}
	return a
}

// listCells returns the cells of a project's row in the exported project ledger. The money shared by a renewal zone
// (片区) appears only in the zone's first row, so that a column's sum counts it once.
func listCells(v *View, isFirstOfZone bool) []any {
	row := make([]any, len(columns))
	for i, c := range columns {
		row[i] = c.show(v)
		isUnknown := c.read != nil && (v.Total == 0 || c.isShared()) && row[i] == any(quantity.Fen(0))
		if isUnknown || (c.isShared() || c.head == zonePaidHead) && !isFirstOfZone {
			row[i] = ""
		}
	}
	if isFirstOfZone && v.Shared.Total > 0 {
		row[columnNamed(zonePaidHead)] = showPaid(v.zone.findPaid(), document.NotGiven)
	}
	if v.Shared.Total == 0 && v.Total == 0 {
		row[totalColumn] = document.NotGiven
	}
	if v.lacksPaid() {
		row[paidColumn] = document.NotGiven
	}
	return row
}
