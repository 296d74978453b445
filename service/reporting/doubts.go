package reporting

import (
	"context"
	"fmt"
	"slices"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/access"
	"gongdi/service/doubts"
)

var doubtWork = Job{Code: "doubts", Label: "待核实的投票和签字", List: api + "/doubts?status=open"}

// addDoubts puts the open doubts first in the day's work, estate by estate.
func (s *Service) addDoubts(ctx context.Context, caller model.Caller, t *Today) error {
	if !caller.Role.May(model.CheckPaper) {
		return nil
	}
	db := s.DB.Read(ctx)
	open, err := s.Doubts.Find(db, doubts.Filter{Area: caller.AreaCode, Status: model.DoubtOpen})
	if err != nil || len(open) == 0 {
		return err
	}
	names, err := store.ReadNames(db, "SELECT id, name FROM estates WHERE area_code BETWEEN ?",
		access.Area(caller.AreaCode))
	if err != nil {
		return fmt.Errorf("name the estates of doubts: %w", err)
	}
	job := doubtWork
	for _, d := range open {
		i := slices.IndexFunc(job.Places, func(w Waiting) bool { return w.EstateID == d.EstateID })
		if i < 0 {
			i = len(job.Places)
			job.Places = append(job.Places, Waiting{EstateID: d.EstateID, Estate: names[d.EstateID]})
		}
		job.Places[i].Count++
	}
	t.Jobs = slices.Insert(t.Jobs, 0, job.sumPlaces())
	t.Total += int64(len(open))
	return nil
}
