// Package projectbody holds the HTTP request and response bodies of renewal projects that several API packages share.
package projectbody

import (
	"time"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/projects"
)

// WorkBody is one work item of a renewal project. Quantities are in hundredths of the unit.
type WorkBody struct {
	Class    model.WorkClass `json:"class" enum:"@work_class"`
	Item     string          `json:"item" minLength:"1" maxLength:"100"`
	Unit     string          `json:"unit" maxLength:"16"`
	Quantity int64           `json:"quantity_hundredths" minimum:"0" maximum:"100000000000"`
	Done     int64           `json:"done_hundredths,omitempty" minimum:"0" maximum:"100000000000"`
}

// Works converts a project's work items to their response bodies.
func Works(of []model.ProjectWork) []WorkBody {
	return slicex.Map(of, func(w model.ProjectWork) WorkBody {
		return WorkBody{w.Class, w.Item, w.Unit, w.Quantity, w.Done}
	})
}

// MilestoneBody holds the planned and actual dates of a project milestone.
type MilestoneBody struct {
	Planned quantity.Date `json:"planned,omitempty" format:"date"`
	Actual  quantity.Date `json:"actual,omitempty" format:"date"`
}

// Dates converts a project's milestone dates to response bodies, keyed by milestone.
func Dates(of map[model.Milestone]model.ProjectDate) map[string]MilestoneBody {
	out := map[string]MilestoneBody{}
	for m, d := range of {
		out[string(m)] = MilestoneBody{d.Planned, d.Actual}
	}
	return out
}

// Warranty returns a project's warranty periods, or nil until the project has passed acceptance (验收).
func Warranty(v *projects.View) *project.Warranty {
	w := project.WarrantyFrom(v.Dates[model.Accepted].Actual)
	if w.Equipment == "" || v.Result != model.Qualified {
		return nil
	}
	return &w
}

// DayBody describes the construction work at one place on one day.
type DayBody struct {
	ID         string        `json:"id"`
	On         quantity.Date `json:"on" format:"date"`
	BuildingID string        `json:"building_id,omitempty"`
	UnitID     string        `json:"unit_id,omitempty"`
	Place      string        `json:"place" doc:"the name of the building or stairwell; empty for the whole estate, and in the response to announcing a work day"`
	Text       string        `json:"text"`
}

// WorksDay converts one day's construction work to its response body.
func WorksDay(d projects.Day) DayBody {
	return DayBody{d.ID, d.OnDate, d.BuildingID, d.UnitID, d.Place, d.Words}
}

// ReportBody is a progress report on a project's construction work.
type ReportBody struct {
	ID        string        `json:"id"`
	On        quantity.Date `json:"on" format:"date"`
	WorksDone int           `json:"works_done_bp" doc:"the physical progress of the works (形象进度), in hundredths of a percent"`
	Paid      *int          `json:"paid_bp,omitempty" doc:"the payment progress (支付进度), in hundredths of a percent; returned to staff only"`
	Text      string        `json:"text"`
	Party     string        `json:"party,omitempty" doc:"the department that made the report; omitted if the office made it"`
	Files     []string      `json:"file_ids"`

	CorrectedAt *time.Time `json:"corrected_at,omitempty"`
}

// WorksReport converts a progress report to its response body. It leaves out the payment progress, which only staff may
// see.
func WorksReport(r projects.ProgressReport) ReportBody {
	return ReportBody{ID: r.ID, On: r.OnDate, WorksDone: r.WorksDone, Text: r.Words, Party: r.Department,
		Files: r.Files, CorrectedAt: r.CorrectedAt}
}
