package projects

import (
	"cmp"
	"context"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/schemes"
)

// findAdoptable returns the project that a request to open the entry e means, if another act has already opened it.
// That is the estate's automatic project, if it is of the same batch or its works have not begun. Otherwise it is nil.
func (s *Service) findAdoptable(tx *gorm.DB, caller model.Caller, e *Entry) (*View, error) {
	views, err := s.readProjects(tx, "p.estate_id = ? AND p.origin = ? AND p.stopped_on = ''", e.EstateID,
		model.ProjectAutomatic)
	if err != nil || len(views) == 0 || !caller.Covers(views[0].AreaCode) {
		return nil, err
	}
	if !views[0].isAdoptable(e.BatchYear) {
		return nil, nil
	}
	return s.lockView(tx, views[0].ID)
}

// isAdoptable reports whether v is an automatic project that an entry of the given batch means: it is of that batch, or
// of an earlier one and its works have not begun. An entry of an earlier batch records other, past works.
func (v *View) isAdoptable(year int) bool {
	hasBegun := v.IsCompleted(project.Design) || v.FindCourse().StartedOn() != ""
	isPostponed := year > v.BatchYear && !hasBegun
	return v.Origin == model.ProjectAutomatic && v.StoppedOn == "" && (year == v.BatchYear || isPostponed)
}

// adoptAutomatic matches each imported row that has no stored project to its estate's automatic one, unless another row
// has that, or the row's number belongs to another estate.
func (l *loader) adoptAutomatic() {
	taken := map[*View]bool{}
	for _, r := range l.rows {
		taken[r.old] = true
	}
	for _, r := range l.rows {
		if r.old != nil || r.fault != nil || len(l.known[r.number]) > 0 {
			continue
		}
		year := cmp.Or(readBatchYear(r.cells[yearColumn]), r.titleYear)
		for _, v := range l.ofEstate[r.place.ID] {
			if !taken[v] && v.isAdoptable(cmp.Or(year, v.BatchYear)) {
				r.old = v
				taken[v] = true
			}
		}
	}
}

// dropCopiedMoney empties the money of e, the new entry of the automatic project held, if that is still its schemes'
// and the project now joins a zone (片区) with a shared budget. The same money would otherwise count twice.
func dropCopiedMoney(tx *gorm.DB, held *View, e *Entry) error {
	if held.Origin != model.ProjectAutomatic || e.Zone == held.Zone || e.ownBudget().isEmpty() {
		return nil
	}
	copied, err := schemes.ReadVersions(tx, held.CopiedSchemes)
	if err != nil || !e.ownBudget().hasMoneyOf(sumSchemes(copied).budget) {
		return err
	}
	e.EstateID = held.EstateID
	isShared, err := sharesMoney(tx, e)
	if isShared {
		e.Total = 0
		e.Money = map[model.InvestedSource]quantity.Fen{}
	}
	return err
}

// markImported turns an automatic project into the record of past works, which has no steps.
func markImported(tx *gorm.DB, id string) error {
	err := store.Exec(tx, "delete the steps of project "+id, "DELETE FROM project_steps WHERE project_id = ?", id)
	if err != nil {
		return err
	}
	return updateColumns(tx, &model.Project{ID: id, Origin: model.ProjectImported}, "origin")
}

// adopt enters what a request to open a project gives into the automatic project v, which then counts as entered.
func (s *Service) adopt(ctx context.Context, tx *gorm.DB, caller model.Caller, v *View, given *Entry) error {
	e := copyEntry(&v.Entry)
	overlayFields(&e.Project, &given.Project)
	e.Shared = given.Shared
	if len(given.Works) > 0 {
		e.Works = given.Works
	}
	if !given.ownBudget().isEmpty() {
		e.Total = given.Total
		e.Money = given.Money
	}
	for m, d := range given.Dates {
		e.Dates[m] = model.ProjectDate{Planned: cmp.Or(d.Planned, e.Dates[m].Planned),
			Actual: cmp.Or(d.Actual, e.Dates[m].Actual)}
	}
	if err := s.replaceProject(ctx, tx, caller, &v.Project, &e, "change"); err != nil {
		return err
	}
	return updateColumns(tx, &model.Project{ID: v.ID, Origin: model.ProjectEntered}, "origin")
}

// overlayFields sets the fields of p that are not empty in given, except the money.
func overlayFields(p, given *model.Project) {
	p.BatchYear = given.BatchYear
	p.Number = cmp.Or(given.Number, p.Number)
	p.Zone = cmp.Or(given.Zone, p.Zone)
	p.Name = cmp.Or(given.Name, p.Name)
	p.Address = cmp.Or(given.Address, p.Address)
	p.BuiltYear = cmp.Or(given.BuiltYear, p.BuiltYear)
	p.Buildings = cmp.Or(given.Buildings, p.Buildings)
	p.Units = cmp.Or(given.Units, p.Units)
	p.Households = cmp.Or(given.Households, p.Households)
	p.Area = cmp.Or(given.Area, p.Area)
	p.Longitude = cmp.Or(given.Longitude, p.Longitude)
	p.Latitude = cmp.Or(given.Latitude, p.Latitude)
	p.OverrideReason = cmp.Or(given.OverrideReason, p.OverrideReason)
	p.Nature = cmp.Or(given.Nature, p.Nature)
	p.OriginalUnit = cmp.Or(given.OriginalUnit, p.OriginalUnit)
	p.Fund = cmp.Or(given.Fund, p.Fund)
	p.ManagedBefore = cmp.Or(given.ManagedBefore, p.ManagedBefore)
	p.ManagedAfter = cmp.Or(given.ManagedAfter, p.ManagedAfter)
	p.ResponsibleUnit = cmp.Or(given.ResponsibleUnit, p.ResponsibleUnit)
	p.ResponsiblePerson = cmp.Or(given.ResponsiblePerson, p.ResponsiblePerson)
	p.Party = cmp.Or(given.Party, p.Party)
	p.Contractor = cmp.Or(given.Contractor, p.Contractor)
	p.ContractorPhone = cmp.Or(given.ContractorPhone, p.ContractorPhone)
	p.Supervisor = cmp.Or(given.Supervisor, p.Supervisor)
	p.Designer = cmp.Or(given.Designer, p.Designer)
	p.WorksDone = cmp.Or(given.WorksDone, p.WorksDone)
	p.Paid = cmp.Or(given.Paid, p.Paid)
}

// followBatch gives an automatic project that is moved to another batch a number and a name of that year, unless staff
// have chosen their own. Nobody chose the year in which it was opened.
func (s *Service) followBatch(tx *gorm.DB, held, row *model.Project) (err error) {
	if held.Origin != model.ProjectAutomatic || row.BatchYear == held.BatchYear {
		return nil
	}
	if row.Name == held.Name {
		row.Name = nameInBatch(held, row.BatchYear)
	}
	if row.Number == held.Number && givenNumber.MatchString(row.Number) {
		row.Number, err = s.nextNumber(tx, held.AreaCode, row.BatchYear)
	}
	return err
}
