package authority

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/roll"
)

var residentsOfHomes = "SELECT DISTINCT p.property_id, t.resident_id FROM " +
	registry.ResidentLinks("b.property_id IN ?") +
	" t CROSS JOIN roll_properties p ON p.motion_id = ? AND p.property_id = t.property_id WHERE " + roll.IsOwner +
	" OR t.relation <> 'owner' AND ? = 'willingness' ORDER BY t.resident_id"

const residentsOfDraftHomes = "SELECT DISTINCT b.property_id, b.resident_id FROM " + registry.ActiveBindings +
	" b WHERE b.property_id IN ? AND (b.relation = 'owner' OR ? = 'willingness') ORDER BY b.resident_id"

// ResidentsByHome returns, by home id, the residents whose link to a home (绑定) lets them vote for it in a motion. A
// draft motion is treated as if it were published now. Proxies (代理人) are not included.
func ResidentsByHome(db *gorm.DB, m *model.Motion, homeIDs []string, now time.Time) (map[string][]string, error) {
	query, args := residentsOfHomes, []any{homeIDs, now, homeIDs, m.VoteID(), m.Kind}
	if m.Stage == model.StageDraft {
		query, args = residentsOfDraftHomes, []any{now, homeIDs, m.Kind}
	}
	var rows []struct{ PropertyID, ResidentID string }
	if err := db.Raw(query, args...).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find the accounts that may cast in motion %s: %w", m.ID, err)
	}
	residents := map[string][]string{}
	for _, r := range rows {
		residents[r.PropertyID] = append(residents[r.PropertyID], r.ResidentID)
	}
	return residents, nil
}
