package projects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"golang.org/x/sync/errgroup"
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/model/rule/project"
	"gongdi/service/funds"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/county"
)

// View is a project with all the related data that the project ledger (项目台账) shows.
type View struct {
	Entry
	Estate, Community, PartyName string
	Departments                  []Department
	Register                     Register
	// Takings is what came for the whole estate, not just this project. It is totalled by group of funding
	// sources, such as public finance (财政).
	Takings map[model.MoneyGroup]collect.Takings
	// SharedWith lists the project numbers of the estate's other projects. The money in Takings may belong to them as
	// well as to this project.
	SharedWith                 []string
	Consents                   *Consents // vote and survey results; loaded only for Excel export and import
	Steps                      []model.ProjectStep
	OpenProblems, LateProblems int

	zone zone
}

// Register holds an estate's construction year and size according to the registry (房屋档案).
type Register struct {
	BuiltYear *int
	registry.EstateSize
}

// EffectiveRegister returns the estate's construction year and size as the project ledger (项目台账) shows them. A value
// entered on the project takes precedence over the value from the registry of homes.
func (v *View) EffectiveRegister() Register {
	r := v.Register
	r.BuiltYear = cmp.Or(v.BuiltYear, r.BuiltYear)
	r.Buildings = *cmp.Or(v.Buildings, &r.Buildings)
	r.Units = *cmp.Or(v.Units, &r.Units)
	r.Households = *cmp.Or(v.Households, &r.Households)
	if v.Area != nil {
		r.Area = *v.Area
		r.WithoutArea = 0
	}
	return r
}

// IsCompleted reports whether a step was completed.
func (v *View) IsCompleted(step project.Step) bool {
	return slices.ContainsFunc(v.Steps, func(d model.ProjectStep) bool { return d.Step == step })
}

// CurrentStep returns a project's first uncompleted step, or "" if all steps are completed.
func (v *View) CurrentStep() project.Step {
	for _, step := range project.Steps {
		if !v.IsCompleted(step) {
			return step
		}
	}
	return ""
}

// Planned returns the project's planned money from one group of funding sources.
func (v *View) Planned(group model.MoneyGroup) quantity.Fen {
	return v.ownBudget().sumByGroup()[group]
}

// ListWaivers returns the completed steps whose unmet conditions the county waived (放行).
func (v *View) ListWaivers() []model.ProjectStep {
	return slicex.Filter(v.Steps, func(d model.ProjectStep) bool { return d.PassReason != "" })
}

// Filter selects projects from the project ledger. An empty field matches all projects.
type Filter struct {
	BatchYear int          `query:"batch_year" minimum:"0" maximum:"9999"`
	EstateID  string       `query:"estate_id" maxLength:"64"`
	Step      project.Step `query:"step" enum:"@project_step" doc:"returns only the projects that are currently at this step"`
}

const (
	ledgerOrder          = " ORDER BY p.batch_year DESC, p.number, p.id"
	projectsWithRegister = `SELECT p.*, e.name AS estate, e.built_year AS register_year, COALESCE((SELECT a.name
FROM areas a
WHERE a.code = e.area_code AND a.type = 'community'), '') AS community,
(SELECT COUNT(*) FROM project_problems q WHERE q.project_id = p.id AND q.closed_at IS NULL) AS open_problems,
(SELECT COUNT(*) FROM project_problems q WHERE q.project_id = p.id AND q.closed_at IS NULL
AND q.due_on < ? AND p.stopped_on = '') AS late_problems
FROM projects p JOIN estates e ON e.id = p.estate_id WHERE `
)

// List returns a page of the projects in the caller's area, and their total number. A department sees only its own
// projects.
func (s *Service) List(ctx context.Context, caller model.Caller, f Filter, offset, limit int) ([]View, int64, error) {
	where, args := access.WhereArea("p.area_code", caller.AreaCode)
	narrow := func(condition string, values ...any) { where, args = where+" AND "+condition, append(args, values...) }
	visible := VisibleTo(caller)
	narrow(visible.SQL, visible.Vars...)
	if f.BatchYear != 0 {
		narrow("p.batch_year = ?", f.BatchYear)
	}
	if f.EstateID != "" {
		narrow("p.estate_id = ?", f.EstateID)
	}
	if f.Step != "" {
		narrow("p.stopped_on = ''")
	}
	db := s.DB.Read(ctx)
	// A county has only a few thousand projects, so one query both counts them and finds the page.
	var all []*listedProject
	err := store.RunQueries(db, store.Query{
		SQL: "SELECT p.id, p.estate_id FROM projects p WHERE " + where + ledgerOrder, Args: args,
		NextRow: store.AppendTo(&all, func(p *listedProject) []any { return []any{&p.ID, &p.EstateID} }),
	})
	if err == nil && f.Step != "" {
		all, err = keepAtStep(db, all, f.Step)
	}
	if err != nil {
		return nil, 0, fmt.Errorf("find projects: %w", err)
	}
	var ids, estates []string
	for _, p := range all[min(offset, len(all)):min(offset+limit, len(all))] {
		ids, estates = append(ids, p.ID), append(estates, p.EstateID)
	}
	views, err := s.loadPage(db, ids, estates)
	return views, int64(len(all)), err
}

