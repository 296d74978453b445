package voting

import (
	"context"
	"slices"
	"time"

	"gongdi/api"
	"gongdi/api/body/surveybody"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/model/rule/way"
	"gongdi/service/support/versions"
	"gongdi/service/voting"
	"gongdi/service/voting/doors"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/reach"
	"gongdi/service/voting/roll"
	"gongdi/service/waiting/answercount"
)

// MotionBody is a motion (表决事项) as staff see it. Other packages' responses use it too. It must stay exported also
// because publishedBody embeds it, and the OpenAPI description omits unexported embedded types.
type MotionBody struct {
	ID          string                    `json:"id"`
	Status      model.Status              `json:"status" enum:"@motion_status"`
	Scope       scopeBody                 `json:"scope"`
	Estate      string                    `json:"estate_id"`
	Kind        model.MotionKind          `json:"kind" enum:"@motion_kind"`
	Subject     model.Subject             `json:"subject" enum:"@motion_subject"`
	Convener    string                    `json:"convener"`
	BallotBox   string                    `json:"ballot_box" doc:"the place where paper ballots are handed in, as named on notices and ballots"`
	Title       string                    `json:"title"`
	Text        string                    `json:"text"`
	Question    string                    `json:"question" doc:"the one-sentence question shown on the phone and on paper; fixed at publication"`
	Summary     string                    `json:"summary"`
	Version     string                    `json:"version_sm3,omitempty" doc:"the SM3 digest of the version of the scheme or lift plan that is voted on"`
	Items       []itemBody                `json:"items"`
	IncludeUses []model.Use               `json:"include_uses" enum:"@use"`
	Rule        votebody.Rule             `json:"rule"`
	LiveTally   model.LiveTally           `json:"live_tally" enum:"@live_tally"`
	PaperCheck  model.PaperCheck          `json:"paper_check" enum:"@paper_check"`
	DoorList    bool                      `json:"door_list" doc:"true if the result shows which homes took part, and by which channel"`
	DemandProof model.Proof               `json:"demand_proof" enum:"roster_phone,document,in_person,"`
	OpensAt     time.Time                 `json:"opens_at"`
	ClosesAt    time.Time                 `json:"closes_at"`
	CountUntil  time.Time                 `json:"count_until"`
	PublishedAt *time.Time                `json:"published_at"`
	SealedAt    *time.Time                `json:"sealed_at"`
	Hold        api.Maybe[votebody.Hold]  `json:"hold" doc:"the hold (暂缓封存) that keeps the result from being sealed until the street office decides"`
	ClosedEarly bool                      `json:"closed_early"`
	Cancelled   *votebody.Cancelled       `json:"cancelled,omitempty"`
	Roll        api.Maybe[rollBody]       `json:"roll"`
	CreatedAt   time.Time                 `json:"created_at"`
	Allowed     []string                  `json:"allowed" enum:"edit,discard,roll_check,publish,copy,extend,cancel,visit,print_papers,enter_paper,check_paper,close,resume,void_ballots,export_result,export_evidence" doc:"the actions that the caller may perform on the motion now"`
	SurveyID    string                    `json:"survey_id,omitempty" doc:"the id of the survey on the same form as the ballot; returned when a single motion is read, not in lists"`
	Files       []string                  `json:"file_ids,omitempty" doc:"the ids of the motion's attachments; returned when a single motion is read, not in lists"`
	Silence     *silenceBody              `json:"silence_rule,omitempty"`
	Registry    *roll.RegistryDifferences `json:"registry_changes,omitempty" doc:"the differences between the roll and the registry; returned to callers who may read the registry, not in lists"`
	Waiting     *doors.OfficeWork         `json:"waiting,omitempty" doc:"counts of the work that awaits staff, by kind; returned when a single motion is read, not in lists"`
	OtherMatter bool                      `json:"other_matter,omitempty" doc:"true if the motion is a willingness poll that supersedes no earlier poll and counts for no project"`
	Superseded  *votebody.SealedMotion    `json:"superseded_by,omitempty" doc:"the later willingness poll that counts instead of this one; not returned in lists"`
	Result      *resultNoticeBody         `json:"result_notice,omitempty" doc:"the notice that announces the motion's result; not returned in lists"`

	SealState
	Uncounted *way.Uncounted `json:"uncounted,omitempty" doc:"a willingness poll's uncounted papers and answers, from the end of voting until the seal; not returned in lists"`

	Tally *listedTallyBody `json:"tally,omitempty" doc:"a summary of the tally; returned in lists, to callers who may read tallies"`

	surveybody.WaitingCounts
	ContestBody
	Motions    []questionBody `json:"motions,omitempty" doc:"for an assembly: its motions, in printed order"`
	AssemblyID string         `json:"assembly_id,omitempty" doc:"when one motion of an assembly is read on its own: the id of that assembly"`
}

