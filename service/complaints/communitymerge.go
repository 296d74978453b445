package complaints

import (
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/complaint"
)

// A community may merge two cases if it may answer both directly, and may undo its own merges. These limits do not
// apply to the street.

// explainStreetMerge returns the reason why a community may not merge (并案) an open case, or merge another into it. It
// returns "" if the community may do so. matchMergeable is its counterpart in SQL, for lists of cases.
func explainStreetMerge(db *gorm.DB, caller model.Caller, c *model.Complaint) (string, error) {
	switch {
	case c.OutsideRecordID != "":
		return "这是对线下登记的异议", nil
	case !isFreeToAnswer(caller, c):
		return "已经派给其他单位", nil
	}
	return explainStreetOnly(db, c)
}

// checkMayMerge returns an error if the caller is community staff and a community may not merge (并案) the case c. It is
// called for both cases of a merge.
func (d *runningStep) checkMayMerge(c *model.Complaint) error {
	if d.caller.Role != model.RoleCommunity {
		return nil
	}
	reason, err := explainStreetMerge(d.tx, d.caller, c)
	if err != nil || reason == "" {
		return err
	}
	return fault.ErrForbidden.WithDetail("编号 " + c.Number + "：" + reason + "，请由街道合并")
}

// mayUnmerge reports whether the caller may undo a merge (并案). chain starts with the merged case and ends with the main
// case. Community staff may undo only a merge that their own office made. If the main case is closed, their community
// must have handled it. If it is open, it must be one that the community may answer directly (直接答复).
func (s *Service) mayUnmerge(db *gorm.DB, caller model.Caller, chain mergeChain) (bool, error) {
	if caller.Role != model.RoleCommunity {
		return caller.May(model.ConductCases), nil
	}
	office, err := s.officeOf(db, caller)
	if err != nil {
		return false, err
	}
	history, err := readHistory(db, chain[0].ID)
	if err != nil {
		return false, err
	}
	merge := findLastStep(history, complaint.Merge)
	host := chain.handled()
	if merge == nil || merge.ActorName != office || !caller.Covers(host.AreaCode) {
		return false, nil
	}
	if !host.Status.Open() {
		return host.DepartmentCode == model.CommunityHandler(host.AreaCode), nil
	}
	reason, err := explainStreetMerge(db, caller, host)
	return reason == "", err
}

// offerMerges adds to a case's view the action of merging other cases into it (合并同一件事) or of undoing its own merge
// (撤销并案), if the caller may take that action. Merging is offered only for a case that has an estate.
func (s *Service) offerMerges(db *gorm.DB, caller model.Caller, o *CaseView, chain mergeChain) error {
	c := &o.Complaint
	if c.Status == complaint.Merged && c.Words != "" {
		may, err := s.mayUnmerge(db, caller, chain)
		o.offer("unmerge", may)
		return err
	}
	mayMerge := caller.May(model.ConductCases)
	if caller.Role == model.RoleCommunity {
		mayMerge = isFreeToAnswer(caller, c) && o.StreetOnly == ""
	}
	o.offer("absorb", mayMerge && c.Status.Open() && c.EstateID != "" && c.OutsideRecordID == "")
	return nil
}
