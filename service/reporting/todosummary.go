package reporting

import (
	"context"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/complaints"
)

// Badges holds the two numbers of the console's menu.
type Badges struct {
	Tasks        int64 `json:"tasks" doc:"the number of today's tasks, without the doors to visit"`
	OverdueCases int64 `json:"overdue_cases" doc:"the count of the task cases_overdue"`
}

// CountBadges returns the menu's numbers for these tasks.
func (t *Today) CountBadges() Badges {
	badges := Badges{Tasks: t.Total}
	for _, job := range t.Jobs {
		switch job.Code {
		case doorWork.Code:
			badges.Tasks -= job.Count
		case "cases_overdue":
			badges.OverdueCases = job.Count
		}
	}
	return badges
}

// Dangers holds what every page of the console shows of the dangers (险情) in the caller's area.
type Dangers struct {
	Cases    complaints.OpenDangers
	Remarks  int64  // the count of the task survey_dangers
	SurveyID string // the first survey of that task
}

// mostDangersShown keeps Dangers the same size in any installation.
const mostDangersShown = 3

// FindDangers returns the open dangers that the caller may read. Unlike Todo, it is cheap enough to poll.
func (s *Service) FindDangers(ctx context.Context, caller model.Caller) (found Dangers, err error) {
	if caller.Role.May(model.ReadComplaints) {
		if found.Cases, err = s.Complaints.FindOpenDangers(ctx, caller, mostDangersShown); err != nil {
			return Dangers{}, err
		}
	}
	if !caller.Role.May(model.ExportSurveys) {
		return found, nil
	}
	places, err := store.All[Waiting](s.DB.Read(ctx), "the dangers in surveys", surveyDangers,
		s.newParameters(newReader(caller)))
	if err != nil || len(places) == 0 {
		return found, err
	}
	found.Remarks = Job{Places: places}.sumPlaces().Count
	found.SurveyID = places[0].SurveyID
	return found, nil
}
