// Package roster parses the owners' lists (业主名册) of street offices, whatever program wrote them, and reports the errors
// in each row. It also writes the template for such a list, and a copy of a list with its errors marked. It does not
// use the database.
//
// A list is read in steps: the cells of a sheet (grid) → its tables (table) → the meaning of each column (layout) →
// rows (record) → homes with their owners (home) → errors and warnings (judge).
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

// Errors that concern an owners' list as a whole.
var (
	ErrUnreadable = workbook.ErrUnreadable
	ErrTooLarge   = workbook.ErrTooLarge

	errTooManyHomes = fault.New(fault.TooLarge, ErrTooLarge.Code, "名册太长：一个文件最多 20 万户，请按小区分成几个文件")

	// ErrNoHeader is returned when no sheet has column headings that are recognised as those of a list of homes.
	ErrNoHeader = fault.New(fault.Invalid, "roster_no_header",
		"没有找到表头：请在表格上方保留一行列名，如楼栋、单元、房号、专有部分面积、产权人、证件号码"+workbook.AdviceForNoHeader)

	// ErrEstateUnknown is returned when the estate of some homes in the list cannot be determined.
	ErrEstateUnknown = fault.New(fault.Invalid, string(EstateUnknown), EstateUnknown.Message())
)

// builtThrough is the last year of completion that the renovation covers, 「2000年以前建成」 (金府办〔2021〕140号, 二(一)).
//
// Choice: the year 2000 itself is included.
const builtThrough = 2000

// maxHomes is the maximum number of homes in one file. It is more than any street has.
const maxHomes = 200_000

// Options supplies the information that an owners' list may not contain itself, and controls how it is parsed.
type Options struct {
	Today        quantity.Date // the current date, for rejecting birth dates in the future; required
	BuiltThrough int           // the last year of completion eligible for renewal; 0 means 2000
	FileName     string        // used as the estate's name if the workbook gives none

	Estate   string   // name of the estate for rows that name none
	Building string   // building for rows that name none
	Stored   []string // names of the estates that already exist; a sheet may be named after one

	// Sheets maps a worksheet's name to the estate of its rows, for rows that name no estate. The key AllSheets covers
	// all other worksheets. If the map is not nil but does not cover a worksheet, the import may propose an estate
	// based on that worksheet's name.
	Sheets map[string]string

	// Columns sets the meaning of columns by their letters, for every sheet or for one: {"I": "area", "名册!K": "ignore"}.
	// The meanings are estate, community, building, unit, floor, room, address, use, area, area_source, certificate,
	// owner, document, document_kind, phone, tenure, built_year, note, occupancy, postal_address and ignore.
	Columns map[string]string
}

// namedColumn returns the field that the caller assigned to a column in Options.Columns, if any.
func (o *Options) namedColumn(sheet string, index int) (field, bool) {
	if len(o.Columns) == 0 {
		return unknown, false
	}
	letters := workbook.ColumnLetters(index)
	f, ok := fieldNames[cmp.Or(o.Columns[sheet+"!"+letters], o.Columns[letters])]
	return f, ok
}

// ListColumnNames returns the column meanings that Options.Columns accepts, sorted.
func ListColumnNames() []string { return slices.Sorted(maps.Keys(fieldNames)) }

