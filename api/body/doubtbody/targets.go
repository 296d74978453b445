// Package doubtbody holds the resource loader shared by the resident and staff endpoints for denials (否认). A denial is
// an owner's statement that a ballot, signature or other act in their name is not theirs.
package doubtbody

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/doubts"
)

// OnTarget adds a loader to a route about denials (否认). The loader finds what the request's path names: an act that
// staff entered for an owner, or a whole home. If r is a POST, OnTarget also sets its success status to 201 Created.
func OnTarget(s *doubts.Service, r api.Route) api.RouteOn[*doubts.Target] {
	if r.Method == http.MethodPost {
		r.Status = http.StatusCreated
	}
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (*doubts.Target, error) {
		return s.Locate(ctx, caller, doubts.Target{PropertyID: param("id"), EntryID: param("entry_id")})
	})
}
