package model

import (
	"time"

	"gongdi/model/quantity"
)

// Estate is a residential estate (小区), sometimes a single building.
type Estate struct {
	ID         string `gorm:"primaryKey"`
	AreaCode   string // the estate's community, or its street if no community is known
	Name       string
	BuiltYear  *int
	AcceptedOn quantity.Date // final acceptance day (竣工验收日), when the warranty starts; empty until then
	CreatedAt  time.Time
	RetiredAt  *time.Time // when the estate and its homes were retired (注销)
}

// Building is a block of an estate (楼栋). Its label is normalised, "1栋".
type Building struct {
	ID       string `gorm:"primaryKey"`
	EstateID string
	Label    string
	SortKey  string
}

// Unit is one entrance and stairwell of a building (单元), "1单元".
type Unit struct {
	ID         string `gorm:"primaryKey"`
	EstateID   string
	BuildingID string
	Label      string
	SortKey    string
}

// Property is one exclusive part (专有部分): a home, a shop, a parking space.
type Property struct {
	ID            string `gorm:"primaryKey"`
	EstateID      string
	BuildingID    string
	UnitID        string
	Room          string
	Label         string // normalised, "1栋1单元101"
	LabelPrinted  string // as written in the imported owners' list
	SortKey       string // building, unit, floor, room as numbers
	Floor         *int   // the floor number as printed
	FloorPrinted  string
	FloorPhysical *int // counted from the entrance; hillside blocks have floors below it (吊层)
	Use           Use  `gorm:"column:property_use"`
	// UsePrinted is a hint, taken from the imported owners' list, that the property may not be a dwelling. If the
	// property's row has a word for a shared facility (公共用房), such as 配电室 (switch room), it holds that word. Failing
	// that, it holds 其他 ("other") if the row's use is UseOther. It is empty if there is no hint.
	UsePrinted    string
	Area          *quantity.Area // nil while the area is unknown
	AreaSource    AreaSource
	Certificate   string // title certificate number (不动产权证号); encrypted
	Tenure        Tenure
	TenurePrinted string
	Occupancy     Occupancy
	Incomplete    string // code of the import problem that makes the record incomplete; empty if complete
	Note          string // stored encrypted
	SparePhones   string // phone numbers in the imported list beyond one per owner; encrypted
	ImportID      string // the last import that changed the property
	FirstImport   string // the import that created the property
	// ListDigest is a digest of the property's row in the last imported owners' list. It lets a later import recognise
	// that the row is unchanged. It is a fixed marker for a home that was generated from a description of its building and
	// has not yet appeared in a list.
	ListDigest string
	Version    int
	CreatedAt  time.Time
	UpdatedAt  time.Time
	RetiredAt  *time.Time // when it was retired (注销); it is then left out of new voter rolls, audiences and statistics
}

// FormerLabel is the earlier name of an estate, building, stairwell or home that was renumbered, renamed or moved.
type FormerLabel struct {
	ID                   string `gorm:"primaryKey"`
	PlaceType            PlaceType
	PlaceID              string
	EstateID             string
	AreaCode             string // for an estate: its former area
	Building, Unit, Room string
	Label                string // an estate's name, or else Building, Unit and Room joined
	EndingID             string
	At                   time.Time
}

// PlaceType is a level of the registry: estate, building, stairwell or home.
type PlaceType string

// The levels of the housing registry: an estate (小区) has buildings, a building has stairwells (单元), and a stairwell has
// homes.
const (
	PlaceEstate   PlaceType = "estate"
	PlaceBuilding PlaceType = "building"
	PlaceUnit     PlaceType = "unit"
	PlaceHome     PlaceType = "home"
)

// RollOmission is a deregistered (注销) home that is listed as left out of a vote's voter roll.
type RollOmission struct {
	MotionID   string `gorm:"primaryKey"`
	PropertyID string `gorm:"primaryKey"`
	Position   int
	Label      string
}

// Use is the designated use of a property (房屋用途).
type Use string

// The uses of a property. A property with an unknown use counts as a dwelling.
const (
	UseUnknown     Use = ""
	UseResidential Use = "residential" // 住宅
	UseMixed       Use = "mixed"       // 商住两用
	UseCommercial  Use = "commercial"  // 商业
	UseOffice      Use = "office"      // 办公
	UseParking     Use = "parking"     // 车位、车库
	UseStorage     Use = "storage"     // 储藏室
	UseCommon      Use = "common"      // 公共用房: 物业用房, 配电室
	UseOther       Use = "other"
)

// Dwelling reports whether a property with this use is a dwelling. An unknown use counts as one.
func (u Use) Dwelling() bool { return u == UseUnknown || u == UseResidential || u == UseMixed }

// Accessory reports whether the use is a parking space, storage room or common room. A voter roll leaves those out
// unless the motion includes them.
func (u Use) Accessory() bool { return u == UseParking || u == UseStorage || u == UseCommon }