type resultNoticeBody struct {
	ID      string `json:"id"`
	IsDraft bool   `json:"draft"`
}

type silenceBody struct {
	Rule      string        `json:"rule"`
	Clause    string        `json:"clause"`
	Quote     string        `json:"quote"`
	AdoptedOn quantity.Date `json:"adopted_on" format:"date"`
}

type scopeBody struct {
	Type  model.ScopeType `json:"type" enum:"@scope"`
	ID    string          `json:"id" minLength:"1" maxLength:"64"`
	Label string          `json:"label,omitempty" readOnly:"true"`
}

type itemBody struct {
	Code  string `json:"code" minLength:"1" maxLength:"40"`
	Label string `json:"label" minLength:"1" maxLength:"100"`
}

type rollBody struct {
	Heads      int64         `json:"heads"`
	Area       quantity.Area `json:"area_m2"`
	Incomplete int           `json:"incomplete"`
	Digest     string        `json:"sm3,omitempty"`
}

type draftBody struct {
	DraftTerms
	Kind        model.MotionKind `json:"kind" enum:"@motion_kind"`
	Subject     model.Subject    `json:"subject,omitempty" enum:"@motion_subject"`
	Text        string           `json:"text" minLength:"1" maxLength:"5000"`
	Question    string           `json:"question,omitempty" maxLength:"100" doc:"the question that the motion asks; if omitted, it is generated from subject and scope, or from title"`
	Items       []itemBody       `json:"items,omitempty" maxItems:"50"`
	Quorum      []int64          `json:"quorum,omitempty" minItems:"2" maxItems:"2" doc:"for a willingness poll only: the fraction that must take part, as [numerator, denominator]"`
	Approval    []int64          `json:"approval,omitempty" minItems:"2" maxItems:"2" doc:"for a willingness poll only: the fraction that must agree, as [numerator, denominator]"`
	AgreeBase   vote.Base        `json:"agree_base,omitempty" enum:"@agree_base" doc:"for a willingness poll only: the base against which the approval fraction is measured"`
	Replaces    string           `json:"replaces,omitempty" maxLength:"64" doc:"the id of a passed decision of the same scope; that decision ends if this motion passes"`
	OtherMatter bool             `json:"other_matter,omitempty" doc:"marks a willingness poll as one that supersedes no earlier poll and counts for no project"`

	ContestDraft
}

// DraftTerms holds the request fields that the drafts of a motion and of an owners' assembly (业主大会) share.
type DraftTerms struct {
	Scope       scopeBody        `json:"scope"`
	Title       string           `json:"title" minLength:"1" maxLength:"100"`
	Summary     string           `json:"summary,omitempty" maxLength:"300" doc:"a short summary of the motion: what is to be done, what it costs and when"`
	Convener    string           `json:"convener,omitempty" maxLength:"100"`
	BallotBox   string           `json:"ballot_box,omitempty" maxLength:"200" doc:"the place where paper ballots are handed in; defaults to the convener's office"`
	OpensAt     time.Time        `json:"opens_at"`
	ClosesAt    time.Time        `json:"closes_at"`
	CountUntil  *time.Time       `json:"count_until,omitempty" doc:"the end of counting; defaults to ten working days after a poll closes, or three after an owners' vote, and at least the server's configured counting days"`
	LiveTally   model.LiveTally  `json:"live_tally,omitempty" enum:"@live_tally"`
	PaperCheck  model.PaperCheck `json:"paper_check,omitempty" enum:"@paper_check"`
	DemandProof model.Proof      `json:"demand_proof,omitempty" enum:"roster_phone,document,in_person" doc:"the minimum proof of identity needed to vote on a phone"`
	IncludeUses []model.Use      `json:"include_uses,omitempty" enum:"@use" maxItems:"10"`
	Unfinished  bool             `json:"unfinished,omitempty" doc:"allows the draft to be stored even if it still has too few options"`

	DoorListChoice
}

