package projects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"reflect"
	"regexp"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/registry/address"
	"gongdi/service/support/access"
	"gongdi/service/support/county"
)

// Errors that reject a whole project ledger file.
var (
	ErrNoLedger = fault.New(fault.Invalid, "ledger_no_header",
		"没有找到表头：应有“小区”一列，以及“年度”或“项目编号”"+workbook.AdviceForNoHeader)
	ErrLedgerLong = fault.New(fault.TooLarge, "ledger_too_long", "台账太长：一次最多 2000 个项目，请按批次分开")
)

const (
	mostRows  = 2000
	worksTab  = "改造内容"
	ledgerTab = "项目台账"
)

// ImportResult is the result of importing a project ledger file.
type ImportResult struct {
	Rows      int                `json:"rows"`
	Created   int                `json:"created"`
	Changed   int                `json:"changed"`
	Unchanged int                `json:"unchanged"`
	Errors    []workbook.Finding `json:"errors" doc:"the errors in the rows that were not imported"`
	Warnings  []workbook.Finding `json:"warnings"`
	Items     []ImportedProject  `json:"items" doc:"the projects that are created or changed"`
}

// ImportLedger imports a project ledger (项目台账) from a spreadsheet. It finds the header itself and accepts the columns
// in any order. Each row is one project, identified by its number or else by its estate and year. Empty cells normally
// change nothing, and neither does a row that equals the stored project. But an amount given jointly for several
// projects moves from them to their renewal zone (片区). Invalid rows are reported and skipped; the others are stored,
// unless dry is set.
func (s *Service) ImportLedger(ctx context.Context, caller model.Caller, src io.ReaderAt, size int64,
	dry bool) (*ImportResult, error) {
	sheet, err := readLedger(ctx, src, size)
	if err != nil {
		return nil, err
	}
	said, err := s.readConsentsOfFile(ctx, caller, sheet)
	if err != nil {
		return nil, err
	}
	var out *ImportResult
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		l, err := s.newLoader(tx, caller, sheet, said)
		if err != nil {
			return err
		}
		for _, r := range l.listInOrder() {
			if err := l.loadRow(ctx, r); err != nil {
				return err
			}
		}
		if err := l.finishZones(); err != nil {
			return err
		}
		out = l.out
		if dry {
			return errDry
		}
		return nil
	})
	if errors.Is(err, errDry) {
		err = nil
	}
	return out, err
}

// errDry rolls back the transaction of a dry run.
var errDry = errors.New("a dry run")

// loader holds the state for importing the rows of one project ledger file.
type loader struct {
	*Service
	tx       *gorm.DB
	caller   model.Caller
	sheet    *ledgerSheet
	rows     []*ledgerRow        // a copy of the file's rows, because the transaction may be retried
	known    map[string][]*View  // stored projects by project number
	ofEstate map[string][]*View  // stored projects by estate ID
	zones    map[string]zone     // stored zones (片区) by name
	estates  map[string][]string // the estates that the file names, by project number
	sites    []site
	places   map[string][]site // the entries of sites, by estate name
	parties  map[string]string
	out      *ImportResult
}

type site struct {
	ID, Name, Community string
	Register

	parsed address.Name
}

const sites = `SELECT e.id, e.name, e.built_year, COALESCE(a.name, '') AS community
FROM ` + registry.EstatesByName + ` e
LEFT JOIN areas a ON a.code = e.area_code AND a.type = 'community' WHERE e.area_code BETWEEN ? ORDER BY e.name`

// readConsentsOfFile loads vote and survey results for the import of a project ledger (项目台账), keyed by estate ID. It
// covers the estates of the stored projects whose project numbers appear in the file. It loads nothing if the file has
// no columns for such results.
func (s *Service) readConsentsOfFile(ctx context.Context, caller model.Caller,
	sheet *ledgerSheet) (map[string]*Consents, error) {
	var numbers []string
	for _, r := range sheet.rows {
		for i := range r.heads {
			if slices.ContainsFunc(consentColumns, func(c column) bool { return c.head == columns[i].head }) {
				numbers = append(numbers, r.cellText(numberHead))
				break
			}
		}
	}
	var estates []string
	if len(numbers) > 0 {
		err := s.DB.Read(ctx).Raw("SELECT DISTINCT estate_id FROM projects WHERE area_code BETWEEN ? AND number IN ?",
			access.Area(caller.AreaCode), numbers).Scan(&estates).Error
		if err != nil {
			return nil, fmt.Errorf("find the estates of a ledger: %w", err)
		}
	}
	return s.consentsOf(ctx, estates)
}

