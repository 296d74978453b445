package projects

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/county"
	"gongdi/service/support/messages"
)

var errNotNamed = fault.New(fault.Forbidden, fault.ErrForbidden.Code, "街道尚未把本单位指定为这个项目的参与部门，不能登记材料和验收")

// Department is a department that the street has assigned to a project (参与部门).
type Department struct {
	Code    string `json:"code" example:"housing"`
	Name    string `json:"name"`
	Retired bool   `json:"retired,omitempty" doc:"true if the department is retired, so that its accounts can no longer act"`
}

// VisibleTo returns the SQL condition for the projects, aliased p, that the caller may see. A department sees those
// that it carries out (代建单位) or is assigned to (参与部门). For every other role the condition is true.
func VisibleTo(caller model.Caller) clause.Expr {
	switch {
	case caller.Role != model.RoleDepartment:
		return gorm.Expr("1 = 1")
	case caller.Department == "":
		return gorm.Expr("1 = 0")
	}
	return gorm.Expr("(p.party = ? OR p.id IN (SELECT project_id FROM project_departments WHERE department = ?))",
		caller.Department, caller.Department)
}

// FindToRecord returns a project after checking that the caller may upload documents to it and record its final
// inspection (验收).
func (s *Service) FindToRecord(ctx context.Context, caller model.Caller, id string) (*model.Project, error) {
	p, err := s.FindForStaff(ctx, caller, id)
	if err != nil {
		return nil, err
	}
	return p, refuseUnnamed(s.DB.Read(ctx), caller, id)
}

// rightToRecord returns the permission to name in the audit log when the caller uploads a project's document or records
// its final inspection (验收). It is EditProjects if the caller has that permission, which keeps such entries the same as
// in earlier releases. Otherwise it is RecordProjects.
func rightToRecord(caller model.Caller) model.Right {
	if caller.May(model.EditProjects) {
		return model.EditProjects
	}
	return model.RecordProjects
}

// refuseUnnamed returns an error if the caller works for a department that is not among the project's participating
// departments (参与部门). Being the body that carries out the works (代建单位) is not enough.
func refuseUnnamed(db *gorm.DB, caller model.Caller, projectID string) error {
	if caller.Role != model.RoleDepartment {
		return nil
	}
	codes, err := readDepartmentCodes(db, projectID)
	if err == nil && !slices.Contains(codes, caller.Department) {
		return errNotNamed
	}
	return err
}

func readDepartmentCodes(db *gorm.DB, projectID string) ([]string, error) {
	const query = "SELECT department FROM project_departments WHERE project_id = ?"
	return store.All[string](db, "the departments of project "+projectID, query, projectID)
}

// HasDepartment reports whether a department is assigned to the project (参与部门).
func (v *View) HasDepartment(code string) bool {
	return slices.ContainsFunc(v.Departments, func(d Department) bool { return d.Code == code })
}

// listActiveDepartments returns the names of the project's departments that are not retired.
func (v *View) listActiveDepartments() []string {
	var names []string
	for _, d := range v.Departments {
		if !d.Retired {
			names = append(names, d.Name)
		}
	}
	return names
}

// SetDepartments replaces the departments assigned to a project (参与部门), even a stopped one, and notifies the
// departments that are added or removed.
//
// Law: 金府办〔2021〕140号 三(三) and (四) give construction and acceptance to 住建局 and 建投.
func (s *Service) SetDepartments(ctx context.Context, caller model.Caller, id string, codes []string) (*View, error) {
	codes = slices.Compact(slices.Sorted(slices.Values(codes)))
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*View, error) {
		p, err := store.LockOne[model.Project](s.DB, tx, "project", "projects", id)
		if err != nil {
			return nil, err
		}
		before, err := s.readView(tx, id)
		if err != nil {
			return nil, err
		}
		added := slices.DeleteFunc(slices.Clone(codes), before.HasDepartment)
		if err := s.addDepartments(tx, p, added); err != nil {
			return nil, err
		}
		for _, d := range before.Departments {
			if slices.Contains(codes, d.Code) {
				continue
			}
			if err := s.removeDepartment(tx, p, d.Code); err != nil {
				return nil, err
			}
		}
		if err := s.Audit.RecordOn(ctx, tx, caller, model.AssignProjects, p, "name_departments", ""); err != nil {
			return nil, err
		}
		return s.recordOverwrite(tx, caller, before, "指定参与部门")
	})
}

func (s *Service) addDepartments(tx *gorm.DB, p *model.Project, codes []string) error {
	directory, err := county.ReadDirectory(tx)
	if err != nil {
		return err
	}
	for _, code := range codes {
		switch {
		case code == model.StreetDepartment:
			return fault.InvalidField("body.departments", "街道办事处本来就可以登记，不用指定")
		case !directory.Has(code):
			others := slices.DeleteFunc(directory.ListActiveCodes(), func(c string) bool { return c == model.StreetDepartment })
			return fault.UnknownCode("body.departments", "没有这个部门", others)
		case !directory.IsActive(code):
			return fault.InvalidField("body.departments", directory.NameOf(p.AreaCode, code)+"已经停用，不能指定")
		}
		if err := tx.Create(&model.ProjectDepartment{ProjectID: p.ID, Department: code}).Error; err != nil {
			return fmt.Errorf("name a department for project %s: %w", p.ID, err)
		}
	}
	return messages.NotifyDesks(tx, codes, p.AreaCode, messages.Notification{
		Kind: "office_project_assigned", AboutType: "project", AboutID: p.ID, PushText: "本单位有新的改造项目",
		Text: "街道已指定本单位参与" + p.Name + "，可以上传进度和材料、登记验收。"}, s.Now())
}

// removeDepartment removes a department from a project and notifies it. The message has no link, because the department
// may no longer be able to see the project.
func (s *Service) removeDepartment(tx *gorm.DB, p *model.Project, code string) error {
	err := tx.Exec("DELETE FROM project_departments WHERE project_id = ? AND department = ?", p.ID, code).Error
	if err != nil {
		return fmt.Errorf("remove a department from project %s: %w", p.ID, err)
	}
	return messages.NotifyDesks(tx, []string{code}, p.AreaCode, messages.Notification{
		Kind: "office_project_unassigned", AboutType: "former_project", AboutID: p.ID, PushText: "改造项目的参与部门有调整",
		Text: "本单位不再是" + p.Name + "的参与部门，不用再登记材料和验收。"}, s.Now())
}

// listDepartmentCodes returns the codes of the departments assigned to a project (参与部门) and of the one that carries it
// out (代建单位).
func listDepartmentCodes(tx *gorm.DB, p *model.Project) ([]string, error) {
	codes, err := readDepartmentCodes(tx, p.ID)
	if p.Party != "" {
		codes = append(codes, p.Party)
	}
	return codes, err
}
