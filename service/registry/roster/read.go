// Package roster reads the lists of owners that street offices keep, whatever
// program wrote them, and says what is wrong with each row. It also writes the
// template for such a list and the copy in which the findings are marked. It
// knows no database.
//
// A list is read in steps: the cells of a sheet (grid) → its tables (table) →
// what each column is (layout) → rows (record) → homes with their owners (home)
// → findings (judge).
package roster

import (
	"cmp"
	"context"
	"io"
	"maps"
	"slices"
	"strings"

	"gongdi/internal/fault"
	"gongdi/internal/workbook"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
)

// What can be told about a list as a whole.
var (
	ErrUnreadable = workbook.ErrUnreadable
	ErrTooLarge   = workbook.ErrTooLarge

	errTooManyHomes = fault.New(fault.TooLarge, ErrTooLarge.Code, "名册太长：一个文件最多 20 万户，请按小区分成几个文件")

	// ErrNoHeader says that no sheet has a row with the names of columns.
	ErrNoHeader = fault.New(fault.Invalid, "roster_no_header", "没有找到表头：请在表格上方保留一行列名，如楼栋、单元、房号、专有部分面积、产权人、证件号码")

	// ErrEstateUnknown says that homes of the list belong to no estate.
	ErrEstateUnknown = fault.New(fault.Invalid, string(EstateUnknown), EstateUnknown.Message())
)

// builtThrough is the last year of completion that the renovation covers,
// 「2000年以前建成」 (金府办〔2021〕140号, 二(一)).
//
// Choice: the year 2000 itself is within.
const builtThrough = 2000

// maxHomes is more than a street has.
const maxHomes = 200_000

// Options are what a list does not say itself.
type Options struct {
	Today        quantity.Date // nobody is born after it; it must be given
	BuiltThrough int           // the last year within the scope of the renovation; 0 for 2000
	FileName     string        // names the estate when nothing in the workbook does

	Estate   string   // name of the estate for rows that name none
	Building string   // building for rows that name none
	Stored   []string // names of the estates that the office has already; a sheet may be called so

	// Sheets gives the estates of sheets by their names, for rows that name none. Unless it is nil, the other sheets'
	// names are proposed as their estates.
	Sheets map[string]string

	// Brief reports a missing column once instead of in each row, and does not ask for the source of areas.
	Brief bool

	// Columns say what a column is, by its letters, in every sheet or in one:
	// {"I": "area", "名册!K": "ignore"}. The words are estate, community, building,
	// unit, floor, room, address, use, area, area_source, certificate, owner,
	// document, document_kind, phone, tenure, built_year, note, occupancy,
	// postal_address and ignore.
	Columns map[string]string
}

// namedColumn is what the caller says of a column.
func (o *Options) namedColumn(sheet string, index int) (field, bool) {
	if len(o.Columns) == 0 {
		return unknown, false
	}
	letters := workbook.Letters(index)
	f, ok := fieldNames[cmp.Or(o.Columns[sheet+"!"+letters], o.Columns[letters])]
	return f, ok
}

// ListColumnNames returns the words that Options.Columns knows, sorted.
func ListColumnNames() []string { return slices.Sorted(maps.Keys(fieldNames)) }

type reader struct {
	options   Options
	hand      func(Row) error
	report    Report
	seen      map[homeKey]rowPlace
	bareDoors map[homeKey]bool // of the homes seen, without their floors
	figures   map[estateName]int
	kinds     map[estateName]areaKind
	people    map[string]listedOwner // by their numbers, of sheets that list owners alone
	partial   []*tableReader         // that tell of their homes only the areas, or only the owners
	parts     []*listedHome          // of these tables
	former    []*listedHome          // that lines of former owners name
	sourced   bool
	rounded   bool // an area was, and the report says so
	nameless  bool // a home belongs to no estate
	headers   int
	firstLine Finding // of the first header
	told      map[toldOnce]bool
	guesses   map[string]place    // what the sheets are called after
	similar   map[string][]string // by sheet, the stored estates that its name may mean
}

type homeKey struct {
	estateName
	key string
}

type rowPlace struct {
	sheet string
	row   int
	use   rule.Use
	area  string
}

// toldOnce is a warning about a whole sheet.
type toldOnce struct {
	sheet string
	code  Code
}

