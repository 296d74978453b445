package complaints

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/store"
)

func openStates() []complaint.State {
	return slices.DeleteFunc(slices.Clone(complaint.States), func(s complaint.State) bool { return !s.Open() })
}

// ListedCase is a case in a list. Its words are shown by Open alone.
type ListedCase struct {
	model.Complaint
	Estate       string
	CategoryName string
	Gist         string // the first words; of a neighbour's case its kind and block
	Joins        bool   // it is a neighbour's, whom the reader joined
}

// AsksForRating reports whether a case of ListMine waits for its reader's word
// on the answer.
func (l *ListedCase) AsksForRating(now time.Time) bool {
	if l.Joins {
		return asksNeighbour(l.Status, &model.ComplaintJoin{RatedAt: l.RatedAt})
	}
	return slices.Contains(l.Facts().Allowed(now), complaint.Rate)
}

// gistMost is how many characters a list shows of what somebody wrote.
const gistMost = 40

const categoryLabels = "SELECT code, label FROM complaint_categories WHERE " + validOnDay

// describeRows adds what a row is recognised by: its category and first words.
func (s *Service) describeRows(ctx context.Context, caller model.Caller, rows []ListedCase) error {
	var categories []struct{ Code, Label string }
	today := quantity.DateOf(s.Now())
	if err := s.DB.Read(ctx).Raw(categoryLabels, today, today).Scan(&categories).Error; err != nil {
		return fmt.Errorf("read the labels of categories: %w", err)
	}
	labels := make(map[string]string, len(categories))
	for _, c := range categories {
		labels[c.Code] = c.Label
	}
	for i := range rows {
		rows[i].CategoryName = labels[rows[i].CategoryCode]
		words, err := s.Vault.Reveal(caseWords, rows[i].Words)
		if err != nil {
			return fmt.Errorf("read case %s: %w", rows[i].ID, err)
		}
		if caller.Kind == model.StaffSession {
			words = maskNumbers(words)
		}
		rows[i].Gist = words
		if runes := []rune(words); len(runes) > gistMost {
			rows[i].Gist = string(runes[:gistMost]) + "…"
		}
	}
	return nil
}

// List is a page of what the caller may see: what is late first where a list
// is worked through, else the newest first. On a work list dangers go before all.
func (s *Service) List(ctx context.Context, caller model.Caller, f Filter) ([]ListedCase, int64, error) {
	found, err := s.findVisibleCases(s.DB.Read(ctx), caller, f)
	if err != nil {
		return nil, 0, err
	}
	var ids []string
	for _, c := range store.SortPage(found, f.Offset, f.Limit, f.chooseOrder()) {
		ids = append(ids, c.caseID())
	}
	rows, err := s.readCases(ctx, caller, ids)
	return rows, int64(len(found)), err
}

// findVisibleCases is findCases, of which a department sees those that it leads or helps with.
func (s *Service) findVisibleCases(db *gorm.DB, caller model.Caller, f Filter) ([]*caseSummary, error) {
	if caller.Role != model.RoleDepartment {
		return s.findCases(db, caller, f)
	}
	return s.findCases(db, caller, f, func(c *caseSummary) bool {
		return c.department == caller.Department || listsCode(c.helpers, caller.Department)
	})
}

func (f Filter) chooseOrder() func(a, b *caseSummary) int {
	switch {
	case f.Work != AllWork:
		return dangerFirst
	case f.Overdue != nil && *f.Overdue || f.Status.Open():
		return dueFirst
	}
	return newestFirst
}

func newestFirst(a, b *caseSummary) int {
	if a.filedAt != b.filedAt {
		return cmp.Compare(b.filedAt, a.filedAt)
	}
	return bytes.Compare(b.id[:], a.id[:])
}

func dueFirst(a, b *caseSummary) int {
	return cmp.Or(cmp.Compare(a.dueAt, b.dueAt), bytes.Compare(a.id[:], b.id[:]))
}

func dangerFirst(a, b *caseSummary) int {
	switch {
	case a.danger == b.danger:
		return dueFirst(a, b)
	case a.danger:
		return -1
	}
	return 1
}

const casesOfResident = `FROM (SELECT c.id, c.filed_at FROM complaints c WHERE c.resident_id = ?
UNION ALL SELECT c.id, c.filed_at FROM complaint_joins j JOIN complaints c ON c.id = j.complaint_id
WHERE j.resident_id = ? AND ` + visibleToNeighbour + ") found"

// ListMine is a page of a resident's own cases and of those that they joined,
// the newest first.
func (s *Service) ListMine(ctx context.Context, caller model.Caller, offset, limit int) ([]ListedCase, int64, error) {
	ids, total, err := store.Page[string](s.DB.Read(ctx), store.List{Of: "a resident's cases", Columns: "id",
		From: casesOfResident, Order: "filed_at DESC, id DESC", Args: []any{caller.ID, caller.ID, s.Now()}}, offset, limit)
	if err != nil {
		return nil, 0, err
	}
	rows, err := s.readCases(ctx, caller, ids)
	if err != nil {
		return nil, 0, err
	}
	var joins []model.ComplaintJoin
	if err := s.DB.Read(ctx).Raw("SELECT * FROM complaint_joins WHERE resident_id = ?",
		caller.ID).Scan(&joins).Error; err != nil {
		return nil, 0, fmt.Errorf("read what a resident joined: %w", err)
	}
	for i := range rows {
		for j := range joins {
			if l := &rows[i]; l.ID == joins[j].ComplaintID && l.ResidentID != caller.ID {
				l.Joins, l.Gist = true, "我也遇到："+l.CategoryName+" "+l.Building
				ownRating(&l.Complaint, &joins[j])
			}
		}
	}
	return rows, total, nil
}

const casesByID = `SELECT c.*, COALESCE((SELECT e.name FROM estates e WHERE e.id = c.estate_id), '') AS estate
FROM complaints c WHERE c.id IN ?`

// readCases reads the cases of a page, in the order of their ids.
func (s *Service) readCases(ctx context.Context, caller model.Caller, ids []string) ([]ListedCase, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	var rows []ListedCase
	if err := s.DB.Read(ctx).Raw(casesByID, ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list cases: %w", err)
	}
	places := make(map[string]int, len(ids))
	for i, id := range ids {
		places[id] = i
	}
	slices.SortFunc(rows, func(a, b ListedCase) int { return places[a.ID] - places[b.ID] })
	return rows, s.describeRows(ctx, caller, rows)
}
