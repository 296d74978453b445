package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/model"
)

type deliveredBody struct {
	ID     string            `json:"id"`
	Way    model.DeliveryWay `json:"way" enum:"@delivery_way"`
	Proven bool              `json:"proven"`
	At     time.Time         `json:"at"`
	Staff  *api.StaffName    `json:"staff,omitempty" doc:"who brought it; nobody where the phone itself told"`
}

func newDeliveredBody(d model.Delivery) deliveredBody {
	return deliveredBody{ID: d.ID, Way: d.Way, Proven: d.Proven, At: d.At, Staff: api.StaffOf(d.StaffID)}
}

func (h *handlers) recordDelivery(ctx context.Context, m *model.Motion, in *struct {
	VoterPath
	Body struct {
		Way   model.DeliveryWay `json:"way" enum:"handed,posted"`
		Files []string          `json:"file_ids,omitempty" maxItems:"10" doc:"the signature, or a picture of what was posted"`
	}
}) (*api.Body[deliveredBody], error) {
	d, err := h.Voting.Doors.RecordDelivery(ctx, api.Caller(ctx), m, in.VoterID,
		in.Body.Way, in.Body.Files)
	if err != nil {
		return nil, err
	}
	return api.Answer(newDeliveredBody(*d)), nil
}

type contactsBody struct {
	Visits     []visitedBody   `json:"visits"`
	Deliveries []deliveredBody `json:"deliveries"`
}

func (h *handlers) showContacts(ctx context.Context, in *VoterPath) (*api.Body[contactsBody], error) {
	reached, err := h.Voting.Doors.ReachedOf(ctx, in.ID, []string{in.VoterID})
	if err != nil {
		return nil, err
	}
	body, there := contactsBody{}, reached[in.VoterID]
	for _, v := range there.Visits {
		body.Visits = append(body.Visits, newVisitedBody(v))
	}
	for _, d := range there.Deliveries {
		body.Deliveries = append(body.Deliveries, newDeliveredBody(d))
	}
	return api.Answer(body), nil
}