// Read reads a workbook and hands over each row that holds a home, sound or
// not; an error of hand stops it and is returned. Hidden sheets, and sheets
// without a header beside others that have one, are passed over. It refuses
// with ErrUnreadable, ErrNoHeader and ErrTooLarge; with ErrEstateUnknown it
// gives the report too, and has handed over the homes that belong to no estate.
func Read(ctx context.Context, src io.ReaderAt, size int64, options Options,
	hand func(Row) error) (report Report, err error) {
	book, err := workbook.Open(ctx, src, size)
	if err != nil {
		return Report{}, err
	}
	defer func() { err = cmp.Or(err, book.Close()) }()
	r := newReader(options, hand)
	if err := r.guessEstates(book.Sheets()); err != nil {
		return Report{}, err
	}
	for _, name := range book.Sheets() {
		g := &grid{name: name}
		if err := book.Rows(ctx, name, g.addRow); err != nil {
			return Report{}, err
		}
		if err := r.readSheet(g); err != nil {
			return Report{}, err
		}
	}
	report, err = r.finishReport()
	order := book.Sheets() // those that lack a column were read last
	slices.SortFunc(report.Sheets, func(a, b SheetEstate) int {
		return slices.Index(order, a.Sheet) - slices.Index(order, b.Sheet)
	})
	return report, err
}

func newReader(options Options, hand func(Row) error) *reader {
	options.BuiltThrough = cmp.Or(options.BuiltThrough, builtThrough)
	return &reader{
		options: options, hand: hand, seen: map[homeKey]rowPlace{}, figures: map[estateName]int{},
		kinds: map[estateName]areaKind{}, people: map[string]listedOwner{}, told: map[toldOnce]bool{},
		bareDoors: map[homeKey]bool{}, guesses: map[string]place{}, similar: map[string][]string{},
	}
}

// finishReport reads the tables that tell only a part of their homes, and says what
// can only be said at the end.
func (r *reader) finishReport() (Report, error) {
	if err := r.readPartial(); err != nil {
		return Report{}, err
	}
	if err := r.judgeFormer(); err != nil {
		return Report{}, err
	}
	if r.headers == 0 {
		return Report{}, ErrNoHeader
	}
	if !r.sourced && !r.options.Brief && r.report.Rows > 0 {
		r.firstLine.Code = AreaSourceMissing
		r.firstLine.Message = AreaSourceMissing.Message()
		r.addWarning(r.firstLine)
	}
	if r.nameless {
		return r.report, ErrEstateUnknown
	}
	return r.report, nil
}

// readSheet reads the tables of a sheet. One that continues another, on the
// next page or with its columns in another order, goes on where that ended.
func (r *reader) readSheet(g *grid) error {
	tables := tablesOf(g, func(column int) (field, bool) { return r.options.namedColumn(g.name, column) })
	if len(tables) == 0 {
		return nil
	}
	above := linesAbove(g, tables[0].above)
	place, from := r.placeSheet(above, g.name)
	before := map[int]*tableReader{} // by the column in which they begin
	for i := range tables {
		t := &tableReader{reader: r, layout: layoutOf(&tables[i]), grid: g, place: place, origin: from}
		t.alone = !slices.ContainsFunc(tables, func(other table) bool {
			return other.first == t.first &&
				other.left != t.left
		})
		t.readMeanings(above)
		t.releaseResidence()
		if !t.listsHomes() {
			t.listOwners()
			continue
		}
		t.carried = carriedPlace{home: place.home, sheetEstate: place.estate}
		earlier := before[t.left]
		if earlier != nil {
			t.carried = earlier.carried
		}
		if p, ok := placeOf(t.over, r.options.Stored); ok {
			t.carried.enterSection(p)
		}
		if earlier != nil && earlier.headingText() == t.headingText() { // the next page
			t.above = earlier.above
		} else {
			t.warnAboutHeadings()
		}
		before[t.left] = t
		if len(t.owners) == 0 || t.at[area] < 0 {
			r.partial = append(r.partial, t)
			continue
		}
		if err := t.readRows(); err != nil {
			return err
		}
	}
	return nil
}

// readMeanings finds what a table's cells mean beside the fields of its columns.
func (t *tableReader) readMeanings(above []string) {
	for row := t.table.above; row < t.first; row++ {
		t.fields = max(t.fields, t.grid.rows[row].Fields)
	}
	t.findUnits(above)
	t.findStates()
	t.confirmRoles()
	t.findShares()
	if t.listsHomes() {
		t.findUse(above)
	}
}

// linesAbove are the texts of the rows above the first table.
func linesAbove(g *grid, rows int) []string {
	var lines []string
	for row := range rows {
		lines = append(lines, rowText(g, row, g.filledColumns(row, 0, g.rowWidth(row))))
	}
	return lines
}

func (t *table) headingText() string {
	var b strings.Builder
	for _, c := range t.columns {
		b.WriteString(c.heading + "\n")
	}
	return b.String()
}

