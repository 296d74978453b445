package reporting

import (
	"context"

	"gongdi/model"
)

var zoneWork = Job{Code: "zone_payments", Label: "片区支付进度待填写", List: api + "/projects"}

// addZonePayments adds to today's tasks each renewal zone (片区) whose shared budget has an unknown or outdated payment
// progress (支付进度), if the caller may update it.
func (s *Service) addZonePayments(ctx context.Context, caller model.Caller, t *Today) error {
	if !caller.Role.May(model.EditProjects) {
		return nil
	}
	zones, err := s.Projects.ListSharedZones(ctx, caller.AreaCode)
	job := zoneWork
	for _, z := range zones {
		isAsked := z.Paid.Share == nil || z.Paid.IsStale
		if z.IsWithin && isAsked {
			job.Places = append(job.Places, Waiting{Title: z.Name, ProjectID: z.ProjectID, EstateID: z.EstateID,
				Count: 1, List: job.List + "/" + z.ProjectID})
		}
	}
	t.addJob(job)
	return err
}
