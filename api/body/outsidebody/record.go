// Package outsidebody holds an outside record as staff and residents read it.
package outsidebody

import (
	"gongdi/api"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/way"
	"gongdi/service/outside"
)

// OutsideRecordBody is what was done without Gongdi. It has no scans and names no staff.
type OutsideRecordBody struct {
	ID         string             `json:"id" doc:"also of its ending"`
	Kind       way.RecordKind     `json:"kind" enum:"@outside_kind"`
	Title      string             `json:"title"`
	Place      string             `json:"place"`
	Mark       string             `json:"mark" doc:"show it wherever the record shows"`
	Status     model.EndingStatus `json:"status" enum:"@ending_status"`
	Outcome    string             `json:"outcome_words" example:"通过"`
	Counts     bool               `json:"counts" doc:"it is a confirmed yes that nobody objects to and nothing outranks"`
	Facts      []string           `json:"facts" doc:"its dates, organiser and totals, in words"`
	Rule       string             `json:"rule_words,omitempty" doc:"what passing takes"`
	EndedOn    quantity.Date      `json:"ended_on" format:"date"`
	LiftPlanID string             `json:"lift_plan_id,omitempty"`
}

// New shapes a record for the API.
func New(r outside.Record) OutsideRecordBody {
	return OutsideRecordBody{ID: r.ID, Kind: r.Kind, Title: r.Title(), Place: r.Place, Mark: way.OutsideMark,
		Status: r.Status, Outcome: r.DescribeOutcome(), Counts: r.OpensGates() && !r.IsOutranked, Facts: r.ListFacts(),
		Rule: r.DescribeRule(), EndedOn: r.EndedOn, LiftPlanID: r.PlanID}
}

// List shapes records for staff.
func List(all outside.Records) []OutsideRecordBody { return api.AllOf(all, New).Items }

// ListConfirmed shapes the records that residents may see.
func ListConfirmed(all outside.Records) []OutsideRecordBody {
	return List(all.Where((*outside.Record).WasConfirmed))
}
