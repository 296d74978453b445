package projects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/county"
	"gongdi/service/support/figurelog"
)

// Errors from creating, changing or withdrawing a project.
var (
	ErrHasHistory    = fault.New(fault.Conflict, "project_has_history", "这个项目已有进度、问题、资料、施工安排、验收或者已完成的步骤，不能撤销；不再实施的，请终止项目")
	ErrProjectExists = fault.New(fault.Conflict, "project_exists", "项目编号已经使用，或者这个小区在同一批次已有项目")
)

const personField vault.Field = "project.person"

// Entry is a project's data in the project ledger (项目台账). ResponsiblePerson is in plain text here, not encrypted.
type Entry struct {
	model.Project
	Works []model.ProjectWork
	Money map[model.InvestedSource]quantity.Fen
	Dates map[model.Milestone]model.ProjectDate

	Shared *Budget // the shared budget of the project's zone (片区); nil leaves it unchanged
}

// hasOverrides reports whether the entry replaces any of the registry's values.
func (e *Entry) hasOverrides() bool {
	return e.BuiltYear != nil || e.Buildings != nil || e.Units != nil || e.Households != nil || e.Area != nil
}

// Create opens a renewal project for an estate (立项). If e has no project number, the project gets the next number of
// its batch year. What e leaves empty is filled in from the estate's approved schemes. If another act has already
// opened the project, e is entered into that one; see findAdoptable.
func (s *Service) Create(ctx context.Context, caller model.Caller, e Entry) (*View, error) {
	e.Origin = model.ProjectEntered
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*View, error) {
		if err := s.DB.LockRows(tx, "estates", "id = ?", e.EstateID); err != nil {
			return nil, err
		}
		attempt := e // The transaction may be run again, so each attempt fills in its own copy.
		opened, err := s.findAdoptable(tx, caller, &attempt)
		if err != nil {
			return nil, err
		}
		if opened != nil {
			if err := s.adopt(ctx, tx, caller, opened, &attempt); err != nil {
				return nil, err
			}
			return s.advanceAndRead(ctx, tx, caller, opened.ID)
		}
		if _, err := s.copySchemes(ctx, tx, &attempt); err != nil {
			return nil, err
		}
		if err := s.createProject(ctx, tx, caller, &attempt); err != nil {
			return nil, err
		}
		return s.advanceAndRead(ctx, tx, caller, attempt.ID)
	})
}

func (s *Service) createProject(ctx context.Context, tx *gorm.DB, caller model.Caller, e *Entry) error {
	of, err := readEstate(tx, e.EstateID)
	if errors.Is(err, fault.ErrNotFound) || err == nil && !caller.Covers(of.AreaCode) {
		return fault.InvalidField("body.estate_id", "没有找到这个小区")
	}
	if err != nil {
		return err
	}
	if of.RetiredAt != nil {
		return registry.ErrEstateRetired
	}
	if err := s.checkEntry(tx, e); err != nil {
		return err
	}
	if e.Number == "" {
		if e.Number, err = s.nextNumber(tx, of.AreaCode, e.BatchYear); err != nil {
			return err
		}
	}
	if e.Name == "" {
		e.Name = store.Truncate(fmt.Sprint(of.Name, e.BatchYear, nameEnding), longestName)
	}
	e.ID, e.AreaCode, e.CreatedBy, e.CreatedAt, e.UpdatedAt = store.NewID(), of.AreaCode, caller.ID, s.Now(), s.Now()
	row := e.Project
	row.StreetCode = model.StreetOf(of.AreaCode)
	row.ResponsiblePerson = s.encryptPerson(e.ResponsiblePerson)
	if err := claimNumber(tx, &row); err != nil {
		return err
	}
	err = tx.Create(&row).Error
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return ErrProjectExists
	}
	if err != nil {
		return fmt.Errorf("write a project: %w", err)
	}
	if err := saveParts(tx, e); err != nil {
		return err
	}
	first := newReading(&row, e.Works)
	first.SetsProgress = true
	firstDay := findFirstDay(e.Dates, quantity.DateOf(s.Now()))
	if err := storeReading(tx, first, firstDay); err != nil {
		return err
	}
	if err := s.saveShared(tx, caller, &row, e.Shared, firstDay); err != nil {
		return err
	}
	if err := s.updateEstate(tx, &row); err != nil {
		return err
	}
	verb := "create"
	if e.Origin == model.ProjectAutomatic {
		verb = "open_project"
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.EditProjects, &e.Project, verb, "")
}

