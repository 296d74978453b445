package notices

import (
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// MatterPublicity is a draft or published publicity notice (公示) about one version of a scheme, lift plan or the like.
type MatterPublicity struct {
	ID, AboutID      string
	AboutVersion     int
	Stage            model.NoticeStage
	BeginsOn, EndsOn quantity.Date
	LastHandledAt    *time.Time // the latest step on any of its objections; nil if there is none
}

const publicitiesOfMatters = `SELECT n.id, n.about_id, n.about_version, n.stage, n.begins_on, n.ends_on,
h.at AS last_handled_at FROM notices n LEFT JOIN objection_steps h ON h.id = (SELECT s.id FROM objections o
JOIN objection_steps s ON s.objection_id = o.id WHERE o.notice_id = n.id ORDER BY s.at DESC, s.id LIMIT 1)
WHERE n.about_type = ? AND n.about_id IN ? AND n.kind = 'publicity' AND n.stage <> 'withdrawn'
ORDER BY n.about_version, n.ends_on, n.created_at, n.id`

// ListPublicities returns the publicity notices about the given objects that are not withdrawn, ordered by the version
// that they are about and then by their last day.
func ListPublicities(tx *gorm.DB, aboutType string, ids []string) ([]MatterPublicity, error) {
	return store.All[MatterPublicity](tx, "the publicities of some of "+aboutType, publicitiesOfMatters, aboutType, ids)
}
