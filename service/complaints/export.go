package complaints

import (
	"context"
	"fmt"
	"io"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
)

// ErrTooManyCases is returned when a list has too many cases to export to one file.
var ErrTooManyCases = fault.New(fault.TooLarge, "complaints_too_many", "一次最多导出 10000 件，请按日期或者状态缩小范围")

const mostExported = 10_000

// answersOf selects the encrypted answers of some cases that were not withdrawn, each case's latest one last.
const answersOf = `SELECT s.complaint_id AS id, s.words AS text FROM complaint_steps s
WHERE s.step = 'answer' AND s.withdrawn_at IS NULL AND s.complaint_id IN ? ORDER BY s.complaint_id, s.number`

// KindWords maps each kind of case to its Chinese label for staff.
var KindWords = map[model.CaseKind]string{model.Complaining: "投诉", model.HelpWanted: "求助", model.Consulting: "咨询",
	model.Suggesting: "建议"}

// Export writes the filtered cases to w as .xlsx, with their 12345 hotline ticket numbers and latest answers. The file
// leaves the office, so its texts are those that a department reads. Export records the export in the audit log and
// calls progress after each case.
func (s *Service) Export(ctx context.Context, caller model.Caller, f Filter, w io.Writer,
	progress func(done, total int64)) error {
	f.Offset, f.Limit = 0, mostExported
	rows, total, err := s.List(ctx, caller, f)
	if err != nil {
		return err
	}
	if total > mostExported {
		return ErrTooManyCases
	}
	db := s.DB.Read(ctx)
	handled, err := listHandled(db, rows)
	if err != nil {
		return err
	}
	answers, err := readTexts(db, answersOf, slicex.Map(handled, func(c *model.Complaint) string { return c.ID }))
	if err != nil {
		return fmt.Errorf("read answers: %w", err)
	}
	labels, err := store.ReadNames(db, "SELECT code, label FROM complaint_categories ORDER BY valid_from")
	if err != nil {
		return fmt.Errorf("read the categories: %w", err)
	}
	matters, err := s.readListedMatters(db, rows, always(departments))
	if err != nil {
		return err
	}
	lines := make([]document.CaseLine, 0, len(rows))
	for i := range rows {
		if err := ctx.Err(); err != nil {
			return err
		}
		line := newCaseLine(&rows[i], handled[i], matters[i], s.Now())
		if !line.AnsweredAt.IsZero() {
			if line.Answer, err = s.readOutwardAnswer(db, handled[i], answers[handled[i].ID]); err != nil {
				return fmt.Errorf("write case %s: %w", rows[i].ID, err)
			}
		}
		line.Category = labels[rows[i].CategoryCode]
		lines = append(lines, line)
		progress(int64(i+1), total)
	}
	err = s.Audit.Commit(ctx, audit.Entry{Actor: caller, Right: model.ConductCases, Verb: "export",
		ObjectType: "complaint", AreaCode: caller.AreaCode})
	if err != nil {
		return err
	}
	from, err := identity.Maker(db, s.Vault, caller.ID, s.Now())
	if err != nil {
		return err
	}
	return document.CaseList(w, lines, from)
}

// readOutwardAnswer decrypts an answer to a case, and hides in it what departments may not read.
func (s *Service) readOutwardAnswer(db *gorm.DB, c *model.Complaint, encrypted string) (string, error) {
	if encrypted == "" {
		return "", nil
	}
	answer := model.ComplaintStep{ComplaintID: c.ID, Words: encrypted}
	filter, err := s.newStepFilter(db, anyDepartment, c, []model.ComplaintStep{answer})
	if err != nil {
		return "", err
	}
	return filter.read(&answer)
}

// listHandled returns, for each listed case, the case that the office works on: its main case if it is merged (并案), and
// otherwise itself.
func listHandled(db *gorm.DB, rows []ListedCase) ([]*model.Complaint, error) {
	handled := make([]*model.Complaint, len(rows))
	for i := range rows {
		chain, err := loadChain(db, &rows[i].Complaint, readCase)
		if err != nil {
			return nil, err
		}
		handled[i] = chain.handled()
	}
	return handled, nil
}

// newCaseLine returns a case's row without its category and answer. The department, deadline and lateness are those of
// the case handled, as in the statistics.
func newCaseLine(c *ListedCase, handled *model.Complaint, m matter, now time.Time) document.CaseLine {
	line := document.CaseLine{
		Ticket: c.Ticket, Number: c.Number, Kind: KindWords[c.Kind], Estate: c.Estate,
		Words:      describeMatter(m.words, m.summary),
		Place:      m.place,
		Department: handled.DepartmentName, Status: StatusWords[c.Status], FiledAt: c.FiledAt, DueAt: handled.DueAt,
	}
	isMerged := handled.ID != c.ID
	if isMerged {
		line.MainNumber = handled.Number
		line.MainStatus = StatusWords[handled.Status]
	}
	if handled.Provisional && handled.Status.Open() {
		line.DueAt = quantity.InstantWords(handled.DueAt) + "（暂定）"
	}
	awaitsNextAnswer := isMerged && !handled.Status.HasAnswer() // A reopened answer may be older than the merge.
	if handled.AnsweredAt != nil && !awaitsNextAnswer {
		line.AnsweredAt = *handled.AnsweredAt
	}
	if c.HasRating() {
		line.Rating = ratingOf(&c.Complaint, c.Stars, c.Resolved)
	}
	switch {
	case handled.Overdue(now):
		line.Overdue = "是"
	case isAnsweredLate(handled), c.LateDepartment != "":
		line.Overdue = "逾期答复"
	}
	return line
}
