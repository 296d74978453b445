package importing

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/figurelog"
)

// Errors returned when adding or removing a single home.
var (
	ErrPropertyExists = fault.New(fault.Conflict, "property_exists", "这个小区已有这一户，请在它的页面上更正")
	ErrPropertyInUse  = fault.New(fault.Conflict, "property_in_use",
		"只能删除手工新增、且没有绑定、表决或其他业务记录的房屋；导入的房屋请撤销那次导入，或者注销房屋")
)

// NewHome is a home to add by hand because the imported owners' list omitted it. The area and owners may be missing;
// the home is then marked incomplete, as in an import.
type NewHome struct {
	Building, Unit, Room string
	registry.Correction
}

// AddHome adds one home to an estate, with its building and stairwell if they are new. The address is normalised as in
// an import, so that a later import matches the home.
func (s *Service) AddHome(ctx context.Context, caller model.Caller, estateID string, n NewHome) (registry.HomeRecord,
	error) {
	reason, err := registry.CheckReason(n.Reason)
	if err != nil {
		return registry.HomeRecord{}, err
	}
	place, err := n.normalisePlace()
	if err != nil {
		return registry.HomeRecord{}, err
	}
	if err := n.CheckValues(); err != nil {
		return registry.HomeRecord{}, err
	}
	id, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (string, error) {
		p, err := s.placeNewHome(tx, estateID, place)
		if err != nil {
			return "", err
		}
		r := &registry.Revision{Property: p}
		if err := s.ApplyCorrection(&r.After, n.Correction); err != nil {
			return "", err
		}
		r.Property.SortKey = registry.HomeSortKey(place, r.After.Floor)
		if err := s.ReviseHome(r); err != nil {
			return "", err
		}
		r.Entry.StaffID, r.Entry.Reason = caller.ID, "新增房屋："+reason
		if err := insertHome(tx, r); err != nil {
			return "", err
		}
		if _, err := s.FollowHomes(ctx, tx, caller, estateID); err != nil {
			return "", err
		}
		return p.ID, s.AuditHome(ctx, tx, caller, model.EditRegistry, &p, "add", reason)
	})
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return registry.HomeRecord{}, ErrPropertyExists
	}
	if err != nil {
		return registry.HomeRecord{}, err
	}
	return s.Home(ctx, caller, id)
}

func (n *NewHome) normalisePlace() (rule.Home, error) {
	read := rule.ParseHome(n.Building, n.Unit, n.Room)
	place := rule.Home{
		Building: rule.Clean(read.Building, labelLimit), Unit: rule.Clean(read.Unit, labelLimit),
		Room: rule.Clean(read.Room, labelLimit),
	}
	switch {
	case place.Building == "":
		return place, fault.InvalidField("body.building", "请填写楼栋")
	case place.Room == "":
		return place, fault.InvalidField("body.room", "请填写房号")
	case rule.HasSeveralRooms(place.Room):
		return place, fault.InvalidField("body.room", "一次只能新增一户")
	}
	return place, nil
}

// placeNewHome checks that an address is free and returns an unsaved row for a home there. It stores the building and
// stairwell if they are new.
func (s *Service) placeNewHome(tx *gorm.DB, estateID string, place rule.Home) (model.Property, error) {
	p := model.Property{ID: store.NewID(), EstateID: estateID, Room: place.Room, CreatedAt: s.Now()}
	p.Label = place.Label()
	p.LabelPrinted = p.Label
	area, err := s.AreaOf(tx, estateID)
	if err != nil {
		return p, err
	}
	if err := s.lockStreet(tx, area); err != nil {
		return p, err
	}
	estate, err := store.One[model.Estate](tx, "estate "+estateID, "SELECT * FROM estates WHERE id = ?", estateID)
	if err != nil {
		return p, err
	}
	if estate.RetiredAt != nil {
		return p, registry.ErrEstateRetired
	}
	stock, err := readStoredEstate(tx, estateID)
	if err != nil {
		return p, err
	}
	if known := stock.homes[rule.Key(place.Building, place.Unit, place.Room)]; known != nil {
		if known.Retired {
			return p, registry.ErrPropertyRetired.WithExtra("id", known.ID)
		}
		return p, ErrPropertyExists.WithExtra("id", known.ID)
	}
	p.BuildingID, p.UnitID = stock.addPlace(place)
	return p, stock.insertPlaces(tx)
}

func insertHome(tx *gorm.DB, r *registry.Revision) error {
	if err := tx.Create(&r.Property).Error; err != nil {
		return fmt.Errorf("add a home: %w", err)
	}
	if err := errors.Join(store.InsertAll(tx, r.Owners), tx.Create(&r.Entry).Error); err != nil {
		return fmt.Errorf("add the owners and history of home %s: %w", r.Property.ID, err)
	}
	return figurelog.Record(tx, figurelog.Estate, r.Property.EstateID)
}

// RemoveHome deletes a home that was added by hand in error. It returns ErrPropertyInUse if an import has included the
// home, or if it is in use, for example in a binding or a vote.
func (s *Service) RemoveHome(ctx context.Context, caller model.Caller, id, reason string) error {
	reason, err := registry.CheckReason(reason)
	if err != nil {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		p, err := store.One[model.Property](tx, "home "+id, s.DB.Locked(registry.PropertyByID), id)
		if err != nil {
			return err
		}
		if p.ImportID != "" {
			return ErrPropertyInUse
		}
		if _, err := (removal{s, tx, ErrPropertyInUse}).deleteHomes("id", id, "owners", "property_changes"); err != nil {
			return err
		}
		if _, err := s.FollowHomes(ctx, tx, caller, p.EstateID); err != nil {
			return err
		}
		return s.AuditHome(ctx, tx, caller, model.EditRegistry, p, "drop", p.Label+"："+reason)
	})
}
