package roster

// A Report summarises a parsed owners' list. Rows is the number of entries for homes; the rows of one home's co-owners
// count as one. Of these, Valid have no error, and Incomplete have an error but can still be stored. The rest name no
// home or repeat one, and are excluded.
type Report struct {
	Rows       int
	Valid      int
	Incomplete int
	Errors     []Finding
	Warnings   []Finding
	Sheets     []SheetEstate
}

type estateName struct{ community, estate string }

// countRow adds a validated row of an owners' list to the import report's counts. It also adds the row's error, if any,
// to the report. Set reported to true if the report already has that error.
func (r *reader) countRow(row *Row, reported bool) {
	r.report.Rows++
	if row.Finding != nil && !reported {
		r.report.Errors = append(r.report.Errors, *row.Finding)
	}
	switch {
	case row.IsValid():
		r.report.Valid++
	case row.Incomplete():
		r.report.Incomplete++
	}
}

func (r *reader) addWarning(f Finding) {
	r.report.Warnings = append(r.report.Warnings, f)
}
