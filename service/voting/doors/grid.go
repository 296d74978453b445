package doors

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/voting/roll"
)

// RequireVoterAccess returns fault.ErrNotFound if the voter is not on the motion's voter roll, or if the caller is a
// grid worker (网格员) who is not assigned to the building of the voter's first home.
func (s *Service) RequireVoterAccess(ctx context.Context, caller model.Caller, m *model.Motion, voterID string) error {
	buildings, err := s.GridBuildings(ctx, caller, m)
	if err != nil {
		return err
	}
	voter, err := roll.FindVoter(s.DB.Read(ctx), m.ID, voterID)
	if err != nil {
		return err
	}
	if caller.Role == model.RoleGrid && !slices.Contains(buildings, voter.Building) {
		return fault.ErrNotFound
	}
	return nil
}

// GridMember is a grid worker (网格员) with the buildings assigned to them.
type GridMember struct {
	ID        string         `json:"id"`
	Username  string         `json:"username"`
	Buildings []GridBuilding `json:"buildings" gorm:"-"`

	ETag string `json:"etag,omitempty" gorm:"-" doc:"in the list: the row's version, for If-Match"`
}

// GridBuilding is a building assigned to a grid worker (网格员).
type GridBuilding struct {
	ID     string `json:"id"`
	Label  string `json:"label"`
	Estate string `json:"estate"`
}

const (
	gridMembers = `SELECT id, username FROM staff WHERE role = 'grid' AND disabled_at IS NULL AND area_code BETWEEN ?
ORDER BY username`
	membersBlocks = `SELECT b.id, b.label, e.name AS estate FROM staff_buildings s JOIN buildings b ON b.id = s.building_id
JOIN estates e ON e.id = b.estate_id WHERE s.staff_id = ? ORDER BY e.name, b.sort_key`
	blocksWithin = `SELECT b.id FROM buildings b JOIN estates e ON e.id = b.estate_id
WHERE b.id IN ? AND e.area_code BETWEEN ? AND e.area_code BETWEEN ?`
)

// ListGridMembers returns the grid workers (网格员) in the caller's area whose accounts are not disabled.
func (s *Service) ListGridMembers(ctx context.Context, caller model.Caller) ([]GridMember, error) {
	db := s.DB.Read(ctx)
	var members []GridMember
	if err := db.Raw(gridMembers, access.Area(caller.AreaCode)).Scan(&members).Error; err != nil {
		return nil, fmt.Errorf("list the grid: %w", err)
	}
	for i := range members {
		if err := db.Raw(membersBlocks, members[i].ID).Scan(&members[i].Buildings).Error; err != nil {
			return nil, fmt.Errorf("list the buildings of a grid: %w", err)
		}
	}
	return members, nil
}

// FindGridMember returns the account of a grid worker (网格员) in the caller's area, or fault.ErrNotFound for any other
// account.
func (s *Service) FindGridMember(ctx context.Context, caller model.Caller, staffID string) (*model.Staff, error) {
	return store.One[model.Staff](s.DB.Read(ctx), "a member of the grid",
		"SELECT * FROM staff WHERE id = ? AND role = 'grid' AND area_code BETWEEN ?", staffID, access.Area(caller.AreaCode))
}

// AssignBuildings replaces the set of buildings assigned to a grid worker (网格员).
func (s *Service) AssignBuildings(ctx context.Context, caller model.Caller, member *model.Staff,
	buildingIDs []string) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		var known []string
		if len(buildingIDs) > 0 {
			if err := tx.Raw(blocksWithin, buildingIDs, access.Area(caller.AreaCode),
				access.Area(member.AreaCode)).Scan(&known).Error; err != nil {
				return fmt.Errorf("find buildings: %w", err)
			}
		}
		if err := tx.Exec("DELETE FROM staff_buildings WHERE staff_id = ?", member.ID).Error; err != nil {
			return fmt.Errorf("assign a grid: %w", err)
		}
		for i, id := range buildingIDs {
			if !slices.Contains(known, id) || slices.Contains(buildingIDs[:i], id) {
				return fault.InvalidField(fmt.Sprintf("body.building_ids[%d]", i), "没有这一栋，或者不在其辖区内")
			}
			if err := tx.Create(&model.StaffBuilding{StaffID: member.ID, BuildingID: id}).Error; err != nil {
				return fmt.Errorf("assign a grid: %w", err)
			}
		}
		return s.Audit.Record(ctx, tx, audit.Entry{
			Actor: caller, Right: model.AssignGrid, Verb: "assign", ObjectType: "staff", ObjectID: member.ID,
			AreaCode: member.AreaCode,
		})
	})
}
