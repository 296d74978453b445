package roster

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
)

// Maximum lengths of cell values, in characters. Genuine values are shorter.
const (
	labelLimit       = 60
	certificateLimit = 200
	noteLimit        = 500
)

// validateHome completes a home's Row, records its errors and warnings, counts it, and passes it to the caller's
// callback.
func (t *tableReader) validateHome(h *listedHome) error {
	if t.report.Rows >= maxHomes {
		return errTooManyHomes
	}
	row := &h.row
	t.describeHome(h)
	owners := readOwners(h.owners, t.options.Today)
	row.Owners, row.MoreOwners, row.SparePhones = owners.list, owners.More, owners.spare
	others := readOwners(h.nonOwners, t.options.Today)
	row.NonOwners = slices.Concat(owners.tenants, others.list, others.tenants)
	row.HasNotes = owners.Notes
	h.findCommonRoom(owners.written)
	if owners.unsound || owners.mismatched {
		row.RawDocument = rule.Clean(owners.documents, documentLimit)
	}
	besideNames := rule.FindHints(owners.written)
	if owners.Notes || len(besideNames) > 0 {
		row.Note = rule.Clean(strings.TrimPrefix(row.Note+"；"+rule.OwnerCellLead+owners.written, "；"), noteLimit)
	}
	if code, f := t.firstFault(h, &owners); code != "" {
		finding := t.cellFinding(code, h, f)
		if code == DuplicateProperty {
			finding.Message = t.repeatedRow(h)
		}
		row.Finding = cmp.Or(h.doubt, &finding)
	}
	if !giveShares(row.Owners, h.shares) {
		t.addWarning(t.cellFinding(ShareUnreadable, h, share))
	}
	t.checkEstate(h)
	t.checkAreaKind(estateName{row.Community, row.Estate})
	t.countRow(row, h.doubt != nil || t.reportMissingColumns(h, &owners))
	t.warnAboutHome(h, &owners)
	t.warnOfHints(h, besideNames)
	t.warnOfTenant(h)
	return t.hand(*row)
}

// describeHome fills in a home's data other than its owners: floor, use, area, certificate, tenure, remark and so on.
func (t *tableReader) describeHome(h *listedHome) {
	row := &h.row
	row.FloorLabel = rule.Clean(strings.TrimSuffix(h.text[floor], ".0"), labelLimit)
	if h.people != nil { // the use may be in the other sheet
		row.Use = cmp.Or(rule.UseOf(h.text[use]), row.Use)
	}
	row.AreaSource = cmp.Or(rule.AreaSourceOf(h.text[areaSource]), t.source)
	row.Certificate = rule.Clean(h.text[certificate], certificateLimit)
	row.Occupancy = h.occupancy
	row.Tenure = rule.TenureOf(h.text[tenure])
	row.Note = rule.Clean(h.text[note], noteLimit)
	if n, ok := rule.Floor(h.text[floor]); ok {
		row.Floor = &n
	}
	if n, ok := rule.BuiltYear(ungroupYear(h.text[builtYear])); ok {
		row.BuiltYear = &n
	}
	exact, err := rule.ReadExactArea(h.text[area])
	if a, rounded := exact.Round(); err == nil && a > 0 && !h.differs {
		row.Area = &a
		if rounded && !t.rounded {
			t.rounded = true
			t.addWarning(t.cellFinding(AreaRounded, h, area))
		}
	}
}

// ungroupYear returns 1996 for a year that a spreadsheet wrote with a thousands separator: 1,996.
func ungroupYear(text string) string {
	if len(text) == len("1,996") && strings.Contains(",. ", text[1:2]) {
		return text[:1] + text[2:]
	}
	return text
}

// firstFault returns the first error in a home's row of an owners' list, and the field concerned. It checks first for a
// missing room number and for a row that repeats an earlier home, because such rows are excluded whatever else is
// wrong. Of several rows for one home, the first is kept, even if it has errors.
func (t *tableReader) firstFault(h *listedHome, owners *owners) (Code, field) {
	switch {
	case h.fault == CellIsDate && h.row.Room == "":
		return CellIsDate, h.at
	case h.row.Room == "":
		return RoomMissing, room
	case t.isRepeated(h):
		return DuplicateProperty, room
	case h.fault == RowOverflows, h.fault == AreaUnitUnknown, h.fault == CellIsDate && h.at != document && h.at != owner:
		return h.fault, h.at
	case h.differs:
		return AreaDiffers, area
	}
	if code := areaFault(h.text[area]); code != "" {
		return code, area
	}
	if h.fault != "" {
		return h.fault, h.at
	}
	if len(owners.list) == 0 && !h.row.needsOwner() {
		return "", unknown
	}
	return owners.firstFault()
}

func areaFault(text string) Code {
	a, err := rule.Area(text)
	switch {
	case errors.Is(err, rule.ErrAreaBlank):
		return AreaMissing
	case err != nil:
		return AreaInvalid
	case a <= 0:
		return AreaNotPositive
	}
	return ""
}

