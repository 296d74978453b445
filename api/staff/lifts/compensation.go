package lifts

import (
	"context"
	"io"
	"slices"

	"gongdi/api"
	"gongdi/api/body/liftbody"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/lifts"
)

func (h *handlers) registerCompensation(a *api.API) {
	const tag = "加装电梯"
	api.Handle(a, h.onLift(staff.PutRoute("/lift-plans/{id}/compensation/{property_id}", tag,
		"enter a home's own agreement on compensation, or take a wrong entry back", model.SignLifts)), h.enterCompensation)
	api.HandleOn(a, h.onLift(staff.GetRoute("/lift-plans/{id}/compensation.pdf", tag,
		"a lift plan's list of compensations, or one home's agreement, A4", model.ReadLifts)), h.printCompensation)
}

// homeCompensationBody is a home's compensation and answer, as staff see them.
type homeCompensationBody struct {
	liftbody.CompensationBody
	PaperID string   `json:"paper_id,omitempty" doc:"the id of the entered paper that is the answer, or is denied; it is also the signature_id of its scans"`
	Scans   []string `json:"scan_file_ids,omitempty" doc:"the scans of that paper"`
}

func (h *handlers) newHomeCompensation(ctx context.Context, c *lifts.Compensation) (homeCompensationBody, error) {
	body := homeCompensationBody{CompensationBody: liftbody.Compensation(c), PaperID: c.PaperID}
	var err error
	if c.PaperID != "" {
		body.Scans, err = files.ListIDs(h.Lifts.DB.Read(ctx), lifts.FilesOf(c.PaperID))
	}
	return body, err
}

// addCompensations adds its compensation to the row of each home that has one.
func (h *handlers) addCompensations(ctx context.Context, state *lifts.State, homes []liftHomeBody) error {
	all, err := h.Lifts.ListCompensations(h.Lifts.DB.Read(ctx), state)
	if err != nil {
		return err
	}
	for i := range homes {
		at := slices.IndexFunc(all, func(c lifts.Compensation) bool { return c.PropertyID == homes[i].PropertyID })
		if at < 0 {
			continue
		}
		body, err := h.newHomeCompensation(ctx, &all[at])
		if err != nil {
			return err
		}
		homes[i].Compensation = &body
	}
	return nil
}

type compensationEntry struct {
	Accept     *bool         `json:"accept,omitempty" doc:"whether the home accepts the sum; false opens its concern. Required unless take_back_id is given"`
	SignedOn   quantity.Date `json:"signed_on,omitempty" format:"date" doc:"the date on the paper; required with accept"`
	Version    int           `json:"version,omitempty" minimum:"1" maximum:"100000" doc:"the version of the plan on the paper; the entry is refused if the sum or the site has changed since"`
	Scans      []string      `json:"scan_file_ids,omitempty" maxItems:"20"`
	AfterPhone bool          `json:"after_phone,omitempty" doc:"true states that the paper was signed after the owner's opposite phone answer of the same day"`
	TakeBackID string        `json:"take_back_id,omitempty" maxLength:"64" doc:"the paper_id of a wrong entry to take back, instead of entering one"`
}

func (h *handlers) enterCompensation(ctx context.Context, in *struct {
	api.IDPath
	PropertyID string `path:"property_id"`
	Body       compensationEntry
}) (*api.Body[homeCompensationBody], error) {
	b := in.Body
	var c *lifts.Compensation
	var err error
	switch {
	case (b.Accept == nil) == (b.TakeBackID == ""):
		err = fault.InvalidField("body.accept", "请写明本户是否接受；撤回登记时不写")
	case b.Accept == nil:
		c, err = h.Lifts.TakeBackCompensation(ctx, api.Caller(ctx), in.ID, in.PropertyID, b.TakeBackID)
	default:
		c, err = h.Lifts.EnterCompensation(ctx, api.Caller(ctx), in.ID, in.PropertyID, lifts.CompensationPaper{
			CompensationReply: lifts.CompensationReply{Accept: *b.Accept, Version: b.Version},
			SignedOn:          b.SignedOn, Scans: b.Scans, IsAfterPhone: b.AfterPhone,
		})
	}
	if err != nil {
		return nil, err
	}
	body, err := h.newHomeCompensation(ctx, c)
	return api.Answer(body), err
}

func (h *handlers) printCompensation(ctx context.Context, p *model.LiftPlan, in *struct {
	api.IDPath
	PropertyID string `query:"property_id" maxLength:"64" doc:"the id of a compensated home, to print its own 补偿协议 instead of the list"`
}) (*api.File, error) {
	state, err := h.Lifts.StateOf(ctx, p, 0)
	if err != nil {
		return nil, err
	}
	paper := state.Paper()
	write := func(w io.Writer) error { return document.LiftCompensation(w, paper) }
	if in.PropertyID != "" {
		at := slices.IndexFunc(state.Homes, func(h lifts.HomeState) bool {
			return h.Share.PropertyID == in.PropertyID && h.Share.Compensation > 0
		})
		if at < 0 {
			return nil, lifts.ErrNotCompensated
		}
		write = func(w io.Writer) error { return document.WriteHomeCompensation(w, paper, paper.Homes[at]) }
	}
	return api.NewDownload("application/pdf", "compensation.pdf", write)
}
