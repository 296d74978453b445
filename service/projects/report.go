package projects

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
)

// ErrProblemClosed is returned when a problem is already closed (销号).
var ErrProblemClosed = fault.New(fault.Conflict, "problem_closed", "这个问题已经销号")

// ErrPaperConfidential is returned when a department or the county requests a project document that is marked as naming
// residents.
var ErrPaperConfidential = fault.New(fault.Forbidden, "paper_confidential", "这份材料有居民姓名，只有街道和社区可以查看")

// ReportPictures returns the key under which a progress report's photos are attached.
func ReportPictures(id string) model.About { return model.About{Type: "project_report", ID: id} }

// PaperPages returns the key under which a project document's files are attached.
func PaperPages(id string) model.About { return model.About{Type: "project_paper", ID: id} }

// AddReport stores a project's progress report for one day, with its photos. It copies the progress to the project
// ledger (项目台账), unless a report with a later date exists. If the report states no payment progress (r.Paid is 0 and
// r.PaidGiven is false), the project's current payment progress is copied into the report.
func (s *Service) AddReport(ctx context.Context, caller model.Caller, p *model.Project, entered model.ProjectReport,
	pictures []string) (*model.ProjectReport, error) {
	if entered.OnDate > quantity.DateOf(s.Now()) {
		return nil, fault.InvalidField("body.on", "日期不能在将来")
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.ProjectReport, error) {
		held, err := s.lockProject(tx, p.ID)
		if err != nil {
			return nil, err
		}
		r := entered // a retried transaction starts from what was entered
		if !r.PaidGiven && r.Paid == 0 {
			r.Paid = held.Paid
			r.PaidGiven = held.PaidGiven
		}
		r.ID, r.ProjectID, r.StaffID, r.Department, r.MadeAt = store.NewID(), p.ID, caller.ID, caller.Department, s.Now()
		if err := tx.Create(&r).Error; err != nil {
			return nil, fmt.Errorf("write a report on project %s: %w", p.ID, err)
		}
		err = tx.Exec(`UPDATE projects SET works_done = ?, paid = ?, paid_given = ?, updated_at = ? WHERE id = ?
AND NOT EXISTS (SELECT 1 FROM project_reports r WHERE r.project_id = projects.id AND r.on_date > ?)`, r.WorksDone,
			r.Paid, r.PaidGiven, r.MadeAt, p.ID, r.OnDate).Error
		if err != nil {
			return nil, fmt.Errorf("bring project %s forward: %w", p.ID, err)
		}
		if err := s.followPaid(tx, held); err != nil {
			return nil, err
		}
		if err := files.Attach(tx, caller, ReportPictures(r.ID), pictures, "body.file_ids"); err != nil {
			return nil, err
		}
		if err := s.Audit.RecordOn(ctx, tx, caller, model.ReportProjects, p, "report", ""); err != nil {
			return nil, err
		}
		return &r, s.advance(ctx, tx, caller, p.ID)
	})
}

// ProgressReport is a project's progress report with the IDs of its photos.
type ProgressReport struct {
	model.ProjectReport
	Files []string `gorm:"-"`
}

// Reports returns a page of a project's progress reports, latest date first, and their total number.
func (s *Service) Reports(ctx context.Context, projectID string, offset, limit int) ([]ProgressReport, int64, error) {
	db := s.DB.Read(ctx)
	rows, total, err := store.Page[ProgressReport](db, store.List{
		Of: "the reports on project " + projectID, Columns: "*", From: "FROM project_reports WHERE project_id = ?",
		Order: "on_date DESC, made_at DESC, id DESC",
		Args:  []any{projectID},
	}, offset, limit)
	if err != nil || len(rows) == 0 {
		return nil, total, err
	}
	ids := slicex.Map(rows, func(p ProgressReport) string { return p.ID })
	pictures, err := files.IDsOf(db, ReportPictures("").Type, ids)
	for i := range rows {
		rows[i].Files = pictures[rows[i].ID]
	}
	return rows, total, err
}