// columnOf returns the index of the column of an owners' list that holds a field, or -1 if there is none. Some fields
// have a substitute: for example, the address column is used if there is no room column.
func (t *tableReader) columnOf(f field) int {
	first := func(columns func(ownerColumns) []int) int {
		for _, o := range t.owners {
			if c := columns(o); len(c) > 0 {
				return c[0]
			}
		}
		return -1
	}
	switch f {
	case owner:
		return max(t.at[ownerNumber], first(func(o ownerColumns) []int { return o.names }))
	case document:
		return first(func(o ownerColumns) []int { return o.documents })
	case documentKind:
		return first(func(o ownerColumns) []int { return o.kinds })
	case phone:
		return first(func(o ownerColumns) []int { return o.phones })
	case share:
		if len(t.shares) > 0 {
			return t.shares[0].index
		}
	case room:
		if t.at[room] < 0 {
			return t.at[address]
		}
	default:
	}
	return t.at[f]
}

// cellFinding returns an error or warning for the home's cell of field f, with the cell's content as maskCell quotes
// it.
func (t *tableReader) cellFinding(code Code, h *listedHome, f field) Finding {
	at, number := t, h.number
	if h.people != nil && t.columnOf(f) < 0 {
		at, number = h.people.table, h.people.number
	}
	found := at.newFinding(code, number, at.columnOf(f), maskCell(f, h))
	found.Estate = h.row.Estate
	found.Label = cmp.Or(h.row.Label(), h.row.Printed.Label())
	if code == OwnerMissing && len(h.row.NonOwners) > 0 {
		found.Message = "只写了租户、家属等，产权人没有填写"
	}
	return found
}

// newFinding returns an error or warning for a cell. A column of -1 means that it concerns no single column.
func (t *tableReader) newFinding(code Code, row, column int, value string) Finding {
	f := Finding{Sheet: t.grid.name, Row: row, Column: workbook.ColumnLetters(column), Code: code, Message: code.Message(),
		Value: value}
	if t.at[estate] < 0 {
		f.Estate = cmp.Or(t.carried.estate, t.place.estate)
	}
	for _, c := range t.columns {
		if c.index == column {
			f.Heading = rule.Clean(c.heading, labelLimit)
		}
	}
	return f
}

// maskCell returns the text of field f for one home of an imported owners' list, for a report to quote. Names and ID,
// phone and certificate numbers are masked. Other fields, including the remark, are not.
func maskCell(f field, h *listedHome) string {
	var shown []string
	for _, o := range h.owners {
		switch f {
		case owner:
			for _, name := range rule.Names(o.names, 0) {
				shown = append(shown, rule.MaskName(rule.NameKind(name), name))
			}
		case document:
			shown = append(shown, slicex.Map(rule.Documents(o.documents), rule.MaskDocument)...)
		case phone:
			phones, _ := rule.Phones(o.phones)
			shown = append(shown, slicex.Map(phones, rule.MaskPhone)...)
		default:
		}
	}
	switch f {
	case owner, document, phone:
		return rule.Clean(strings.Join(shown, "、"), labelLimit)
	case certificate:
		return rule.MaskCertificate(h.text[f])
	default:
	}
	return rule.Clean(h.text[f], labelLimit)
}

// repeatedRow returns the error message for a duplicate home, naming the earlier row.
func (t *tableReader) repeatedRow(h *listedHome) string {
	first := t.seen[t.seenKey(h)]
	if first.sheet != t.grid.name {
		return fmt.Sprintf("与工作表“%s”第 %d 行是同一户，本行没有计入", first.sheet, first.row)
	}
	return fmt.Sprintf("与第 %d 行是同一户，本行没有计入", first.row)
}

// warnAboutHome adds warnings for the minor problems in a home's row of an owners' list, such as an invalid phone
// number. They do not make the row invalid.
func (t *tableReader) warnAboutHome(h *listedHome, owners *owners) {
	for _, w := range []struct {
		code  Code
		field field
		found bool
	}{
		{PhoneInvalid, phone, !owners.phonesSound},
		{BuiltYearOutOfScope, builtYear, h.row.BuiltYear != nil && *h.row.BuiltYear > t.options.BuiltThrough},
		{OwnersUnnamed, owner, owners.More},
		{OwnerNameAside, owner, owners.Aside && !owners.More},
		{CoOwnerAssumed, owner, h.assumed},
		{AreaKindMixed, area, h.innerOnly},
		{OwnersTogether, owner, slices.ContainsFunc(h.row.Owners, func(o Owner) bool {
			return o.Kind == rule.Person && rule.LooksLikeSeveralNames(o.Name)
		})},
		{NameCharacterLost, owner, slices.ContainsFunc(h.row.Owners, func(o Owner) bool {
			return rule.HasLostCharacter(o.Name)
		})},
		{RoomsTogether, room, rule.HasSeveralRooms(h.row.Room)},
	} {
		if w.found {
			t.addWarning(t.cellFinding(w.code, h, w.field))
		}
	}
}
