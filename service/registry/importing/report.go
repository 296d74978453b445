package importing

import (
	"strconv"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/workbook"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/registry/roster"
)

// Errors that reject the import of an owners' list.
var (
	ErrRosterHasErrors = fault.New(fault.Invalid, "roster_has_errors", "名册中有错误，没有导入；请改正后重新上传，或者选择先导入无误的部分")
	ErrRosterReplaces  = fault.New(fault.Conflict, "roster_replaces_estate",
		"这份名册看起来不是这个小区的，或者房号的写法变了，没有导入；请先核对报告，确实要导入的，请选择替换并填写原因")
	ErrAreaUnchosen = fault.New(fault.Invalid, string(roster.AreaUnchosen), roster.AreaUnchosen.Message())
	ErrOutsideArea  = fault.New(fault.Forbidden, "outside_area", "名册中有其他社区的房屋，您只能导入本社区的名册")
	ErrAreaFull     = fault.New(fault.Conflict, "area_full", "本街道的社区编码已经用完，请联系系统管理人员")
)

// ErrorsWithReport lists the import errors that are returned together with the import's report.
var ErrorsWithReport = []*fault.Error{roster.ErrEstateUnknown, ErrRosterReplaces, ErrRosterHasErrors, ErrAreaUnchosen}

// Report is the report of an import (导入报告) as it is stored: what staff see, and what reverting the import needs.
type Report struct {
	Summary
	// Dated lists the IDs of the existing estates whose year of completion this import filled in.
	Dated []string `json:"dated,omitempty"`
	// DatedYears holds the years of completion that the import filled in for the estates in Dated. It is empty in reports
	// stored by earlier releases.
	DatedYears []int `json:"dated_years,omitempty"`
}

// Summary describes the contents of an owners' list and the changes made by its import. Valid counts the valid rows,
// and Incomplete the faulty rows that can still be stored. Personal data in it is masked, but a remark may still show
// names.
type Summary struct {
	ID         string               `json:"id" doc:"the id of the import or of the dry run; empty if nothing was stored"`
	Rows       int                  `json:"rows"`
	Valid      int                  `json:"valid"`
	Incomplete int                  `json:"incomplete"`
	Errors     []workbook.Finding   `json:"errors"`
	Warnings   []workbook.Finding   `json:"warnings"`
	Estates    []EstateFigures      `json:"estates"`
	Sheets     []roster.SheetEstate `json:"sheets,omitempty"`
	Changes    Changes              `json:"changes"`
	Duplicates []Duplicate          `json:"duplicates,omitempty" doc:"the places in the list that seem to duplicate stored ones; each also appears in warnings"`
	NonOwners  []NonOwner           `json:"non_owners,omitempty" doc:"the stored owners whom the list calls tenants or relatives, or whose stored name is not a name; each also appears in warnings"`
	Applied    bool                 `json:"applied"`
	ExpiresAt  *time.Time           `json:"expires_at,omitempty" doc:"the time until which a dry run can be applied by its id"`
	Verified   int                  `json:"requests_verified,omitempty" doc:"the number of pending binding requests that the list's phone numbers verified; omitted in a dry run"`

	RollCorrections []registry.RollProposal `json:"roll_corrections,omitempty" doc:"the corrections that the import proposes for the rolls of running votes, one for each vote"`
}

// EstateFigures holds the statistics of one estate's non-retired homes after an import, or as a dry run predicts them.
// Incomplete counts the homes that lack a floor area or an owner, or have an invalid ID number. Properties, Area and
// Heads (voters) count all the other homes, including parking spaces and storage rooms.
type EstateFigures struct {
	ID         string        `json:"id" doc:"the id of the estate; empty while the estate exists only in the imported list"`
	Name       string        `json:"name"`
	Community  string        `json:"community"`
	Properties int           `json:"properties"`
	Area       quantity.Area `json:"area_m2"`
	Heads      int           `json:"heads"`
	Incomplete int           `json:"incomplete"`
	Changes    Changes       `json:"changes"`
	Largest    []string      `json:"largest_changes" doc:"up to three sentences that describe the largest changes, with personal data masked"`
	Homes      []HomeChange  `json:"homes,omitempty" doc:"the import's effects on individual homes; a report lists at most 2,000 each of new, changed and missing homes"`

	WithoutDocument int `json:"owners_without_document,omitempty" doc:"the number of owners without a document number, counted once for each home; the developer is not counted"`
}

// Changes counts the changes that importing an owners' list made to the registry. The field Missing counts homes that
// are in the registry but not in the list; they are not deleted.
type Changes struct {
	Created     int `json:"created"`
	Updated     int `json:"updated"`
	Unchanged   int `json:"unchanged"`
	Missing     int `json:"missing" doc:"the number of stored homes that are not in the imported list; they are not deleted"`
	Removed     int `json:"removed,omitempty"`
	Kept        int `json:"kept" doc:"the number of updated and unchanged homes in which a value set by hand is kept"`
	Skipped     int `json:"skipped" doc:"the number of skipped rows: those of retired places or of estates that moved away, those repeated under a former label, and ambiguous ones"`
	Buildings   int `json:"buildings" doc:"the number of new buildings; units, estates and communities likewise count new ones"`
	Units       int `json:"units"`
	Estates     int `json:"estates"`
	Communities int `json:"communities"`
}

func (c *Changes) addChanges(more Changes) {
	c.Created += more.Created
	c.Updated += more.Updated
	c.Unchanged += more.Unchanged
	c.Missing += more.Missing
	c.Removed += more.Removed
	c.Kept += more.Kept
	c.Skipped += more.Skipped
	c.Buildings += more.Buildings
	c.Units += more.Units
	c.Estates += more.Estates
	c.Communities += more.Communities
}

func reportOf(r roster.Report) Report {
	return Report{Summary: Summary{
		Rows: r.Rows, Valid: r.Valid, Incomplete: r.Incomplete,
		Errors: newFindings(r.Errors), Warnings: newFindings(r.Warnings), Estates: []EstateFigures{}, Sheets: r.Sheets,
	}}
}

func newFindings(found []roster.Finding) []workbook.Finding {
	out := make([]workbook.Finding, 0, len(found))
	for _, f := range found {
		cell := ""
		if f.Column != "" {
			cell = f.Column + strconv.Itoa(f.Row)
		}
		out = append(out, workbook.Finding{
			Sheet: f.Sheet, Row: f.Row, Column: f.Column, Cell: cell, Code: string(f.Code), Message: f.Message,
			Heading: f.Heading, Value: f.Value, Estate: f.Estate, Label: f.Label, Probably: f.Probably,
		})
	}
	return out
}
