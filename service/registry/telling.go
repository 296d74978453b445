package registry

import (
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/service/support/messages"
)

// SendToOwners puts a notification into the inboxes of a home's bound owners.
func SendToOwners(tx *gorm.DB, propertyID string, n messages.Notification, now time.Time) error {
	owners, err := OwnersOf(tx, []string{propertyID}, now)
	if err != nil {
		return err
	}
	residents := slicex.Map(owners, func(o BoundOwner) string { return o.ResidentID })
	return messages.Send(tx, slices.Compact(residents), n, now)
}

// boundOwnerIDs selects the owners whose account is linked to their home (绑定). If a link does not say which owner it
// belongs to, it counts only where the home has a single owner.
const boundOwnerIDs = "SELECT o.id FROM " + ActiveBindings + ` b JOIN owners o ON o.property_id = b.property_id
WHERE b.property_id IN ? AND b.relation = 'owner' AND (b.owner_id = o.id OR b.owner_id = ''
AND NOT EXISTS (SELECT 1 FROM owners x WHERE x.property_id = o.property_id AND x.id <> o.id))`

// ListBoundOwnerIDs returns the ids of those owners of the given homes who have a bound resident account.
func ListBoundOwnerIDs(db *gorm.DB, propertyIDs []string, now time.Time) (ids []string, _ error) {
	return store.All[string](db, "the owners who have bound", boundOwnerIDs, now, propertyIDs)
}