// DoorListChoice is the part of a draft that says whether the result lists the homes that took part (参与情况表).
type DoorListChoice struct {
	DoorList *bool `json:"door_list,omitempty" doc:"makes the result show which homes took part, and by which channel; defaults to true"`
}

// HasDoorList reports whether the result lists the homes, which is the default.
func (c DoorListChoice) HasDoorList() bool { return c.DoorList == nil || *c.DoorList }

// newDraft returns a draft that has only these terms.
func (t *DraftTerms) newDraft() voting.Draft {
	return voting.Draft{
		ScopeType: t.Scope.Type, ScopeID: t.Scope.ID, Title: t.Title, Summary: t.Summary, Convener: t.Convener,
		BallotBox: t.BallotBox, OpensAt: t.OpensAt, ClosesAt: t.ClosesAt, CountUntil: t.CountUntil,
		LiveTally: t.LiveTally, PaperCheck: t.PaperCheck, DemandProof: t.DemandProof, IncludeUses: t.IncludeUses,
		Unfinished: t.Unfinished, DoorList: t.HasDoorList(),
	}
}

func (h *handlers) registerMotions(a *api.API) {
	const tag = "表决管理"
	api.Handle(a, staff.CreateRoute("/motions", tag, "draft a motion", model.DraftMotions).Versioned(versions.Vote),
		h.writeMotion)
	api.Handle(a, staff.GetRoute("/motions", tag, "motions of one's area", model.ReadMotions), h.listMotions)
	api.Handle(a, h.onMotion(staff.PutRoute("/motions/{id}/silence-rule", tag,
		"set the estate's rule that non-voters follow the majority; it is shown beside the result and never decides it",
		model.ConductMotions)).Versioned(versions.Vote), h.setSilence)
	api.HandleOn(a, h.onQuestion(staff.GetRoute("/motions/{id}", tag, "a motion", model.ReadMotions)).
		Versioned(versions.Vote), h.showMotion)
	api.Handle(a, h.onMotion(staff.PutRoute("/motions/{id}", tag, "replace a motion's draft",
		model.DraftMotions)).Versioned(versions.Vote), h.rewriteMotion)
	discard := h.onMotion(staff.DeleteRoute("/motions/{id}", tag, "delete a draft", model.DraftMotions))
	api.Handle(a, discard.Versioned(versions.Vote), h.discardMotion)
	api.Handle(a, h.onMotion(staff.CreateRoute("/motions/{id}/copy", tag, "copy a motion into a new draft",
		model.DraftMotions)), h.copyMotion)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/preflight", tag,
		"the checks before publishing: what blocks it, and warnings",
		model.DraftMotions)),
		h.showPreflight)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/seal-preflight", tag,
		"the checks before sealing: what blocks it, and warnings", model.ConductMotions)), h.sealPreflight)
	api.Handle(a, h.onMotion(staff.PostRoute("/motions/{id}/publish", tag, "freeze the roll and publish",
		model.ConductMotions)).Versioned(versions.Vote), h.publishMotion)
	api.Handle(a, h.onMotion(staff.PostRoute("/motions/{id}/extend", tag,
		"extend the voting time; a poll that lacks its quorum can be extended after its close, until the seal",
		model.ConductMotions)), h.extendMotion)
	api.Handle(a, h.onMotion(staff.PostRoute("/motions/{id}/close", tag,
		"seal the result; refused with result_not_ready while a matter is open", model.ConductMotions)),
		h.closeMotion)
	api.Handle(a, h.onMotion(staff.PostRoute("/motions/{id}/cancel", tag, "cancel a motion without a result",
		model.ConductMotions)),
		h.cancelMotion)
	h.registerWriteOffs(a)
	h.registerDecisions(a)
}

