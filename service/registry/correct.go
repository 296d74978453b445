package registry

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/support/audit"
	"gongdi/service/support/endings"
	"gongdi/service/support/figurelog"
)

// ErrPropertyChanged says that somebody else changed the home after it was read.
var ErrPropertyChanged = fault.New(fault.Conflict, "property_changed", "这一户的信息刚刚被其他人修改过，请刷新后再改")

// Correction holds the changes that staff make to a home's record. A nil field is left unchanged.
type Correction struct {
	Area        *quantity.Area
	AreaSource  *model.AreaSource
	Owners      []OwnerCorrection // the complete list of owners, in order; nil for no change
	Floor       *int
	Use         *model.Use
	Certificate *string // the property certificate's number; empty removes it
	Tenure      *model.Tenure
	Note        *string // masked numbers in the text stand for the stored ones; empty removes the note
	Reason      string
	Version     *int // the version that the client read, for optimistic locking; nil skips the check
}

// OwnerCorrection holds the new values of one owner. A nil Document, Phone or Share keeps that owner's stored value,
// and an empty one clears it. An empty Name keeps the stored name if ID is given.
type OwnerCorrection struct {
	ID           string  `json:"id,omitempty" maxLength:"64" doc:"the id of the stored owner; fields that are omitted keep their stored values"`
	Name         string  `json:"name,omitempty" maxLength:"100" doc:"the owner's name; may be omitted if id is given"`
	Document     *string `json:"document,omitempty" maxLength:"64" doc:"the owner's document number; an empty string removes the number"`
	DocumentKind *string `json:"document_kind,omitempty" enum:"@document_kind," doc:"the kind of document that the given or stored number belongs to; if omitted, the kind is inferred from a given number, and a stored number keeps its kind"`
	Phone        *string `json:"phone,omitempty" maxLength:"40" doc:"the owner's phone number; an empty string removes the number"`
	Share        *string `json:"share,omitempty" maxLength:"20" doc:"the owner's share of the home, such as 1/2; an empty string removes the share"`
}

// Correct completes or corrects a home's record (补正) and stores the reason in its history. It flags the record as
// incomplete if it lacks a floor area or an owner, or has an invalid ID number, and clears that flag otherwise.
func (s *Service) Correct(ctx context.Context, caller model.Caller, id string, c Correction) (HomeRecord, error) {
	if _, err := s.runCorrection(ctx, caller, id, c, false); err != nil {
		return HomeRecord{}, err
	}
	return s.Home(ctx, caller, id)
}

// PreviewCorrection returns sentences that tell the clerk what a correction of a home's record would cause. It stores
// nothing.
func (s *Service) PreviewCorrection(ctx context.Context, caller model.Caller, id string,
	c Correction) ([]string, error) {
	return s.runCorrection(ctx, caller, id, c, true)
}

func (s *Service) runCorrection(ctx context.Context, caller model.Caller, id string, c Correction,
	dryRun bool) ([]string, error) {
	reason, err := CheckReason(c.Reason)
	if err != nil {
		return nil, err
	}
	if err := c.checkCorrection(); err != nil {
		return nil, err
	}
	if err := s.CheckPropertyInArea(ctx, caller, id); err != nil {
		return nil, err
	}
	return s.changeHome(ctx, caller, dryRun, func(tx *gorm.DB) (*Revision, error) {
		r, err := s.correctHome(tx, id, c)
		if err == nil {
			r.Entry.Reason = reason
		}
		return r, err
	})
}

// changeHome runs revise and stores the resulting change to one home, unless dryRun is set. It returns sentences that
// describe the side effects to the clerk.
func (s *Service) changeHome(ctx context.Context, caller model.Caller, dryRun bool,
	revise func(*gorm.DB) (*Revision, error)) (sentences []string, err error) {
	_, err = s.Endings.Transact(ctx, dryRun, func(ctx context.Context, tx *gorm.DB) (*endings.View, error) {
		r, err := revise(tx)
		if err != nil {
			return nil, err
		}
		if sentences, err = s.StoreChange(ctx, tx, caller, r); err != nil {
			return nil, err
		}
		sentences = append(sentences, r.unbound...)
		verified, err := s.NumbersChanged(ctx, tx, caller, ListChangedNumbers(r))
		if len(verified) > 0 {
			sentences = append(sentences, fmt.Sprintf("%d 份待核实的申请，微信确认的号码与名册相符，随即通过并通知本人", len(verified)))
		}
		return nil, err
	})
	return sentences, err
}

