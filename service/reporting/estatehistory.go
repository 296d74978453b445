package reporting

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
)

const estateHistory = `SELECT '表决' FROM motions WHERE estate_id = @id AND stage IN ('published', 'sealed')
UNION SELECT '改造方案' FROM schemes WHERE estate_id = @id AND stage = 'open'
UNION SELECT '电梯方案' FROM lift_plans WHERE estate_id = @id AND stage = 'open'
UNION SELECT '筹资' FROM collections WHERE estate_id = @id AND stage = 'open'
UNION SELECT '改造项目' FROM projects WHERE estate_id = @id
UNION SELECT '线下登记' FROM endings WHERE estate_id = @id AND kind = 'outside_record' AND status = 'effective'
UNION SELECT '业主组织' FROM resident_bodies WHERE estate_id = @id ORDER BY 1`

// ListEstateHistory returns the Chinese labels of the kinds of record that an estate has, such as votes, renewal
// schemes and projects. Draft and cancelled votes do not count, nor do withdrawn schemes and lift plans.
func ListEstateHistory(db *gorm.DB, estateID string) (kinds []string, _ error) {
	return store.All[string](db, "the history of estate "+estateID, estateHistory, map[string]any{"id": estateID})
}
