package reporting

import (
	"context"
	"fmt"
	"slices"

	"gongdi/internal/store"
	"gongdi/service/support/access"
)

var doubtWork = Job{Code: "doubts", Label: "待核实的投票和签字", List: api + "/doubts?status=open"}

// addDoubts adds the disputed ballots and signatures (待核实) that the user may rule on at the top of today's tasks
// (今日待办), counted by estate.
func (s *Service) addDoubts(ctx context.Context, r *reader, t *Today) error {
	if len(r.doubts) == 0 {
		return nil
	}
	names, err := store.ReadNames(s.DB.Read(ctx), "SELECT id, name FROM estates WHERE area_code BETWEEN ?",
		access.Area(r.AreaCode))
	if err != nil {
		return fmt.Errorf("name the estates of doubts: %w", err)
	}
	job := doubtWork
	for _, d := range r.doubts {
		i := slices.IndexFunc(job.Places, func(w Waiting) bool { return w.EstateID == d.EstateID })
		if i < 0 {
			i = len(job.Places)
			job.Places = append(job.Places, Waiting{EstateID: d.EstateID, Estate: names[d.EstateID]})
		}
		job.Places[i].Count++
	}
	t.Jobs = slices.Insert(t.Jobs, 0, job.sumPlaces())
	return nil
}
