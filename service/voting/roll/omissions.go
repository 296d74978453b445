package roll

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/voting/motion"
)

// retiredHomes selects the homes in a vote's scope that were taken out of use (注销), so that the result can announce
// that they are not on the voter roll. It skips homes already announced in an earlier final result for the same scope.
// For an owners' vote, the results of willingness polls (意愿征询) do not count as such an announcement.
const retiredHomes = `SELECT p.id, p.label, p.property_use FROM properties p
WHERE p.estate_id = ? AND %s = ? AND p.retired_at IS NOT NULL AND NOT EXISTS (
SELECT 1 FROM motions m JOIN roll_omissions o ON o.motion_id = m.id
WHERE m.estate_id = p.estate_id AND o.property_id = p.id AND m.scope_id = ? AND m.stage = 'sealed'
AND m.published_at >= p.retired_at AND (m.kind <> 'willingness' OR m.kind = ?)) ORDER BY p.sort_key, p.id`

func findOmissions(tx *gorm.DB, m *model.Motion) (omitted []model.RollOmission, _ error) {
	homes, err := store.All[model.Property](tx, "the retired homes of motion "+m.ID,
		fmt.Sprintf(retiredHomes, scopeColumn[m.ScopeType]), m.EstateID, m.ScopeID, m.ScopeID, m.Kind)
	if err != nil {
		return nil, err
	}
	for i, p := range homes {
		if m.IncludesUse(p.Use) {
			omitted = append(omitted, model.RollOmission{MotionID: m.ID, PropertyID: p.ID, Position: i + 1, Label: p.Label})
		}
	}
	return omitted, nil
}

// WarnOfRetiredHomes returns a warning that lists the retired (注销) homes that the vote's result will name as left off
// the voter roll.
func (r *Roll) WarnOfRetiredHomes() []motion.Remark {
	if len(r.omitted) == 0 {
		return nil
	}
	labels := slicex.Map(r.omitted, func(o model.RollOmission) string { return o.Label })
	return []motion.Remark{motion.NewRemark("homes_retired", "%d 户已经注销，不计入名册，结果公告中将写明：%s",
		len(labels), strings.Join(labels, "、"))}
}

// OmittedLabels is the query for the labels of the retired homes left off a motion's voter roll, except those that a
// correction has added since. It takes the motion's id.
const OmittedLabels = `SELECT o.label FROM roll_omissions o WHERE o.motion_id = ? AND NOT EXISTS (
SELECT 1 FROM roll_properties h WHERE h.motion_id = o.motion_id AND h.property_id = o.property_id) ORDER BY o.position`

// ListLateHomes returns the labels of the homes that joined a roll after voting had closed, and have no ballot. applied
// holds the motion's applied corrections.
func ListLateHomes(db *gorm.DB, m *model.Motion, applied []model.RollCorrection) ([]string, error) {
	var ids []string
	for _, c := range applied {
		for _, change := range c.Changes {
			if !c.DecidedAt.Before(m.ClosesAt) && slices.Contains(change.Kinds, model.ChangeAdd) {
				ids = append(ids, change.PropertyID)
			}
		}
	}
	if len(ids) == 0 {
		return nil, nil
	}
	const query = `SELECT h.label FROM roll_properties h
JOIN roll_voters v ON v.motion_id = h.motion_id AND v.id = h.voter_id
WHERE h.motion_id = ? AND h.property_id IN ? AND v.choice IN ('', 'invalid') ORDER BY h.position`
	return store.All[string](db, "the homes that joined motion "+m.ID+" late", query, m.VoteID(), ids)
}
