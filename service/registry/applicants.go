package registry

import (
	"fmt"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/service/support/messages"
)

// ApplicantNotification is a notification of public news, such as could be posted on a wall, for residents whose
// request to be linked to a home (绑定申请) is still pending. Anybody can apply for any home, so the text must not depend
// on what that household has done.
type ApplicantNotification struct {
	messages.Notification
	Homes      clause.Expr // SQL condition that selects the homes concerned; p is properties and e is estates
	OwnersOnly bool        // among verified residents, only owners get a separate message on this subject
}

const applicantsOfHomes = "SELECT b.resident_id " + HomesJoined + `JOIN bindings b ON b.property_id = p.id
WHERE ? AND ` + NotRetired + " AND (b.status = 'pending' OR " + ActiveBinding + ` AND (b.relation = 'owner' OR NOT ?))
GROUP BY b.resident_id HAVING SUM(b.status <> 'pending') = 0 ORDER BY b.resident_id`

// SendToApplicants sends a notification to the residents whose request to link their account to one of news.Homes
// (绑定申请) is still pending. Each gets it once. It skips those who are already notified as verified residents of one of
// these homes.
func SendToApplicants(tx *gorm.DB, news ApplicantNotification, now time.Time) error {
	var residents []string
	if err := tx.Raw(applicantsOfHomes, news.Homes, now, news.OwnersOnly).Scan(&residents).Error; err != nil {
		return fmt.Errorf("find the applicants to tell of %s %s: %w", news.AboutType, news.AboutID, err)
	}
	return messages.Send(tx, residents, news.ForApplicants(), now)
}
