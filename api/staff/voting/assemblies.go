package voting

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/support/versions"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
)

// registerAssemblies declares the routes specific to an owners' assembly (业主大会), in which several motions share one
// ballot. The /motions routes for the voter roll, visits, paper ballots and result also accept an assembly's ID.
func (h *handlers) registerAssemblies(a *api.API) {
	const tag, one = "业主大会", "/assemblies/{id}"
	get := func(path, name string, right model.Right) api.RouteOn[*model.Motion] {
		return api.On(staff.GetRoute(one+path, tag, name, right), h.findAssembly)
	}
	conduct := func(path, name string) api.RouteOn[*model.Motion] {
		return api.On(staff.PostRoute(one+path, tag, name, model.ConductMotions), h.findAssembly)
	}
	create := staff.CreateRoute("/assemblies", tag, "draft an assembly with its motions", model.DraftMotions)
	create.MaxBody = largestAssembly
	api.Handle(a, create.Versioned(versions.Vote), h.writeAssembly)
	replace := staff.PutRoute(one, tag, "replace an assembly's draft", model.DraftMotions)
	replace.MaxBody = largestAssembly
	api.Handle(a, api.On(replace, h.findAssembly).Versioned(versions.Vote), h.rewriteAssembly)
	api.Handle(a, staff.GetRoute("/assemblies", tag, "assemblies of one's area", model.ReadMotions), h.listAssemblies)
	api.HandleOn(a, get("", "an assembly", model.ReadMotions).Versioned(versions.Vote), h.showMotion)
	api.Handle(a, conduct("/publish", "freeze the roll and publish all its motions").Versioned(versions.Vote),
		h.publishMotion)
	api.Handle(a, conduct("/extend", "extend an assembly's voting time"), h.extendMotion)
	api.Handle(a, conduct("/close", "seal the results of all motions of an assembly"), h.closeMotion)
	api.Handle(a, conduct("/cancel", "end an assembly without a result"), h.cancelMotion)
	api.HandleOn(a, get("/voters", "list who has handed in a ballot, without their choices",
		model.ReadVoters), h.listVoters)
	api.Handle(a, get("/tally", "the tally of an assembly and of each of its motions",
		model.ReadTally), h.showAssemblyTally)
	api.Handle(a, get("/result.pdf", "the announcement of all results, A4", model.ExportResult), h.writeAnnouncement)
	api.Handle(a, get("/evidence.zip", "the evidence bundle from which all results are verified",
		model.ExportEvidence), h.writeEvidence)
	enter := api.On(staff.PutRoute(one+"/ballots/{voter_id}", tag, "enter an assembly's signed paper",
		model.EnterPaper), h.findAssembly)
	enter.Check = h.checkDoor
	api.Handle(a, enter, h.enterAssemblyPaper)
}

// largestAssembly is the body limit of an assembly draft, in bytes. It leaves room for twelve motions with texts of the
// maximum length.
const largestAssembly = 1 << 20

func (h *handlers) findAssembly(ctx context.Context, caller model.Caller, param api.Params) (*model.Motion, error) {
	return motion.OnlyAssembly(h.Voting.FindAnyForStaff(ctx, caller, param("id")))
}

func (h *handlers) checkDoor(ctx context.Context, caller model.Caller, param api.Params) error {
	m, err := h.findAssembly(ctx, caller, param)
	if err != nil {
		return err
	}
	return h.Voting.Doors.RequireVoterAccess(ctx, caller, m, param("voter_id"))
}

type assemblyDraftBody struct {
	DraftTerms
	Text    string              `json:"text,omitempty" maxLength:"5000" doc:"the assembly's text; defaults to the titles of its motions"`
	Motions []questionDraftBody `json:"motions" minItems:"1" maxItems:"12"`
}

