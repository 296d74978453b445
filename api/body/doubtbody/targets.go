// Package doubtbody holds what the denials on the phone and at the counter share.
package doubtbody

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/doubts"
)

// BallotPath names a voter's ballot; in an assembly, by the assembly's id.
type BallotPath struct {
	ID      string `path:"id"`
	VoterID string `path:"voter_id"`
}

// AgreementPath names what a home signed on a lift plan.
type AgreementPath struct {
	ID         string `path:"id"`
	PropertyID string `path:"property_id"`
}

// OnTarget loads what a route's path names: a ballot, an agreement, a home, or one of its entries.
func OnTarget(s *doubts.Service, r api.Route) api.RouteOn[*doubts.Target] {
	if r.Method == http.MethodPost {
		r.Status = http.StatusCreated
	}
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (*doubts.Target, error) {
		target := doubts.Target{PropertyID: param("id"), EntryID: param("entry_id")}
		if voterID := param("voter_id"); voterID != "" {
			target = doubts.Target{MotionID: param("id"), VoterID: voterID}
		}
		if propertyID := param("property_id"); propertyID != "" {
			target = doubts.Target{PlanID: param("id"), PropertyID: propertyID}
		}
		return s.Locate(ctx, caller, target)
	})
}
