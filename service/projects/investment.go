package projects

import (
	"context"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/access"
)

// Investment is the planned budget of a project, or the budget that the projects of a zone (片区) share.
type Investment struct {
	Total, Treasury quantity.Fen // Total is 0 if nobody has entered it
	HasSources      bool         // the sources are entered, so Treasury is known
}

func newInvestment(b Budget) Investment {
	treasury := (&View{Entry: Entry{Money: b.Money}}).Planned(model.FromTreasury)
	return Investment{Total: b.Total, Treasury: treasury, HasSources: b.sumSources() > 0}
}

// ZoneInvestment is the shared budget of a zone.
type ZoneInvestment struct {
	Investment
	StreetCode, Name string
	IsWithin         bool // all the zone's projects lie in the area
}

// PlannedProject is the planned money of one project.
type PlannedProject struct {
	EstateID string
	Own      Investment
	Zone     *ZoneInvestment // nil if the project shares no budget
}

// ListPlanned returns the planned money of an area's projects that are not stopped.
func (s *Service) ListPlanned(ctx context.Context, areaCode string) ([]PlannedProject, error) {
	views, err := s.readProjects(s.DB.Read(ctx), "p.area_code BETWEEN ? AND p.stopped_on = ''", access.Area(areaCode))
	planned := make([]PlannedProject, len(views))
	for i := range views {
		v := &views[i]
		planned[i] = PlannedProject{EstateID: v.EstateID, Own: newInvestment(Budget{Total: v.Total, Money: v.Money})}
		if v.zone.shared.Total > 0 {
			planned[i].Zone = &ZoneInvestment{Investment: newInvestment(v.zone.shared), StreetCode: v.StreetCode,
				Name: v.Zone, IsWithin: v.zone.liesWithin(areaCode)}
		}
	}
	return planned, err
}

const reportDays = `SELECT r.project_id, r.on_date FROM projects p
JOIN project_reports r ON r.project_id = p.id AND r.works_done = p.works_done
WHERE p.area_code BETWEEN ? ORDER BY r.on_date`

// ReadReportDays returns, by project id, the day on which each project's present progress was last reported. A project
// whose progress came from an import or its form is missing.
func (s *Service) ReadReportDays(ctx context.Context, areaCode string) (map[string]quantity.Date, error) {
	rows, err := store.All[model.ProjectReport](s.DB.Read(ctx), "the progress reports of area "+areaCode, reportDays,
		access.Area(areaCode))
	return slicex.ToMap(rows, func(p model.ProjectReport) (string, quantity.Date) { return p.ProjectID, p.OnDate }), err
}
