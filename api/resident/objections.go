package resident

import (
	"context"

	"gongdi/api"
)

// addObjections counts the resident's objections (异议) on the home screen. They are added to the total and open counts
// of the cases that the resident has reported.
func (h *handlers) addObjections(ctx context.Context, _ homeReader, body *homeBody) error {
	all, err := h.Notices.ListOwnObjections(ctx, api.Caller(ctx).ID)
	for _, o := range all {
		body.Asked.Total++
		if !o.Status.Over() {
			body.Asked.Open++
		}
	}
	return err
}
