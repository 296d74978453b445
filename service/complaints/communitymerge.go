package complaints

import (
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/complaint"
)

// A community merges cases of which it may answer both directly, and undoes its own merges. The street has no limits.

// explainStreetMerge returns the reason why only the street office may merge (并案) an open case, or merge another into
// it. It returns "" if a community may do so. matchMergeable is the same rule as a query.
func explainStreetMerge(db *gorm.DB, caller model.Caller, c *model.Complaint) (string, error) {
	switch {
	case c.OutsideRecordID != "":
		return "这是对线下登记的异议", nil
	case !isFreeToAnswer(caller, c):
		return "已经派给其他单位", nil
	}
	return explainStreetOnly(db, c)
}

// checkMayMerge returns an error if the caller is community staff and only the street office may merge (并案) the case c.
// It is called for both cases of a merge.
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

// mayUnmerge reports whether the caller may undo the merge (并案) of the case chain[0] into a main case. A community
// account may do so only if its own office made the merge. In addition, a closed main case must have been handled by
// that community, and an open main case must be one that the community may answer directly (直接答复).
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
	var mergedBy string
	for i := range history {
		if history[i].Step == complaint.Merge {
			mergedBy = history[i].ActorName
		}
	}
	host := chain.handled()
	if mergedBy != office || !caller.Covers(host.AreaCode) {
		return false, nil
	}
	if !host.Status.Open() {
		return host.DepartmentCode == model.CommunityHandler(host.AreaCode), nil
	}
	reason, err := explainStreetMerge(db, caller, host)
	return reason == "", err
}

// offerMerges adds the actions 合并同一件事 and 撤销并案 where the caller may take them.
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
