package registry

import (
	"fmt"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/service/support/messages"
)

// WallNews is a message for applicants. Anybody can apply for any home, so its text must be public, and the same
// whatever her home has done.
type WallNews struct {
	messages.Notification
	Homes      clause.Expr // the condition on homes p of estates e that it concerns them
	OwnersOnly bool        // of the verified residents, only owners get their own message about it
}

const applicantsOfHomes = "SELECT b.resident_id " + HomesJoined + `JOIN bindings b ON b.property_id = p.id
WHERE ? AND ` + Living + " AND (b.status = 'pending' OR " + ActiveBinding + ` AND (b.relation = 'owner' OR NOT ?))
GROUP BY b.resident_id HAVING SUM(b.status <> 'pending') = 0 ORDER BY b.resident_id`

// SendToApplicants tells everybody once who has a pending request for one of the homes, unless she is told as a
// verified resident of one.
func SendToApplicants(tx *gorm.DB, news WallNews, now time.Time) error {
	var residents []string
	if err := tx.Raw(applicantsOfHomes, news.Homes, now, news.OwnersOnly).Scan(&residents).Error; err != nil {
		return fmt.Errorf("find the applicants to tell of %s %s: %w", news.AboutType, news.AboutID, err)
	}
	return messages.Send(tx, residents, news.ForApplicants(), now)
}