const (
	longestName = 100
	nameEnding  = "年老旧小区改造项目" // follows the estate and the batch year in a project's default name
)

func (s *Service) encryptPerson(person string) string {
	if person == "" {
		return ""
	}
	return s.Vault.Encrypt(personField, person)
}

func (s *Service) thisYear() int { return s.Now().In(quantity.Shanghai).Year() }

// nextNumber returns the next free project number of a year. It locks the street of the given area, so that two of its
// estates do not get the same number at once.
func (s *Service) nextNumber(tx *gorm.DB, areaCode string, year int) (string, error) {
	if err := s.DB.LockRows(tx, "areas", "code = ?", model.StreetOf(areaCode)); err != nil {
		return "", err
	}
	prefix := fmt.Sprint(year, "-")
	var numbers []string // An office's own numbers, such as 2027-1-01, also match, so read more than the highest one.
	err := tx.Raw("SELECT number FROM projects WHERE number LIKE ? AND number <= ? ORDER BY number DESC LIMIT 500",
		prefix+"____", prefix+"9999").Scan(&numbers).Error
	if err != nil {
		return "", fmt.Errorf("find the last project of %d: %w", year, err)
	}
	n := 0
	for _, number := range numbers {
		if taken, err := strconv.Atoi(strings.TrimPrefix(number, prefix)); err == nil {
			n = max(n, taken)
		}
	}
	return fmt.Sprintf("%d-%04d", year, n+1), nil
}

// Replace overwrites a project's ledger entry. The project's estate cannot be changed.
func (s *Service) Replace(ctx context.Context, caller model.Caller, p *model.Project, e Entry) (*View, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*View, error) {
		if err := s.replaceProject(ctx, tx, caller, p, &e, "change"); err != nil {
			return nil, err
		}
		if err := s.adoptAgreedPaid(tx, p.Zone); err != nil {
			return nil, err
		}
		return s.advanceAndRead(ctx, tx, caller, p.ID)
	})
}

func (s *Service) replaceProject(ctx context.Context, tx *gorm.DB, caller model.Caller, p *model.Project, e *Entry,
	verb string) error {
	if err := s.checkEntry(tx, e); err != nil {
		return err
	}
	held, err := s.lockView(tx, p.ID)
	if err != nil {
		return err
	}
	if err := dropCopiedMoney(tx, held, e); err != nil {
		return err
	}
	row := e.Project
	row.ID, row.EstateID, row.AreaCode, row.CreatedBy, row.CreatedAt, row.UpdatedAt = held.ID, held.EstateID,
		held.AreaCode, held.CreatedBy, held.CreatedAt, s.Now()
	row.StreetCode = held.StreetCode
	row.Origin = held.Origin
	row.SentBack = held.SentBack
	row.CopiedSchemes = held.CopiedSchemes
	row.Result, row.Opinion, row.ReportedOn, row.Receiver = held.Result, held.Opinion, held.ReportedOn, held.Receiver
	row.Number = cmp.Or(row.Number, held.Number)
	row.Name = cmp.Or(row.Name, held.Name)
	row.ResponsiblePerson = s.encryptPerson(e.ResponsiblePerson)
	row.NumberSlot = held.NumberSlot
	if err := s.followBatch(tx, &held.Project, &row); err != nil {
		return err
	}
	if row.Number != held.Number {
		if err := claimNumber(tx, &row); err != nil {
			return err
		}
	}
	err = tx.Select("*").Updates(&row).Error
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return ErrProjectExists
	}
	if err != nil {
		return fmt.Errorf("change project %s: %w", p.ID, err)
	}
	e.ID = row.ID
	if err := saveParts(tx, e); err != nil {
		return err
	}
	if row.Zone == held.Zone && row.Paid != held.Paid {
		if err := outdateZonePaid(tx, &row); err != nil {
			return err
		}
	}
	if err := s.recordChange(tx, held, &row, e.Works); err != nil {
		return err
	}
	if err := s.saveShared(tx, caller, &row, e.Shared, ""); err != nil {
		return err
	}
	if err := s.dropEmptyZone(tx, &held.Project); err != nil {
		return err
	}
	if err := s.updateEstate(tx, &row); err != nil {
		return err
	}
	form := map[string]string{"change": "修改项目", "import": "导入台账"}[verb]
	if _, err := s.recordOverwrite(tx, caller, held, form); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.EditProjects, &row, verb, e.OverrideReason)
}

