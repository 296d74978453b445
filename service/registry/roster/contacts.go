package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
)

// This file reads a home's occupancy and its owners' postal addresses. Neither ever makes a row faulty: a doubtful
// value is omitted with a warning.

const residenceWords = `(?:现在?|目前|实际|经常)(?:住址|居住地址?|居地址?|住地址?)|常住地址?|居住地址?`

var (
	occupancyHeading = regexp.MustCompile(`^(?:房屋|住房|房产|房间)?(?:目前|当前|实际|现)?` +
		`(?:(?:居住|使用|入住)(?:情况|状态|状况|现状)|居住(?:类型|性质|方式)|(?:出租|租赁)(?:情况|状态))$|` +
		`^(?:房屋|住房|房间)(?:状态|现状)$|^(?:(?:自住|出租|空置)[/、或]?){2,3}$|^occupancy$`)
	occupancyQuestion = regexp.MustCompile(`^(?:房屋|业主)?是否(?:业主|本人|已)?(?:自住|出租|空置)$`)
	postalHeading     = regexp.MustCompile(`(?:(?:通[讯信]|联[系络]|邮[寄政]|收[件信]|送达)[/、或]?)+(?:详细)?[地住]址[1-3]?$|` +
		`(?:mailing|postal)address$`)
	residenceHeading = regexp.MustCompile(`(?:` + residenceWords + `|(?:家庭)?住址|地址)$`)
	livesAtHeading   = regexp.MustCompile(`^(?:` + residenceWords + `)$`)
)

// contactMeaning recognises the heading of a column for occupancy or for an owner's postal address, as opposed to the
// home's own address. The parameter "last" is the column's lowest heading, "aside" is that heading's text in brackets,
// and "group" joins the headings above it.
func contactMeaning(group, last, aside string) (meaning, bool) {
	if occupancyHeading.MatchString(last) || occupancyQuestion.MatchString(last) ||
		occupancyHeading.MatchString(group) && slices.Contains([]string{"自住", "出租", "空置"}, last) {
		return meaning{field: occupancy}, !accessoryWord.MatchString(group)
	}
	m := meaning{field: postal}
	whose, found := cutEnd(last, postalHeading)
	if !found {
		whose, found = cutEnd(last, residenceHeading)
		ofOwner := personWord.MatchString(whose) && whoOf(whose).mayBeSeveral()
		if m.rank = 1; !found || wordMeaning(last).field != unknown || !ofOwner && !livesAtHeading.MatchString(last) {
			return meaning{}, false
		}
	}
	if !personWord.MatchString(aside) {
		aside = ""
	}
	m.who = cmp.Or(whoOf(whose), whoOf(aside), whoOf(strings.TrimSuffix(group, "联系方式")))
	return m, true
}

// A postalColumn is a spreadsheet column of postal addresses, for the owners in one name column or for all owners in
// the row.
type postalColumn struct {
	column
	names int // index of the name column to which the addresses belong; -1 for all
}

// choosePostal selects the columns of an owners' list that hold the owners' postal addresses. An address column that
// may belong to somebody else is left out, for the clerk to decide.
func (l *layout) choosePostal() {
	var found []column
	for _, c := range l.columns {
		if c.field == postal {
			found = append(found, c)
		} else if c.field == address && c.rank > 0 && (c.who.mayBeSeveral() || livesAtHeading.MatchString(c.word)) {
			found = append(found, c)
			l.leftOut = slices.DeleteFunc(l.leftOut, func(left column) bool { return left.index == c.index })
		}
	}
	for _, c := range found {
		if names := l.findAddressee(c); slices.Contains(l.nameColumns(), names) {
			l.postal = append(l.postal, postalColumn{c, names})
		} else if l.at[address] != c.index {
			l.leaveOut(&c)
		}
	}
	l.sharePostal()
	slices.SortStableFunc(l.postal, func(a, b postalColumn) int { return a.rank - b.rank })
}

// releaseResidence stops reading the column of the owner's current residence (现住址) as the address of the listed home.
// It does so if the table gives the estate, building and room without that column.
func (t *tableReader) releaseResidence() {
	isPostal := slices.ContainsFunc(t.postal, func(c postalColumn) bool { return c.index == t.at[address] })
	if isPostal && (t.origin != nowhere || t.at[estate] >= 0) && t.at[building] >= 0 && t.at[room] >= 0 &&
		t.placedColumn(room).rank != 1 {
		t.at[address] = -1
	}
}

// sharePostal makes a postal address column apply to all owners in a row if its heading does not say whose address it
// is. It does nothing if the owners have separate address columns.
func (l *layout) sharePostal() {
	if slices.ContainsFunc(l.postal, func(c postalColumn) bool { return c.names != l.postal[0].names }) {
		return
	}
	for i, c := range l.postal {
		if c.who == anyone {
			l.postal[i].names = -1
		}
	}
}

