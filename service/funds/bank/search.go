package bank

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// SearchCandidates lists the pledges and asked homes of the caller's area that can take a transfer, in the order of
// their doors. The words name an estate or a part of its name, doors, or remittance codes.
func (s *Service) SearchCandidates(ctx context.Context, caller model.Caller, words string) ([]Candidate, error) {
	open, err := s.openIn(s.DB.Read(ctx), caller.AreaCode)
	if err != nil {
		return nil, err
	}
	n := open.readNote(&model.BankMovement{}, "", words)
	text := foldNote(words)
	var found []Candidate
	for _, p := range open.all {
		isAtDoor := slices.ContainsFunc(n.doors, func(d door) bool { return d.mayMean(p.home) }) &&
			(len(n.estates) == 0 || slices.Contains(n.estates, p.estate))
		if isAtDoor || slices.Contains(n.coded, p) || len(n.doors) == 0 && strings.Contains(p.estate+p.Label, text) {
			found = append(found, Candidate{Pledge: p.Pledged, Left: p.whole, Sure: SureLow,
				Estate: open.estateNames[p.EstateID]})
		}
	}
	slices.SortStableFunc(found, func(a, b Candidate) int {
		return cmp.Compare(rule.SortKey(a.Estate+a.Pledge.Label), rule.SortKey(b.Estate+b.Pledge.Label))
	})
	return found, nil
}
