package reporting

import (
	"context"

	"gongdi/model"
)

var zoneWork = Job{Code: "zone_payments", Label: "片区支付进度待填写", List: api + "/projects"}

// addZonePayments adds a line for each zone whose share paid is unknown or stale, and which the caller may give.
func (s *Service) addZonePayments(ctx context.Context, caller model.Caller, t *Today) error {
	if !caller.Role.May(model.KeepProjects) {
		return nil
	}
	zones, err := s.Projects.ListSharedZones(ctx, caller.AreaCode)
	job := zoneWork
	for _, z := range zones {
		isAsked := z.Paid.Share == nil || z.Paid.IsStale
		if z.IsWithin && isAsked {
			job.Places = append(job.Places,
				Waiting{Title: z.Name, ProjectID: z.ProjectID, Count: 1, List: job.List + "/" + z.ProjectID})
		}
	}
	t.addJob(job)
	return err
}
