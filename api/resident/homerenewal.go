package resident

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gongdi/api/body/noticebody"
	"gongdi/api/body/projectbody"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/outside"
)

// renewalBody is the summary of an estate's renewal on a resident's home screen. It is shown for an estate that has a
// project, a published scheme, or a confirmed record of a vote, survey or publicity period held offline (线下登记).
type renewalBody struct {
	EstateID  string                `json:"estate_id"`
	WorksDone *int                  `json:"works_done_bp,omitempty" doc:"the progress of the works, in hundredths of a percent; omitted if the estate has no project"`
	StoppedOn quantity.Date         `json:"stopped_on,omitempty" format:"date" doc:"the day on which the project was stopped"`
	Days      []projectbody.DayBody `json:"days" doc:"today's and tomorrow's construction work at the caller's stairwells and in the estate as a whole"`
}

// disruptionBody is an announced outage, or announced works.
type disruptionBody struct {
	NoticeID string                  `json:"notice_id"`
	Kind     model.NoticeKind        `json:"kind" enum:"@notice_kind"`
	Title    string                  `json:"title"`
	Audience noticebody.AudienceBody `json:"audience"`
	From     time.Time               `json:"from"`
	Until    *time.Time              `json:"until,omitempty"`
}

// addRenewals adds to the home screen the renewal summaries of the estates in which the caller has a verified home. An
// estate with nothing to show gets none (see renewalBody).
func (h *handlers) addRenewals(ctx context.Context, r homeReader, body *homeBody) error {
	progress, err := h.Projects.WorksDoneIn(ctx, r.Estates)
	if err != nil {
		return err
	}
	planned, err := h.Schemes.EstatesWithSchemes(ctx, r.Estates)
	if err != nil {
		return err
	}
	var records map[string]outside.Records
	if r.HasOutsideRecords {
		if records, err = outside.ListByScope(h.Projects.DB.Read(ctx), r.Estates...); err != nil {
			return err
		}
	}
	for _, id := range r.Estates {
		if p, hasProject := progress[id]; hasProject {
			days, err := h.nearDays(ctx, r.caller, id)
			if err != nil {
				return err
			}
			body.Renewals = append(body.Renewals,
				renewalBody{EstateID: id, WorksDone: &p.WorksDone, StoppedOn: p.StoppedOn, Days: days})
		} else if slices.Contains(planned, id) || len(records[id].Where((*outside.Record).WasConfirmed)) > 0 {
			body.Renewals = append(body.Renewals, renewalBody{EstateID: id})
		}
	}
	return nil
}

// nearDays returns today's and tomorrow's construction work that concerns the caller.
func (h *handlers) nearDays(ctx context.Context, caller model.Caller, estateID string) ([]projectbody.DayBody, error) {
	all, err := h.Projects.DaysFor(ctx, caller, estateID)
	tomorrow := quantity.DateOf(h.Projects.Now()).AddDays(1)
	var days []projectbody.DayBody
	for i := range all {
		if all[i].OnDate <= tomorrow {
			days = append(days, projectbody.WorksDay(all[i]))
		}
	}
	return days, err
}

func (h *handlers) addDisruptions(ctx context.Context, r homeReader, body *homeBody) error {
	endOfTomorrow := quantity.DateOf(h.Notices.Now()).AddDays(2).Start()
	all, err := h.Notices.Disruptions(ctx, r.Audiences, endOfTomorrow)
	for i := range all {
		n := &all[i]
		body.Disruptions = append(body.Disruptions, disruptionBody{
			NoticeID: n.ID, Kind: n.Kind, Title: n.Title, From: *n.HappensFrom, Until: n.HappeningEnd(),
			Audience: noticebody.AudienceBody{Type: n.AudienceType, ID: n.AudienceID, Label: n.AudienceLabel},
		})
	}
	return err
}

func (h *handlers) addScrutinies(ctx context.Context, r homeReader, body *homeBody) error {
	scrutinies, err := h.Voting.Authority.ScrutiniesOf(ctx, r.caller)
	for _, s := range scrutinies {
		if s.Papers > 0 {
			body.Next = append(body.Next, nextStep{Code: stepCheckPapers, Title: fmt.Sprintf("%d张纸质票等您核对", s.Papers),
				Topic: "您是监票人", Button: "去核对纸质票", TargetID: s.MotionID, EndsAt: &s.CountUntil})
		}
	}
	return err
}