// warnAboutHeadings reports what the headings show about the whole table.
func (t *tableReader) warnAboutHeadings() {
	at := func(code Code, column int) Finding { return t.newFinding(code, t.header, column, "") }
	if t.headers++; t.headers == 1 {
		t.firstLine = at("", max(t.at[areaSource], t.at[area]))
	}
	for i := range t.leftOut {
		c := &t.leftOut[i]
		if c.index < t.left {
			continue // the first of the tables side by side has told it
		}
		f := at(ColumnUnknown, c.index)
		f.Probably = guessColumn(c)
		t.addWarning(f)
	}
	for _, i := range t.withoutHeading() {
		t.addWarning(at(ColumnUnknown, i))
	}
	switch t.taken {
	case household:
		t.addWarning(at(OwnerFromHouseholdHead, t.columnOf(owner)))
	case customer:
		t.addWarning(at(OwnerUncertain, t.columnOf(owner)))
	default:
	}
	if t.shared >= 0 {
		t.addWarning(at(AreaAddedUp, t.at[area]))
	}
	shared := func(c column) bool { return c.kind == sharedArea } // 公摊 beside 使用面积, with no sum of them
	t.askForArea()
	if t.areaKinds > 1 && t.placedColumn(area).rank >= 0 ||
		t.areaKind == innerArea && slices.ContainsFunc(t.leftOut, shared) {
		t.addWarning(at(AreaKindMixed, t.at[area]))
	}
	if t.areaKind == chargedArea {
		t.addWarning(at(AreaFromCharges, t.at[area]))
	}
}

// withoutHeading gives the columns without a heading in which several of the first rows
// say something.
func (t *tableReader) withoutHeading() []int {
	var columns []int
	written := map[int]int{}
	for row := t.first; row < min(t.last, t.first+100); row++ {
		for _, i := range t.grid.filledColumns(row, t.left, t.right) {
			if written[i]++; written[i] == 2 && !t.hasColumn(func(c column) bool { return c.index == i && c.heading != "" }) {
				columns = append(columns, i)
			}
		}
	}
	slices.Sort(columns)
	return columns
}

// judgeKind warns once for a sheet whose areas are of another kind than those
// of the same estate in an earlier sheet.
func (t *tableReader) judgeKind(name estateName) {
	kind := t.areaKind
	if kind == totalArea {
		kind = grossArea
	}
	if kind == noArea || kind == plainArea {
		return
	}
	first, known := t.kinds[name]
	if !known {
		t.kinds[name] = kind
		return
	}
	if first != kind && t.areaKinds == 1 {
		t.warnOnce(AreaKindMixed, t.at[area])
	}
}

// judgePlace warns where the estate was only inferred, and refuses the list
// where there is none.
func (t *tableReader) judgePlace(h *listedHome) {
	t.noteSheet(h)
	switch {
	case h.row.Estate == "":
		t.nameless = true
		t.failOnce(EstateUnknown)
	case t.origin == inferred && h.text[estate] == "" && h.row.Estate == t.place.estate:
		t.warnOnce(EstateInferred, -1)
	}
}

// failOnce reports an error at the header, once for a sheet.
func (t *tableReader) failOnce(code Code) {
	if once := (toldOnce{t.grid.name, code}); !t.told[once] {
		t.told[once] = true
		t.report.Errors = append(t.report.Errors, t.newFinding(code, t.header, -1, ""))
	}
}

// warnOnce warns at the header, once for a sheet.
func (t *tableReader) warnOnce(code Code, column int) {
	if once := (toldOnce{t.grid.name, code}); !t.told[once] {
		t.told[once] = true
		t.addWarning(t.newFinding(code, t.header, column, ""))
	}
}

// isRepeated reports whether the file has named the home before. Labels are
// compared in their normalised words: 一单元 is 1单元.
func (r *reader) isRepeated(h *listedHome) bool {
	key := r.seenKey(h)
	if _, seen := r.seen[key]; seen {
		return true
	}
	r.seen[key] = rowPlace{h.row.Sheet, h.row.Number, h.row.Use, h.text[area]}
	if h.row.Door != "" {
		r.bareDoors[keyWithoutFloor(&h.row)] = true
	}
	return false
}

// seenKey is the key of a home, or its second one where a flat and its cellar share a number.
func (r *reader) seenKey(h *listedHome) homeKey {
	key := keyOf(&h.row)
	if first, seen := r.seen[key]; seen && isAnotherSpace(h.row.Use, first.use, h.text[area], first.area) {
		return secondKey(&h.row)
	}
	return key
}

func (r *reader) lists(row *Row) bool {
	_, ok := r.seen[keyOf(row)]
	return ok || r.bareDoors[keyOf(row)]
}
