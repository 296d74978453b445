package voting

import (
	"context"
	"io"
	"slices"
	"time"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/doors"
)

// registerService declares the routes that record and report whether each voter was given the ballot (送达).
func (h *handlers) registerService(a *api.API) {
	const tag = "入户与纸质票"
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/service", tag,
		"count the voters who were served their ballot; a grid worker gets their own buildings",
		model.ReadVoters)), h.showService)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/service/voters", tag,
		"list how each voter was served the ballot", model.ReadVoters)), h.listService)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/households", tag,
		"each voter's last contact and next action, in the order of work", model.ConductMotions)), h.listHouseholds)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/service/announcement-preview", tag,
		"preview the public notice to voters who were not served their ballot", model.ConductMotions)), h.previewAnnouncement)
	announce := staff.CreateRoute("/motions/{id}/service/announcements", tag,
		"publish the notice to voters who were not served their ballot", model.ConductMotions)
	announce.MaxBody = 1 << 20
	api.HandleOn(a, h.onMotion(announce), h.announceUnserved)
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/service-record.json", tag,
		"the signed record of service, for gongdi verify --service", model.ExportResult)), h.writeServiceRecord)
	h.registerDeliveries(a, tag)
}

type serviceBody struct {
	Served        votebody.Count       `json:"served"`
	Announced     votebody.Count       `json:"announced"`
	Unserved      votebody.Count       `json:"unserved"`
	Ways          []serviceWayBody     `json:"ways" doc:"the counts by way of delivery; each voter is counted under the strongest way that applies"`
	Signed        bool                 `json:"signed" doc:"true if the record of service (送达记录) is signed; false until the seal, and for votes sealed by earlier releases"`
	MayRecord     bool                 `json:"may_record"`
	MayAnnounce   bool                 `json:"may_announce"`
	Announcements []unservedNoticeBody `json:"announcements"`
}

type serviceWayBody struct {
	Way vote.ServiceWay `json:"way" enum:"@service_way"`
	votebody.Count
}

type unservedNoticeBody struct {
	NoticeID    string             `json:"notice_id"`
	Title       string             `json:"title"`
	Status      model.NoticeStatus `json:"status" enum:"@notice_status" doc:"the status of the notice; only a published notice counts"`
	PublishedAt *time.Time         `json:"published_at,omitempty"`
	Heads       int64              `json:"heads"`
}

func (h *handlers) newUnservedNoticeBody(a doors.Announcement) unservedNoticeBody {
	return unservedNoticeBody{NoticeID: a.ID, Title: a.Title, Status: a.StatusAt(h.Voting.Now()),
		PublishedAt: a.PublishedAt, Heads: a.Heads}
}

func (h *handlers) showService(ctx context.Context, m *model.Motion, _ *api.IDPath) (*api.Body[serviceBody], error) {
	m, err := h.Voting.SealIfOver(ctx, m)
	if err != nil {
		return nil, err
	}
	t, err := h.Voting.Doors.ServiceStates(ctx, api.Caller(ctx), m)
	if err != nil {
		return nil, err
	}
	announcements, err := h.Voting.Doors.Announcements(ctx, m)
	if err != nil {
		return nil, err
	}
	body := serviceBody{
		Served: votebody.CountOf(t.Served), Announced: votebody.CountOf(t.Announced), Unserved: votebody.CountOf(t.Unserved),
		Signed: t.Record != nil, MayRecord: h.Voting.Doors.MayRecordService(m),
		MayAnnounce: api.Caller(ctx).May(model.ConductMotions) && h.Voting.Doors.CheckAnnounceable(m) == nil,
	}
	for _, way := range vote.ServiceWays {
		body.Ways = append(body.Ways, serviceWayBody{Way: way, Count: votebody.CountOf(t.Ways[way])})
	}
	body.Announcements = slicex.Map(announcements, h.newUnservedNoticeBody)
	return api.Answer(body), nil
}