type listedProject struct{ ID, EstateID string }

// keepAtStep returns the projects that are waiting at the given step: they have completed the previous step but not
// this one. The filtering is done in Go, because two subqueries in the list query take MariaDB three times as long.
func keepAtStep(db *gorm.DB, all []*listedProject, step project.Step) ([]*listedProject, error) {
	completed := func(step project.Step, ids *[]string) store.Query {
		return store.Query{
			SQL: "SELECT project_id FROM project_steps WHERE step = ? ORDER BY project_id", Args: []any{string(step)},
			NextRow: func() []any { *ids = append(*ids, ""); return []any{&(*ids)[len(*ids)-1]} },
		}
	}
	var done, doneBefore []string
	before, _ := step.Before()
	err := store.RunQueries(db, completed(step, &done), completed(before, &doneBefore))
	return slices.DeleteFunc(all, func(p *listedProject) bool {
		_, passed := slices.BinarySearch(done, p.ID)
		_, reached := slices.BinarySearch(doneBefore, p.ID)
		return passed || before != "" && !reached
	}), err
}

// loadPage loads projects like loadProjects, but reads the projects and their estates' data concurrently. It must be
// called outside a transaction.
func (s *Service) loadPage(db *gorm.DB, ids, estates []string) ([]View, error) {
	var facts estateFacts
	var group errgroup.Group
	group.Go(func() (err error) { facts, err = readEstateFacts(db, estates); return err })
	views, err := s.readProjects(db, "p.id IN ?", ids)
	if err := cmp.Or(group.Wait(), err); err != nil {
		return nil, err
	}
	facts.addTo(views)
	return views, nil
}

// Read returns one project with its related data, or fault.ErrNotFound.
func (s *Service) Read(ctx context.Context, id string) (*View, error) {
	return s.readView(s.DB.Read(ctx), id)
}

func (s *Service) readView(tx *gorm.DB, id string) (*View, error) {
	views, err := s.loadProjects(tx, "p.id = ?", id)
	if err == nil && len(views) == 0 {
		err = fault.ErrNotFound
	}
	if err != nil {
		return nil, err
	}
	return &views[0], nil
}

type shownRow struct {
	model.Project
	Estate, Community          string
	RegisterYear               *int
	OpenProblems, LateProblems int
}

// loadProjects loads the projects that match where, with their related data. Most of that data is read in batches of
// 500 projects.
func (s *Service) loadProjects(tx *gorm.DB, where string, args ...any) ([]View, error) {
	views, err := s.readProjects(tx, where, args...)
	if err != nil {
		return nil, err
	}
	for some := range slices.Chunk(views, 500) {
		estates := slicex.Map(some, func(v View) string { return v.EstateID })
		facts, err := readEstateFacts(tx, estates)
		if err != nil {
			return nil, err
		}
		facts.addTo(some)
	}
	return views, nil
}

// readProjects loads the renewal projects that match an SQL condition, with the rows that belong to them. It does not
// load the further data on their estates (estateFacts).
func (s *Service) readProjects(tx *gorm.DB, where string, args ...any) ([]View, error) {
	rows, err := store.All[shownRow](tx, "projects", projectsWithRegister+where+ledgerOrder,
		append([]any{quantity.DateOf(s.Now())}, args...)...)
	if err != nil {
		return nil, err
	}
	directory, err := county.ReadDirectory(tx)
	if err != nil {
		return nil, err
	}
	views := make([]View, 0, len(rows))
	for i := range rows {
		r := &rows[i]
		v := View{
			Entry: Entry{Project: r.Project, Money: map[model.InvestedSource]quantity.Fen{},
				Dates: map[model.Milestone]model.ProjectDate{}},
			Estate: r.Estate, Community: r.Community, PartyName: directory.NameOf(r.AreaCode, r.Party),
			Takings: map[model.MoneyGroup]collect.Takings{}, OpenProblems: r.OpenProblems, LateProblems: r.LateProblems,
			Register: Register{BuiltYear: r.RegisterYear},
		}
		if v.ResponsiblePerson, err = s.Vault.Decrypt(personField, r.ResponsiblePerson); err != nil {
			return nil, fmt.Errorf("read project %s: %w", r.ID, err)
		}
		views = append(views, v)
	}
	for some := range slices.Chunk(views, 500) {
		if err := loadParts(tx, some, directory); err != nil {
			return nil, err
		}
	}
	return views, addZones(tx, views)
}

