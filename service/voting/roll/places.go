package roll

import (
	"context"
	"fmt"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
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

const (
	runningVotes = "SELECT m.title FROM motions m WHERE m.estate_id = @estate AND m.stage = 'published' AND "
	hasHomes     = "EXISTS (SELECT 1 FROM roll_properties h WHERE h.motion_id = m.id AND h.property_id IN @homes )"
	lacksHomes   = "NOT " + hasHomes + ` AND EXISTS (SELECT 1 FROM properties p WHERE p.id IN @homes
AND m.scope_id IN (p.estate_id, p.building_id, p.unit_id))`
)

func describeRunningVotes(condition, format string) func(*endings.Run) error {
	return func(r *endings.Run) error {
		var titles []string
		args := map[string]any{"estate": r.EstateID, "homes": registry.HomesAt(r.EstateID, r.SubjectID)}
		if err := r.Tx.Raw(runningVotes+condition+" ORDER BY m.id", args).Scan(&titles).Error; err != nil {
			return fmt.Errorf("list the running votes of %s: %w", r.SubjectID, err)
		}
		for _, title := range titles {
			r.Describe(format, title)
		}
		return nil
	}
}

// DescribeRetirement returns a handler that runs when homes are taken out of use (注销). It changes nothing, but tells
// the clerk which running votes still have those homes on their voter roll. When the homes are put back into use, it
// tells the clerk which running votes have a roll without those homes.
func DescribeRetirement() endings.Consequence {
	return endings.Consequence{
		Tables: "motions roll_properties",
		Apply:  describeRunningVotes(hasHomes, "正在进行的表决“%s”名册不变，业主仍可投票；要从中去掉，须在表决页面提出名册更正"),
		Revert: describeRunningVotes(lacksHomes, "正在进行的表决“%s”名册不变；要补入，须在表决页面提出名册更正"),
	}
}

// DescribeRenumbering returns a handler that runs when homes are renumbered. It changes nothing, but tells the clerk
// which running votes keep the door numbers that they were published with.
func DescribeRenumbering() endings.Consequence {
	describe := describeRunningVotes(hasHomes, "正在进行的表决“%s”照常，其名册、上门名单和纸质票沿用发布时的门牌")
	return endings.Consequence{Tables: "roll_properties roll_voters", Apply: describe, Revert: describe}
}

// RegistryDifferences lists homes that were retired (注销) before a voter roll was published, or that have changed in the
// registry since.
type RegistryDifferences struct {
	Omitted    []string                `json:"retired_homes" doc:"the labels of the homes that were retired (注销) before publication and are named in the result"`
	ToCorrect  []registry.OutdatedHome `json:"to_correct" doc:"until the seal: the homes that were retired, restored, moved out of the scope or changed in area since publication; only a roll correction brings these changes into the roll"`
	Renumbered []registry.OutdatedHome `json:"renumbered" doc:"until the seal: the homes whose current label differs from the one on the roll, except those listed in to_correct"`
}

const changedHomes = `SELECT h.property_id, h.label, p.label AS label_now, h.area, p.area AS area_now,
CASE WHEN p.retired_at IS NOT NULL THEN 'retired' WHEN %s <> @scope THEN 'moved'
WHEN COALESCE(p.area, 0) <> COALESCE(h.area, 0) THEN 'area' ELSE 'label' END AS kind, h.position
FROM roll_properties h JOIN properties p ON p.id = h.property_id WHERE h.motion_id = @id
AND (p.retired_at IS NOT NULL OR COALESCE(p.area, 0) <> COALESCE(h.area, 0) OR p.label <> h.label)
UNION ALL SELECT p.id, p.label, p.label, NULL, NULL, 'restored', 0 FROM roll_omissions o
JOIN properties p ON p.id = o.property_id WHERE o.motion_id = @id AND ` + registry.NotRetired + ` AND NOT EXISTS (
SELECT 1 FROM roll_properties h WHERE h.motion_id = o.motion_id AND h.property_id = p.id) ORDER BY 7, 1`

// CompareWithRegistry compares a motion's voter roll with the current registry of homes, and returns the homes that
// have been retired (注销), renumbered or resized since publication. It does not report changed owners or new homes. It
// also lists the retired homes that the vote's result names as left off the roll, and reports those of them that have
// since been restored. Once the vote is final (封存) or cancelled, it fills in only Omitted.
func (s *Service) CompareWithRegistry(ctx context.Context, m *model.Motion) (*RegistryDifferences, error) {
	db, c := s.DB.Read(ctx), &RegistryDifferences{}
	if err := db.Raw(OmittedLabels, m.ID).Scan(&c.Omitted).Error; err != nil {
		return nil, fmt.Errorf("list the retired homes of motion %s: %w", m.ID, err)
	}
	if m.Stage != model.StagePublished {
		return c, nil
	}
	var rows []struct {
		PropertyID, Label, LabelNow, Kind string
		Area, AreaNow                     *quantity.Area
	}
	query := fmt.Sprintf(changedHomes, scopeColumn[m.ScopeType])
	if err := db.Raw(query, map[string]any{"id": m.ID, "scope": m.ScopeID}).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("compare the roll of motion %s with the registry: %w", m.ID, err)
	}
	for _, row := range rows {
		list, message := &c.ToCorrect, "现为"+row.LabelNow
		switch row.Kind {
		case "retired":
			message = "已注销，本次表决仍计入"
		case "restored":
			message = "注销已撤回，本次表决尚未计入"
		case "moved":
			message += "，已不在表决范围内，本次表决仍计入"
		case "area":
			message = registry.DescribeAreaChange(row.Area, row.AreaNow) + "，本次表决仍按原面积"
		default:
			list = &c.Renumbered
		}
		*list = append(*list, registry.OutdatedHome{PropertyID: row.PropertyID, Label: row.Label, Message: message})
	}
	return c, nil
}
