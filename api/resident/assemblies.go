package resident

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/model"
	"gongdi/service/evidence"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
)

// registerAssemblies declares the resident routes of an owners' assembly (业主大会). To get the proof of a ballot, or to
// settle a conflict or dispute over it, clients use the /motions routes with the assembly's ID.
func (h *handlers) registerAssemblies(a *api.API) {
	const tag = "业主大会"
	show := getRoute("/assemblies/{id}", tag, "an assembly with its motions, and the ballots one may cast")
	api.HandleOn(a, api.On(show, h.seesAssembly), h.showMotion)
	tally := getRoute("/assemblies/{id}/tally", tag, "the tally of an assembly and of each of its motions")
	api.Handle(a, api.On(tally, h.seesAssembly), h.showAssemblyTally)
	cast := putRoute("/assemblies/{id}/ballots/{voter_id}", tag,
		"cast a ballot on all motions of an assembly; all answers are stored or none")
	cast.Check, cast.HandlerChecks = h.checkMayCast, true
	api.Handle(a, cast, h.castAssemblyBallot)
}

func (h *handlers) seesAssembly(ctx context.Context, caller model.Caller, param api.Params) (*model.Motion, error) {
	return motion.OnlyAssembly(h.seesMotion(ctx, caller, param))
}

func (h *handlers) showAssemblyTally(ctx context.Context, in *api.IDPath) (*api.Body[votebody.AssemblyTally], error) {
	t, err := h.Voting.Tally(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	return api.Answer(votebody.AssemblyTallyOf(t, true)), nil
}

type submittedBody struct {
	VoterID string           `json:"voter_id"`
	CastAt  time.Time        `json:"cast_at"`
	Receipt evidence.Receipt `json:"receipt" doc:"one receipt for all answers; its motion_id is the assembly's id"`
}

func (h *handlers) castAssemblyBallot(ctx context.Context, in *struct {
	VoterPath
	Body struct {
		Answers []votebody.Mark `json:"answers" minItems:"1" maxItems:"12" doc:"one answer for each motion of the assembly"`
		Comment string          `json:"comment,omitempty" maxLength:"500"`
	}
}) (*api.Body[submittedBody], error) {
	marks, _, err := votebody.ReadMarks(append([]votebody.Mark{}, in.Body.Answers...))
	if err != nil {
		return nil, motion.RelocateFieldErrors(err, "body.marks", "body.answers")
	}
	c, err := h.Voting.Ballots.Cast(ctx, api.Caller(ctx),
		ballot.Vote{MotionID: in.ID, VoterID: in.VoterID, Marks: marks, Comment: in.Body.Comment})
	if err != nil {
		return nil, motion.RelocateFieldErrors(err, "body.marks", "body.answers")
	}
	return api.Answer(submittedBody{VoterID: c.VoterID, CastAt: c.CastAt, Receipt: c.Receipt}), nil
}