// estateFacts holds the data about some estates that is needed to show their projects: each estate's size, the money
// that it has received, and its projects' reference numbers. Money is kept by estate because the funds ledger does not
// record it by project.
type estateFacts struct {
	sizes    map[string]registry.EstateSize
	takings  map[string]funds.TakingsByGroup
	projects []struct{ EstateID, Number string }
}

func readEstateFacts(tx *gorm.DB, estates []string) (f estateFacts, err error) {
	if f.takings, err = funds.ReadTakings(tx, estates); err != nil {
		return f, err
	}
	if f.sizes, err = registry.ReadSizes(tx, estates); err != nil {
		return f, err
	}
	const query = "SELECT estate_id, number FROM projects WHERE estate_id IN ? ORDER BY number"
	if err := tx.Raw(query, estates).Scan(&f.projects).Error; err != nil {
		return f, fmt.Errorf("find the projects of estates: %w", err)
	}
	return f, nil
}

func (f estateFacts) addTo(views []View) {
	for i := range views {
		v := &views[i]
		v.Register.EstateSize = f.sizes[v.EstateID]
		maps.Copy(v.Takings, f.takings[v.EstateID])
		for _, p := range f.projects {
			if p.EstateID == v.EstateID && p.Number != v.Number {
				v.SharedWith = append(v.SharedWith, p.Number)
			}
		}
	}
}

func loadParts(tx *gorm.DB, views []View, directory *county.Directory) error {
	ids, at := make([]string, len(views)), map[string]*View{}
	for i := range views {
		ids[i], at[views[i].ID] = views[i].ID, &views[i]
	}
	var works []model.ProjectWork
	var money []model.ProjectMoney
	var dates []*model.ProjectDate // Dates and steps are about a dozen rows per project.
	var steps []*model.ProjectStep
	var departments []*model.ProjectDepartment
	ofProjects, args := store.WhereIn("project_id", ids)
	err := errors.Join(
		tx.Raw("SELECT * FROM project_works WHERE project_id IN ? ORDER BY project_id, position", ids).Scan(&works).Error,
		tx.Raw("SELECT * FROM project_money WHERE project_id IN ?", ids).Scan(&money).Error,
		store.RunQueries(tx, store.Query{
			SQL: "SELECT project_id, milestone, planned, actual FROM project_dates WHERE " + ofProjects, Args: args,
			NextRow: store.AppendTo(&dates, func(d *model.ProjectDate) []any {
				return []any{&d.ProjectID, &d.Milestone, &d.Planned, &d.Actual}
			}),
		}, store.Query{
			SQL: "SELECT project_id, step, staff_id, done_at, pass_reason, lacked, is_automatic FROM project_steps WHERE " +
				ofProjects,
			Args: args,
			NextRow: store.AppendTo(&steps, func(d *model.ProjectStep) []any {
				return []any{&d.ProjectID, &d.Step, &d.StaffID, &d.DoneAt, &d.PassReason, store.JSONColumn(&d.Lacked),
					&d.IsAutomatic}
			}),
		}, store.Query{
			SQL:  "SELECT project_id, department FROM project_departments WHERE " + ofProjects + " ORDER BY department",
			Args: args,
			NextRow: store.AppendTo(&departments, func(d *model.ProjectDepartment) []any {
				return []any{&d.ProjectID, &d.Department}
			}),
		}),
	)
	if err != nil {
		return fmt.Errorf("read what belongs to projects: %w", err)
	}
	for _, w := range works {
		at[w.ProjectID].Works = append(at[w.ProjectID].Works, w)
	}
	for _, m := range money {
		at[m.ProjectID].Money[m.Source] = m.Planned
	}
	for _, d := range dates {
		at[d.ProjectID].Dates[d.Milestone] = *d
	}
	for _, d := range departments {
		v := at[d.ProjectID]
		v.Departments = append(v.Departments, Department{Code: d.Department,
			Name: directory.NameOf(v.AreaCode, d.Department), Retired: !directory.IsActive(d.Department)})
	}
	slices.SortStableFunc(steps, func(a, b *model.ProjectStep) int { // One act can complete several steps.
		return cmp.Or(a.DoneAt.Compare(b.DoneAt), slices.Index(project.Steps, a.Step)-slices.Index(project.Steps, b.Step))
	})
	for _, d := range steps {
		at[d.ProjectID].Steps = append(at[d.ProjectID].Steps, *d)
	}
	return nil
}

func datesOf(tx *gorm.DB, projectID string) (map[model.Milestone]model.ProjectDate, error) {
	rows, err := store.All[model.ProjectDate](tx, "the dates of project "+projectID,
		"SELECT * FROM project_dates WHERE project_id = ?", projectID)
	return slicex.KeyBy(rows, func(d model.ProjectDate) model.Milestone { return d.Milestone }), err
}

func stepsOf(tx *gorm.DB, projectID string) ([]model.ProjectStep, error) {
	return store.All[model.ProjectStep](tx, "the steps of project "+projectID,
		"SELECT * FROM project_steps WHERE project_id = ?", projectID)
}