const historyOf = `SELECT (SELECT COUNT(*) FROM project_steps s WHERE s.project_id = p.id AND NOT s.is_automatic)
+ (SELECT COUNT(*) FROM project_reports r WHERE r.project_id = p.id)
+ (SELECT COUNT(*) FROM project_problems q WHERE q.project_id = p.id) + (SELECT COUNT(*) FROM project_papers a
WHERE a.project_id = p.id)
+ (SELECT COUNT(*) FROM project_days d WHERE d.project_id = p.id) + (CASE WHEN p.result = '' THEN 0 ELSE 1 END)
FROM projects p WHERE p.id = ?`

// Withdraw deletes a project that was created by mistake, and writes the reason to the audit log. It returns
// ErrHasHistory if the project has a confirmed step, progress report, problem, document, work day or inspection result.
func (s *Service) Withdraw(ctx context.Context, caller model.Caller, p *model.Project, reason string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		held, err := s.lockProject(tx, p.ID)
		if err != nil {
			return err
		}
		if err := refuseHistory(tx, p.ID); err != nil {
			return err
		}
		if len(held.SentBack) > 0 && caller.Role == model.RoleCommunity { // A new project would complete the step anew.
			return ErrHasHistory.WithDetail("街道退回了这个项目的步骤，须由街道撤回")
		}
		if err := saveParts(tx, &Entry{Project: *held}); err != nil {
			return err
		}
		codes, err := readDepartmentCodes(tx, p.ID)
		if err != nil {
			return err
		}
		for _, code := range codes {
			if err := s.removeDepartment(tx, held, code); err != nil {
				return err
			}
		}
		if err := deleteProject(tx, p.ID); err != nil {
			return err
		}
		if err := s.dropEmptyZone(tx, held); err != nil {
			return err
		}
		if err := s.updateEstate(tx, held); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.EditProjects, held, "withdraw", held.Number+"："+reason)
	})
}

// deleteProject deletes a project with its readings and its automatic steps.
func deleteProject(tx *gorm.DB, id string) error {
	for _, table := range []string{"project_readings", "project_steps"} {
		if err := tx.Exec("DELETE FROM "+table+" WHERE project_id = ?", id).Error; err != nil {
			return fmt.Errorf("empty %s of project %s: %w", table, id, err)
		}
	}
	return store.Exec(tx, "withdraw project "+id, "DELETE FROM projects WHERE id = ?", id)
}

// lockProject locks a project's row and returns the project. It returns ErrStopped if the project has been stopped.
func (s *Service) lockProject(tx *gorm.DB, id string) (*model.Project, error) {
	p, err := store.LockOne[model.Project](s.DB, tx, "project", "projects", id)
	if err != nil {
		return nil, err
	}
	return p, refuseStopped(p)
}

const projectByID = "SELECT * FROM projects WHERE id = ?"

func projectOf(tx *gorm.DB, query, id string) (*model.Project, error) {
	return store.One[model.Project](tx, "project "+id, query, id)
}

// FindForStaff returns a project that the caller may see, or fault.ErrNotFound. The project must be in the caller's
// area. A caller with the department role sees only the projects that their own department carries out or is assigned
// to.
func (s *Service) FindForStaff(ctx context.Context, caller model.Caller, id string) (*model.Project, error) {
	return readProjectFor(s.DB.Read(ctx), caller, id)
}