type voterServiceBody struct {
	VoterID        string            `json:"voter_id"`
	Building       string            `json:"building"`
	Unit           string            `json:"unit"`
	Area           quantity.Area     `json:"area_m2"`
	State          vote.ServiceState `json:"state" enum:"@service_state"`
	Way            vote.ServiceWay   `json:"way,omitempty" enum:"@service_way"`
	DeliveryID     string            `json:"delivery_id,omitempty"`
	At             *time.Time        `json:"at,omitempty" doc:"the time of the delivery, or the start of the day of an opening on the phone; omitted if the voter's own ballot is the proof of service"`
	RecordedLate   bool              `json:"recorded_late" doc:"true if the voter was served in time, but the delivery was recorded after voting closed"`
	Late           bool              `json:"late" doc:"true if the voter is unserved because the ballot was delivered only after voting closed"`
	Returned       bool              `json:"returned" doc:"true if a letter to the voter was returned and the voter has not taken part"`
	OwnersMasked   string            `json:"owners_masked"`
	Homes          []string          `json:"homes"`
	TrackingNumber string            `json:"tracking_number,omitempty"`
	HomeToVerify   string            `json:"home_to_verify,omitempty" doc:"the id of the voter's home that has a pending to_answer binding request; returned until voting closes, if the vote requires verified homes"`
}

// ServiceFilter holds the query parameters that filter voters by ballot delivery status (送达), building and door number.
type ServiceFilter struct {
	State    vote.ServiceState `query:"state" enum:"@service_state"`
	Building string            `query:"building" maxLength:"64"`
	staff.DoorQuery
}

// filterVoters returns the rows whose voter matches the filter. voterOf returns a row's voter.
func filterVoters[T any](ctx context.Context, s *doors.Service, m *model.Motion, f ServiceFilter, rows []T,
	voterOf func(T) *doors.VoterService) ([]T, error) {
	rows = slices.DeleteFunc(rows, func(row T) bool {
		v := voterOf(row)
		return f.State != "" && v.State != f.State || f.Building != "" && v.Building != f.Building
	})
	if f.Door() == "" {
		return rows, nil
	}
	matches, err := s.MatchDoor(ctx, m, f.Door())
	if err != nil {
		return nil, err
	}
	return doors.KeepMatched(rows, matches, func(row T) string { return voterOf(row).VoterID }), nil
}

func (h *handlers) listService(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	api.Page
	ServiceFilter
}) (*api.Body[api.List[voterServiceBody]], error) {
	t, err := h.Voting.Doors.ServiceTable(ctx, api.Caller(ctx), m)
	if err != nil {
		return nil, err
	}
	found, err := filterVoters(ctx, h.Voting.Doors, m, in.ServiceFilter, t.Voters,
		func(v *doors.VoterService) *doors.VoterService { return v })
	if err != nil {
		return nil, err
	}
	page := found[min(in.Offset(), len(found)):min(in.Offset()+in.PageSize, len(found))]
	return api.Answer(api.ListOf(page, int64(len(found)),
		func(v *doors.VoterService) voterServiceBody { return voterServiceBody(*v) })), nil
}

func (h *handlers) previewAnnouncement(ctx context.Context, m *model.Motion,
	_ *api.IDPath) (*api.Body[doors.AnnouncementDraft], error) {
	return api.AnswerWith(h.Voting.Doors.PreviewAnnouncement(ctx, m))
}

func (h *handlers) announceUnserved(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Body struct {
		VoterIDs []string `json:"voter_ids,omitempty" minItems:"1" maxItems:"30000" doc:"the ids of the voters to list; defaults to all unserved voters. Voters served in the meantime, or already listed in such a notice that was not withdrawn, are left out"`
	}
}) (*api.Body[unservedNoticeBody], error) {
	a, err := h.Voting.Doors.AnnounceUnserved(ctx, api.Caller(ctx), m, in.Body.VoterIDs)
	if err != nil {
		return nil, err
	}
	return api.Answer(h.newUnservedNoticeBody(*a)), nil
}

func (h *handlers) writeServiceRecord(ctx context.Context, in *api.IDPath) (*api.File, error) {
	return api.NewDownload("application/octet-stream", "service-"+in.ID+".json", func(w io.Writer) error {
		return h.Voting.WriteServiceRecord(ctx, api.Caller(ctx), in.ID, w)
	})
}