type reader struct {
	options   Options
	hand      func(Row) error
	report    Report
	seen      map[homeKey]rowPlace
	bareDoors map[homeKey]bool // keys of the homes seen so far, without their floors
	kinds     map[estateName]areaKind
	sites     map[homeKey][]string   // by building: the sites at which the list has it, in the list's order
	people    map[string]listedOwner // people from sheets that list only owners, keyed by reference number
	partial   []*tableReader         // tables that lack the areas or the owners of their homes
	parts     []*listedHome          // the homes of the partial tables
	former    []*listedHome          // the homes named in former owners' rows
	rounded   bool                   // an area was rounded, and the warning is already in the report
	nameless  bool                   // some home has no estate
	headers   int
	told      map[toldOnce]bool
	guesses   map[string]place    // by sheet: the place inferred from the sheet's name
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

// toldOnce is the key of a warning or error that is reported only once for a sheet.
type toldOnce struct {
	sheet string
	code  Code
}

// Read parses an owners' list (业主名册) and passes the homes in it, valid or not, to the callback hand. An error from the
// callback stops the parsing and is returned. Hidden sheets are skipped, and so are sheets without a header if another
// sheet has one.
//
// Read returns ErrUnreadable, ErrNoHeader or ErrTooLarge for an unusable file. It returns ErrEstateUnknown if it cannot
// tell which estate some homes belong to. In that case it still returns the report, and has called hand for those homes
// too.
func Read(ctx context.Context, src io.ReaderAt, size int64, options Options,
	hand func(Row) error) (report Report, err error) {
	book, err := workbook.Open(ctx, src, size)
	if err != nil {
		return Report{}, err
	}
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
	order := book.Sheets() // restore the sheets' order: those that lack a column were read last
	slices.SortFunc(report.Sheets, func(a, b SheetEstate) int {
		return slices.Index(order, a.Sheet) - slices.Index(order, b.Sheet)
	})
	return report, err
}

func newReader(options Options, hand func(Row) error) *reader {
	options.BuiltThrough = cmp.Or(options.BuiltThrough, builtThrough)
	return &reader{
		options: options, hand: hand, seen: map[homeKey]rowPlace{},
		kinds: map[estateName]areaKind{}, people: map[string]listedOwner{}, told: map[toldOnce]bool{},
		bareDoors: map[homeKey]bool{}, guesses: map[string]place{}, similar: map[string][]string{},
		sites: map[homeKey][]string{},
	}
}

// finishReport completes the parsing of an owners' list and returns its report. It reads the remaining tables, which
// have no owner column or no area column, and adds the warnings about the file as a whole.
func (r *reader) finishReport() (Report, error) {
	if err := r.readPartial(); err != nil {
		return Report{}, err
	}
	if err := r.validateFormerHomes(); err != nil {
		return Report{}, err
	}
	if r.headers == 0 {
		return Report{}, ErrNoHeader
	}
	if r.nameless {
		return r.report, ErrEstateUnknown
	}
	return r.report, nil
}

// readSheet reads the tables in one worksheet of an owners' list. A table may continue an earlier table, on the next
// page or with reordered columns. It then starts with the address, such as the building and stairwell, that the earlier
// table had reached.
func (r *reader) readSheet(g *grid) error {
	tables := tablesOf(g, func(column int) (field, bool) { return r.options.namedColumn(g.name, column) })
	if len(tables) == 0 {
		return nil
	}
	above := linesAbove(g, tables[0].above)
	place, from := r.placeSheet(above, g.name)
	before := map[int]*tableReader{} // earlier tables, keyed by their first column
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
		if earlier != nil && earlier.headingText() == t.headingText() { // the next page of the same table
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

// readMeanings prepares for reading the rows of a table in an owners' list. It finds the units of the area columns, the
// columns for status, role and ownership share, and the homes' default use. above holds the lines of text above the
// table.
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

// linesAbove returns the texts of the rows above a sheet's first table.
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

// warnAboutHeadings adds the findings about a table's headings, such as unknown columns or doubtful owner and area
// columns.
func (t *tableReader) warnAboutHeadings() {
	at := func(code Code, column int) Finding { return t.newFinding(code, t.header, column, "") }
	t.headers++
	for i := range t.leftOut {
		c := &t.leftOut[i]
		if c.index < t.left {
			continue // already reported for the first of the side-by-side tables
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
	// a shared area (公摊) next to 使用面积, with no column for their sum
	shared := func(c column) bool { return c.kind == sharedArea }
	t.askForArea()
	if t.areaKinds > 1 && t.placedColumn(area).rank >= 0 ||
		t.areaKind == innerArea && slices.ContainsFunc(t.leftOut, shared) {
		t.addWarning(at(AreaKindMixed, t.at[area]))
	}
	if t.areaKind == chargedArea {
		t.addWarning(at(AreaFromCharges, t.at[area]))
	}
}

// withoutHeading returns the columns that have no heading but have content in at least two of the first 100 rows.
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

// checkAreaKind warns, once for each sheet, if the table's kind of floor area differs from the first kind seen for the
// same estate. It does not warn if the table has several floor area columns.
func (t *tableReader) checkAreaKind(name estateName) {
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

// checkEstate adds a warning if a home's estate was only inferred from the sheet's or file's name. If the home has no
// estate, it adds an error that rejects the list.
func (t *tableReader) checkEstate(h *listedHome) {
	t.noteSheet(h)
	switch {
	case h.row.Estate == "":
		t.nameless = true
		t.failOnce(EstateUnknown)
	case t.origin == inferred && h.text[estate] == "" && h.row.Estate == t.place.estate:
		t.warnOnce(EstateInferred, -1)
	}
}

// failOnce adds an error at the header row, once for each sheet.
func (t *tableReader) failOnce(code Code) {
	if once := (toldOnce{t.grid.name, code}); !t.told[once] {
		t.told[once] = true
		t.report.Errors = append(t.report.Errors, t.newFinding(code, t.header, -1, ""))
	}
}

// warnOnce adds a warning at the header row, once for each sheet.
func (t *tableReader) warnOnce(code Code, column int) {
	if once := (toldOnce{t.grid.name, code}); !t.told[once] {
		t.told[once] = true
		t.addWarning(t.newFinding(code, t.header, column, ""))
	}
}

// isRepeated reports whether the file has already named the home, and otherwise records it. Labels are compared in
// normalised form, so 一单元 equals 1单元.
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

// seenKey returns the key by which duplicate rows for a home are detected. A flat and a cellar with the same number get
// different keys if isAnotherSpace can tell them apart.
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
