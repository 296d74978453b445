package complaints

import (
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
)

// Contractor is a firm that is at work in a case's estate.
type Contractor struct {
	Project   string `json:"project"`
	Name      string `json:"name"`
	Telephone string `json:"telephone,omitempty" doc:"the contractor's telephone number at the works site"`
}

// contractorsAtWork selects the contractors that are at work in an estate. Works normally run from their start until
// they pass acceptance (验收) or are stopped.
const contractorsAtWork = `SELECT p.name AS project, p.contractor AS name, p.contractor_telephone AS telephone
FROM projects p WHERE p.estate_id = ? AND p.contractor <> '' AND p.stopped_on = '' AND p.result <> 'qualified'
AND (p.works_done > 0 OR EXISTS (SELECT 1 FROM project_dates d WHERE d.project_id = p.id AND d.actual <> ''
AND d.milestone IN ('started', 'finished')))
AND (p.result = 'to_rectify' OR NOT EXISTS (SELECT 1 FROM project_dates d WHERE d.project_id = p.id AND d.actual <> ''
AND d.milestone IN ('accepted', 'handed_over'))) ORDER BY p.batch_year, p.id`

// addContractors adds to an open case the contractors at work in its estate, and a text for forwarding the case to
// them. Complaints against the community office are not forwarded. Nor are neighbours' disputes and objections, unless
// the category is still only a guess.
func (s *Service) addContractors(db *gorm.DB, caller model.Caller, o *CaseView) error {
	// A guessed category can be wrong: a report of sand dumped at a door reads like a neighbours' dispute.
	isCategoryGuessed := o.Status == complaint.Submitted && o.CategoryBy != ""
	isKnownPrivate := isPrivate(&o.Complaint) && !isCategoryGuessed
	isPassedOn := o.Status.Open() && o.EstateID != "" && !isKnownPrivate && !o.AboutCommunity
	if !isPassedOn || !caller.May(model.FileComplaints) {
		return nil
	}
	if err := db.Raw(contractorsAtWork, o.EstateID).Scan(&o.Contractors).Error; err != nil {
		return fmt.Errorf("find the contractors for case %s: %w", o.ID, err)
	}
	lacksMatter := o.Wordless && o.SummarySaid == ""
	if len(o.Contractors) == 0 || lacksMatter {
		return nil
	}
	m, err := s.readMatter(db, &o.Complaint, outsiders)
	if err != nil {
		return err
	}
	o.ContractorText = strings.Join([]string{
		"居民反映：" + m.text(),
		"地点：" + strings.TrimSpace(o.Estate+" "+m.place),
		"反映日期：" + quantity.DateOf(o.FiledAt).Words(),
		"请处理后回复，编号 " + o.Number + "。",
	}, "\n")
	return nil
}
