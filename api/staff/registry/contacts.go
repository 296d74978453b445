package registry

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/versions"
)

// maskedContact holds the masked name, address and telephone numbers of a living owner.
type maskedContact struct {
	OwnerID string         `json:"owner_id"`
	Name    string         `json:"name_masked"`
	Address string         `json:"address_masked"`
	Numbers []maskedNumber `json:"numbers" doc:"the owner's valid phone numbers; the first owner also has the home's spare numbers from the owners' list"`
}

type maskedNumber struct {
	Phone  string `json:"phone_masked"`
	Mobile bool   `json:"mobile"`
	Wrong  bool   `json:"wrong"`
	NoSMS  bool   `json:"no_sms"`
}

func (h *handlers) registerContacts(a *api.API) {
	route := func(path, summary string) api.Route {
		r := staff.NewRoute(http.MethodPatch, path, "房屋档案", summary, model.EditRegistry).Versioned(versions.Home)
		return h.onHome(r)
	}
	api.Handle(a, route("/properties/{id}/contacts", "set who lives in a home, and its owners' postal addresses"),
		h.setContacts)
	api.Handle(a, route("/properties/{id}/number-marks",
		"mark a number as wrong or as opted out of SMS, or remove the mark"), h.markNumber)
}

func (h *handlers) listContacts(ctx context.Context, propertyID string) (list []maskedContact, _ error) {
	owners, err := h.Registry.ListContacts(ctx, propertyID)
	for _, o := range owners {
		c := maskedContact{OwnerID: o.ID, Name: o.NameMasked, Address: registry.MaskAddress(o.Address)}
		for _, n := range o.Numbers {
			c.Numbers = append(c.Numbers, maskedNumber{roster.MaskPhone(n.Phone), n.Mobile, n.Wrong, n.NoSMS})
		}
		list = append(list, c)
	}
	return list, err
}

func (h *handlers) setContacts(ctx context.Context, in *struct {
	api.IDPath
	Body registry.ContactChange
}) (*api.Nothing, error) {
	return nil, h.Registry.SetContacts(ctx, api.Caller(ctx), in.ID, in.Body)
}

func (h *handlers) markNumber(ctx context.Context, in *struct {
	api.IDPath
	Body registry.NumberMarks
}) (*api.Nothing, error) {
	return nil, h.Registry.MarkNumber(ctx, api.Caller(ctx), in.ID, in.Body)
}
