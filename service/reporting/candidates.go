package reporting

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/projects"
	"gongdi/service/registry"
	"gongdi/service/support/figurelog"
)

// Candidates returns a page of the estates in the caller's area with their eligibility for renewal (改造对象), the eligible
// first, and their total number. A non-empty verdict in the parameter "only" restricts the list to the estates with
// that verdict. The order comes from the precomputed statistics, so that not every estate has to be evaluated.
func (s *Service) Candidates(ctx context.Context, caller model.Caller, only project.Verdict, offset,
	limit int) ([]projects.Candidate, int64, error) {
	streets, err := s.readStreets(ctx, caller.AreaCode, figurelog.Estate)
	if err != nil {
		return nil, 0, err
	}
	byRank, total := map[projects.Rank][]*figures{}, 0
	for _, code := range slices.Sorted(maps.Keys(streets)) {
		for _, f := range streets[code].sortedEstates() {
			if rank := f.Estate.Rank; only == "" || rank.Verdict == only {
				byRank[rank], total = append(byRank[rank], f), total+1
			}
		}
	}
	ranked := make([]*figures, 0, total)
	for _, rank := range slices.SortedFunc(maps.Keys(byRank), projects.Rank.Compare) {
		ranked = append(ranked, byRank[rank]...)
	}
	ids := slicex.Map(ranked[min(offset, total):min(offset+limit, total)], func(f *figures) string { return f.subject.ID })
	rows, err := s.Projects.Candidates(ctx, ids)
	if err != nil {
		return nil, 0, err
	}
	homes, err := registry.SumHomes(s.DB.Read(ctx), ids)
	for i := range rows {
		rows[i].Homes = homes[rows[i].ID].Homes
	}
	return rows, int64(total), err
}

// sortEstates picks the entries about estates from a list of overview statistics, and returns them sorted by area code
// and name.
func sortEstates(all []*figures) []*figures {
	estates := slices.DeleteFunc(slices.Clone(all), func(f *figures) bool { return f.Estate == nil })
	slices.SortFunc(estates, func(a, b *figures) int {
		return cmp.Or(cmp.Compare(a.Area, b.Area), cmp.Compare(a.Estate.Name, b.Estate.Name))
	})
	return estates
}
