package api

import (
	"context"
	"errors"
	"net/netip"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humagin"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/support/identity"
)

// admitCaller identifies the caller and checks the caller's right to the route. If a staff route is called from outside
// the staff networks, Sessions.CheckNetwork decides whether to allow it, and its refusal takes precedence over other
// refusals. A log-in request from outside is not rejected here, because its account is not known yet: the returned
// context carries a flag, and the log-in service decides.
func (a *API) admitCaller(r Route, hc huma.Context) (context.Context, model.Caller, error) {
	ctx := hc.Context()
	caller, err := a.identifyCaller(ctx, r, a.tokenOf(r, humagin.Unwrap(hc).Request))
	NoteAccount(ctx, caller.ID)
	if len(a.staffNetworks) == 0 || !strings.HasPrefix(r.Path, "/api/v1/staff/") ||
		a.isStaffAddress(humagin.Unwrap(hc).ClientIP()) {
		return ctx, caller, err
	}
	ctx = identity.WithOutside(ctx)
	var refusal *fault.Error
	if r.Audience == Anyone || err != nil && !errors.As(err, &refusal) {
		return ctx, caller, err
	}
	if outside := a.sessions.CheckNetwork(ctx, caller); outside != nil {
		err = outside
	}
	return ctx, caller, err
}

func (a *API) isStaffAddress(address string) bool {
	ip, err := netip.ParseAddr(address)
	return err == nil && slices.ContainsFunc(a.staffNetworks, func(network netip.Prefix) bool {
		return network.Contains(ip.Unmap().WithZone(""))
	})
}
