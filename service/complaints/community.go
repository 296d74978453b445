package complaints

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/support/county"
	"gongdi/service/support/messages"
)

// ownCommunity stands in an assignment for the community of the case, unless a department has this code.
const ownCommunity = "community"

// isLedByCommunity reports whether a case is assigned to the community in which it lies.
func isLedByCommunity(c *model.Complaint) bool {
	return c.Status.IsAssigned() && c.DepartmentCode == model.CommunityHandler(c.AreaCode)
}

// nameHandler names a department of a case, or the community that leads it.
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

// readCommunity returns the community of a case as a handler.
func readCommunity(db *gorm.DB, c *model.Complaint) (model.Department, error) {
	community := model.Department{Code: model.CommunityHandler(c.AreaCode)}
	if err := db.Raw(areaName, c.AreaCode).Scan(&community.Name).Error; err != nil {
		return community, fmt.Errorf("name the community of case %s: %w", c.ID, err)
	}
	return community, nil
}

// findAssignableCommunity returns the community to which the street can give a case, or else why it cannot.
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

// isAboutCommunity reports whether a case, or one that is merged into it, is about the community.
func isAboutCommunity(db *gorm.DB, c *model.Complaint) (bool, error) {
	merged, err := listAllMerged(db, c.ID)
	return slices.ContainsFunc(append(merged, *c), func(one model.Complaint) bool { return one.AboutCommunity }), err
}

// checkNotAboutCaller keeps a community from speaking for or to somebody who has complained of it.
func checkNotAboutCaller(caller model.Caller, c *model.Complaint) error {
	if caller.Role == model.RoleCommunity && c.AboutCommunity {
		return fault.ErrForbidden
	}
	return nil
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

// checkCommunityStep lets a community take a handler's steps only in a case that the street gave it.
func (d *runningStep) checkCommunityStep() error {
	isHandling := d.caller.Role == model.RoleCommunity && rightOf[d.act.Step] == model.HandleCases
	if isHandling && d.c.DepartmentCode != model.CommunityHandler(d.c.AreaCode) {
		return fault.ErrForbidden
	}
	return nil
}

// checkCommunityMerge keeps a case about the community from reaching it through a merge.
func (d *runningStep) checkCommunityMerge(host *model.Complaint) error {
	if !isLedByCommunity(host) {
		return nil
	}
	if isAbout, err := isAboutCommunity(d.tx, d.c); err != nil || !isAbout {
		return err
	}
	return fault.InvalidField("body.into", aboutCommunityWords+"，不能并入社区正在办理的诉求")
}
