package registry

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/support/access"
)

// Property is a home with the names of its building, stairwell and estate.
type Property struct {
	model.Property
	Building, Unit, Estate string
}

// HomeFilter is the filter and page for a list of homes. Empty fields are ignored.
type HomeFilter struct {
	EstateID    string          `query:"estate_id" maxLength:"64"`
	Building    string          `query:"building" maxLength:"64"` // a label, in any common spelling
	Unit        string          `query:"unit" maxLength:"64"`     // a label, in any common spelling
	Room        string          `query:"room" maxLength:"64"`
	Incomplete  string          `query:"incomplete" enum:"any,@incomplete"` // the code of a defect, or AnyIncomplete
	Retired     bool            `query:"retired" doc:"if true, returns the retired homes instead of the active ones"`
	Occupancy   model.Occupancy `query:"occupancy" enum:"@occupancy"`
	NoAddress   bool            `query:"no_address" doc:"if true, returns only let and empty homes in which no living owner has a postal address"`
	WrongNumber bool            `query:"wrong_number" doc:"if true, returns only homes in which an owner's phone number is marked as wrong"`
	Hinted      bool            `query:"note_hints" doc:"if true, returns only homes whose remark mentions a death or sale that is not recorded"`

	Door string // a door number as the user typed it; the best matches come first
	Page

	hintedIDs []string
}

// AnyIncomplete is the value of HomeFilter.Incomplete that selects every incomplete home, whatever data is missing.
const AnyIncomplete = "any"

const (
	propertiesFrom = `FROM properties p JOIN buildings b ON b.id = p.building_id JOIN units u ON u.id = p.unit_id
JOIN estates e ON e.id = p.estate_id WHERE `
	propertyColumns = "p.*, b.label AS building, u.label AS unit, e.name AS estate"
	doorColumns     = "p.id, p.label, p.room, p.floor, p.property_use, b.label AS building, u.label AS unit"
	walkingOrder    = "p.estate_id, p.sort_key, p.id"
)

// buildFrom returns the FROM and WHERE clauses, with their arguments, for the homes that match the filter. The argument
// estates is the SQL text inside "estate_id IN (...)". Pass "e.id" to refer to the estate of an enclosing query, or "?"
// with the estate ids in ofEstates. If the filter names a building or stairwell, that is looked up first, so that only
// its own homes are read.
func (h HomeFilter) buildFrom(db *store.DB, estates string, ofEstates ...any) (string, []any) {
	buildings, units := rule.BuildingSpellings(h.Building), rule.UnitSpellings(h.Unit)
	rooms, index := rule.RoomSpellings(h.Room), ""
	if len(rooms) > 0 {
		index = db.ForceIndex("properties_place")
	}
	from, args := "FROM properties p"+index+" WHERE p.estate_id IN ("+estates+")", slices.Clone(ofEstates)
	if len(buildings)+len(units) > 0 {
		from = "FROM buildings b CROSS JOIN units u ON u.building_id = b.id CROSS JOIN properties p" +
			db.ForceIndex("properties_place") + `
ON p.estate_id = b.estate_id AND p.building_id = b.id AND p.unit_id = u.id WHERE b.estate_id IN (` + estates + ")"
	}
	narrow := func(asked bool, term string, values ...any) {
		if asked {
			from, args = from+" AND "+term, append(args, values...)
		}
	}
	narrow(h.Retired, "p.retired_at IS NOT NULL")
	narrow(!h.Retired, NotRetired)
	narrow(len(buildings) > 0, "b.label IN ?", buildings)
	narrow(len(units) > 0, "u.label IN ?", units)
	narrow(len(rooms) > 0, "p.room IN ?", rooms)
	narrow(h.Incomplete == AnyIncomplete, "p.incomplete <> ''")
	narrow(h.Incomplete != AnyIncomplete && h.Incomplete != "", "p.incomplete = ?", h.Incomplete)
	const hasOwner = "EXISTS (SELECT 1 FROM owners o WHERE o.property_id = p.id AND " + isAlive + " AND "
	narrow(h.Occupancy != "", "p.occupancy = ?", h.Occupancy)
	narrow(h.NoAddress, "p.occupancy IN ('let', 'empty') AND NOT "+hasOwner+"o.address <> '')")
	narrow(h.Hinted, "p.id IN ?", h.hintedIDs)
	narrow(h.WrongNumber, hasOwner+HasWrongNumber+")")
	return from, args
}

// LacksDocuments returns the SQL condition that no owner of an estate's non-retired homes has an ID number whose last
// six characters can be matched. estateID is an SQL expression.
func LacksDocuments(estateID string) string {
	return "NOT EXISTS (" + store.SelectInOrder + `1 FROM owners o CROSS JOIN properties h ON h.id = o.property_id
WHERE o.home_estate_id = ` + estateID + " AND o.document_tail_index > '' AND h.retired_at IS NULL)"
}

