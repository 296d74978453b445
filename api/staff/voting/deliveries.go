package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/voting/doors"
)

func (h *handlers) registerDeliveries(a *api.API, tag string) {
	api.HandleOn(a, h.onMotion(staff.CreateRoute("/motions/{id}/deliveries", tag,
		"record many letters or hand-overs, all or none", model.VisitDoors)), h.recordDeliveries)
	const one = "/motions/{id}/voters/{voter_id}/deliveries/{delivery_id}"
	api.HandleOn(a, h.onVoter(staff.PostRoute(one+"/withdraw", tag, "take back a mistaken delivery or a returned letter",
		model.VisitDoors)), h.withdrawDelivery)
	api.HandleOn(a, h.onVoter(staff.PostRoute(one+"/correct", tag, "correct a letter's tracking number",
		model.VisitDoors)), h.correctTrackingNumber)
	api.Handle(a, h.onVoter(staff.GetRoute(one+"/files/{file_id}", tag, "a delivery's picture", model.VisitDoors)),
		h.showDeliveryFile)
}

type deliveredBody struct {
	ID     string            `json:"id"`
	Way    model.DeliveryWay `json:"way" enum:"@delivery_way"`
	Proven bool              `json:"proven"`
	At     time.Time         `json:"at" doc:"when the delivery was recorded; for an opening on the phone, the start of its day, as in served_at"`
	Staff  *api.StaffName    `json:"staff,omitempty" doc:"the staff member who delivered the ballot; omitted if the resident's phone reported the delivery"`

	ServedAt       time.Time        `json:"served_at" doc:"when the ballot was delivered; the end of the day of delivery if it was recorded on a later day"`
	OpenedAs       model.Relation   `json:"opened_as,omitempty" enum:"@relation" doc:"the relation to the home of the person who opened the vote on the phone; only an owner's opening counts as served (送达)"`
	TrackingNumber string           `json:"tracking_number,omitempty"`
	NoticeID       string           `json:"notice_id,omitempty" doc:"the id of the public notice to unserved voters (未送达公告)"`
	Files          []string         `json:"file_ids"`
	Withdrawn      *deliveryEndBody `json:"withdrawn,omitempty"`
}

type deliveryEndBody struct {
	At     time.Time         `json:"at"`
	Cause  model.DeliveryEnd `json:"cause,omitempty" enum:"@delivery_end" doc:"why the delivery was withdrawn; omitted if the cause is a withdrawn public notice (未送达公告)"`
	Reason string            `json:"reason"`
	Staff  *api.StaffName    `json:"staff,omitempty"`
}

func newDeliveredBody(d *doors.Delivery) deliveredBody {
	body := deliveredBody{ID: d.ID, Way: d.Way, Proven: d.Proven, At: d.At, Staff: api.StaffOf(d.StaffID),
		ServedAt: d.ServedAt(), OpenedAs: d.OpenedAs, TrackingNumber: d.TrackingNumber, NoticeID: d.NoticeID, Files: d.Files}
	if d.WithdrawnAt != nil {
		body.Withdrawn = &deliveryEndBody{At: *d.WithdrawnAt, Cause: d.WithdrawnCause, Reason: d.WithdrawnReason,
			Staff: api.StaffOf(d.WithdrawnBy)}
	}
	return body
}

func answerDelivery(d *doors.Delivery, err error) (*api.Body[deliveredBody], error) {
	return api.Convert(d, err, newDeliveredBody)
}

func (h *handlers) recordDelivery(ctx context.Context, m *model.Motion, in *struct {
	VoterPath
	Body doors.NewDelivery
}) (*api.Body[deliveredBody], error) {
	in.Body.VoterID = in.VoterID
	return answerDelivery(h.Voting.Doors.RecordDelivery(ctx, api.Caller(ctx), m, in.Body))
}

type deliveryItemBody struct {
	VoterID        string   `json:"voter_id" maxLength:"64"`
	TrackingNumber string   `json:"tracking_number,omitempty" maxLength:"64"`
	Files          []string `json:"file_ids,omitempty" maxItems:"10"`
}

