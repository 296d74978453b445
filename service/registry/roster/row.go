package roster

import (
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
)

// An Owner is one of those who own a home together. Document and Phone are
// normalised and may be empty; only a sound document number joins homes of the
// same owner. Phone is kept as written when it cannot be a telephone's.
type Owner struct {
	Kind          rule.Kind
	Name          string
	Document      string
	DocumentKind  rule.DocumentKind // empty of an organisation's code
	DocumentSound bool
	FromOldNumber bool // the list has Document as 15 digits
	Phone         string
	Address       string // postal

	ShareNum, ShareDen int64 // 0/0 where the list gives no shares
}

// A Row is one line of the list that holds a home (专有部分). Building, Unit and
// Room are the normalised words, Printed the cells as they stand. Area is nil
// when it is missing or wrong.
type Row struct {
	Sheet        string
	Number       int // the spreadsheet's own row, from 1
	Community    string
	Estate       string
	Building     string
	Unit         string
	Room         string
	Printed      rule.Home
	WithoutPhase string // the building without the phase that a column 期 puts before it; else empty
	Door         string // the room without the floor that a column 楼层 puts before it; else empty
	Carried      bool   // its building or stairwell is that of the row above
	Floor        *int
	FloorLabel   string
	Use          rule.Use
	CommonRoom   string // the words by which it seems to be one
	Area         *quantity.Area
	AreaSource   rule.AreaSource

	Certificate string
	Owners      []Owner
	NonOwners   []Owner  // whom the list calls tenants or relatives
	HasNotes    bool     // the cell of names held more than names
	MoreOwners  bool     // there are others, whom the list does not name: 李四等3人
	RawDocument string   // the cell, when a number is unsound or none can be told to whom it belongs
	SparePhones []string // beyond one for each owner
	Tenure      rule.Tenure
	BuiltYear   *int
	Note        string
	Occupancy   model.Occupancy

	Key     string   // the home within its estate
	Finding *Finding // the error, nil for a sound row
}

// Sound reports whether nothing is wrong with the row.
func (r *Row) Sound() bool { return r.Finding == nil }

// Incomplete reports whether the row is faulty and still names a home: it may
// be stored, for the office to complete.
func (r *Row) Incomplete() bool {
	return r.Finding != nil && r.Room != "" && !r.Finding.Code.LeavesOut()
}

// Label is the home as it is called: 1栋1单元101.
func (r *Row) Label() string { return r.Building + r.Unit + r.Room }
