package importing

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/registry/roster"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
)

// ImportOptions say how a list is taken.
type ImportOptions struct {
	DryRun      bool   // report, and store nothing
	Keep        bool   // keep a dry run for a day, to be applied by its id
	AcceptValid bool   // store what is sound, and faulty rows that name a home as incomplete
	FileName    string // names the estate when nothing in the workbook does

	Estate   string            // id or name of the estate for rows that name none
	Building string            // building for rows that name none
	Columns  map[string]string // what a column is, by its letters: {"I": "area"}
	Sheets   map[string]string // see roster.Options
	Brief    bool              // see roster.Options

	Communities map[string]string // the community's name for a new estate whose rows name none, by the estate's name

	Replace bool   // store a list that looks like that of another estate
	Reason  string // why; without one such a list is refused

	Overrule []string // ids of the homes whose lines also replace what was set by hand

	OmitCommonRooms bool // give the homes with the warning common_room the use common

	placedIn string   // id of the estate that Estate names, when it is stored
	stored   []string // names of the estates of the caller's area
	dryRun   string   // id of the dry run that is applied
	outlined int      // the number of homes, if the list was written from an outline
}

// importAttempts bounds how often an import starts again because somebody else
// changed the same homes meanwhile.
const importAttempts = 4

// ImportRoster reads a list of owners (名册导入) into the registry, all of it or
// nothing. It refuses with a report: roster.ErrEstateUnknown when neither the list nor
// the options name the estate, ErrRosterReplaces when it looks like the list of
// another estate, and ErrRosterHasErrors without AcceptValid. A dry run puts the
// same into its report. The same list again changes nothing; a home that is not
// in the list is kept. Rolls that votes have frozen are copies and stay as they are.
func (s *Service) ImportRoster(ctx context.Context, caller model.Caller, src io.ReaderAt, size int64,
	o ImportOptions) (Report, error) {
	if err := s.placeList(ctx, caller, &o); err != nil {
		return Report{}, err
	}
	p, err := s.readList(ctx, src, size, o)
	if o.outlined > 0 && (err == nil || errors.Is(err, roster.ErrEstateUnknown)) {
		err = p.acceptOutline(o.outlined)
	}
	if errors.Is(err, roster.ErrEstateUnknown) {
		if o.DryRun {
			return p.report, nil
		}
		return p.report, roster.ErrEstateUnknown
	}
	if err != nil {
		return Report{}, fmt.Errorf("read a list: %w", err)
	}
	if p.digest, err = digestOf(src, size); err != nil {
		return Report{}, err
	}
	if o.DryRun || len(p.report.Errors) > 0 && !o.AcceptValid {
		report, err := s.runDryRun(ctx, caller, p, o)
		if err != nil || !o.DryRun || !o.Keep {
			return report, err
		}
		return s.saveDryRun(ctx, caller, src, size, o, report)
	}
	for attempt := 0; ; attempt++ {
		report, err := s.storeList(ctx, caller, p, o)
		if !errors.Is(err, gorm.ErrDuplicatedKey) || attempt == importAttempts {
			return report, err
		}
	}
}

// runDryRun reports what an import would do, and why it would be refused.
func (s *Service) runDryRun(ctx context.Context, caller model.Caller, p *paper, o ImportOptions) (Report, error) {
	e := s.newImport(ctx, s.DB.Read(ctx), caller, p, o)
	if err := e.runImport(); err != nil {
		return Report{}, err
	}
	refusal := e.whyRefused()
	if o.DryRun {
		refusal = nil
	}
	return e.report, refusal
}

func digestOf(src io.ReaderAt, size int64) (string, error) {
	h := sha256.New()
	if _, err := io.Copy(h, io.NewSectionReader(src, 0, size)); err != nil {
		return "", fmt.Errorf("read a list: %w", err)
	}
	return hex.EncodeToString(h.Sum(nil)), nil
}

// holdStreet lets imports of one street come one after the other, so that two
// never name the same community or home.
func (s *Service) holdStreet(tx *gorm.DB, areaCode string) error {
	return s.DB.HoldRows(tx, "areas", "code = ?", model.StreetOf(areaCode))
}