type deliveriesRecordedBody struct {
	Recorded int `json:"recorded"`
	Repeated int `json:"repeated" doc:"the number of items that had already been recorded"`
}

func (h *handlers) recordDeliveries(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Body struct {
		Way      model.DeliveryWay  `json:"way" enum:"handed,letter"`
		ServedOn quantity.Date      `json:"served_on,omitempty" format:"date" doc:"the date of delivery; defaults to today"`
		Items    []deliveryItemBody `json:"items" minItems:"1" maxItems:"500"`
	}
}) (*api.Body[deliveriesRecordedBody], error) {
	var all []doors.NewDelivery
	for _, item := range in.Body.Items {
		all = append(all, doors.NewDelivery{VoterID: item.VoterID, Way: in.Body.Way, TrackingNumber: item.TrackingNumber,
			ServedOn: in.Body.ServedOn, Files: item.Files})
	}
	added, err := h.Voting.Doors.RecordDeliveries(ctx, api.Caller(ctx), m, all)
	return api.Answer(deliveriesRecordedBody{Recorded: added, Repeated: len(all) - added}), err
}

// DeliveryPath holds the path parameters that identify one delivery of a ballot to a voter (送达).
type DeliveryPath struct {
	VoterPath
	DeliveryID string `path:"delivery_id"`
}

func (h *handlers) withdrawDelivery(ctx context.Context, m *model.Motion, in *struct {
	DeliveryPath
	Body struct {
		Cause  model.DeliveryEnd `json:"cause" enum:"mistake,returned"`
		Reason string            `json:"reason" minLength:"1" maxLength:"200"`
	}
}) (*api.Body[deliveredBody], error) {
	return answerDelivery(h.Voting.Doors.WithdrawDelivery(ctx, api.Caller(ctx), m,
		doors.Withdrawal{VoterID: in.VoterID, DeliveryID: in.DeliveryID, Cause: in.Body.Cause, Reason: in.Body.Reason}))
}

func (h *handlers) correctTrackingNumber(ctx context.Context, m *model.Motion, in *struct {
	DeliveryPath
	Body struct {
		TrackingNumber string `json:"tracking_number" maxLength:"64"`
		Reason         string `json:"reason" minLength:"1" maxLength:"200"`
	}
}) (*api.Body[deliveredBody], error) {
	return answerDelivery(h.Voting.Doors.CorrectTrackingNumber(ctx, api.Caller(ctx), m,
		doors.Withdrawal{VoterID: in.VoterID, DeliveryID: in.DeliveryID, Reason: in.Body.Reason}, in.Body.TrackingNumber))
}

func (h *handlers) showDeliveryFile(ctx context.Context, in *struct {
	DeliveryPath
	FileID string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	about, err := h.Voting.Doors.FindDeliveryFiles(ctx, in.ID, in.VoterID, in.DeliveryID)
	if err != nil {
		return nil, err
	}
	return in.Show(ctx, h.Files, about, in.FileID)
}

type contactsBody struct {
	Visits     []visitedBody   `json:"visits"`
	Deliveries []deliveredBody `json:"deliveries"`
	Withdrawn  []deliveredBody `json:"withdrawn_deliveries"`
}

func (h *handlers) showContacts(ctx context.Context, in *VoterPath) (*api.Body[contactsBody], error) {
	reached, err := h.Voting.Doors.ReadDoorRecords(ctx, in.ID, []string{in.VoterID})
	if err != nil {
		return nil, err
	}
	deliveries, err := h.Voting.Doors.ListDeliveries(ctx, in.ID, in.VoterID)
	if err != nil {
		return nil, err
	}
	var body contactsBody
	body.Visits = slicex.Map(reached[in.VoterID].Visits, newVisitedBody)
	for _, d := range deliveries {
		if d.WithdrawnAt == nil {
			body.Deliveries = append(body.Deliveries, newDeliveredBody(d))
		} else {
			body.Withdrawn = append(body.Withdrawn, newDeliveredBody(d))
		}
	}
	return api.Answer(body), nil
}