func (s *Service) newLoader(tx *gorm.DB, caller model.Caller, sheet *ledgerSheet,
	said map[string]*Consents) (*loader, error) {
	l := &loader{
		Service: s, tx: tx, caller: caller, sheet: sheet, known: map[string][]*View{}, places: map[string][]site{},
		ofEstate: map[string][]*View{}, zones: map[string]zone{},
		estates: map[string][]string{},
		out:     &ImportResult{Rows: len(sheet.rows), Errors: slices.Clone(sheet.faults), Warnings: slices.Clone(sheet.odd)},
	}
	views, err := s.loadProjects(tx, "p.area_code BETWEEN ?", access.Area(caller.AreaCode))
	if err != nil {
		return nil, err
	}
	for i := range views {
		views[i].Consents = said[views[i].EstateID]
		l.known[views[i].Number] = append(l.known[views[i].Number], &views[i])
		l.ofEstate[views[i].EstateID] = append(l.ofEstate[views[i].EstateID], &views[i])
		l.zones[views[i].Zone] = views[i].zone
	}
	var places []site
	directory, err := county.ReadDirectory(tx)
	err = errors.Join(err, tx.Raw(sites, access.Area(caller.AreaCode)).Scan(&places).Error)
	if err != nil {
		return nil, fmt.Errorf("read what a ledger names: %w", err)
	}
	for some := range slices.Chunk(places, 500) {
		ids := slicex.Map(some, func(s site) string { return s.ID })
		sizes, err := registry.ReadSizes(tx, ids)
		if err != nil {
			return nil, err
		}
		for _, p := range some {
			p.EstateSize = sizes[p.ID]
			p.parsed = address.ParseName(p.Name)
			l.sites = append(l.sites, p)
			l.places[p.Name] = append(l.places[p.Name], p)
		}
	}
	l.parties = directory.CodesByName(caller.AreaCode)
	for _, r := range sheet.rows {
		r.cells = maps.Clone(r.cells)
		r.wrong = maps.Clone(r.wrong)
		l.rows = append(l.rows, &r)
	}
	l.identifyRows()
	l.groupZones()
	return l, nil
}

// listInOrder returns the rows of a project ledger file in the order in which to import them. Projects may share a
// project number only within one renewal zone (片区). Rows that move a stored project into a zone therefore come first,
// before other rows reuse its number. Rows without a number come last, so that the numbers generated for them do not
// clash with those in the file.
func (l *loader) listInOrder() []*ledgerRow {
	var first, rest, last []*ledgerRow
	for _, r := range l.rows {
		switch {
		case r.zone != nil && r.old != nil && r.getMember() == nil:
			first = append(first, r)
		case r.number == "":
			last = append(last, r)
		default:
			rest = append(rest, r)
		}
	}
	return slices.Concat(first, rest, last)
}

func (l *loader) addWarning(r *ledgerRow, column, code, message string) {
	l.out.Warnings = append(l.out.Warnings, r.newFinding(column, code, message))
}

// warnOnce adds a warning about a cell of the imported spreadsheet row r to the import's result. It does nothing if the
// same message was already reported for that column of the same worksheet.
func (l *loader) warnOnce(r *ledgerRow, column, code, message string) {
	isSame := func(f workbook.Finding) bool { return f.Sheet == r.sheet && f.Column == column && f.Message == message }
	if !slices.ContainsFunc(l.out.Warnings, isSame) {
		l.addWarning(r, column, code, message)
	}
}

func (l *loader) addFault(r *ledgerRow, column, code, message string) {
	l.out.Errors = append(l.out.Errors, r.newFinding(column, code, message))
}

func (l *loader) loadRow(ctx context.Context, r *ledgerRow) error {
	switch known := l.known[r.number]; {
	case r.fault != nil:
		l.out.Errors = append(l.out.Errors, *r.fault)
	case r.old == nil && len(known) > 0 && r.zone == nil:
		l.addFault(r, estateHead, "estate_differs", "这个项目编号是"+known[0].Estate+"的；同属一个片区的，请把这些小区都写在表里")
	default:
		if entry, sound := l.readEntry(r); sound {
			return l.saveEntry(ctx, r, entry, r.old)
		}
	}
	return nil
}

// readEntry builds a project entry by applying an imported row to the stored project, if any. It reports whether the
// row is valid.
func (l *loader) readEntry(r *ledgerRow) (*Entry, bool) {
	old := r.old
	e := &Entry{Project: model.Project{EstateID: r.place.ID}, Money: map[model.InvestedSource]quantity.Fen{},
		Dates: map[model.Milestone]model.ProjectDate{}}
	register := r.place.Register
	stands := register
	if old != nil {
		*e = copyEntry(&old.Entry)
		stands = old.EffectiveRegister()
	}
	e.Number = cmp.Or(r.number, e.Number)
	r.applyZone(e)
	sound := true
	reads := &rowImport{entry: e, register: register, stands: stands, parties: l.parties}
	for i, c := range columns {
		cell, there := r.cells[i]
		if !there {
			continue
		}
		if c.read == nil {
			if old == nil || !cellShows(cell, c.show(old)) {
				l.warnOnce(r, c.head, "column_reckoned", "这一列由系统计算，表中的内容未录入")
			}
			continue
		}
		sound = l.readCell(r, i, reads) && sound
	}
	if e.BatchYear == 0 && sound {
		e.BatchYear = l.assumeYear(r)
	}
	if works := l.findWorks(r); len(works) > 0 {
		e.Works = works
	}
	if e.hasOverrides() && e.OverrideReason == "" {
		e.OverrideReason = "按原项目台账"
	}
	return e, sound
}