// storeList imports in one transaction.
func (s *Service) storeList(ctx context.Context, caller model.Caller, p *paper, o ImportOptions) (Report, error) {
	var report Report
	err := store.Tx(store.Alone(ctx), s.DB, func(tx *gorm.DB) error {
		if err := s.holdStreet(tx, caller.AreaCode); err != nil {
			return err
		}
		e := s.newImport(ctx, tx, caller, p, o)
		e.id = store.NewID()
		if o.dryRun != "" {
			e.id = o.dryRun
			if err := s.endDryRun(tx, o.dryRun); err != nil {
				return err
			}
		}
		if err := e.runImport(); err != nil {
			return err
		}
		if err := e.whyRefused(); err != nil {
			report = e.unstoredReport()
			return err
		}
		verified, err := s.NumbersChanged(ctx, tx, caller, e.changedNumbers)
		if err != nil {
			return err
		}
		e.report.Verified = len(verified)
		err = e.insertImport()
		report = e.report
		return err
	})
	return report, err
}

// entry is one run of a list over the registry. Without an id nothing is written.
type entry struct {
	*Service
	ctx    context.Context
	tx     *gorm.DB
	caller model.Caller
	paper  *paper
	ImportOptions
	id      string
	at      time.Time
	report  Report
	strange []workbook.Finding // estates whose list this does not seem to be
	fresh   []int              // of the report's estates, those not stored before

	firstImport  *time.Time      // of the same file, if it was imported before
	listed       map[string]int  // how many homes of each kind of HomeChange there are so far
	matched      map[string]bool // ids of the stored homes that the list has, and of their stairwells and buildings
	removed      removedRows
	pastHoldings []*holding // what missing homes were before a clerk changed them

	changedNumbers []string // of stored homes; they are matched when the whole list is stored
}

func (s *Service) newImport(ctx context.Context, tx *gorm.DB, caller model.Caller, p *paper, o ImportOptions) *entry {
	return &entry{Service: s, ctx: ctx, tx: tx, caller: caller, paper: p, ImportOptions: o, at: s.Now(), report: p.report,
		listed: map[string]int{}, matched: map[string]bool{}}
}

func (e *entry) isStoring() bool { return e.id != "" }

// runImport takes the list estate by estate.
func (e *entry) runImport() error {
	d, err := divisionOf(e.tx, e.caller)
	if err != nil {
		return err
	}
	d.placedIn = e.placedIn
	d.communityOf = e.Communities
	if err := e.findFirstImport(d.street); err != nil {
		return err
	}
	e.report.Errors = append([]workbook.Finding{}, e.paper.report.Errors...)
	e.report.Warnings, e.report.Estates = slices.Clip(e.report.Warnings), []EstateFigures{}
	for _, l := range e.paper.lines {
		taken, err := d.assignLine(l)
		if err != nil {
			return err
		}
		if !taken {
			e.reportRepeat(l)
		}
	}
	if err := e.enterAreas(d); err != nil {
		return err
	}
	for _, site := range d.used {
		if e.skipSite(site) {
			continue
		}
		if site.fresh {
			e.fresh = append(e.fresh, len(e.report.Estates))
		}
		if err := e.enterSite(site); err != nil {
			return fmt.Errorf("import estate %s: %w", site.estate.ID, err)
		}
	}
	return e.reportDuplicates(d)
}

func (e *entry) findFirstImport(street string) error {
	var earlier []model.RosterImport
	if err := e.tx.Raw("SELECT at "+importsFrom+" AND file_digest = ? ORDER BY at LIMIT 1", access.Area(street),
		e.paper.digest).Scan(&earlier).Error; err != nil {
		return fmt.Errorf("look for an earlier import of the file: %w", err)
	}
	if len(earlier) > 0 {
		e.firstImport = &earlier[0].At
	}
	return nil
}

// skipSite leaves out, with a warning, an estate that is retired or was moved out of the caller's area.
func (e *entry) skipSite(site *listedEstate) bool {
	first, rows := site.lines[0], len(site.lines)
	switch {
	case !e.caller.Covers(site.estate.AreaCode):
		e.warn(first, "estate_moved", fmt.Sprintf("%s已划归%s，它的 %d 行不导入，请交给该社区", first.estate, site.community, rows))
	case site.estate.RetiredAt != nil:
		e.warn(first, registry.ErrEstateRetired.Code,
			fmt.Sprintf("%s已经注销，它的 %d 行不导入；注销有误的，请在小区页面撤回", first.estate, rows))
	default:
		return false
	}
	e.report.Changes.Skipped += rows
	return true
}