func readProjectFor(db *gorm.DB, caller model.Caller, id string) (*model.Project, error) {
	p, err := store.One[model.Project](db, "project "+id, "SELECT * FROM projects p WHERE p.id = ? AND ?", id,
		VisibleTo(caller))
	if err != nil {
		return nil, err
	}
	if !caller.Covers(p.AreaCode) {
		return nil, fault.ErrNotFound
	}
	return p, nil
}

const (
	firstBatch = 1990
	mostYears  = 10 // how many years ahead a batch year may be
)

// checkEntry validates a project entry. It assumes that text lengths and number ranges have already been checked.
func (s *Service) checkEntry(tx *gorm.DB, e *Entry) error {
	year := s.thisYear()
	switch {
	case e.BatchYear < firstBatch || e.BatchYear > year+mostYears:
		return fault.InvalidField("body.batch_year", "批次年份不对")
	case e.BuiltYear != nil && (*e.BuiltYear < 1800 || *e.BuiltYear > year):
		return fault.InvalidField("body.built_year", "年份不对")
	case (e.Longitude == nil) != (e.Latitude == nil) || e.Longitude != nil && !quantity.InChina(*e.Longitude, *e.Latitude):
		return fault.InvalidField("body.longitude", "经度和纬度应一并填写，为我国境内的位置（GCJ-02），经度在前")
	case e.Zone == "" && e.Shared != nil && !e.Shared.isEmpty():
		return fault.InvalidField("body.zone", "有共用投资的，请填写片区名称")
	case e.hasOverrides() && e.OverrideReason == "":
		return fault.InvalidField("body.override_reason", "与房屋档案不同的，请写明理由")
	}
	if e.ContractorPhone != "" {
		if _, sound := roster.CleanPhone(e.ContractorPhone); !sound {
			return fault.InvalidField("body.contractor_telephone", "电话号码不正确")
		}
		e.ContractorPhone = roster.Clean(e.ContractorPhone, 40)
	}
	if err := checkDates(e.Dates, quantity.DateOf(s.Now())); err != nil {
		return err
	}
	for i, w := range e.Works {
		if _, known := model.WorkClasses[w.Class]; !known || strings.TrimSpace(w.Item) == "" {
			return fault.InvalidField(fmt.Sprintf("body.works[%d]", i), "请写明内容和类别")
		}
	}
	if e.Party == "" {
		return nil
	}
	return s.checkDepartment(tx, e.Party)
}

func (s *Service) checkDepartment(tx *gorm.DB, code string) error {
	d, err := county.ReadDirectory(tx)
	if err == nil && !d.Has(code) {
		return fault.UnknownCode("body.party", "没有这个部门", d.ListActiveCodes())
	}
	return err
}

func checkDates(dates map[model.Milestone]model.ProjectDate, today quantity.Date) error {
	for _, m := range model.Milestones {
		d := dates[m.Milestone]
		if d.Actual > today {
			return fault.InvalidField("body.dates."+string(m.Milestone)+".actual", m.Name+"的实际日期不能在将来")
		}
	}
	begun, done := dates[model.Started].Actual, dates[model.Finished].Actual
	if begun != "" && done != "" && done < begun {
		return fault.InvalidField("body.dates.finished.actual", "完工不能早于开工")
	}
	if done != "" && dates[model.Accepted].Actual != "" && dates[model.Accepted].Actual < done {
		return fault.InvalidField("body.dates.accepted.actual", "验收不能早于完工")
	}
	return nil
}

