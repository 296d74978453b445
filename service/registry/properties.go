package registry

import (
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/store"
)

// Property is a home with the words for where it is.
type Property struct {
	model.Property
	Building, Unit, Estate string
}

// Homes asks for a part of the homes; empty fields do not narrow it.
type Homes struct {
	EstateID       string
	Building, Unit string // in any spelling
	Room           string
	Incomplete     string // a finding's code, or Any
	Page
}

// Any asks for every incomplete home, whatever it lacks.
const Any = "any"

const (
	propertiesFrom = `FROM properties p JOIN buildings b ON b.id = p.building_id JOIN units u ON u.id = p.unit_id
JOIN estates e ON e.id = p.estate_id WHERE `
	propertyColumns = "p.*, b.label AS building, u.label AS unit, e.name AS estate"
	doorColumns     = `p.id, p.label, p.room, p.floor, p.property_use, b.label AS building, u.label AS unit,
e.name AS estate`
	walkingOrder = "p.estate_id, p.sort_key, p.id"
)

func (h Homes) buildWhere(first string, args ...any) (string, []any) {
	terms := []string{first}
	narrow := func(term, value string) {
		if value != "" {
			terms, args = append(terms, term), append(args, value)
		}
	}
	narrow("p.estate_id = ?", h.EstateID)
	narrow("(SELECT b.label FROM buildings b WHERE b.id = p.building_id) = ?", rule.Building(h.Building))
	narrow("(SELECT u.label FROM units u WHERE u.id = p.unit_id) = ?", rule.Unit(h.Unit))
	narrow("p.room = ?", rule.Room(h.Room))
	if h.Incomplete == Any {
		terms = append(terms, "p.incomplete <> ''")
	} else {
		narrow("p.incomplete = ?", h.Incomplete)
	}
	return strings.Join(terms, " AND "), args
}

// Doors lists the homes of an estate in walking order, with nothing about
// whose they are. An estate that is not there is not found.
func (s *Service) Doors(ctx context.Context, h Homes) ([]Property, int64, error) {
	var p place
	err := s.DB.Read(ctx).Raw(placeOfEstate, h.EstateID).Take(&p).Error
	if err != nil {
		return nil, 0, fmt.Errorf("find estate %s: %w", h.EstateID, store.NotFound(err))
	}
	where, args := h.buildWhere("1 = 1")
	return s.listHomes(ctx, doorColumns, where, args, h.Page)
}

// HomesOf lists the homes in the caller's area, in walking order.
func (s *Service) HomesOf(ctx context.Context, caller model.Caller, h Homes) ([]Property, int64, error) {
	inArea, codes := store.WhereArea("area_code", caller.AreaCode)
	where, args := h.buildWhere("p.estate_id IN (SELECT id FROM estates WHERE "+inArea+")", codes...)
	return s.listHomes(ctx, propertyColumns, where, args, h.Page)
}

func (s *Service) listHomes(ctx context.Context, columns, where string, args []any, p Page) ([]Property, int64, error) {
	return store.Page[Property](s.DB.Read(ctx), store.List{
		Of: "homes", Columns: columns, From: "FROM properties p WHERE " + where, Order: walkingOrder, Args: args,
		ByID: propertiesFrom + "p.id",
	}, p.Offset, p.Limit)
}

// Listed is a home of an estate with its owners masked, as a list shows it.
type Listed struct {
	Property
	Owners []string
}

const maskedOwners = "SELECT property_id, name_masked FROM owners WHERE property_id IN ? ORDER BY property_id, position"

// Listing lists the homes in the caller's area with their owners masked, in
// walking order. A page holds at most 500.
func (s *Service) Listing(ctx context.Context, caller model.Caller, h Homes) ([]Listed, int64, error) {
	rows, total, err := s.HomesOf(ctx, caller, h)
	if err != nil || len(rows) == 0 {
		return nil, total, err
	}
	ids := make([]string, 0, len(rows))
	for _, p := range rows {
		ids = append(ids, p.ID)
	}
	var owners []struct{ PropertyID, NameMasked string }
	if err := s.DB.Read(ctx).Raw(maskedOwners, ids).Scan(&owners).Error; err != nil {
		return nil, 0, fmt.Errorf("list owners: %w", err)
	}
	of := map[string][]string{}
	for _, o := range owners {
		of[o.PropertyID] = append(of[o.PropertyID], o.NameMasked)
	}
	out := make([]Listed, 0, len(rows))
	for _, p := range rows {
		out = append(out, Listed{p, of[p.ID]})
	}
	return out, total, nil
}

// Owner is an owner with the personal data masked.
type Owner struct {
	ID           string            `json:"id"`
	Kind         model.OwnerKind   `json:"kind" enum:"@owner_kind"`
	Name         string            `json:"name_masked"`
	Document     string            `json:"document_masked"`
	DocumentKind rule.DocumentKind `json:"document_kind" enum:"@document_kind," doc:"empty of an organisation's code"`
	Sound        bool              `json:"document_sound" doc:"whether it can be a number of its kind; only then does it join homes to one head"`
	Phone        string            `json:"phone_masked"`
	Share        string            `json:"share" doc:"such as 1/2; empty when it is not known"`
}

// Sheet is what the office keeps of a home (房屋档案), masked.
type Sheet struct {
	Property
	CertificateMasked string
	Owners            []Owner
}

// Home is the sheet of a home in the caller's area.
func (s *Service) Home(ctx context.Context, caller model.Caller, id string) (Sheet, error) {
	return s.readSheet(s.DB.Read(ctx), caller, id)
}

func (s *Service) readSheet(db *gorm.DB, caller model.Caller, id string) (Sheet, error) {
	var p Property
	query := "SELECT " + propertyColumns + " " + propertiesFrom + "p.id = ? AND e.area_code LIKE ?"
	err := db.Raw(query, id, caller.AreaCode+"%").Take(&p).Error
	if err != nil {
		return Sheet{}, fmt.Errorf("read home %s: %w", id, store.NotFound(err))
	}
	rows, err := ownersOf(db, []string{id})
	if err != nil {
		return Sheet{}, err
	}
	h, err := s.openHome(p.Property, rows[id])
	if err != nil {
		return Sheet{}, err
	}
	return Sheet{Property: p, CertificateMasked: rule.MaskCertificate(h.Certificate), Owners: maskOwners(h.Owners)}, nil
}

func maskOwners(people []person) []Owner {
	owners := make([]Owner, 0, len(people))
	for _, p := range people {
		owners = append(owners, Owner{
			ID: p.ID, Kind: p.Kind, Name: p.maskedName(), Document: rule.MaskDocument(p.Document),
			DocumentKind: p.DocumentKind, Sound: p.Sound, Phone: rule.MaskPhone(p.Phone), Share: p.shareText(),
		})
	}
	return owners
}

func (p person) shareText() string {
	if p.ShareDen == 0 {
		return ""
	}
	return fmt.Sprintf("%d/%d", p.ShareNum, p.ShareDen)
}
