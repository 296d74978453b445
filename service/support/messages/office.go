package messages

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// activeAccounts is the start of a query for the staff accounts that are not disabled. Append a condition to it.
const activeAccounts = "SELECT a.id FROM staff a WHERE a.disabled_at IS NULL AND "

// deskAccounts selects the active staff accounts that cover @area and belong to one of @departments. Street and
// community accounts are included if @departments contains the code @street or @community respectively.
const deskAccounts = activeAccounts + `SUBSTR(@area, 1, LENGTH(a.area_code)) = a.area_code
AND (a.role = 'department' AND a.department IN @departments OR a.role = 'street' AND @street IN @departments
OR a.role = 'community' AND @community IN @departments)
ORDER BY a.id`

// communityAccounts selects the active staff accounts of the community @area.
const communityAccounts = activeAccounts + `a.role = 'community' AND a.area_code = @area ORDER BY a.id`

// NotifyDesks sends a notification to the active staff accounts that belong to one of the given departments and cover
// the area. Use model.StreetDepartment as the street office's code, and model.CommunityHandler(area) as the
// community's. Call it inside the transaction of the change that it reports.
func NotifyDesks(tx *gorm.DB, departments []string, area string, notification Notification, at time.Time) error {
	if len(departments) == 0 {
		return nil
	}
	return notifyAccounts(tx, deskAccounts, map[string]any{"area": area, "departments": departments,
		"street": model.StreetDepartment, "community": model.CommunityHandler(area)}, notification, at)
}

// StaffedDepartments selects the departments that have an active account covering an area. Its argument is the area
// code.
const StaffedDepartments = `SELECT DISTINCT department FROM staff WHERE disabled_at IS NULL AND role = 'department'
AND SUBSTR(?, 1, LENGTH(area_code)) = area_code`

// StaffedCommunities selects the areas of the communities that have an active account.
const StaffedCommunities = "SELECT area_code FROM staff WHERE disabled_at IS NULL AND role = 'community'"

// HasStreetAccount reports whether an active account of the street role covers an area.
func HasStreetAccount(db *gorm.DB, area string) (has bool, _ error) {
	const query = `SELECT COUNT(*) > 0 FROM staff WHERE disabled_at IS NULL AND role = 'street'
AND SUBSTR(?, 1, LENGTH(area_code)) = area_code`
	return store.Value[bool](db, "the accounts of a street", query, area)
}

// ListStaffedDesks returns the codes of the offices that can handle a case (诉求) in an area: the departments and the
// community that have an active staff account there, and always the street office.
func ListStaffedDesks(db *gorm.DB, area string) ([]string, error) {
	var codes []string
	if err := db.Raw(StaffedDepartments, area).Scan(&codes).Error; err != nil {
		return nil, fmt.Errorf("find the departments that have an account: %w", err)
	}
	var communities []string
	if err := db.Raw(StaffedCommunities+" AND area_code = ?", area).Scan(&communities).Error; err != nil {
		return nil, fmt.Errorf("find the accounts of a community: %w", err)
	}
	if len(communities) > 0 {
		codes = append(codes, model.CommunityHandler(area))
	}
	return append(codes, model.StreetDepartment), nil
}

// NotifyCommunity puts a notification into the inbox of every active account of a community.
func NotifyCommunity(tx *gorm.DB, area string, notification Notification, at time.Time) error {
	return notifyAccounts(tx, communityAccounts, map[string]any{"area": area}, notification, at)
}

// NotifyAccount puts a notification into the inbox of one staff account, unless it is disabled.
func NotifyAccount(tx *gorm.DB, staffID string, notification Notification, at time.Time) error {
	return notifyAccounts(tx, activeAccounts+"a.id = @id", map[string]any{"id": staffID}, notification, at)
}

// administrators selects the accounts that administer the installation. With several streets these are the county's
// administrators, if there are any. An administrator who is limited to a community is never among them.
const administrators = activeAccounts + `a.role = @role AND LENGTH(a.area_code) <= 9 AND (LENGTH(a.area_code) = 6
OR NOT EXISTS (SELECT 1 FROM areas WHERE LENGTH(parent) = 6 AND added_later = 1)
OR NOT EXISTS (SELECT 1 FROM staff c WHERE c.role = @role AND c.disabled_at IS NULL AND LENGTH(c.area_code) = 6))
ORDER BY a.id`

// NotifyAdministrators puts a notification into the inboxes of the installation's administrators. If streets were added
// and the county has administrators of its own, only those are notified.
func NotifyAdministrators(tx *gorm.DB, notification Notification, at time.Time) error {
	return notifyAccounts(tx, administrators, map[string]any{"role": model.RoleAdmin}, notification, at)
}

func notifyAccounts(tx *gorm.DB, query string, args map[string]any, notification Notification, at time.Time) error {
	var whom []string
	if err := tx.Raw(query, args).Scan(&whom).Error; err != nil {
		return fmt.Errorf("find whom to tell of %s %s: %w", notification.AboutType, notification.AboutID, err)
	}
	message := notification.newMessage(at.UTC())
	all := make([]model.InboxMessage, 0, len(whom))
	for _, staffID := range whom {
		message.ID = store.NewID()
		message.StaffID = staffID
		all = append(all, message)
	}
	return SendAll(tx, all)
}