// saveParts replaces a project's stored work items, planned money and dates.
func saveParts(tx *gorm.DB, e *Entry) error {
	for _, table := range []string{"project_works", "project_money"} {
		if err := tx.Exec("DELETE FROM "+table+" WHERE project_id = ?", e.ID).Error; err != nil {
			return fmt.Errorf("empty %s of project %s: %w", table, e.ID, err)
		}
	}
	works := slices.Clone(e.Works)
	for i := range works {
		works[i].ProjectID, works[i].Position = e.ID, i+1
	}
	var money []model.ProjectMoney
	for _, source := range model.InvestedSources {
		if fen := e.Money[source.Source]; fen > 0 {
			money = append(money, model.ProjectMoney{ProjectID: e.ID, Source: source.Source, Planned: fen})
		}
	}
	if len(works) > 0 {
		if err := tx.Create(&works).Error; err != nil {
			return fmt.Errorf("write the works of project %s: %w", e.ID, err)
		}
	}
	if len(money) > 0 {
		if err := tx.Create(&money).Error; err != nil {
			return fmt.Errorf("write the money of project %s: %w", e.ID, err)
		}
	}
	return saveDates(tx, e.ID, e.Dates)
}

func saveDates(tx *gorm.DB, projectID string, dates map[model.Milestone]model.ProjectDate) error {
	if err := tx.Exec("DELETE FROM project_dates WHERE project_id = ?", projectID).Error; err != nil {
		return fmt.Errorf("empty the dates of project %s: %w", projectID, err)
	}
	var rows []model.ProjectDate
	for _, m := range model.Milestones {
		if d := dates[m.Milestone]; d.Planned != "" || d.Actual != "" {
			rows = append(rows, model.ProjectDate{ProjectID: projectID, Milestone: m.Milestone, Planned: d.Planned,
				Actual: d.Actual})
		}
	}
	if len(rows) == 0 {
		return nil
	}
	return store.Create(tx, "write the dates of project "+projectID, &rows)
}

// MilestoneChange is the input for changing a project milestone's planned and actual dates. A nil date is left
// unchanged.
type MilestoneChange struct{ Planned, Actual *quantity.Date }

func (m MilestoneChange) dateOf(d model.ProjectDate) model.ProjectDate {
	if m.Planned != nil {
		d.Planned = *m.Planned
	}
	if m.Actual != nil {
		d.Actual = *m.Actual
	}
	return d
}

// SetDates sets the planned and actual dates of the given project milestones. A caller from a department may not set
// the dates of final inspection (验收) or handover. Nor may such a caller change an existing planned date, because the
// department's performance is assessed against it.
func (s *Service) SetDates(ctx context.Context, caller model.Caller, p *model.Project,
	dates map[model.Milestone]MilestoneChange) (*View, error) {
	for m := range dates {
		if caller.Role == model.RoleDepartment && (m == model.Accepted || m == model.HandedOver) {
			return nil, fault.ErrForbidden
		}
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*View, error) {
		held, err := s.lockView(tx, p.ID)
		if err != nil {
			return nil, err
		}
		all, err := datesOf(tx, p.ID)
		if err != nil {
			return nil, err
		}
		for m, said := range dates {
			was := all[m]
			all[m] = said.dateOf(was)
			if caller.Role == model.RoleDepartment && was.Planned != "" && all[m].Planned != was.Planned {
				return nil, fault.ErrForbidden
			}
		}
		if err := checkDates(all, quantity.DateOf(s.Now())); err != nil {
			return nil, err
		}
		if err := saveDates(tx, p.ID, all); err != nil {
			return nil, err
		}
		if err := s.updateEstate(tx, &held.Project); err != nil {
			return nil, err
		}
		if err := s.Audit.RecordOn(ctx, tx, caller, model.ReportProjects, &held.Project, "date", ""); err != nil {
			return nil, err
		}
		if _, err := s.recordOverwrite(tx, caller, held, "修改节点日期"); err != nil {
			return nil, err
		}
		return s.advanceAndRead(ctx, tx, caller, p.ID)
	})
}

// updateEstate marks the cached figures of the project's estate as out of date. If the project's acceptance step is
// complete, it also copies the acceptance date to the estate.
func (s *Service) updateEstate(tx *gorm.DB, p *model.Project) error {
	if err := figurelog.Record(tx, figurelog.Estate, p.EstateID); err != nil {
		return err
	}
	done, err := stepsOf(tx, p.ID)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(done, func(d model.ProjectStep) bool { return d.Step == project.Acceptance }) {
		return nil
	}
	return acceptEstate(tx, p)
}