// StoreChange stores a change to a home, whose row the caller has locked, and writes the audit entry. It returns
// sentences that describe the side effects to the clerk. It does nothing if no field has changed.
func (s *Service) StoreChange(ctx context.Context, tx *gorm.DB, caller model.Caller, r *Revision) ([]string, error) {
	if len(ChangedFields(r.Before, r.After)) == 0 {
		return nil, nil
	}
	r.Entry.StaffID = caller.ID
	ofSale, err := s.ChangeOwners(ctx, tx, caller, []*Revision{r})
	if err != nil {
		return nil, err
	}
	ofPhones, err := s.DescribeOldPhones(tx, r)
	if err != nil {
		return nil, err
	}
	sentences := slices.Concat(ofSale, ofPhones)
	if err := saveRevision(tx, r); err != nil {
		return nil, err
	}
	if r.concernsRolls() {
		proposals, err := s.FollowHomes(ctx, tx, caller, r.Property.EstateID)
		if err != nil {
			return nil, err
		}
		for _, p := range proposals {
			sentences = append(sentences, p.Message)
		}
	}
	if r.transfer != nil {
		return sentences, s.AuditHome(ctx, tx, caller, model.EditRegistry, &r.Property, "transfer", reasonInHistory)
	}
	if len(ofSale) > 0 {
		return sentences, s.AuditHome(ctx, tx, caller, model.EditRegistry, &r.Property, "correct", reasonInHistory)
	}
	return sentences, s.AuditHome(ctx, tx, caller, model.EditRegistry, &r.Property, "correct", r.Entry.Reason)
}

// reasonInHistory replaces the reason in the audit log when a home changes owners, because the real reason is the
// family's private matter.
const reasonInHistory = "理由见房屋的修改记录"

// AuditHome writes the audit entry for an action on a home.
func (s *Service) AuditHome(ctx context.Context, tx *gorm.DB, caller model.Caller, right model.Right, p *model.Property,
	verb, reason string) error {
	area, err := s.AreaOf(tx, p.EstateID)
	if err != nil {
		return err
	}
	return s.Audit.Record(ctx, tx, audit.Entry{
		Actor: caller, Right: right, Verb: verb, ObjectType: "property", ObjectID: p.ID, AreaCode: area, Reason: reason,
	})
}

const certificateLimit = 100

var uses = []model.Use{
	model.UseUnknown, model.UseResidential, model.UseMixed, model.UseCommercial, model.UseOffice, model.UseParking,
	model.UseStorage, model.UseCommon, model.UseOther,
}

var areaSources = []model.AreaSource{
	model.AreaUnknown, model.AreaRegistered, model.AreaSurveyed, model.AreaContracted, model.AreaDeclared,
}

func (c *Correction) checkCorrection() error {
	if c.Area == nil && c.AreaSource == nil && c.Owners == nil && c.Floor == nil && c.Use == nil &&
		c.Certificate == nil && c.Tenure == nil && c.Note == nil {
		return fault.InvalidField("body", "没有要修改的内容")
	}
	return c.CheckValues()
}

// CheckValues validates the area, area source, use and list of owners in a correction, where they are set.
func (c *Correction) CheckValues() error {
	switch {
	case c.Area != nil && *c.Area <= 0:
		return fault.InvalidField("body.area_m2", "面积应当大于零")
	case c.AreaSource != nil && !slices.Contains(areaSources, *c.AreaSource):
		return fault.UnknownCode("body.area_source", "没有这种面积来源", areaSources)
	case c.Use != nil && !slices.Contains(uses, *c.Use):
		return fault.UnknownCode("body.use", "没有这种用途", uses)
	case c.Owners != nil && len(c.Owners) == 0:
		return fault.InvalidField("body.owners", "至少填写一位产权人")
	}
	return nil
}

