package complaints

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/county"
	"gongdi/service/support/messages"
)

// ownCommunity is a special department code: assigning a case to it means that the community where the case arose
// handles it. If a real department has this code, the code means that department instead.
const ownCommunity = "community"

// isLedByCommunity reports whether the street has assigned a case to its community office (社区) instead of a department.
func isLedByCommunity(c *model.Complaint) bool {
	return c.Status.IsAssigned() && hasCommunityAsLead(c)
}

// nameHandler returns the display name of a case's handler: a department, or the community that leads the case.
func nameHandler(directory *county.Directory, c *model.Complaint, code string) string {
	if model.IsCommunityHandler(code) {
		return c.DepartmentName
	}
	return directory.NameOf(c.AreaCode, code)
}

func setLead(c *model.Complaint, lead model.Department) {
	c.DepartmentCode = lead.Code
	c.DepartmentName = lead.Name
	c.Clause = lead.Clause
}

// readCommunity returns the community of a case in the form of a department, so that it can act as a handler.
func readCommunity(db *gorm.DB, c *model.Complaint) (model.Department, error) {
	name, err := store.Value[string](db, "the name of the community of case "+c.ID, areaName, c.AreaCode)
	return model.Department{Code: model.CommunityHandler(c.AreaCode), Name: name}, err
}

// findAssignableCommunity returns the community to which the street can assign a case, or else a message that explains
// why it cannot.
func findAssignableCommunity(db *gorm.DB, c *model.Complaint) (_ *model.Department, refusal string, _ error) {
	if c.AreaCode == model.StreetOf(c.AreaCode) {
		return nil, "这件诉求没有登记小区，请先更正小区，再交给社区", nil
	}
	if isAbout, err := isAboutCommunity(db, c); err != nil || isAbout {
		return nil, aboutCommunityWords + "，不能交给社区办理", err
	}
	community, err := readCommunity(db, c)
	if err != nil {
		return nil, "", err
	}
	staffed, err := messages.ListStaffedDesks(db, c.AreaCode)
	if err != nil || !slices.Contains(staffed, community.Code) {
		return nil, community.Name + "没有账号，收不到派单", err
	}
	return &community, "", nil
}

const aboutCommunityWords = "居民反映的是对社区的意见"

// isAboutCommunity reports whether a case, or one that is merged into it, is a complaint against the community office
// (社区).
func isAboutCommunity(db *gorm.DB, c *model.Complaint) (bool, error) {
	return holdsForAny(db, c, func(one model.Complaint) bool { return one.AboutCommunity })
}

// holdsForAny reports whether a test holds for a case, or for one that is merged into it.
func holdsForAny(db *gorm.DB, c *model.Complaint, test func(model.Complaint) bool) (bool, error) {
	merged, err := listAllMerged(db, c.ID)
	return slices.ContainsFunc(append(merged, *c), test), err
}

func (d *runningStep) giveToCommunity() error {
	community, refusal, err := findAssignableCommunity(d.tx, d.c)
	if err != nil {
		return err
	}
	if community == nil {
		return fault.InvalidField("body.department", refusal)
	}
	setLead(d.c, *community)
	return nil
}

// checkCommunityStep returns fault.ErrForbidden if community staff try an action reserved for the case's handler
// (承办单位), such as answering, when the case is not assigned to their community. Nor do they call back (回访) a secret
// reporter.
func (d *runningStep) checkCommunityStep() error {
	if d.act.Step == complaint.CallBack && d.caller.Kind == model.StaffSession {
		return checkKnowsReporter(d.caller, d.c)
	}
	isHandling := d.caller.Role == model.RoleCommunity && rightOf[d.act.Step] == model.HandleCases
	if isHandling && !hasCommunityAsLead(d.c) {
		return fault.ErrForbidden
	}
	return nil
}

// checkCommunityMerge keeps a community office from handling a complaint about itself. host is the case into which the
// complaint is to be merged (并案). It returns an error if the complaint is about the community office and a community
// office is in charge of host.
func (d *runningStep) checkCommunityMerge(host *model.Complaint) error {
	if !isLedByCommunity(host) {
		return nil
	}
	if isAbout, err := isAboutCommunity(d.tx, d.c); err != nil || !isAbout {
		return err
	}
	return fault.InvalidField("body.into", aboutCommunityWords+"，不能并入社区正在办理的诉求")
}