type questionDraftBody struct {
	ID       string           `json:"id,omitempty" maxLength:"64" doc:"when a draft is replaced: the id of an existing motion, which is then kept with its attachments"`
	Kind     model.MotionKind `json:"kind" enum:"special,ordinary"`
	Subject  model.Subject    `json:"subject,omitempty" enum:"@motion_subject"`
	Title    string           `json:"title" minLength:"1" maxLength:"100"`
	Text     string           `json:"text" minLength:"1" maxLength:"5000"`
	Question string           `json:"question,omitempty" maxLength:"100"`
	Summary  string           `json:"summary,omitempty" maxLength:"300"`
	Replaces string           `json:"replaces,omitempty" maxLength:"64" doc:"the id of a passed decision of the same scope; that decision ends if this motion passes"`
	ContestDraft
}

func (b *assemblyDraftBody) toDraft() voting.Draft {
	d := b.newDraft()
	d.Method = vote.Assembly
	d.Text = b.Text
	for _, q := range b.Motions {
		d.Motions = append(d.Motions, voting.Draft{ID: q.ID, Kind: q.Kind, Subject: q.Subject, Title: q.Title,
			Text: q.Text, Question: q.Question, Summary: q.Summary, Method: q.Method, Contest: q.toContest(),
			Replaces: q.Replaces})
	}
	return d
}

// questionBody is one motion of an owners' assembly (业主大会) as staff see it.
type questionBody struct {
	votebody.QuestionText
	ContestBody
	Status model.Status `json:"status" enum:"@motion_status" doc:"the status of the assembly that the motion belongs to"`
	Files  []string     `json:"file_ids,omitempty" doc:"the ids of the motion's attachments; returned when a single assembly is read, not in lists"`
}

func newQuestionBodies(m *model.Motion, status model.Status) (bodies []questionBody) {
	if m.IsAssembly() {
		for _, q := range m.Motions() {
			bodies = append(bodies, questionBody{QuestionText: votebody.TextOf(q), ContestBody: newContestBody(q),
				Status: status})
		}
	}
	return bodies
}

func (h *handlers) writeAssembly(ctx context.Context,
	in *struct{ Body assemblyDraftBody }) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.CreateDraft(ctx, api.Caller(ctx), in.Body.toDraft()))
}

func (h *handlers) rewriteAssembly(ctx context.Context, in *struct {
	api.IDPath
	Body assemblyDraftBody
}) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.ReplaceDraft(ctx, api.Caller(ctx), in.ID, in.Body.toDraft()))
}

func (h *handlers) listAssemblies(ctx context.Context, in *motionsAsked) (*api.Body[api.List[MotionBody]], error) {
	return h.answerWithList(ctx, motion.Page{Status: in.Status, Assemblies: true, Offset: in.Offset(), Limit: in.PageSize})
}

func (h *handlers) showAssemblyTally(ctx context.Context, in *api.IDPath) (*api.Body[votebody.AssemblyTally], error) {
	t, err := h.Voting.Tally(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	return api.Answer(votebody.AssemblyTallyOf(t, false)), nil
}

type assemblyPaperBody struct {
	PaperHandIn
	Answers []votebody.Mark `json:"answers,omitempty" maxItems:"12" doc:"the answers to the assembly's motions; a motion without an answer counts as an abstention"`

	InvalidReason model.InvalidReason `json:"invalid_reason,omitempty" enum:"@paper_fault" doc:"the reason why the paper ballot is invalid; setting a reason invalidates the whole paper"`
}

func (h *handlers) enterAssemblyPaper(ctx context.Context, in *struct {
	VoterPath
	Body assemblyPaperBody
}) (*api.Body[StandingBody], error) {
	content := PaperContent{Choice: vote.Abstain, InvalidReason: in.Body.InvalidReason}
	content.Marks = append([]votebody.Mark{}, in.Body.Answers...)
	if content.InvalidReason != model.InvalidNone {
		content.Choice = vote.Invalid
	}
	answer, err := h.storePaper(ctx, in.VoterPath, paperBody{PaperHandIn: in.Body.PaperHandIn, PaperContent: content})
	return answer, motion.RelocateFieldErrors(err, "body.marks", "body.answers")
}