func (h *handlers) writeMotion(ctx context.Context, in *struct{ Body draftBody }) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.CreateDraft(ctx, api.Caller(ctx), in.Body.toDraft()))
}

func (h *handlers) rewriteMotion(ctx context.Context, in *struct {
	api.IDPath
	Body draftBody
}) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.ReplaceDraft(ctx, api.Caller(ctx), in.ID, in.Body.toDraft()))
}

func (h *handlers) copyMotion(ctx context.Context, in *api.IDPath) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.Copy(ctx, api.Caller(ctx), in.ID))
}

func (h *handlers) discardMotion(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
	return nil, h.Voting.DeleteDraft(ctx, api.Caller(ctx), in.ID)
}

func (h *handlers) showMotion(ctx context.Context, m *model.Motion, _ *api.IDPath) (*api.Body[MotionBody], error) {
	m, err := h.Voting.CatchUp(ctx, m)
	if err != nil {
		return nil, err
	}
	v, err := h.Voting.FindQuestionnaire(ctx, m.ID)
	if err != nil {
		return nil, err
	}
	body := NewMotionBody(ctx, h.Voting, m)
	reopenable, err := h.Voting.FindReopenable(ctx, api.Caller(ctx), *m)
	if err != nil {
		return nil, err
	}
	body.allowReopening(reopenable)
	if v != nil {
		body.SurveyID = v.ID
	}
	if body.Files, err = h.Files.IDs(ctx, motion.AttachmentsOf(m.ID)); err != nil {
		return nil, err
	}
	for i := range body.Motions {
		q := &body.Motions[i]
		if q.Files, err = h.Files.IDs(ctx, motion.AttachmentsOf(q.ID)); err != nil {
			return nil, err
		}
	}
	later, err := h.Voting.FindSuperseding(ctx, m)
	if err != nil {
		return nil, err
	}
	body.Superseded = votebody.SealedMotionOf(later)
	posted, err := h.Voting.FindResultNotice(ctx, m)
	if err != nil {
		return nil, err
	}
	if posted != nil {
		body.Result = &resultNoticeBody{ID: posted.ID, IsDraft: posted.IsDraft}
	}
	work, err := h.Voting.Doors.OfficeWorkOn(ctx, m)
	if err != nil {
		return nil, err
	}
	body.Waiting = &work
	phoned, err := answercount.CountInPoll(h.Voting.DB.Read(ctx), m, h.Voting.Now())
	if err != nil {
		return nil, err
	}
	body.WaitingCounts = surveybody.NewWaitingCounts(phoned)
	if err := h.addSealState(ctx, m, &body); err != nil {
		return nil, err
	}
	if api.Caller(ctx).May(model.ReadRegistry) {
		if body.Registry, err = h.Voting.Roll.ListDifferences(ctx, m); err != nil {
			return nil, err
		}
	}
	return api.Answer(body), nil
}

// allowReopening adds "extend" to the motion's allowed actions if its ID is in reopenable. That list holds the
// willingness polls (意愿征询) whose voting ended without a quorum and that the caller may still reopen. Extending the
// voting time of such a poll reopens it.
func (b *MotionBody) allowReopening(reopenable []string) {
	if slices.Contains(reopenable, b.ID) {
		b.Allowed = append(b.Allowed, "extend")
	}
}

type motionsAsked struct {
	api.Page
	Status model.Status `query:"status" enum:"@motion_status"`
}

func (h *handlers) listMotions(ctx context.Context, in *motionsAsked) (*api.Body[api.List[MotionBody]], error) {
	return h.answerWithList(ctx, motion.Page{Status: in.Status, Offset: in.Offset(), Limit: in.PageSize})
}

