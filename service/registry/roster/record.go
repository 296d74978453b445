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

// A record is one row of a table as its cells stand, by field.
type record struct {
	row    int // index in the grid
	number int // the program's own
	text   [fieldCount]string
	merged [fieldCount]bool // the text comes down in a merged range
	owners []ownerCells
	fault  Code  // cell_is_date or number_cut
	at     field // where the fault is
	empty  bool  // no cell says which home it is, or only that it is the one above

	occupancy model.Occupancy
	carried   bool // its building or stairwell is that of the row above
	innerOnly bool // its area lacks the shared parts, which other homes have

	hasRole     bool         // a role column says who its person is
	ownsNothing bool         // and that is no owner
	isSaidToOwn bool         // or an owner
	nonOwners   []ownerCells // tenants and relatives
	rentingHead string       // the name of a 户主 who is a tenant

	shares          []*big.Rat // of its owners
	former          bool       // names nobody who owns the home today
	byState, stated bool       // a state says so; a state is given at all
	struck          bool       // a name is struck through
	doubt           *Finding   // why it is not certain who owns the home
}

// ownerCells are the cells of a record that tell of the same owners.
type ownerCells struct {
	names, documents, kinds, phones string
	cut                             bool         // a document's cell lost its last digits
	addressees                      *[]addressee // of the whole line; nil if the table has no addresses
}

func (c ownerCells) isBlank() bool { return c == ownerCells{} }

// readRecord reads a row. What a merged range holds counts for every row that it
// covers, save an amount, which counts once.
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
	t.applyRoles(&r)
	r.former = r.former || r.struck && len(r.owners) == 0
	if len(r.owners) > 0 {
		r.shares = t.readShares(row)
	}
	t.dropFormer(&r)
	t.readContacts(&r)
	return r
}

// readPlace reads a part of a home's address. What a cell says itself, not one
// above it, tells that the record has a home.
func (t *tableReader) readPlace(r *record, f field, c workbook.Cell, ownCell bool) {
	label, ok := typedLabel(c, f)
	if !ok && hasContent(c) {
		r.addComplaint(CellIsDate, f)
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
	} else if (f == building || f == unit) && !r.merged[f] { // 同上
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
			return c.Cut()
		})
		if !cells.isBlank() {
			r.owners = append(r.owners, cells)
		}
	}
}

// buildingAndUnit is a cell under 栋-单元; elsewhere 2-1 is the first building of
// the second phase.
var buildingAndUnit = regexp.MustCompile(`^([0-9A-Za-z]+)[-/.]([0-9]+)$`)

// addSharedParts adds the shared parts to the inner area. A shared area that is
// no amount stands for the sum, so that the home gets an error.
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

func (r *record) addComplaint(code Code, f field) {
	if r.fault == "" {
		r.fault, r.at = code, f
	}
}

// plainText is a cell that holds neither a date nor a number that lost its end.
func (r *record) plainText(c workbook.Cell, f field) string {
	switch {
	case !hasContent(c):
		return ""
	case c.Kind == workbook.Date:
		r.addComplaint(CellIsDate, f)
		return ""
	case c.Cut() && f != area:
		r.addComplaint(NumberCut, f)
	}
	return cellText(c)
}

func (t *tableReader) joinCells(r *record, columns []int, f field) string {
	var b strings.Builder
	for _, i := range columns {
		c, _, _ := t.cellAt(r.row, i)
		if said := r.plainText(c, f); said != "" {
			if b.Len() > 0 {
				b.WriteString("、")
			}
			b.WriteString(said)
		}
	}
	return b.String()
}

// cellAt is what counts in a cell: its own content, that of a merged range from
// above, or the cell above where a mark says so.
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
