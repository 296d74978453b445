package complaints

import (
	"context"
	"fmt"
	"io"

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
	answers, err := readTexts(db, answersOf, slicex.Map(rows, func(l ListedCase) string { return l.ID }))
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
		line, err := s.newCaseLine(db, &rows[i], matters[i], answers[rows[i].ID])
		if err != nil {
			return fmt.Errorf("write case %s: %w", rows[i].ID, err)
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

func (s *Service) newCaseLine(db *gorm.DB, c *ListedCase, m matter, answer string) (document.CaseLine, error) {
	said, err := s.readOutwardAnswer(db, &c.Complaint, answer)
	if err != nil {
		return document.CaseLine{}, err
	}
	line := document.CaseLine{
		Ticket: c.Ticket, Number: c.Number, Kind: KindWords[c.Kind], Estate: c.Estate,
		Words:      describeMatter(m.words, m.summary),
		Place:      m.place,
		Department: c.DepartmentName, Status: StatusWords[c.Status], FiledAt: c.FiledAt, DueAt: c.DueAt,
		Answer: said,
	}
	if c.Provisional && c.Status.Open() {
		line.DueAt = quantity.InstantWords(c.DueAt) + "（暂定）"
	}
	if c.AnsweredAt != nil {
		line.AnsweredAt = *c.AnsweredAt
	}
	if c.HasRating() {
		line.Rating = ratingOf(c.Stars, c.Resolved)
	}
	switch {
	case c.Overdue(s.Now()):
		line.Overdue = "是"
	case isAnsweredLate(&c.Complaint):
		line.Overdue = "逾期答复"
	}
	return line, nil
}
