package roster

import (
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
)

// An Owner is one of a home's owners in a parsed list. Document and Phone are normalised and may be empty. Only a valid
// ID number links the homes of the same owner. An invalid Phone is kept as written.
type Owner struct {
	Kind          rule.Kind
	Name          string
	Document      string
	DocumentKind  rule.DocumentKind // the type of ID document; empty for an organisation's code
	DocumentSound bool
	FromOldNumber bool // the list gave Document as an old 15-digit ID number
	Phone         string
	Address       string // the postal address

	ShareNum, ShareDen int64 // the ownership share as a fraction; 0/0 if the list gives none
}

// A Row is one parsed row of an owners' list that describes a home (专有部分). Building, Unit and Room are normalised;
// Printed has the cells as written. Area is nil if it is missing or invalid.
type Row struct {
	Sheet        string
	Number       int // the spreadsheet's row number, from 1
	Community    string
	Estate       string
	Building     string
	Unit         string
	Room         string
	Printed      rule.Home
	WithoutPhase string // the building without the prefix taken from the phase (期) column; empty if there is no prefix
	Site         string // the road and number before the building in the row's address; see rule.Address
	WithoutSite  string // the building without the prefix Site; empty if there is no prefix
	Shortened    string // the building as rule.ShortenBuilding returns it, with the phase
	Headed       bool   // the building comes from a heading, a title or the sheet's name
	Door         string // the room without the prefix taken from the floor (楼层) column; empty if there is no prefix
	Carried      bool   // the building or stairwell was inherited from the row above
	Floor        *int
	FloorLabel   string
	Use          rule.Use
	CommonRoom   string // the words that suggest that the home is a common room
	IsCommonRoom bool   // the row has such words, and names no owner but 全体业主
	Area         *quantity.Area
	AreaSource   rule.AreaSource

	Certificate string
	Owners      []Owner
	NonOwners   []Owner  // the people whom the list calls tenants or relatives
	HasNotes    bool     // the owners' name cell contained more than names
	MoreOwners  bool     // the list does not name all the owners, as in 李四等3人
	RawDocument string   // the ID number cell's text, if a number is invalid or cannot be assigned to an owner
	SparePhones []string // extra phone numbers, beyond one for each owner
	Tenure      rule.Tenure
	BuiltYear   *int
	Note        string
	Occupancy   model.Occupancy

	Key     string   // the normalised key that identifies the home within its estate
	Finding *Finding // the row's error; nil for a valid row
}

// IsValid reports whether the row has no error.
func (r *Row) IsValid() bool { return r.Finding == nil }

// Incomplete reports whether the row has an error but still names a home that no earlier row has named. Such a home may
// be stored for staff to complete.
func (r *Row) Incomplete() bool {
	return r.Finding != nil && r.Room != "" && !r.Finding.Code.LeavesOut()
}

// Label returns the home's full label, such as 1栋1单元101.
func (r *Row) Label() string { return r.Building + r.Unit + r.Room }