// CheckReport returns fault.ErrNotFound unless the progress report belongs to the project.
func (s *Service) CheckReport(ctx context.Context, projectID, id string) error {
	const query = "SELECT id FROM project_reports WHERE project_id = ? AND id = ?"
	_, err := store.One[model.ProjectReport](s.DB.Read(ctx), "report "+id, query, projectID, id)
	return err
}

// CheckProblem returns fault.ErrNotFound unless the problem belongs to the project.
func (s *Service) CheckProblem(ctx context.Context, projectID, id string) error {
	const query = "SELECT id FROM project_problems WHERE project_id = ? AND id = ?"
	_, err := store.One[model.ProjectProblem](s.DB.Read(ctx), "problem "+id, query, projectID, id)
	return err
}

// CheckPaper returns an error if the document does not belong to the project, and ErrPaperConfidential if the caller
// may not see it.
func (s *Service) CheckPaper(ctx context.Context, caller model.Caller, projectID, id string) error {
	const query = "SELECT * FROM project_papers WHERE project_id = ? AND id = ?"
	paper, err := store.One[model.ProjectPaper](s.DB.Read(ctx), "paper "+id, query, projectID, id)
	if err == nil && paper.IsHiddenFrom(caller) {
		return ErrPaperConfidential
	}
	return err
}

// RaiseProblem records a problem of a project that must be rectified (整改问题), with who is responsible and the deadline.
func (s *Service) RaiseProblem(ctx context.Context, caller model.Caller, p *model.Project,
	q model.ProjectProblem) (*model.ProjectProblem, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.ProjectProblem, error) {
		if _, err := s.lockProject(tx, p.ID); err != nil {
			return nil, err
		}
		q.ID, q.ProjectID, q.OpenedBy, q.OpenedAt = store.NewID(), p.ID, caller.ID, s.Now()
		if err := tx.Create(&q).Error; err != nil {
			return nil, fmt.Errorf("note a problem of project %s: %w", p.ID, err)
		}
		return &q, s.Audit.RecordOn(ctx, tx, caller, model.ReportProjects, p, "raise", "")
	})
}

// CloseProblem closes a problem that had to be rectified in a project (整改销号). The argument words describes how it was
// rectified. It returns ErrProblemClosed if the problem is already closed.
func (s *Service) CloseProblem(ctx context.Context, caller model.Caller, p *model.Project, id,
	words string) (*model.ProjectProblem, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.ProjectProblem, error) {
		var q model.ProjectProblem
		if err := tx.Raw(s.DB.Locked("SELECT * FROM project_problems WHERE id = ? AND project_id = ?"), id,
			p.ID).Take(&q).Error; err != nil {
			return nil, fmt.Errorf("read problem %s: %w", id, err)
		}
		if q.ClosedAt != nil {
			return nil, ErrProblemClosed
		}
		now := s.Now()
		q.ClosedWords, q.ClosedBy, q.ClosedAt = words, caller.ID, &now
		err := tx.Exec("UPDATE project_problems SET closed_words = ?, closed_by = ?, closed_at = ? WHERE id = ?", words,
			caller.ID, now, id).Error
		if err != nil {
			return nil, fmt.Errorf("close problem %s: %w", id, err)
		}
		if err := s.Audit.RecordOn(ctx, tx, caller, model.ReportProjects, p, "solve", ""); err != nil {
			return nil, err
		}
		return &q, s.advance(ctx, tx, caller, p.ID)
	})
}

// Problems returns a page of a project's problems (整改问题), open ones first and then by deadline, and their total number.
func (s *Service) Problems(ctx context.Context, projectID string, offset,
	limit int) ([]model.ProjectProblem, int64, error) {
	return store.Page[model.ProjectProblem](s.DB.Read(ctx), store.List{
		Of: "the problems of project " + projectID, Columns: "*", From: "FROM project_problems WHERE project_id = ?",
		Order: "CASE WHEN closed_at IS NULL THEN 0 ELSE 1 END, due_on, id", Args: []any{projectID},
	}, offset, limit)
}

