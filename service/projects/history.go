package projects

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/support/corrections"
)

// ManagementWords maps each mode of estate management to its Chinese label.
var ManagementWords = map[model.ManagementMode]string{model.SelfManaged: "居民自治管理", model.CompanyManaged: "业主选聘物业公司",
	model.CommunityManaged: "社区托管", model.EmployerManaged: "原产权单位管理"}

// lockView locks a project and returns its state before a change.
func (s *Service) lockView(tx *gorm.DB, id string) (*View, error) {
	if _, err := s.lockProject(tx, id); err != nil {
		return nil, err
	}
	return s.readView(tx, id)
}

// recordOverwrite writes the values that a save replaced to the project's change history, and returns the saved
// project. form names the form that was saved, and is stored as the reason.
func (s *Service) recordOverwrite(tx *gorm.DB, caller model.Caller, before *View, form string) (*View, error) {
	after, err := s.readView(tx, before.ID)
	if err != nil {
		return nil, err
	}
	return after, s.Corrections.RecordOverwrite(tx, caller, corrections.Overwrite{Table: "projects", ID: before.ID,
		Reason: form, Before: snapshotProject(before, after), After: snapshotProject(after, before)})
}

// snapshotProject returns the field values of the project v for the change history. The argument other is the same
// project before or after the change; work items that are equal in both are left out.
func snapshotProject(v, other *View) (values corrections.Snapshot) {
	for _, c := range columns {
		switch {
		case c.read == nil:
		case c.head == paidHead && v.FindPaid() != nil:
			values.AddKnown(c.head, c.head, c.show(v))
		case c.isMoney() && !c.isShared() && v.Total != 0: // If there is a total, a source of 0 is a real value.
			values.AddKnown(c.head, c.head, c.show(v))
		default:
			values.Add(c.head, c.head, c.show(v))
		}
	}
	values.Add("contractor_telephone", "施工现场电话", v.ContractorPhone)
	values.Add("result", "验收结论", ResultWords[v.Result])
	values.Add("opinion", "验收意见", v.Opinion)
	values.Add("reported_on", "验收上报日期", v.ReportedOn)
	values.Add("receiver", "接收单位", v.Receiver)
	departments := slicex.Map(v.Departments, func(d Department) string { return d.Name })
	values.Add("departments", "参与部门", strings.Join(departments, "、"))
	works := describeWorks(v)
	for _, work := range describeWorks(other) {
		if i := slices.Index(works, work); i >= 0 {
			works = slices.Delete(works, i, i+1)
		}
	}
	values.Add("works", worksTab, strings.Join(works, "；"))
	return values
}

func describeWorks(v *View) []string {
	return slicex.Map(v.Works, func(w model.ProjectWork) string {
		return fmt.Sprintf("%s（%s，计划 %s，完成 %s %s）", w.Item, model.WorkClasses[w.Class],
			w.Planned(), w.Finished(), w.Unit)
	})
}

func snapshotFindings(c *Candidate) (values corrections.Snapshot) {
	answers := map[project.Answer]string{project.Yes: "是", project.No: "不是"}
	for _, p := range c.Points {
		if f := p.Found; f != nil {
			values.Add(string(f.Aspect), p.Name, answers[f.Answer]+"，"+f.Words)
		}
	}
	return values
}

func snapshotManagement(m *model.EstateManagement) (values corrections.Snapshot) {
	if m == nil {
		return nil
	}
	values.Add("mode", "管理方式", ManagementWords[m.Mode])
	values.Add("company", "物业公司或单位", m.Company)
	values.Add("begins_on", "起始日期", m.BeginsOn)
	values.Add("ends_on", "到期日", m.EndsOn)
	values.AddKnown("from_residents", "居民一年共交(元)", m.FromResidents)
	values.AddKnown("from_common", "公共收益一年(元)", m.FromCommon)
	values.AddKnown("fee_monthly", "每户每月(元)", m.FeeMonthly)
	values.AddKnown("fee_area", "每平方米每月(元)", m.FeeArea)
	values.Add("services", "购买的服务", strings.Join(m.Services, "、"))
	values.Add("text", "说明", m.Words)
	return values
}
