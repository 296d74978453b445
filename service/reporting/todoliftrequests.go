package reporting

import (
	"context"

	"gongdi/model"
	"gongdi/service/lifts"
)

var liftRequestWork = Job{Code: "lift_campaigns", Label: "业主想装电梯，待起草方案", List: api + "/lift-campaigns"}

// findLiftRequestJob returns the task of drafting a lift plan, with a place for each stairwell that is waiting for one.
func (s *Service) findLiftRequestJob(ctx context.Context, caller model.Caller) (Job, error) {
	job := liftRequestWork
	if !caller.Role.May(model.PlanLifts) {
		return job, nil
	}
	stairwells, err := s.Funds.Lifts.ListUnplanned(ctx, caller.AreaCode, "")
	for _, c := range stairwells {
		if c.Status == lifts.RequestWaiting {
			job.Places = append(job.Places, Waiting{UnitID: c.UnitID, Title: c.Stairwell, EstateID: c.EstateID,
				Estate: c.Estate, Building: c.Building, Count: 1})
		}
	}
	return job.sumPlaces(), err
}
