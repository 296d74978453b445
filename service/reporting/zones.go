package reporting

import (
	"context"

	"gongdi/model"
)

var zoneWork = Job{Code: "zone_payments", Label: "片区支付进度待填写", List: api + "/projects"}

// addZonePayments adds to today's tasks each zone (片区) whose payment progress is unknown or outdated, and which the
// caller may update.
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