// OutdateOrder raises the version of the order of an estate's homes, which invalidates lists that cache this order. A
// transaction must call it if it may change a stored home's sort key, or its building's label.
func OutdateOrder(tx *gorm.DB, estateIDs ...string) error {
	const raise = "UPDATE estates SET order_version = order_version + 1 WHERE id IN ?"
	return store.Exec(tx, "outdate the order of homes", raise, estateIDs)
}

// DoorPage is a page of an estate's homes.
type DoorPage struct {
	Doors       []Property
	Total       int64
	NoDocuments bool // no owner in the whole estate has an ID number
}

// Doors returns a page of an estate's homes in door-to-door order, without any data on their owners. It returns a
// not-found error if the estate does not exist.
func (s *Service) Doors(ctx context.Context, h HomeFilter) (page DoorPage, _ error) {
	db := s.DB.Read(ctx)
	noDocuments := LacksDocuments("?") + " AS no_documents "
	if h.Offset == 0 && len(rule.BuildingSpellings(h.Building)) > 0 && h.Unit != "" {
		// A stairwell usually fits on one page, which then needs no count.
		var rows []struct {
			Property
			NoDocuments bool
		}
		from, args := h.buildFrom(s.DB, "?", h.EstateID)
		query := store.SelectInOrder + doorColumns + ", " + noDocuments + from + " ORDER BY " + walkingOrder + " LIMIT ?"
		if err := db.Raw(query, slices.Concat([]any{h.EstateID}, args, []any{h.Limit + 1})...).Scan(&rows).Error; err != nil {
			return page, fmt.Errorf("list the homes of a stairwell: %w", err)
		}
		if len(rows) > 0 && len(rows) <= h.Limit {
			for _, row := range rows {
				page.Doors = append(page.Doors, row.Property)
			}
			page.Total = int64(len(rows))
			page.NoDocuments = rows[0].NoDocuments
			return page, nil
		}
	}
	estate, err := store.One[struct{ NoDocuments bool }](db, "estate "+h.EstateID,
		"SELECT "+noDocuments+"FROM ("+placeOfEstate+") x", h.EstateID, h.EstateID)
	if err != nil {
		return page, err
	}
	page.NoDocuments = estate.NoDocuments
	page.Doors, page.Total, err = s.listHomes(ctx, doorColumns, h, "id = ?", h.EstateID)
	return page, err
}

// ReadHomeLabel returns a home's current label. Cost shares and voter rolls keep the label that the home had when they
// were created.
func ReadHomeLabel(db *gorm.DB, propertyID string) (string, error) {
	return store.Value[string](db, "the label of home "+propertyID, "SELECT label FROM properties WHERE id = ?",
		propertyID)
}

// HomesOf returns a page of the homes in the caller's area that match the filter, and their total number. The homes are
// in door-to-door order, or best match first if h.Door is set.
func (s *Service) HomesOf(ctx context.Context, caller model.Caller, h HomeFilter) ([]Property, int64, error) {
	inArea, args := access.WhereArea("area_code", caller.AreaCode)
	if h.EstateID != "" {
		inArea, args = inArea+" AND id = ?", append(args, h.EstateID)
	}
	if h.Hinted {
		var err error
		if h.hintedIDs, err = s.findHintedHomes(ctx, inArea, args...); err != nil {
			return nil, 0, err
		}
	}
	if h.Door == "" {
		return s.listHomes(ctx, propertyColumns, h, inArea, args...)
	}
	among := func(estateIDs []string) clause.Expr {
		from, ofHomes := h.buildFrom(s.DB, "?", estateIDs)
		return gorm.Expr("p.id IN (SELECT p.id "+from+")", ofHomes...)
	}
	found, err := SearchHomes(ctx, s.DB, HomeSearch{Door: h.Door, Estates: gorm.Expr(inArea, args...), Among: among})
	if err != nil {
		return nil, 0, err
	}
	query := "SELECT " + propertyColumns + " " + propertiesFrom
	return readRanked[Property](s.DB.Read(ctx), ListFoundIDs(found), h.Page, "p.id", query)
}

// listHomes returns a page of the homes in the estates that meet whereEstates, and their total number. It counts by
// estate first, and then sorts only the homes of the estates that the page spans.
func (s *Service) listHomes(ctx context.Context, columns string, h HomeFilter, whereEstates string,
	ofEstates ...any) (homes []Property, total int64, _ error) {
	db := s.DB.Read(ctx)
	from, args := h.buildFrom(s.DB, "e.id")
	page, err := findEstatePage(db, h.Page, "SELECT e.id AS estate_id, (SELECT COUNT(*) "+from+
		") AS homes FROM estates e WHERE "+whereEstates+" ORDER BY 1", append(args, ofEstates...)...)
	if err != nil {
		return nil, 0, fmt.Errorf("count homes: %w", err)
	}
	if len(page.estateIDs) == 0 {
		return nil, page.total, nil
	}
	var ids []string
	from, args = h.buildFrom(s.DB, "?", page.estateIDs)
	err = db.Raw("SELECT p.id "+from+" ORDER BY "+walkingOrder+" LIMIT ? OFFSET ?",
		append(args, h.Limit, page.skip)...).Scan(&ids).Error
	if err == nil {
		err = db.Raw("SELECT "+columns+" "+propertiesFrom+"p.id IN ? ORDER BY "+walkingOrder, ids).Scan(&homes).Error
	}
	if err != nil {
		return nil, 0, fmt.Errorf("list homes: %w", err)
	}
	return homes, page.total, nil
}