// FilePaper adds a document to a project, and attaches its files.
func (s *Service) FilePaper(ctx context.Context, caller model.Caller, p *model.Project, paper model.ProjectPaper,
	pages []string) (*model.ProjectPaper, error) {
	if paper.OnDate > quantity.DateOf(s.Now()) {
		return nil, fault.InvalidField("body.on", "日期不能在将来")
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.ProjectPaper, error) {
		paper := paper // a copy, because the transaction may be retried
		paper.ID, paper.ProjectID, paper.StaffID, paper.EnteredAt = store.NewID(), p.ID, caller.ID, s.Now()
		paper.Department = caller.Department
		if err := setDefaultReaders(tx, &paper); err != nil {
			return nil, err
		}
		if err := tx.Create(&paper).Error; err != nil {
			return nil, fmt.Errorf("file a paper of project %s: %w", p.ID, err)
		}
		if err := files.Attach(tx, caller, PaperPages(paper.ID), pages, "body.file_ids"); err != nil {
			return nil, err
		}
		if err := s.Audit.RecordOn(ctx, tx, caller, rightToRecord(caller), p, "paper", ""); err != nil {
			return nil, err
		}
		return &paper, s.advance(ctx, tx, caller, p.ID)
	})
}

// setDefaultReaders sets who may read a project document, if that was not specified. Only the office may read the
// report of a final inspection (验收) in which residents' representatives took part, because the report is assumed to
// show their signatures.
func setDefaultReaders(tx *gorm.DB, paper *model.ProjectPaper) error {
	if paper.Readers != "" {
		return nil
	}
	var headcount int
	err := tx.Raw("SELECT headcount FROM resident_reviews WHERE project_id = ?", paper.ProjectID).Scan(&headcount).Error
	if err != nil {
		return fmt.Errorf("count the representatives of project %s: %w", paper.ProjectID, err)
	}
	paper.Readers = model.AllReaders
	if paper.Kind == model.AcceptancePaper && headcount > 0 {
		paper.Readers = model.OfficeReaders
	}
	return nil
}

// Paper is a project document with the IDs of its files.
type Paper struct {
	model.ProjectPaper
	Files []string `gorm:"-"`
}

// Papers lists a project's documents in date order. A document that is hidden from the caller is returned without
// files, and with its kind as its title.
func (s *Service) Papers(ctx context.Context, caller model.Caller, projectID string) ([]Paper, error) {
	db := s.DB.Read(ctx)
	var rows []Paper
	if err := db.Raw("SELECT * FROM project_papers WHERE project_id = ? ORDER BY on_date, entered_at, id",
		projectID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the papers of project %s: %w", projectID, err)
	}
	ids := slicex.Map(rows, func(p Paper) string { return p.ID })
	pages, err := files.IDsOf(db, PaperPages("").Type, ids)
	for i := range rows {
		if rows[i].IsHiddenFrom(caller) {
			rows[i].Title = namePaperKind(rows[i].Kind)
			continue
		}
		rows[i].Files = pages[rows[i].ID]
	}
	return rows, err
}

// placeDay validates the location of a scheduled day of construction work (施工安排): its stairwell or building must be in
// the estate. If d names a stairwell, it also sets d.BuildingID to that stairwell's building.
func placeDay(tx *gorm.DB, estateID string, d *model.ProjectDay) error {
	query, id, at := "", "", ""
	switch {
	case d.UnitID != "":
		query, id, at = "SELECT building_id FROM units WHERE id = ? AND estate_id = ?", d.UnitID, "body.unit_id"
	case d.BuildingID != "":
		query, id, at = "SELECT id FROM buildings WHERE id = ? AND estate_id = ?", d.BuildingID, "body.building_id"
	default:
		return nil
	}
	var found []string
	if err := tx.Raw(query, id, estateID).Scan(&found).Error; err != nil {
		return fmt.Errorf("find where works are: %w", err)
	}
	if len(found) == 0 || d.BuildingID != "" && found[0] != d.BuildingID {
		return fault.InvalidField(at, "这个小区没有这个楼栋或者单元")
	}
	d.BuildingID = found[0]
	return nil
}

// Day is a scheduled day of construction work (施工安排), with the label of its place.
type Day struct {
	model.ProjectDay
	Place string
}