// LockRevision locks a home's row and returns a new revision of it. It returns ErrPropertyChanged if version, which the
// caller read earlier, is out of date, and ErrPropertyRetired if the home is retired.
func (s *Service) LockRevision(tx *gorm.DB, id string, version *int) (*Revision, error) {
	p, err := store.One[model.Property](tx, "home "+id, s.DB.Locked(PropertyByID), id)
	if err != nil {
		return nil, err
	}
	if p.RetiredAt != nil {
		return nil, ErrPropertyRetired
	}
	if version != nil && *version != p.Version {
		return nil, ErrPropertyChanged
	}
	return s.readRevision(tx, *p)
}

func (s *Service) correctHome(tx *gorm.DB, id string, c Correction) (*Revision, error) {
	r, err := s.LockRevision(tx, id, c.Version)
	if err != nil {
		return nil, err
	}
	if err := s.ApplyCorrection(&r.After, c); err != nil {
		return nil, err
	}
	r.After.Occupancy = r.Before.OccupancyUnder(r.After.Owners)
	r.After.DropSellersPhones(r.Before)
	if c.Floor != nil {
		if r.Property.SortKey, err = s.SortKeyOf(tx, &r.Property, c.Floor); err != nil {
			return nil, err
		}
	}
	return r, s.ReviseHome(r)
}

// ApplyCorrection applies a correction to the in-memory state of a home; it stores nothing.
func (s *Service) ApplyCorrection(h *HomeState, c Correction) (err error) {
	if c.Area != nil {
		h.Area = c.Area
	}
	if c.AreaSource != nil {
		h.AreaSource = *c.AreaSource
	}
	if c.Floor != nil {
		h.Floor = c.Floor
	}
	if c.Use != nil {
		h.Use = *c.Use
	}
	if c.Certificate != nil {
		h.Certificate = rule.Clean(*c.Certificate, certificateLimit)
	}
	if c.Tenure != nil {
		h.Tenure = *c.Tenure
	}
	if c.Note != nil {
		if err := h.editRemark(*c.Note); err != nil {
			return err
		}
	}
	if c.Owners != nil {
		if h.Owners, err = ownersAfter(h.Owners, c.Owners, quantity.DateOf(s.Now())); err != nil {
			return err
		}
	}
	h.AssessCompleteness(h.Incomplete)
	return nil
}

const placeLabels = `SELECT b.label AS building, u.label AS unit FROM buildings b
JOIN units u ON u.building_id = b.id WHERE u.id = ?`

// SortKeyOf returns the sort key that the home would have on the given floor.
func (s *Service) SortKeyOf(tx *gorm.DB, p *model.Property, floor *int) (string, error) {
	var labels struct{ Building, Unit string }
	if err := tx.Raw(placeLabels, p.UnitID).Take(&labels).Error; err != nil {
		return "", fmt.Errorf("find the unit of home %s: %w", p.ID, err)
	}
	return HomeSortKey(rule.Home{Building: labels.Building, Unit: labels.Unit, Room: p.Room}, floor), nil
}

// saveRevision stores a revised home and its history, without the owners.
func saveRevision(tx *gorm.DB, r *Revision) error {
	if err := tx.Select("*").Where("id = ?", r.Property.ID).Updates(&r.Property).Error; err != nil {
		return fmt.Errorf("change home %s: %w", r.Property.ID, err)
	}
	if err := tx.Create(&r.Entry).Error; err != nil {
		return fmt.Errorf("keep the history of home %s: %w", r.Property.ID, err)
	}
	if !EqualValues(r.Before.Floor, r.After.Floor) {
		if err := OutdateOrder(tx, r.Property.EstateID); err != nil {
			return err
		}
	}
	return figurelog.Record(tx, figurelog.Estate, r.Property.EstateID)
}
