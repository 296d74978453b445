package resident

import (
	"context"

	"gongdi/model/quantity"
)

// addEntries adds a next step for each entry that staff made on the resident's behalf, which the resident may deny (否认)
// and has not seen.
func (h *handlers) addEntries(ctx context.Context, r homeReader, body *homeBody) error {
	entries, err := h.Doubts.ListUnseen(ctx, r.caller.ID)
	for i, e := range entries {
		body.Next = append(body.Next, nextStep{Code: stepCheckEntry, Title: "社区登记了" + e.What + "：" + e.Says,
			PropertyID: e.PropertyID, TargetID: e.ID, Amount: e.Amount, Topic: e.Title,
			Detail: quantity.DateOf(e.EnteredAt).Words() + "登记", Button: "去核对", Entry: &entries[i]})
	}
	return err
}