func (h *handlers) answerWithList(ctx context.Context, page motion.Page) (*api.Body[api.List[MotionBody]], error) {
	motions, total, err := h.Voting.ForStaff(ctx, api.Caller(ctx), page)
	if err != nil {
		return nil, err
	}
	bodies, err := NewMotionBodies(ctx, h.Voting, h.Reporting, motions)
	return api.Answer(api.List[MotionBody]{Items: bodies, Total: total}), err
}

type preflightBody struct {
	voting.Preflight
	Roll       rollBody      `json:"roll"`
	Reach      reach.Summary `json:"reach"`
	CountUntil time.Time     `json:"proposed_count_until" doc:"the draft's count_until"`
}

func (h *handlers) showPreflight(ctx context.Context, m *model.Motion,
	_ *api.IDPath) (*api.Body[preflightBody], error) {
	found, err := h.Voting.CheckDraft(ctx, m)
	if err != nil {
		return nil, err
	}
	reachable, err := h.Voting.Reach.Summarize(ctx, m)
	if err != nil {
		return nil, err
	}
	found.Warnings = append(found.Warnings, reachable.ListWarnings()...)
	size := rollBody{Heads: found.Heads, Area: found.Area, Incomplete: found.Incomplete}
	return api.Answer(preflightBody{Preflight: found, Roll: size, Reach: reachable, CountUntil: m.CountUntil}), nil
}

type publishedBody struct {
	MotionBody
	Warnings []motion.Remark `json:"warnings"`
}

func (h *handlers) publishMotion(ctx context.Context, in *struct {
	api.IDPath
	Keep string `query:"keep_shares" maxLength:"64" doc:"the digest of the preflight's stale_shares, to vote on those lift plans as they are"`
}) (*api.Body[publishedBody], error) {
	p, err := h.Voting.PublishKeeping(ctx, api.Caller(ctx), in.ID, in.Keep)
	if err != nil {
		return nil, err
	}
	return api.Answer(publishedBody{MotionBody: NewMotionBody(ctx, h.Voting, p.Motion),
		Warnings: p.Warnings}), nil
}

