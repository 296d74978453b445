package audit

import (
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// ListObjects returns the IDs of the objects on which an actor has performed an action since the given time, according
// to the audit log. The actor and the action are taken from the Entry argument.
func ListObjects(db *gorm.DB, like Entry, since time.Time) (ids []string, _ error) {
	const query = "SELECT DISTINCT object_id FROM audit_log WHERE actor_id = ? AND action = ? AND outcome = ? AND at > ?"
	return store.All[string](db, "the recent lines of "+like.Actor.ID, query, like.Actor.ID, actionName(like),
		model.AuditDone, since)
}
