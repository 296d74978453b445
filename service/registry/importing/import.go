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

// ImportOptions controls how an owners' list is imported.
type ImportOptions struct {
	DryRun bool // only report; change nothing in the registry
	Keep   bool // save a dry run for a day, so that it can be applied by its id
	// AcceptValid imports an owners' list even if some rows have errors. Valid rows are stored. A faulty row that still
	// names a home is usually stored too, as an incomplete record of that home. A repeated or ambiguous row is skipped.
	AcceptValid bool
	FileName    string // used as the estate's name if the workbook gives none

	Estate   string            // id or name of the estate for rows that name none
	Building string            // building for rows that name none
	Columns  map[string]string // the meaning of columns, keyed by column letter: {"I": "area"}
	Sheets   map[string]string // the estate of each worksheet; see roster.Options

	Communities map[string]string // by estate name: the community for a new estate whose rows name none

	Replace bool   // import the list even though it seems to belong to another estate
	Reason  string // the reason for Replace; without a reason such a list is rejected

	Overrule []string // ids of the homes whose rows may overwrite values entered by hand

	OmitCommonRooms bool // set the use "common" on every home whose row suggests a common room, even with an owner

	placedIn string   // id of the estate named by Estate, if it already exists
	stored   []string // names of the estates in the caller's area, and former names of estates in its street
	dryRun   string   // id of the dry run that is applied
	outlined int      // number of homes, if the list was generated from an outline of the buildings
}

// importAttempts is the maximum number of times an import is retried because somebody else changed the same homes
// concurrently.
const importAttempts = 4

// ImportRoster imports an owners' list (名册导入) into the registry in one transaction. It returns the report even when it
// rejects the list with one of these errors: roster.ErrEstateUnknown or ErrAreaUnchosen if the estate or the floor area
// column is unclear, ErrRosterReplaces if the list seems to belong to another estate, and ErrRosterHasErrors if rows
// are faulty and AcceptValid is not set. A dry run puts these problems into its report instead.
//
// Normally, importing the same list again changes nothing, and stored homes that the list lacks are kept.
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
		if err == nil && o.DryRun {
			report.RollCorrections, err = s.previewCorrections(ctx, caller, p, o, report)
		}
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

// runDryRun simulates the import of an owners' list and returns its report, without storing anything. If the real
// import would be rejected, it also returns the error for that. With o.DryRun, which means that the user asked for a
// preview, that error is left out.
func (s *Service) runDryRun(ctx context.Context, caller model.Caller, p *parsedList, o ImportOptions) (Report, error) {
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

// lockStreet locks the street's row to serialise its imports, so that two imports never create the same community or
// home.
func (s *Service) lockStreet(tx *gorm.DB, areaCode string) error {
	return s.DB.LockRows(tx, "areas", "code = ?", model.StreetOf(areaCode))
}

// storeList imports a parsed owners' list in one transaction and returns the report.
func (s *Service) storeList(ctx context.Context, caller model.Caller, p *parsedList, o ImportOptions) (Report, error) {
	var report Report
	err := store.Tx(store.Alone(ctx), s.DB, func(tx *gorm.DB) error {
		if err := s.lockStreet(tx, caller.AreaCode); err != nil {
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
		if e.report.RollCorrections, err = e.followEstates(listChangedEstates(e.report)); err != nil {
			return err
		}
		err = e.insertImport()
		report = e.report
		return err
	})
	return report, err
}

// importRun holds the state of one run of an import. If id is empty, the run is a dry run and writes nothing.
type importRun struct {
	*Service
	ctx    context.Context
	tx     *gorm.DB
	caller model.Caller
	paper  *parsedList
	ImportOptions
	id      string
	at      time.Time
	report  Report
	strange []workbook.Finding // findings for the estates to which the list does not seem to belong
	fresh   []int              // indexes in report.Estates of the newly created estates

	firstImport  *time.Time      // when the same file was first imported; nil if never
	listed       map[string]int  // number of homes so far for each kind of HomeChange
	matched      map[string]bool // ids of the stored homes that the list contains, and of their stairwells and buildings
	removed      removedRows
	pastHoldings []*holding // the earlier states of hand-edited homes that the list lacks

	// changedNumbers lists the mobile numbers of existing homes that the import added, removed or put under a new name.
	// After the import, requests to link an account to a home (绑定) are matched again for these numbers.
	changedNumbers []string
}

func (s *Service) newImport(ctx context.Context, tx *gorm.DB, caller model.Caller, p *parsedList,
	o ImportOptions) *importRun {
	return &importRun{Service: s, ctx: ctx, tx: tx, caller: caller, paper: p, ImportOptions: o, at: s.Now(),
		report: p.report,
		listed: map[string]int{}, matched: map[string]bool{}}
}

func (e *importRun) isStoring() bool { return e.id != "" }

// runImport processes the parsed owners' list, one estate at a time.
func (e *importRun) runImport() error {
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

func (e *importRun) findFirstImport(street string) error {
	earlier, err := store.First[model.RosterImport](e.tx, "an earlier import of the file",
		"SELECT at "+importsFrom+" AND file_digest = ? ORDER BY at LIMIT 1", access.Area(street), e.paper.digest)
	if earlier != nil {
		e.firstImport = &earlier.At
	}
	return err
}

// skipSite reports whether the import skips an estate because it is retired or was moved out of the caller's area, and
// adds a warning if so.
func (e *importRun) skipSite(site *listedEstate) bool {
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

// whyRefused returns the error that prevents an imported owners' list from being stored, or nil. Unless that error is
// ErrAreaUnchosen, it also adds an error or warning to the import report for each estate whose rows seem to be those of
// a different estate.
func (e *importRun) whyRefused() error {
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

// unstoredReport returns the report of an import that is rolled back, without the ids of the estates that it would have
// created.
func (e *importRun) unstoredReport() Report {
	for _, i := range e.fresh {
		e.report.Estates[i].ID = ""
	}
	return e.report
}

// reportRepeat adds an error to the import report for a row of the owners' list that names the same home as another
// row. It is for duplicates that are found late, because the two rows spell the home's address differently.
func (e *importRun) reportRepeat(l *line) {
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

// enterAreas creates the communities and estates that an imported owners' list names and that do not exist yet.
func (e *importRun) enterAreas(d *division) error {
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

func insertRows[T any](e *importRun, rows []T) error {
	if !e.isStoring() || len(rows) == 0 {
		return nil
	}
	return store.InsertAll(e.tx, rows)
}

// findingsKept is the maximum number of errors, of warnings and of duplicates in a stored report. The import's response
// has them all.
const findingsKept = 2000

// toJSON returns the import report as it is stored. The lists of errors, warnings and duplicates are cut to
// findingsKept entries each, and the homes' remarks are left out.
func (r Report) toJSON() (string, error) {
	r.Errors, r.Warnings = r.Errors[:min(len(r.Errors), findingsKept)], r.Warnings[:min(len(r.Warnings), findingsKept)]
	r.Duplicates = r.Duplicates[:min(len(r.Duplicates), findingsKept)]
	text, err := json.Marshal(r.withoutRemarks())
	if err != nil {
		return "", fmt.Errorf("write the report of an import: %w", err)
	}
	return string(text), nil
}

// insertImport stores the import's report and writes the audit entry.
func (e *importRun) insertImport() error {
	e.report.ID, e.report.Applied = e.id, true
	e.report = e.report.withoutRemarks() // omit the remarks' text, as the stored report does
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
