// Package surveys serves the staff routes for surveys and questionnaires.
package surveys

import (
	"context"

	"gongdi/api"
	"gongdi/api/app"
	"gongdi/model"
)

type handlers struct{ app.Services }

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s}
	h.registerSurveys(a)
	h.registerPapers(a)
	h.registerExtension(a)
	h.registerStart(a)
}

// onSurvey makes a route load the survey in its path, which must be in the caller's area. A route that requires the
// permission ReadSurveys or EnterSurveys also accepts the survey of a larger area that contains the caller's, unless it
// is a draft.
func (h *handlers) onSurvey(r api.Route) api.RouteOn[*model.Survey] {
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (*model.Survey, error) {
		if r.Right == model.ReadSurveys || r.Right == model.EnterSurveys {
			return h.Surveys.FindReadable(ctx, caller, param("id"))
		}
		return h.Surveys.FindForStaff(ctx, caller, param("id"))
	})
}
