package complaints

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/messages"
)

// Holder is the kind of office that has a case, or that closed it.
type Holder string

// The kinds of office that can have a case.
const (
	HeldByStreet     Holder = "street"
	HeldByCommunity  Holder = "community"
	HeldByDepartment Holder = "department"
)

// FindHolder returns who has a case. Until it is assigned, and after it was returned, that is the street, whatever lead
// department it names. isFirst says that the community will look at the new case first.
func FindHolder(c *model.Complaint, isFirst bool) Holder {
	hasLead := c.Status.IsAssigned() || c.Status.HasAnswer()
	switch {
	case isFirst:
		return HeldByCommunity
	case !hasLead, c.DepartmentCode == model.StreetDepartment:
		return HeldByStreet
	case model.IsCommunityHandler(c.DepartmentCode):
		return HeldByCommunity
	}
	return HeldByDepartment
}

// isForCommunity reports whether a case is new, and of a kind that its community answers by itself. It ignores the
// cases merged into c, whose secrecy the reporter of c must not learn.
func isForCommunity(c *model.Complaint) bool {
	isCalm := c.Danger == model.NoDanger && c.SuspectedDanger == model.NoDanger
	return c.Status == complaint.Submitted && isCalm && !c.Secret && c.Channel != model.ByHotline &&
		c.OutsideRecordID == ""
}

// isCommunityFirst reports whether a case is for its community, and that community has an account.
func isCommunityFirst(db *gorm.DB, c *model.Complaint) (bool, error) {
	if !isForCommunity(c) {
		return false, nil
	}
	return store.Value[bool](db, "whether the community of case "+c.ID+" has an account",
		"SELECT ? IN ("+messages.StaffedCommunities+")", c.AreaCode)
}
