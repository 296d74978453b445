package reporting

import (
	"context"
	"fmt"

	"gongdi/model"
	"gongdi/service/projects"
)

var zoneWork = Job{Code: "zone_payments", Label: "片区支付进度待填写", List: api + "/projects"}

// addZonePayments adds a line for each zone whose share paid is unknown, and which the caller may give.
func (s *Service) addZonePayments(ctx context.Context, caller model.Caller, t *Today) error {
	if !caller.Role.May(model.KeepProjects) {
		return nil
	}
	zones, err := s.Projects.ListSharedZones(ctx, caller.AreaCode)
	job := zoneWork
	for _, z := range zones {
		if z.IsWithin && z.Paid == nil {
			job.Places = append(job.Places,
				Waiting{Title: z.Name, ProjectID: z.ProjectID, Count: 1, List: job.List + "/" + z.ProjectID})
		}
	}
	t.addJob(job)
	return err
}

// showInvested returns 完成投资 for a report. It is never 0 while a part of it is unknown.
func showInvested(ledger *projects.Statistics) any {
	isKnown := ledger.Unbudgeted == 0
	for _, z := range ledger.LeftOut {
		isKnown = isKnown && z.Paid != nil
	}
	switch {
	case ledger.Invested == 0 && !isKnown:
		return projects.NotGiven
	case ledger.Invested == 0 && len(ledger.LeftOut) > 0:
		return "—"
	}
	return ledger.Invested
}

// describeLeftOut returns a row for each zone whose share paid is unknown, and a sentence on all that 完成投资 lacks.
func describeLeftOut(ledger *projects.Statistics) (rows [][]any, note string) {
	for _, z := range ledger.LeftOut {
		why := "跨社区，只计入街道"
		if z.Paid == nil {
			rows = append(rows, []any{z.Name + "完成投资", "元", "—", projects.NotGiven})
		}
		if z.IsWithin {
			why = "支付进度未填，没有计入完成投资"
		}
		note += fmt.Sprintf("“%s”（%s等）共用投资 %s 元，%s。", z.Name, z.Estate, z.Total, why)
	}
	if ledger.Unbudgeted > 0 {
		note += fmt.Sprintf("%d 个项目有支付进度，总投资未填。", ledger.Unbudgeted)
	}
	return rows, note
}