// ListedHome is a row in the staff's list of homes: a home with its owners' masked names.
type ListedHome struct {
	Property
	Owners []string
	// HasAddress is true if a living owner of the home has a postal address. WrongNumber is true if a living owner's phone
	// number is flagged as wrong.
	HasAddress, WrongNumber bool
}

const maskedOwners = "SELECT property_id, name_masked, address <> '' AND " + isAlive + " AS has_address, " +
	HasWrongNumber + " AND " + isAlive + " AS wrong FROM owners o WHERE property_id IN ? ORDER BY property_id, position"

// Listing returns a page of the homes in the caller's area with their owners' masked names, and the total count. The
// homes are in door-to-door order, or best match first if h.Door is set.
func (s *Service) Listing(ctx context.Context, caller model.Caller, h HomeFilter) ([]ListedHome, int64, error) {
	rows, total, err := s.HomesOf(ctx, caller, h)
	if err != nil || len(rows) == 0 {
		return nil, total, err
	}
	ids := slicex.Map(rows, func(p Property) string { return p.ID })
	var owners []struct {
		PropertyID, NameMasked string
		HasAddress, Wrong      bool
	}
	if err := s.DB.Read(ctx).Raw(maskedOwners, ids).Scan(&owners).Error; err != nil {
		return nil, 0, fmt.Errorf("list owners: %w", err)
	}
	out, byID := make([]ListedHome, len(rows)), map[string]*ListedHome{}
	for i, p := range rows {
		out[i].Property, byID[p.ID] = p, &out[i]
	}
	for _, o := range owners {
		l := byID[o.PropertyID]
		l.Owners = append(l.Owners, o.NameMasked)
		l.HasAddress, l.WrongNumber = l.HasAddress || o.HasAddress, l.WrongNumber || o.Wrong
	}
	return out, total, nil
}

// Owner is an owner with the personal data masked.
type Owner struct {
	ID           string            `json:"id"`
	Kind         model.OwnerKind   `json:"kind" enum:"@owner_kind"`
	Name         string            `json:"name_masked"`
	Document     string            `json:"document_masked"`
	DocumentKind rule.DocumentKind `json:"document_kind" enum:"@document_kind," doc:"the kind of the owner's document; empty if the number is an organisation's code, is missing or is of no known kind"`
	Sound        bool              `json:"document_sound" doc:"whether the document number is valid for its kind; only a valid number joins an owner's homes into one voter"`
	Phone        string            `json:"phone_masked"`
	Share        string            `json:"share" doc:"the owner's share of the home, such as 1/2; empty if the share is not known"`
}

// HomeRecord is the staff's record of a home (房屋档案), with personal data masked.
type HomeRecord struct {
	Property
	CertificateMasked string
	NoteMasked        string
	SparePhonesMasked []string
	Owners            []Owner
}

// Home returns the masked record (房屋档案) of a home in the caller's area.
func (s *Service) Home(ctx context.Context, caller model.Caller, id string) (HomeRecord, error) {
	db := s.DB.Read(ctx)
	query := "SELECT " + propertyColumns + " " + propertiesFrom + "p.id = ? AND e.area_code BETWEEN ?"
	p, err := store.One[Property](db, "home "+id, query, id, access.Area(caller.AreaCode))
	if err != nil {
		return HomeRecord{}, err
	}
	r, err := s.readRevision(db, p.Property)
	if err != nil {
		return HomeRecord{}, err
	}
	h := r.Before
	return HomeRecord{Property: *p, CertificateMasked: rule.MaskCertificate(h.Certificate), NoteMasked: h.MaskedRemark(),
		Owners: slicex.Map(h.Owners, maskOwner), SparePhonesMasked: h.MaskedSparePhones()}, nil
}

func maskOwner(p Person) Owner {
	return Owner{
		ID: p.ID, Kind: p.Kind, Name: p.MaskedName(), Document: rule.MaskDocument(p.Document),
		DocumentKind: p.DocumentKind, Sound: p.Sound, Phone: rule.MaskPhone(p.Phone), Share: p.ShareText(),
	}
}

// ShareText returns the share of the home as a fraction, such as 1/2, or "" if it is unknown.
func (p Person) ShareText() string {
	if p.ShareDen == 0 {
		return ""
	}
	return fmt.Sprintf("%d/%d", p.ShareNum, p.ShareDen)
}