// whyRefused says why a list that was run is not stored, nil when it is, and
// reports the estates whose list it does not seem to be.
func (e *entry) whyRefused() error {
	if slices.ContainsFunc(e.report.Errors, func(f workbook.Finding) bool { return f.Code == ErrAreaUnchosen.Code }) {
		return ErrAreaUnchosen
	}
	faulty := len(e.report.Errors) > 0 && !e.AcceptValid
	if len(e.strange) > 0 {
		if !e.Replace || e.Reason == "" {
			e.report.Errors = append(e.strange, e.report.Errors...)
			return ErrRosterReplaces
		}
		e.report.Warnings = append(e.strange, e.report.Warnings...)
	}
	if faulty {
		return ErrRosterHasErrors
	}
	return nil
}

// unstoredReport is the report of a run whose transaction is given up.
func (e *entry) unstoredReport() Report {
	for _, i := range e.fresh {
		e.report.Estates[i].ID = ""
	}
	return e.report
}

// reportRepeat reports a second row for one home, which only shows when two spellings
// of its estate turn out to be one.
func (e *entry) reportRepeat(l *line) {
	code := roster.DuplicateProperty
	if l.home.Incomplete == "" {
		e.report.Valid--
	} else {
		e.report.Incomplete--
	}
	e.report.Errors = append(e.report.Errors, workbook.Finding{
		Sheet: l.sheet, Row: l.number, Code: string(code), Message: code.Message(), Estate: l.estate,
	})
}

// enterAreas adds the communities and estates that the list brings.
func (e *entry) enterAreas(d *division) error {
	for i := range d.fresh {
		d.fresh[i].CreatedAt = e.at
	}
	var estates []model.Estate
	for _, site := range d.used {
		if site.fresh {
			site.estate.BuiltYear, site.estate.CreatedAt = site.builtYear(), e.at
			estates = append(estates, site.estate)
		}
	}
	e.report.Changes.Communities, e.report.Changes.Estates = len(d.fresh), len(estates)
	if e.isStoring() {
		if err := county.AddAreas(e.tx, d.fresh...); err != nil {
			return fmt.Errorf("add the list's communities: %w", err)
		}
	}
	return insertRows(e, estates)
}

func insertRows[T any](e *entry, rows []T) error {
	if !e.isStoring() || len(rows) == 0 {
		return nil
	}
	return store.InsertAll(e.tx, rows)
}

// findingsKept bounds what is kept of a report; whoever imported was given all.
const findingsKept = 2000

// toJSON is a report as it is kept.
func (r Report) toJSON() (string, error) {
	r.Errors, r.Warnings = r.Errors[:min(len(r.Errors), findingsKept)], r.Warnings[:min(len(r.Warnings), findingsKept)]
	r.Duplicates = r.Duplicates[:min(len(r.Duplicates), findingsKept)]
	text, err := json.Marshal(r.withoutRemarks())
	if err != nil {
		return "", fmt.Errorf("write the report of an import: %w", err)
	}
	return string(text), nil
}

// insertImport stores the report of an import, and the line in the audit log.
func (e *entry) insertImport() error {
	e.report.ID, e.report.Applied = e.id, true
	e.report = e.report.withoutRemarks() // the answer is the stored report; only a preview quotes remarks
	text, err := e.report.toJSON()
	if err != nil {
		return err
	}
	removed, err := e.removed.toJSON()
	if err != nil {
		return err
	}
	err = e.tx.Create(&model.RosterImport{
		ID: e.id, StaffID: e.caller.ID, AreaCode: e.caller.AreaCode, FileDigest: e.paper.digest, RowCount: e.report.Rows,
		ValidCount: e.report.Valid, IncompleteCount: e.report.Incomplete, Report: text, At: e.at, Traced: true,
		Removed: removed,
	}).Error
	if err != nil {
		return fmt.Errorf("keep an import: %w", err)
	}
	return e.Audit.Record(e.ctx, e.tx, audit.Entry{
		Actor: e.caller, Right: model.ImportRoster, Verb: "apply", ObjectType: "roster_import", ObjectID: e.id,
		Reason: e.Reason,
	})
}
