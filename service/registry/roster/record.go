package roster

import (
	"errors"
	"math/big"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/workbook"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// A record holds the cell texts of one table row, by field.
type record struct {
	row    int // the row's index in the grid
	number int // the spreadsheet's row number
	text   [fieldCount]string
	merged [fieldCount]bool // by field: the text comes from a merged range that starts in a row above
	owners []ownerCells
	fault  Code  // the row's first cell error, such as cell_is_date or number_cut
	at     field // the field that has the fault
	empty  bool  // the row has no address of its own, or only repeats the one above

	occupancy model.Occupancy
	carried   bool // the building or stairwell was inherited from the row above
	headed    bool // the building comes from a heading, a title or the sheet's name
	innerOnly bool // the row gives only the inner area, although the table has a shared-area column

	hasRole     bool         // a role column states the role of the row's person
	ownsNothing bool         // the stated role is not owner
	isSaidToOwn bool         // the stated role is owner
	nonOwners   []ownerCells // the people whom the row calls tenants or relatives
	rentingHead string       // the name of a head of household (户主) who is a tenant

	shares          []*big.Rat // the owners' shares of the home
	former          bool       // the row names no current owner
	byState, stated bool       // a status cell marks the row as former; a status cell has any content
	struck          bool       // a name is struck through
	doubt           *Finding   // the error to report if it is uncertain who owns the home
}

// ownerCells holds the name, ID number, ID type and phone cells of a row that describe the same owners.
type ownerCells struct {
	names, documents, kinds, phones string
	cut                             bool         // an ID number cell lost its last digits
	addressees                      *[]addressee // the row's postal addresses; set only for its first owner
}

func (c ownerCells) isBlank() bool { return c == ownerCells{} }

// readRecord reads a table row into a record. An empty cell under a merged cell takes that cell's content, except for
// an area, which is not repeated.
func (t *tableReader) readRecord(row int) record {
	r := record{row: row, number: t.grid.rows[row].Number, empty: t.at[room] >= 0 || t.at[address] >= 0}
	for f := serial; f < fieldCount; f++ {
		at := t.at[f]
		if at < 0 {
			continue
		}
		c, merged, ditto := t.cellAt(row, at)
		r.merged[f] = merged
		switch f {
		case building, unit, floor, room, address:
			t.readPlace(&r, f, c, !merged && !ditto)
		case area:
			if !merged {
				r.text[f] = t.areaText(&r, c, at)
			}
			if t.shared >= 0 {
				t.addSharedParts(&r)
			}
		case builtYear:
			r.text[f] = cellText(c)
		case note, serial, use, areaSource, tenure, share, role, homeNumber, phase:
			r.text[f] = plainText(c)
		default:
			r.text[f] = r.plainText(c, f)
		}
	}
	if t.grid.rows[row].Overflows(t.fields, t.at[area]) {
		r.fault, r.at = RowOverflows, area
		clear(r.text[use:])
		return r
	}
	t.readOwners(&r)
	if len(t.owners) == 0 {
		t.ownersByNumber(&r)
	}
	t.applyRoles(&r)
	r.former = r.former || r.struck && len(r.owners) == 0
	if len(r.owners) > 0 {
		r.shares = t.readShares(row)
	}
	t.dropFormer(&r)
	t.readContacts(&r)
	return r
}

// readPlace reads one part of a home's address, such as the building or room, from a cell of an owners' list into r.
// ownCell is false if the value is inherited from a row above. An inherited value does not show that this row describes
// a home.
func (t *tableReader) readPlace(r *record, f field, c workbook.Cell, ownCell bool) {
	label, ok := typedLabel(c, f)
	if !ok && hasContent(c) {
		r.setFault(CellIsDate, f)
		label = ""
	}
	r.text[f] = strings.TrimSpace(label)
	if f == building && t.withUnit {
		r.text[f] = buildingAndUnit.ReplaceAllString(r.text[f], "${1}栋${2}单元")
	}
	if rule.IsBlank(label) {
		r.text[f] = ""
	} else if f != floor && ownCell {
		r.empty = false
	} else if (f == building || f == unit) && !r.merged[f] { // a ditto mark such as 同上
		r.carried = true
	}
}

func (t *tableReader) readOwners(r *record) {
	for _, o := range t.owners {
		o = t.withoutStruck(r, o)
		cells := ownerCells{
			names: t.joinCells(r, o.names, owner), documents: t.joinCells(r, o.documents, document),
			kinds: t.joinCells(r, o.kinds, documentKind), phones: t.joinCells(r, o.phones, phone),
		}
		cells.cut = slices.ContainsFunc(o.documents, func(column int) bool {
			c, _, _ := t.cellAt(r.row, column)
			return c.HasLostDigits()
		})
		if !cells.isBlank() {
			r.owners = append(r.owners, cells)
		}
	}
}

// buildingAndUnit matches a cell such as 2-1 in a column headed 栋-单元, where it means building 2, stairwell 1. In other
// columns, 2-1 may mean the first building of the second phase.
var buildingAndUnit = regexp.MustCompile(`^([0-9A-Za-z]+)[-/.]([0-9]+)$`)

// addSharedParts computes an imported home's floor area as its inner area (套内面积) plus its share of the common parts
// (分摊面积). If the share's cell holds something other than a number, that text becomes the floor area, so that validation
// reports an invalid area.
func (t *tableReader) addSharedParts(r *record) {
	c, merged, _ := t.cellAt(r.row, t.shared)
	said := t.areaText(r, c, t.shared)
	inner, err := rule.ReadExactArea(r.text[area])
	more, wrong := rule.ReadExactArea(said)
	switch {
	case merged:
		r.text[area] = ""
	case errors.Is(wrong, rule.ErrAreaBlank):
		r.innerOnly = r.text[area] != ""
	case wrong != nil:
		r.text[area] = said
	case err == nil:
		r.text[area] = (inner + more).String()
	}
}

func (r *record) setFault(code Code, f field) {
	if r.fault == "" {
		r.fault, r.at = code, f
	}
}

// plainText returns the text of a cell in field f. If the spreadsheet program turned the entry into a date, it returns
// "" and sets the row's error to CellIsDate. If a long number lost its last digits, it sets the error NumberCut, except
// for a floor area.
func (r *record) plainText(c workbook.Cell, f field) string {
	switch {
	case !hasContent(c):
		return ""
	case c.Kind == workbook.Date:
		r.setFault(CellIsDate, f)
		return ""
	case c.HasLostDigits() && f != area:
		r.setFault(NumberCut, f)
	}
	return cellText(c)
}

func (t *tableReader) joinCells(r *record, columns []int, f field) string {
	joined := ""
	for _, i := range columns {
		c, _, _ := t.cellAt(r.row, i)
		joined = joinWords(joined, r.plainText(c, f))
	}
	return joined
}

// cellAt returns a cell's effective content: its own, that of a merged range from above, or that of the cell above if
// it holds a ditto mark.
func (t *tableReader) cellAt(row, column int) (c workbook.Cell, merged, ditto bool) {
	c, merged = t.grid.cellFromAbove(row, column)
	if c.Kind == workbook.Text && workbook.IsDitto(c.Text) {
		c, ditto = t.above[column], true
	} else if c.Kind == workbook.Text && strings.Contains(c.Text, "同上") {
		c.Text = strings.ReplaceAll(c.Text, "同上", cellText(t.above[column]))
	}
	t.line[column] = c
	return c, merged, ditto
}