// AreaSource is the source of a property's floor area (面积来源). The judicial interpretation of 2020, art. 8, accepts the
// registered area, failing that the surveyed area, and failing that the area in the sales contract.
type AreaSource string

// The sources of a floor area. AreaDeclared is an area that the household itself stated, or an estimate. It is not a
// lawful basis for an owners' vote.
const (
	AreaUnknown    AreaSource = ""
	AreaRegistered AreaSource = "registry" // 登记
	AreaSurveyed   AreaSource = "survey"   // 实测
	AreaContracted AreaSource = "contract" // 合同
	AreaDeclared   AreaSource = "declared" // 申报
)

// Tenure is a property's type of ownership (产权性质).
type Tenure string

// The kinds of ownership of a home (产权性质) that voting law distinguishes. Any other kind is stored as TenureOther.
const (
	TenurePrivate              Tenure = "private"
	TenureOrganisation         Tenure = "unit"                  // 单位产权
	TenureDeveloperUnsold      Tenure = "developer_unsold"      // 建设单位未售
	TenureDeveloperUndelivered Tenure = "developer_undelivered" // 已售未交付
	TenureOther                Tenure = "other"
)

// Developer reports whether a property with this tenure belongs to the developer, who counts as one voter in an owners'
// vote (judicial interpretation of 2020, art. 9).
func (t Tenure) Developer() bool {
	return t == TenureDeveloperUnsold || t == TenureDeveloperUndelivered
}

// Owner is one owner, or co-owner, of one property (产权人). A person who owns two homes has two rows. DocumentIndex joins
// them if both have the person's valid document number.
type Owner struct {
	ID                string `gorm:"primaryKey"`
	PropertyID        string
	HomeEstateID      string // the property's estate, which never changes
	Position          int
	Kind              OwnerKind
	Name              string // stored encrypted
	NameIndex         string
	NameMasked        string
	Document          string // identity document number, encrypted; an invalid one gets no DocumentIndex
	DocumentKind      string // id_card, passport, …; empty for an organisation's code
	DocumentIndex     string // search hash of a valid document number; joins one owner's homes into one voter
	DocumentTailIndex string // search hash of the document number's last six characters, for binding
	OldTailIndex      string // search hash of the last six digits, if the number was listed in the old 15-digit form
	Phone             string // stored encrypted
	PhoneIndex        string
	PhoneEndIndex     string // search hash of the phone's last four digits, for staff searches
	DocumentEndIndex  string // search hash of the document number's last four characters, for staff searches
	Address           string // postal address (通讯地址); encrypted
	ShareNum          int64  // 0/0 when shares are not known
	ShareDen          int64

	PhoneEnteredAt *time.Time // when staff entered this number; nil if it came with the home's first import
}

// OwnerKind says whether an owner is a person or an organisation.
type OwnerKind string

// The kinds of owner: a person, an organisation, or unknown. The kind is inferred from the owner's document number and
// name.
const (
	OwnerPerson       OwnerKind = "person"
	OwnerOrganisation OwnerKind = "organisation"
	OwnerUnknown      OwnerKind = "unknown"
)

// PropertyChange is one entry of a property's history: who changed which fields and why, with the encrypted states
// before and after.
type PropertyChange struct {
	ID          string `gorm:"primaryKey"`
	PropertyID  string
	Version     int
	StaffID     string
	ImportID    string
	Reason      string `gorm:"serializer:encrypted" vault:"property_change.reason"`
	Fields      string
	BeforeState string
	AfterState  string
	At          time.Time
}

// RosterImport is one import of an owners' list into the registry (名册导入).
type RosterImport struct {
	ID              string `gorm:"primaryKey"`
	StaffID         string
	AreaCode        string
	FileDigest      string
	RowCount        int
	ValidCount      int
	IncompleteCount int
	Report          string
	At              time.Time
	Traced          bool // the import's changes were recorded for each home
	RevertedAt      *time.Time
	Removed         *string // JSON of the placeholder homes that the import removed
}

// RosterImportHome records that an import of an owners' list found a home that was already stored. If the import
// updated the home, the fields ending in Before hold its earlier ImportID, ListDigest and LabelPrinted, so that the
// import can be reverted.
type RosterImportHome struct {
	ImportID      string `gorm:"primaryKey"`
	PropertyID    string `gorm:"primaryKey"`
	Changed       bool
	ImportBefore  string
	DigestBefore  string
	PrintedBefore string
	Reopened      string // the bindings and representations that the import ended, as JSON
}

// RosterDryRun is a trial import of an owners' list (试导入), which can be imported by its ID until it expires. The file
// is stored with the uploads.
type RosterDryRun struct {
	ID        string `gorm:"primaryKey"`
	StaffID   string
	AreaCode  string
	Options   string // encrypted, because the file name may contain a person's name
	Report    string
	At        time.Time
	ExpiresAt time.Time
}
