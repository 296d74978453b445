package audit

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
)

// ListObjects returns the ids of the things on which an entry's actor has done its action since an instant.
func ListObjects(db *gorm.DB, like Entry, since time.Time) (ids []string, _ error) {
	const query = "SELECT DISTINCT object_id FROM audit_log WHERE actor_id = ? AND action = ? AND outcome = ? AND at > ?"
	if err := db.Raw(query, like.Actor.ID, actionName(like), model.AuditDone, since).Scan(&ids).Error; err != nil {
		return nil, fmt.Errorf("read the recent lines of %s: %w", like.Actor.ID, err)
	}
	return ids, nil
}