func (l *layout) nameColumns() (all []int) {
	for _, o := range l.owners {
		all = append(all, o.names...)
	}
	return all
}

// findAddressee finds out whose addresses are in the postal address column "of". It returns the index of the column
// with those people's names, or -1. The two headings must fit each other, as 产权人 and 产权人通讯地址 do. If several name
// columns fit, it takes the nearest one to the left of the addresses, or else the first.
func (l *layout) findAddressee(of column) int {
	found := -1
	for _, c := range l.columns {
		owns := slices.Contains(l.nameColumns(), c.index)
		fits := c.who == of.who || of.who == anyone && (owns || of.rank >= 0) ||
			owns && c.who != coHolder && (of.who == holder || of.who == proprietor)
		if c.field == owner && fits && (found < 0 || c.index < of.index) {
			found = c.index
		}
	}
	return found
}

// An addressee pairs the names in one cell of an owners' list with those people's postal address. The address may be
// empty.
type addressee struct{ names, address string }

// readContacts reads a row's occupancy and postal addresses. It skips the row of a former owner.
func (t *tableReader) readContacts(r *record) {
	defer r.dropOccupancyWords()
	if r.former {
		return
	}
	if !r.ownsNothing {
		r.occupancy = t.readOccupancy(r)
	}
	if len(t.postal) == 0 || len(r.owners) == 0 {
		return
	}
	byColumn := map[int]string{}
	for _, c := range t.postal {
		byColumn[c.names] = cmp.Or(byColumn[c.names], t.readAddress(r, c.index))
	}
	var all []addressee
	for _, names := range t.nameColumns() {
		c, _, _ := t.cellAt(r.row, names)
		all = append(all, addressee{cellText(c), cmp.Or(byColumn[names], byColumn[-1])})
	}
	r.owners[0].addressees = &all
}

// The minimum and maximum length of a postal address, in characters.
const (
	ShortestAddress = 6
	LongestAddress  = 200
)

var (
	atTheHome  = regexp.MustCompile(`^(?:同(?:房屋|房产|本房)?(?:地址|[坐座]落|房号)|本(?:房屋?|小区|户|址)|自住)$`)
	longNumber = regexp.MustCompile(`[0-9-]{7,}`)
	namesDoor  = regexp.MustCompile(`\pL.*[0-9]|[0-9].*\pL|[路街巷村组号栋幢室]|小区|大厦|公司|信箱`)
)

func (t *tableReader) readAddress(r *record, column int) string {
	c, _, _ := t.cellAt(r.row, column)
	text := strings.TrimRight(rule.Clean(cellText(c), LongestAddress+1), ";；")
	if text == "" || atTheHome.MatchString(text) || c.Strike == workbook.Struck ||
		column == t.at[address] && t.addressOfHome(r) != "" {
		return ""
	}
	folded := rule.Fold(text)
	if n := len([]rune(text)); n < ShortestAddress || n > LongestAddress || c.Kind != workbook.Text ||
		c.Strike == workbook.PartlyStruck || strings.ContainsAny(folded, "*;?@") ||
		!namesDoor.MatchString(longNumber.ReplaceAllString(folded, "")) {
		t.warnAtCell(r, AddressUnclear, column)
		return ""
	}
	return text
}

// warnAtCell adds a warning for a cell without quoting its content, because free text cannot be masked.
func (t *tableReader) warnAtCell(r *record, code Code, column int) {
	t.warnWithValue(r, code, column, "")
}

func (t *tableReader) warnWithValue(r *record, code Code, column int, value string) {
	f := t.newFinding(code, r.number, column, value)
	home := rule.ParseHome(r.text[building], r.text[unit], r.text[room])
	f.Label = rule.Clean(home.Label(), labelLimit)
	t.addWarning(f)
}

// giveAddresses sets each owner's postal address to the one next to the cell that names the owner.
func giveAddresses(list []Owner, cells []ownerCells) {
	var all []addressee
	for _, c := range cells {
		if c.addressees != nil {
			all = append(all, *c.addressees...)
		}
	}
	for i, o := range list {
		at := slices.IndexFunc(all, func(a addressee) bool { return slices.Contains(rule.Names(a.names, 0), o.Name) })
		if at < 0 { // names that were split only by the number of their ID numbers
			at = slices.IndexFunc(all, func(a addressee) bool {
				return strings.Contains(rule.Fold(a.names), rule.Fold(o.Name))
			})
		}
		if at >= 0 {
			list[i].Address = all[at].address
		}
	}
}