const (
	daysOf = `SELECT d.*, CONCAT(COALESCE(b.label, ''), COALESCE(u.label, '')) AS place FROM project_days d
LEFT JOIN buildings b ON b.id = d.building_id LEFT JOIN units u ON u.id = d.unit_id
JOIN projects p ON p.id = d.project_id AND p.stopped_on = ''
WHERE d.project_id = ? AND d.on_date >= ? ORDER BY d.on_date, b.sort_key, u.sort_key, d.id LIMIT 1000`
	daysNear = `SELECT d.*, CONCAT(COALESCE(b.label, ''), COALESCE(u.label, '')) AS place FROM project_days d
LEFT JOIN buildings b ON b.id = d.building_id LEFT JOIN units u ON u.id = d.unit_id
JOIN projects p ON p.id = d.project_id AND p.stopped_on = ''
WHERE d.estate_id = ? AND d.on_date >= ? AND (d.building_id = ''
OR EXISTS (SELECT 1 FROM ` + registry.ActiveBindings + ` b JOIN properties h ON h.id = b.property_id
WHERE b.resident_id = ?
 AND h.building_id = d.building_id AND (d.unit_id = '' OR h.unit_id = d.unit_id)))
ORDER BY d.on_date, b.sort_key, u.sort_key, d.id LIMIT 200`
)

// Days lists up to 1,000 of a project's scheduled work days (施工安排) from today on. A stopped project has none.
func (s *Service) Days(ctx context.Context, projectID string) ([]Day, error) {
	return store.All[Day](s.DB.Read(ctx), "the days of project "+projectID, daysOf, projectID, quantity.DateOf(s.Now()))
}

// Site is the residents' view of the renewal works in their estate.
type Site struct {
	View    *View // nil if the estate has no project
	Days    []Day // work days from today on, for the resident's own stairwells and buildings and the whole estate
	Reports []ProgressReport
	Review  *ReviewResult // the residents' representatives' review of the acceptance; nil if not recorded
}

// shownFirst is an ORDER BY clause that puts running projects before stopped and accepted ones.
const shownFirst = " ORDER BY (stopped_on <> '' OR result = 'qualified'), batch_year DESC, id DESC"

const latestOf = "SELECT id FROM projects WHERE estate_id = ?" + shownFirst + " LIMIT 1"

// SiteOf returns a resident's view of an estate's renewal works: the current project with its latest reports, and the
// estate's coming work days that affect the resident.
func (s *Service) SiteOf(ctx context.Context, caller model.Caller, estateID string) (*Site, error) {
	db := s.DB.Read(ctx)
	site := &Site{}
	var latest []string
	if err := db.Raw(latestOf, estateID).Scan(&latest).Error; err != nil {
		return nil, fmt.Errorf("find the project of estate %s: %w", estateID, err)
	}
	if len(latest) == 0 {
		return site, nil
	}
	var err error
	if site.View, err = s.readView(db, latest[0]); err != nil {
		return nil, err
	}
	if site.Days, err = s.DaysFor(ctx, caller, estateID); err != nil {
		return nil, err
	}
	review, err := s.ReadReview(ctx, caller, site.View)
	if err != nil {
		return nil, err
	}
	if review != nil {
		site.Review = &review.ReviewResult
	}
	const few = 10
	site.Reports, _, err = s.Reports(ctx, latest[0], 0, few)
	return site, err
}

// FindReportOfPicture returns the attachment key of the progress report that a photo is attached to. It returns
// fault.ErrNotFound unless that report belongs to a project of the estate.
func (s *Service) FindReportOfPicture(ctx context.Context, estateID, fileID string) (model.About, error) {
	db := s.DB.Read(ctx)
	about, err := files.AboutOf(db, fileID)
	if err != nil {
		return model.About{}, err
	}
	found, err := store.Value[int](db, "picture "+fileID,
		`SELECT COUNT(*) FROM project_reports r JOIN projects p ON p.id = r.project_id
WHERE r.id = ? AND p.estate_id = ?`, about.ID, estateID)
	if err != nil {
		return model.About{}, err
	}
	if found == 0 || about != ReportPictures(about.ID) {
		return model.About{}, fault.ErrNotFound
	}
	return about, nil
}
