package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry/rollquestion"
	"gongdi/service/voting/roll"
)

func (h *handlers) registerCorrections(a *api.API) {
	const tag = "名册更正"
	api.Handle(a, h.onMotion(staff.CreateRoute("/motions/{id}/roll-corrections", tag,
		"propose to update homes on a published roll from the registry", model.ConductMotions)), h.proposeCorrection)
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/roll-corrections", tag, "corrections of a roll",
		model.ConductMotions)), h.listCorrections)
	api.Handle(a, h.onCorrection(staff.PostRoute("/motions/{id}/roll-corrections/{correction_id}/apply", tag,
		"apply a roll correction that somebody else proposed", model.ConductMotions)), h.applyCorrection)
	api.Handle(a, h.onCorrection(staff.PostRoute("/motions/{id}/roll-corrections/{correction_id}/refuse", tag,
		"refuse a roll correction with a reason that the result prints, or withdraw one proposed by hand",
		model.ConductMotions)), h.refuseCorrection)
	api.Handle(a, h.onCorrection(staff.GetRoute("/motions/{id}/roll-corrections/{correction_id}/files/{file_id}", tag,
		"a file attached to a roll correction", model.ConductMotions)), h.correctionPaper)
}

// onCorrection extends the route with a loader for the motion in the path, which the caller must be allowed to see. It
// also checks that the voter roll correction in the path belongs to that motion.
func (h *handlers) onCorrection(r api.Route) api.RouteOn[*model.Motion] {
	return onPart(r, h.Voting.FindCurrent, "correction_id", h.Voting.Roll.HasCorrection)
}

type homeChangeBody struct {
	PropertyID   string             `json:"property_id"`
	Label        string             `json:"label"`
	Kinds        []model.ChangeKind `json:"kinds" enum:"@roll_change"`
	AreaBefore   *quantity.Area     `json:"area_before_m2" nullable:"true"`
	AreaAfter    *quantity.Area     `json:"area_after_m2" nullable:"true"`
	OwnersBefore string             `json:"owners_before_masked"`
	OwnersAfter  string             `json:"owners_after_masked"`
	CountedWith  []string           `json:"counted_with" doc:"the other homes that belong to the same voter before the correction"`
	CountsWith   []string           `json:"counts_with" doc:"the other homes that belong to the same voter after the correction"`
}

type rollCorrectionBody struct {
	ID           string                 `json:"id"`
	Number       int                    `json:"number,omitempty" doc:"the correction's sequence number among the applied corrections"`
	Status       model.CorrectionStatus `json:"status" enum:"@correction_status"`
	Reason       string                 `json:"reason"`
	Changes      []homeChangeBody       `json:"changes"`
	LostBallots  *int                   `json:"lost_ballots,omitempty" doc:"the number of voters who have a ballot, valid or invalid, and whom the correction would remove from the roll"`
	DigestBefore string                 `json:"roll_digest_before,omitempty"`
	DigestAfter  string                 `json:"roll_digest_after,omitempty"`
	Files        []string               `json:"file_ids"`
	Answer       string                 `json:"answer,omitempty"`
	ProposedAt   time.Time              `json:"proposed_at"`
	Own          bool                   `json:"own" doc:"true if the caller proposed the correction, and so cannot apply it"`
	DecidedAt    *time.Time             `json:"decided_at,omitempty"`

	Automatic bool                        `json:"automatic" doc:"true if the server proposed the correction in the name of whoever changed the registry. She cannot refuse it, and withdraws it by undoing her change"`
	Blocked   string                      `json:"blocked,omitempty" doc:"the reason why an automatic proposal cannot be applied yet"`
	Questions []rollquestion.RollQuestion `json:"questions,omitempty" doc:"the questions of the roll that must be answered before an automatic proposal is applied"`
}

func correctionOf(caller model.Caller, c roll.CorrectionView) rollCorrectionBody {
	body := rollCorrectionBody{
		ID: c.ID, Number: c.Number, Status: c.Status, Reason: c.Reason,
		DigestBefore: c.DigestBefore, DigestAfter: c.DigestAfter, Files: c.Files, Answer: c.Answer,
		ProposedAt: c.ProposedAt, DecidedAt: c.DecidedAt, Own: c.ProposedBy == caller.ID,
		Automatic: c.IsAutomatic, Questions: c.Questions,
	}
	if c.IsAutomatic && c.Status == model.CorrectionProposed {
		body.LostBallots = &c.LostBallots
	}
	if c.Obstacle != nil {
		body.Blocked = c.Obstacle.Detail
	}
	for _, change := range c.Changes {
		body.Changes = append(body.Changes, homeChangeBody{
			PropertyID: change.PropertyID, Label: change.Label, AreaBefore: change.AreaBefore, AreaAfter: change.AreaAfter,
			OwnersBefore: change.OwnersBefore, OwnersAfter: change.OwnersAfter,
			CountedWith: change.CountedWith, CountsWith: change.CountsWith, Kinds: change.Kinds,
		})
	}
	return body
}

func (h *handlers) proposeCorrection(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Homes  []string `json:"property_ids" minItems:"1" maxItems:"20"`
		Reason string   `json:"reason" minLength:"1" maxLength:"200"`
		Files  []string `json:"file_ids,omitempty" maxItems:"9"`
	}
}) (*api.Body[rollCorrectionBody], error) {
	c, err := h.Voting.Roll.ProposeCorrection(ctx, api.Caller(ctx), in.ID, in.Body.Homes, in.Body.Reason, in.Body.Files)
	if err != nil {
		return nil, err
	}
	body := correctionOf(api.Caller(ctx), c)
	body.LostBallots = &c.LostBallots
	return api.Answer(body), nil
}

func (h *handlers) listCorrections(ctx context.Context,
	in *api.IDPath) (*api.Body[api.List[rollCorrectionBody]], error) {
	rows, err := h.Voting.Roll.CorrectionsOf(ctx, in.ID)
	return api.ConvertAll(rows, err, func(c roll.CorrectionView) rollCorrectionBody {
		return correctionOf(api.Caller(ctx), c)
	})
}

// CorrectionPath holds the path parameters that identify a correction of a motion's voter roll (表决名册).
type CorrectionPath struct {
	api.IDPath
	CorrectionID string `path:"correction_id"`
}

func (h *handlers) applyCorrection(ctx context.Context,
	in *CorrectionPath) (*api.Body[api.List[rollCorrectionBody]], error) {
	if err := h.Voting.Roll.ApplyCorrection(ctx, api.Caller(ctx), in.ID, in.CorrectionID); err != nil {
		return nil, err
	}
	return h.listCorrections(ctx, &in.IDPath)
}

func (h *handlers) refuseCorrection(ctx context.Context, in *struct {
	CorrectionPath
	Body struct {
		Reason string `json:"reason" minLength:"1" maxLength:"200"`
	}
}) (*api.Body[api.List[rollCorrectionBody]], error) {
	if err := h.Voting.Roll.RefuseCorrection(ctx, api.Caller(ctx), in.ID, in.CorrectionID, in.Body.Reason); err != nil {
		return nil, err
	}
	return h.listCorrections(ctx, &in.IDPath)
}

func (h *handlers) correctionPaper(ctx context.Context, in *struct {
	CorrectionPath
	FileID string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	return in.Show(ctx, h.Files, roll.PapersOfCorrection(in.CorrectionID), in.FileID)
}
