package collection

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/funds/dues"
)

// ErrAreaChanged means that a home's corrected floor area has already been reviewed, or has changed again since the
// clerk saw it.
var ErrAreaChanged = fault.New(fault.Conflict, "collection_area_changed", "有房屋已经核对过，或者面积又有更正，请刷新后再办")

// HomeArea is a home with its floor area according to the registry.
type HomeArea struct {
	PropertyID string        `json:"property_id" minLength:"1" maxLength:"64"`
	Area       quantity.Area `json:"area_m2,omitempty" doc:"the home's current area in the registry; omitted if unknown"`
}

// AreaChange describes a home whose floor area was corrected after a collection (筹资) had set the amount asked of it.
type AreaChange struct {
	HomeArea
	Label      string        `json:"label"`
	FormerArea quantity.Area `json:"former_area_m2,omitempty"`
	Asked      quantity.Fen  `json:"asked_fen"`
	Proposed   *quantity.Fen `json:"proposed_fen,omitempty" doc:"the amount for the new area, at the rate that applied when the collection was published"`
	Individual bool          `json:"individual" doc:"true if the office has set this home's amount by hand"`
}

// readRate returns the amount that a collection (筹资) asks per floor area, as fixed when it was published. If a total is
// shared by area, homes added after publication do not affect the rate.
func readRate(tx *gorm.DB, c *model.Collection) (collect.Rate, error) {
	rate := collect.Rate{Amount: c.Amount, Area: collect.OneM2, Unit: c.Unit()}
	if c.Basis != collect.TotalByArea {
		return rate, nil
	}
	const query = "SELECT COALESCE(SUM(area), 0) FROM collection_homes WHERE collection_id = ? AND standard > 0"
	area, err := store.Value[quantity.Area](tx, "the areas of collection "+c.ID, query, c.ID)
	rate.Area = area
	return rate, err
}

// ListAreaChanges returns the homes in a fundraising collection (筹资) whose floor area has been corrected, and for which
// a clerk has yet to decide whether the amount asked changes.
func (s *Service) ListAreaChanges(ctx context.Context, v *View) (changes []AreaChange, _ error) {
	rate, err := readRate(s.DB.Read(ctx), &v.Collection)
	if err != nil {
		return nil, err
	}
	for i := range v.Homes {
		h := &v.Homes[i]
		if !h.AreaChanged {
			continue
		}
		change := AreaChange{HomeArea: HomeArea{h.PropertyID, h.CurrentArea}, Label: h.Label, Asked: h.Asked}
		if former := cmp.Or(h.CheckedArea, h.Area); former != nil {
			change.FormerArea = *former
		}
		if fen, known := rate.Apply(h.CurrentArea); known {
			change.Proposed = &fen
		}
		byFormerArea, _ := rate.Apply(change.FormerArea)
		change.Individual = h.Asked != h.Standard && h.Asked != byFormerArea
		changes = append(changes, change)
	}
	return changes, nil
}

// ReviewAreas records a clerk's decision on homes whose floor areas were corrected: it recomputes their amounts if
// recompute is true, and otherwise keeps them. It returns ErrAreaChanged if an area differs from the one that the clerk
// saw.
func (s *Service) ReviewAreas(ctx context.Context, caller model.Caller, of *model.Collection, homes []HomeArea,
	recompute bool, reason string) error {
	if strings.TrimSpace(reason) == "" {
		return fault.InvalidField("body.reason", "请写明原因")
	}
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		c, err := s.lockOpen(tx, of)
		if err != nil {
			return err
		}
		rate, err := readRate(tx, c)
		if err != nil {
			return err
		}
		for i, read := range homes {
			h, err := readChangedHome(tx, c, read)
			if err != nil {
				return err
			}
			asked, known := rate.Apply(h.CurrentArea)
			switch {
			case !recompute:
				err = s.keepAmount(ctx, tx, caller, c, h, reason)
			case known:
				err = s.storeAmount(ctx, tx, caller, c, h, asked, reason)
			default:
				err = fault.InvalidField(fmt.Sprintf("body.homes[%d]", i), h.Label+"的面积不明或有误，无法重算")
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// keepAmount leaves the amount that a collection (筹资) asks of a home unchanged, although the home's floor area was
// corrected. The clerk's reason is appended to any reason stored for an earlier exemption or correction of that amount.
func (s *Service) keepAmount(ctx context.Context, tx *gorm.DB, caller model.Caller, c *model.Collection,
	h *dues.AskedHome, reason string) error {
	former, err := s.Vault.Decrypt(homeReason, h.Reason)
	if err != nil {
		return fmt.Errorf("read the reason of home %s: %w", h.PropertyID, err)
	}
	return s.storeAmount(ctx, tx, caller, c, h, h.Asked, strings.TrimPrefix(former+"；"+reason, "；"))
}

func readChangedHome(tx *gorm.DB, c *model.Collection, read HomeArea) (*dues.AskedHome, error) {
	h, err := dues.ReadAskedHome(tx, c.ID, read.PropertyID)
	if errors.Is(err, fault.ErrNotFound) || err == nil && (!h.AreaChanged || h.CurrentArea != read.Area) {
		return nil, ErrAreaChanged
	}
	return h, err
}
