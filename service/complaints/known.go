package complaints

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongdi/model"
)

// Matter is what a home has said outside a case, such as a remark in a survey.
type Matter struct {
	EstateID, Door, Words string
	SaidAt                time.Time
}

// KnownCase is a case that may already deal with a matter.
type KnownCase struct{ ID, Number string }

type filedCase struct {
	KnownCase
	EstateID     string
	Place, Words string
	FiledAt      time.Time
}

// concerns compares only what the case shows to staff, never who reported it. A phone names only the stairwell.
func (c *filedCase) concerns(m Matter) bool {
	if c.EstateID != m.EstateID || c.FiledAt.Before(m.SaidAt) {
		return false
	}
	repeatsWords := m.Words != "" && strings.Contains(c.Words, m.Words)
	isFromHerPhone := repeatsWords && strings.HasPrefix(m.Door, c.Place)
	return c.Place == m.Door || isFromHerPhone
}

// FindKnownCases returns for each matter the first case of the caller's area that was filed since then at its door, or
// with its words in its stairwell; the zero value for none.
func (s *Service) FindKnownCases(ctx context.Context, caller model.Caller, matters []Matter) ([]KnownCase, error) {
	if len(matters) == 0 {
		return nil, nil
	}
	var estateIDs []string
	since := matters[0].SaidAt
	for _, m := range matters {
		estateIDs = append(estateIDs, m.EstateID)
		if m.SaidAt.Before(since) {
			since = m.SaidAt
		}
	}
	q := s.newQuery(caller, Filter{}, "")
	q.where("c.estate_id IN ? AND c.filed_at >= ?", estateIDs, since)
	const columns = "SELECT c.id, c.number, c.estate_id, c.place, c.words, c.filed_at "
	var cases []*filedCase
	err := s.DB.Read(ctx).Raw(columns+s.fromCases(q)+" ORDER BY c.filed_at, c.id", q.args...).Scan(&cases).Error
	if err != nil {
		return nil, fmt.Errorf("list the recent cases of some estates: %w", err)
	}
	for _, c := range cases {
		if c.Place, err = s.Vault.Reveal(casePlace, c.Place); err != nil {
			return nil, fmt.Errorf("decrypt case %s: %w", c.ID, err)
		}
		if c.Words, err = s.Vault.Reveal(caseWords, c.Words); err != nil {
			return nil, fmt.Errorf("decrypt case %s: %w", c.ID, err)
		}
	}
	known := make([]KnownCase, len(matters))
	for i, m := range matters {
		if at := slices.IndexFunc(cases, func(c *filedCase) bool { return c.concerns(m) }); at >= 0 {
			known[i] = cases[at].KnownCase
		}
	}
	return known, nil
}