func (h *handlers) extendMotion(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		ClosesAt time.Time `json:"closes_at"`
		Reason   string    `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.Extend(ctx, api.Caller(ctx), in.ID, in.Body.ClosesAt, in.Body.Reason))
}

func (h *handlers) closeMotion(ctx context.Context, in *struct {
	api.IDPath
	Body *struct {
		Reason string `json:"reason,omitempty" maxLength:"500" doc:"the reason for sealing; required before closes_at, and while the seal is on hold"`
	}
}) (*api.Body[MotionBody], error) {
	reason := ""
	if in.Body != nil {
		reason = in.Body.Reason
	}
	return h.answerWithMotion(ctx)(h.Voting.Seal(ctx, api.Caller(ctx), in.ID, reason))
}

func (h *handlers) cancelMotion(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Reason         string `json:"reason" minLength:"1" maxLength:"500"`
		WithoutBallots bool   `json:"only_without_ballots,omitempty" doc:"makes the request fail with motion_has_ballots if somebody has already taken part"`
	}
}) (*api.Body[MotionBody], error) {
	if in.Body.WithoutBallots {
		return h.answerWithMotion(ctx)(h.Voting.CancelUnanswered(ctx, api.Caller(ctx), in.ID, in.Body.Reason))
	}
	return h.answerWithMotion(ctx)(h.Voting.Cancel(ctx, api.Caller(ctx), in.ID, in.Body.Reason))
}

func (h *handlers) answerWithMotion(ctx context.Context) func(*model.Motion, error) (*api.Body[MotionBody], error) {
	return func(m *model.Motion, err error) (*api.Body[MotionBody], error) {
		if err != nil {
			return nil, err
		}
		return api.Answer(NewMotionBody(ctx, h.Voting, m)), nil
	}
}

func (b *draftBody) toDraft() voting.Draft {
	d := b.newDraft()
	d.Kind = b.Kind
	d.Subject = b.Subject
	d.Text = b.Text
	d.Question = b.Question
	d.Replaces = b.Replaces
	d.OtherMatter = b.OtherMatter
	d.Quorum = newFraction(b.Quorum)
	d.Approval = newFraction(b.Approval)
	d.AgreeBase = b.AgreeBase
	d.Method = b.Method
	d.Contest = b.toContest()
	d.Items = slicex.Map(b.Items, func(i itemBody) model.Item { return model.Item(i) })
	return d
}

func newFraction(pair []int64) *vote.Fraction {
	if len(pair) != 2 {
		return nil
	}
	return &vote.Fraction{Num: pair[0], Den: pair[1]}
}

// NewMotionBody converts a motion for a response to staff.
func NewMotionBody(ctx context.Context, s *voting.Service, m *model.Motion) MotionBody {
	body := MotionBody{
		ID: m.ID, Status: m.StatusAt(s.Now()), Estate: m.EstateID,
		Scope: scopeBody{Type: m.ScopeType, ID: m.ScopeID, Label: m.ScopeLabel},
		Kind:  m.Kind, Subject: m.Subject, Convener: m.Convener, BallotBox: m.BallotBox, Title: m.Title,
		Text: m.Text, OtherMatter: m.OtherMatter, DoorList: m.DoorList,
		Question: m.Question, Summary: m.Summary, Version: m.VersionDigest,
		IncludeUses: append([]model.Use{}, m.IncludeUses...), Rule: votebody.RuleOf(m.Rule()),
		LiveTally: m.LiveTally, PaperCheck: m.PaperCheck, DemandProof: m.DemandProof,
		OpensAt: m.OpensAt, ClosesAt: m.ClosesAt, CountUntil: m.CountUntil,
		PublishedAt: m.PublishedAt, SealedAt: m.SealedAt, ClosedEarly: m.ClosedEarly, Hold: votebody.HoldOf(m),
		Cancelled: votebody.CancelledAt(m.CancelledAt, m.CancelReason), CreatedAt: m.CreatedAt,
		Allowed: s.Allowed(api.Caller(ctx), m), ContestBody: newContestBody(m), AssemblyID: m.AssemblyID,
	}
	body.Motions = newQuestionBodies(m, body.Status)
	body.Items = slicex.Map(m.Items, func(i model.Item) itemBody { return itemBody(i) })
	body.Silence = (*silenceBody)(m.Silence)
	if m.PublishedAt != nil {
		body.Roll = api.Some(rollBody{Heads: m.RollHeads, Area: m.RollArea, Incomplete: m.RollIncomplete,
			Digest: m.RollDigest})
	}
	return body
}

func (h *handlers) setSilence(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Rule      string        `json:"rule" minLength:"1" maxLength:"100" doc:"the name of the document that contains the rule: 管理规约 or 业主大会议事规则"`
		Clause    string        `json:"clause" minLength:"1" maxLength:"50"`
		Quote     string        `json:"quote" minLength:"1" maxLength:"500"`
		AdoptedOn quantity.Date `json:"adopted_on" format:"date"`
		Files     []string      `json:"file_ids" minItems:"1" maxItems:"10"`
	}
}) (*api.Body[MotionBody], error) {
	return h.answerWithMotion(ctx)(h.Voting.SetSilenceRule(ctx, api.Caller(ctx), in.ID, model.Silence{
		Rule: in.Body.Rule, Clause: in.Body.Clause, Quote: in.Body.Quote, AdoptedOn: in.Body.AdoptedOn,
	}, in.Body.Files))
}

// onVoter extends the route with a loader for the motion in the path, which the caller must be allowed to see. It also
// checks the caller's access to the voter in the path.
func (h *handlers) onVoter(r api.Route) api.RouteOn[*model.Motion] {
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (*model.Motion, error) {
		m, err := h.Voting.FindCurrent(ctx, caller, param("id"))
		if err != nil {
			return nil, err
		}
		return m, h.Voting.Doors.RequireVoterAccess(ctx, caller, m, param("voter_id"))
	})
}
