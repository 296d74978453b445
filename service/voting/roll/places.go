package roll

import (
	"context"
	"fmt"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

const freezeLabels = `INSERT INTO roll_labels (motion_id, place_id, label)
SELECT m.id, x.id, x.label FROM motions m CROSS JOIN (SELECT id, label FROM buildings WHERE estate_id = @estate
UNION ALL SELECT id, label FROM units WHERE estate_id = @estate) x
WHERE m.estate_id = @estate AND m.stage <> 'draft'
AND NOT EXISTS (SELECT 1 FROM roll_labels l WHERE l.motion_id = m.id)`

// FreezeLabels returns a handler that must run before a building or stairwell is renumbered. A published voter roll
// keeps the old labels, such as 3栋, and a grid worker's access to its homes is checked by label. So the handler records
// which building or stairwell each label on the estate's published rolls stands for.
func (s *Service) FreezeLabels() endings.Consequence {
	freeze := func(r *endings.Run) error {
		if err := s.DB.LockRows(r.Tx, "motions", "estate_id = ? AND stage = 'draft'", r.EstateID); err != nil {
			return err
		}
		return store.Exec(r.Tx, "freeze the labels of the rolls of estate "+r.EstateID, freezeLabels,
			map[string]any{"estate": r.EstateID})
	}
	return endings.Consequence{Tables: "roll_labels", Apply: freeze, Revert: freeze}
}

const votesOfPlace = `SELECT m.title FROM motions m WHERE m.estate_id = @estate AND m.stage = 'published' AND EXISTS (
SELECT 1 FROM roll_properties h JOIN properties p ON p.id = h.property_id WHERE h.motion_id = m.id
AND h.property_id IN @homes AND m.scope_id IN (p.estate_id, p.building_id, p.unit_id)) ORDER BY m.id`

// DescribeRenumbering returns a handler that runs when homes are renumbered. It changes nothing, but tells the clerk
// which running votes keep the door numbers that they were published with.
func DescribeRenumbering() endings.Consequence {
	describe := func(r *endings.Run) error {
		titles, err := store.All[string](r.Tx, "the running votes of "+r.SubjectID, votesOfPlace,
			map[string]any{"estate": r.EstateID, "homes": registry.HomesAt(r.EstateID, r.SubjectID)})
		for _, title := range titles {
			r.Describe("正在进行的表决“%s”照常，其名册、上门名单和纸质票沿用发布时的门牌", title)
		}
		return err
	}
	return endings.Consequence{Tables: "roll_properties roll_voters", Apply: describe, Revert: describe}
}

// RegistryDifferences lists the differences between a voter roll and the registry that call for no correction.
type RegistryDifferences struct {
	Omitted    []string                `json:"retired_homes" doc:"the labels of the homes that were retired (注销) before publication and are named in the result"`
	Renumbered []registry.OutdatedHome `json:"renumbered" doc:"until the seal: the homes whose current label differs from the one on the roll"`
}

const renumberedHomes = `SELECT h.property_id, h.label, CONCAT('现为', p.label) AS message
FROM roll_properties h JOIN properties p ON p.id = h.property_id
WHERE h.motion_id = ? AND p.label <> h.label AND %s = ? AND ` + registry.NotRetired + " ORDER BY h.position"

// ListDifferences returns the retired homes that a vote's result names as left off the roll. Until the vote is final
// (封存) or cancelled, it also returns the homes that have been renumbered since publication.
func (s *Service) ListDifferences(ctx context.Context, m *model.Motion) (*RegistryDifferences, error) {
	db := s.DB.Read(ctx)
	d := &RegistryDifferences{}
	if err := db.Raw(OmittedLabels, m.ID).Scan(&d.Omitted).Error; err != nil {
		return nil, fmt.Errorf("list the retired homes of motion %s: %w", m.ID, err)
	}
	if m.Stage != model.StagePublished {
		return d, nil
	}
	query := fmt.Sprintf(renumberedHomes, scopeColumn[m.ScopeType])
	if err := db.Raw(query, m.ID, m.ScopeID).Scan(&d.Renumbered).Error; err != nil {
		return nil, fmt.Errorf("list the renumbered homes of motion %s: %w", m.ID, err)
	}
	return d, nil
}