// notYet matches texts written in place of a date or a figure that is not known yet: 待定, 未开工, 施工中.
var notYet = regexp.MustCompile(`^(尚?未|暂未|待|在建|正在)|中$`)

// readCell parses the cell in column i of an imported project ledger (项目台账) row, and stores its value in reads.entry,
// the project entry being built. If the cell is invalid, it records an error and returns false. A placeholder such as
// 待定 (to be decided) in a date or figure only causes a warning.
func (l *loader) readCell(r *ledgerRow, i int, reads *rowImport) bool {
	c := columns[i]
	text := cellText(r.cells[i].TypedText())
	reads.cell = r.cells[i]
	reads.unit = r.heads[i].unit
	reads.doubt = workbook.Finding{}
	switch wrong := cmp.Or(r.wrong[i], c.read(reads, text)); {
	case wrong != "" && r.wrong[i] == "" && notYet.MatchString(text):
		l.addWarning(r, c.head, "cell_vague", "还没有确定的内容，这一格未录入")
	case wrong != "":
		l.addFault(r, c.head, "unreadable", wrong)
		return false
	case reads.doubt.Code != "":
		l.addWarning(r, c.head, reads.doubt.Code, reads.doubt.Message)
	}
	return true
}

func (l *loader) saveEntry(ctx context.Context, r *ledgerRow, e *Entry, old *View) error {
	var err error
	item := describeChanges(r, e, old)
	switch {
	case old == nil:
		e.Origin = model.ProjectImported
		if err = l.createProject(ctx, l.tx, l.caller, e); err == nil {
			item.Number = e.Number
			l.out.Created++
			l.out.Items = append(l.out.Items, item)
		}
	case sameEntry(e, &old.Entry):
		l.out.Unchanged++
	default:
		if err = l.replaceProject(ctx, l.tx, l.caller, &old.Project, e, "import"); err == nil {
			l.out.Changed++
			l.out.Items = append(l.out.Items, item)
			return l.advance(ctx, l.tx, l.caller, old.ID)
		}
	}
	var refusal *fault.Error
	if !errors.As(err, &refusal) {
		return err
	}
	column, message := numberHead, refusal.Detail
	for _, f := range refusal.Fields {
		column, message = columnAt(f.Location), f.Message
	}
	l.addFault(r, column, refusal.Code, message)
	return nil
}

// columnAt returns the heading of the project ledger column under which to report a validation error at the given field
// location. The default is the project number's column.
func columnAt(location string) string {
	for _, m := range model.Milestones {
		if location == "body.dates."+string(m.Milestone)+".actual" {
			return m.Name + "实际"
		}
	}
	heads := map[string]string{"body.batch_year": "批次年份", "body.built_year": "建成年份", "body.override_reason": "数据更正理由",
		"body.longitude": "经度", "body.party": "代建单位"}
	return cmp.Or(heads[location], numberHead)
}

// copyEntry returns a copy of a project's ledger entry that can be changed without affecting e. Its money, dates, work
// items and shared budget are copied too.
func copyEntry(e *Entry) Entry {
	out := *e
	out.Money, out.Dates = map[model.InvestedSource]quantity.Fen{}, map[model.Milestone]model.ProjectDate{}
	maps.Copy(out.Money, e.Money)
	maps.Copy(out.Dates, e.Dates)
	out.Works = slices.Clone(e.Works)
	out.Shared = new(cmp.Or(e.Shared, &Budget{}).clone())
	return out
}

// sameEntry reports whether two project entries hold the same data, ignoring zero amounts, empty dates, row keys and
// where the data was copied from.
func sameEntry(a, b *Entry) bool {
	return reflect.DeepEqual(plainOf(a), plainOf(b))
}

func plainOf(e *Entry) Entry {
	out := copyEntry(e)
	out.CopiedSchemes = nil
	maps.DeleteFunc(out.Money, func(_ model.InvestedSource, fen quantity.Fen) bool { return fen == 0 })
	for k, d := range out.Dates {
		if out.Dates[k] = (model.ProjectDate{Planned: d.Planned, Actual: d.Actual}); d.Planned == "" && d.Actual == "" {
			delete(out.Dates, k)
		}
	}
	works := make([]model.ProjectWork, 0, len(out.Works))
	for _, w := range out.Works {
		w.ProjectID, w.Position = "", 0
		works = append(works, w)
	}
	out.Works = works
	return out
}
