package lifts

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/liftbody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/versions"
)

// registerPresets declares the routes for presets, the tables of floor coefficients that a lift plan can start from.
func (h *handlers) registerPresets(a *api.API) {
	const tag = "加装电梯"
	api.Handle(a, staff.GetRoute("/lift-presets", tag, "list the preset tables of floor coefficients, with their sources",
		model.ReadLifts), h.listPresets)
	add := staff.CreateRoute("/lift-presets", tag, "add a preset table of floor coefficients", model.EditPresets)
	api.Handle(a, add, h.addPreset)
	api.Handle(a, h.onPreset(staff.PutRoute("/lift-presets/{id}", tag,
		"change a preset table of floor coefficients",
		model.EditPresets)).Versioned(versions.Preset), h.changePreset)
	api.Handle(a, h.onPreset(staff.DeleteRoute("/lift-presets/{id}", tag,
		"delete a preset table of floor coefficients", model.EditPresets)), h.dropPreset)
}

func (h *handlers) onPreset(r api.Route) api.RouteOn[*model.LiftPreset] {
	return api.On(r, api.ByID(h.Lifts.PresetOf))
}

type presetRequest struct {
	Name    string                   `json:"name" minLength:"1" maxLength:"100"`
	Sharing liftbody.LiftSharingBody `json:"sharing"`
	Source  string                   `json:"source" minLength:"1" maxLength:"500" doc:"the source of the preset's cost-sharing table"`
}

type presetBody struct {
	ID      string                   `json:"id"`
	Name    string                   `json:"name"`
	Sharing liftbody.LiftSharingBody `json:"sharing"`
	Source  string                   `json:"source" doc:"the source of the preset's cost-sharing table"`
	Shipped bool                     `json:"shipped" doc:"true if the preset is built in and the street has not edited it"`

	ETag string `json:"etag,omitempty" doc:"in the list: the row's version, for If-Match"`
}

func newPresetBody(p model.LiftPreset) presetBody {
	return presetBody{ID: p.ID, Name: p.Name, Sharing: liftbody.SharingOf(p.Sharing), Source: p.Source,
		Shipped: p.AreaCode == ""}
}

func (h *handlers) listPresets(ctx context.Context, _ *struct{}) (*api.Body[api.List[presetBody]], error) {
	tags, err := h.Versions.ReadList(ctx, api.Caller(ctx), versions.Preset)
	if err != nil {
		return nil, err
	}
	rows, err := h.Lifts.Presets(ctx, api.Caller(ctx))
	return api.ConvertAll(rows, err, func(p model.LiftPreset) presetBody {
		body := newPresetBody(p)
		body.ETag = tags.ETag(p.ID)
		return body
	})
}

func (h *handlers) addPreset(ctx context.Context, in *struct{ Body presetRequest }) (*api.Body[presetBody], error) {
	return h.setPreset(ctx, "", in.Body)
}

func (h *handlers) changePreset(ctx context.Context, in *struct {
	ID   string `path:"id"`
	Body presetRequest
}) (*api.Body[presetBody], error) {
	return h.setPreset(ctx, in.ID, in.Body)
}

func (h *handlers) setPreset(ctx context.Context, id string, in presetRequest) (*api.Body[presetBody], error) {
	by, err := in.Sharing.Sharing("body.sharing")
	if err != nil {
		return nil, err
	}
	p, err := h.Lifts.SetPreset(ctx, api.Caller(ctx), model.LiftPreset{ID: id, Name: in.Name, Sharing: by,
		Source: in.Source})
	if err != nil {
		return nil, err
	}
	return api.Answer(newPresetBody(*p)), nil
}

func (h *handlers) dropPreset(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
	return nil, h.Lifts.DropPreset(ctx, api.Caller(ctx), in.ID)
}
