package resident

import (
	"cmp"
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/surveybody"
	"gongdi/api/body/votebody"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/vote"
	"gongdi/service/doubts"
	"gongdi/service/evidence"
	"gongdi/service/schemes"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
)

type motionBody struct {
	ID          string                   `json:"id"`
	Title       string                   `json:"title"`
	Text        string                   `json:"text"`
	Question    string                   `json:"question" doc:"the one-sentence question, as printed on the paper ballot"`
	Summary     string                   `json:"summary" doc:"a short summary of the motion: what is to be done, what it costs and when; may be empty"`
	Version     string                   `json:"version_sm3,omitempty" doc:"the SM3 digest of the version of the scheme or lift plan that is voted on"`
	Kind        model.MotionKind         `json:"kind" enum:"@motion_kind"`
	Subject     model.Subject            `json:"subject" enum:"@motion_subject"`
	Scope       scopeBody                `json:"scope"`
	EstateID    string                   `json:"estate_id"`
	Convener    string                   `json:"convener"`
	Status      model.Status             `json:"status" enum:"scheduled,open,counting,closed,cancelled"`
	Rule        votebody.Rule            `json:"rule"`
	Items       []itemBody               `json:"items"`
	PublishedAt *time.Time               `json:"published_at"`
	OpensAt     time.Time                `json:"opens_at"`
	ClosesAt    time.Time                `json:"closes_at"`
	EndedEarly  *time.Time               `json:"ended_early_at,omitempty" doc:"when the office ended voting, if it did so before closes_at"`
	CountUntil  time.Time                `json:"count_until"`
	Postponed   bool                     `json:"postponed,omitempty" doc:"true if the result has had to wait beyond the first end of counting; count_until then does not say when it will come"`
	Cancelled   *votebody.Cancelled      `json:"cancelled,omitempty"`
	Hold        api.Maybe[votebody.Hold] `json:"hold" doc:"the hold (暂缓封存) that keeps the result from being sealed until the street office decides"`
	WhyNot      string                   `json:"why_not,omitempty" doc:"why the caller, although an owner or agent, has no vote in the motion; returned when a single motion is read, not in lists"`
	WhyNotAs    model.Relation           `json:"why_not_as,omitempty" enum:"owner,agent" doc:"the role in which why_not addresses the caller"`
	Roll        rollBody                 `json:"roll"`
	MyBallots   []ballotBody             `json:"my_ballots"`
	DoorList    bool                     `json:"door_list" doc:"true if the result shows which homes took part, and by which channel"`
	Superseded  *votebody.SealedMotion   `json:"superseded_by,omitempty" doc:"the later willingness poll that counts instead of this one; not returned in lists"`
	Outcome     vote.Outcome             `json:"outcome,omitempty" enum:"@outcome" doc:"the outcome, once the result is sealed; returned in lists only with outcomes=true"`

	Scheme *schemes.VotedVersion     `json:"scheme,omitempty" doc:"the scheme version that is voted on; returned when a single motion is read, not in lists"`
	Survey *surveybody.Questionnaire `json:"survey,omitempty" doc:"the questionnaire that is asked on the same form as the motion; omitted in lists of motions"`

	Terms  []schemes.BallotTerm `json:"scheme_terms,omitempty" doc:"the facts of summary as table rows, if it was generated from a scheme and not edited; omitted in lists of motions"`
	Posted *postedResult        `json:"result_notice,omitempty" doc:"the publicity notice (公示) of the result; omitted in lists of motions"`

	WithFiles []string `json:"ids_with_files,omitempty" doc:"the ids, among the motion and its questions, of those that have attachments; omitted in lists of motions"`
	votebody.Agenda
}

type scopeBody struct {
	Type  model.ScopeType `json:"type" enum:"@scope"`
	ID    string          `json:"id"`
	Label string          `json:"label"`
}

type itemBody struct {
	Code  string `json:"code"`
	Label string `json:"label"`
}

type rollBody struct {
	Heads  int64         `json:"heads"`
	Area   quantity.Area `json:"area_m2"`
	Digest string        `json:"sm3"`
}

type ballotBody struct {
	VoterID    string            `json:"voter_id"`
	As         model.Relation    `json:"as" enum:"@relation" doc:"the role in which the caller may cast this ballot"`
	Answered   bool              `json:"owner_has_answered,omitempty" doc:"true if an owner or an owner's agent has cast the current ballot and the caller may not change it"`
	Properties []votebody.Home   `json:"properties"`
	Area       quantity.Area     `json:"area_m2"`
	Choice     vote.Choice       `json:"choice,omitempty" enum:"agree,oppose,abstain"`
	CastAt     *time.Time        `json:"cast_at,omitempty"`
	Receipt    *evidence.Receipt `json:"receipt,omitempty"`
	CastBy     string            `json:"cast_by,omitempty" enum:"@caster" doc:"who cast the ballot: the caller (self), another person of the home, an agent under a grant (委托), or paper for a paper ballot"`
	Accepted   bool              `json:"accepted,omitempty" doc:"true if the ballot is an answer that a resident gave while unverified and that staff accepted"`
	AgentPhone string            `json:"agent_phone_masked,omitempty" doc:"the masked phone number of the agent who cast the ballot under a grant (委托); returned to owners, and omitted in lists of motions"`
	Answers    opinion.Answers   `json:"answers,omitempty" doc:"the answers to the questionnaire, if the caller gave them and accepted is not true; omitted in lists of motions"`
	// Conflict is true while the voter's paper ballot differs from the phone ballot and the difference is unresolved.
	// Unless co-owners dispute the ballot, the phone ballot counts in the meantime, and an owner can resolve the
	// conflict by choosing one of the two or by voting again. It is also true while the voter's Sheets differ.
	Conflict bool         `json:"conflict,omitempty"`
	Paper    *paperBody   `json:"paper,omitempty" doc:"the content of the paper ballot that differs from the phone ballot; returned to owners, and omitted in lists of motions"`
	Sheets   []paperBody  `json:"sheets,omitempty" doc:"the voter's sheets that differ from each other, instead of paper; returned to owners, and omitted in lists of motions"`
	Disputed bool         `json:"disputed,omitempty" doc:"true if the co-owners dispute the ballot (共有人异议); the ballot does not count until they settle the dispute"`
	Dispute  *openDispute `json:"dispute,omitempty" doc:"the open dispute between the co-owners about the ballot; returned to the co-owners"`
	Sealed   bool         `json:"in_result,omitempty" doc:"true if the ballot was counted in the sealed result"`
	votebody.Marked

	Doubt *doubts.BallotDoubt `json:"doubt,omitempty" doc:"the doubt about a ballot that was denied (否认) or struck (作废), unless another ballot has replaced it; returned to owners"`
	Lifts []motion.BallotLift `json:"lift_plans,omitempty" doc:"the lift plans that are voted on; omitted in lists of motions"`
}

type openDispute struct {
	Own      bool      `json:"own" doc:"true if the caller raised the dispute, and so may withdraw it"`
	OpenedAt time.Time `json:"opened_at"`
}

func newPaperBody(b model.Ballot) paperBody {
	return paperBody{Sheet: b.Sheet(), Choice: b.Choice, Items: b.Items, SignedOn: b.SignedOn,
		Marked: votebody.MarkedOf(b.MotionID, b.Marks)}
}

type paperBody struct {
	Sheet    int           `json:"sheet" doc:"which of the voter's sheets this is, from 1"`
	Items    []string      `json:"items,omitempty"`
	Choice   vote.Choice   `json:"choice" enum:"agree,oppose,abstain"`
	SignedOn quantity.Date `json:"signed_on" format:"date"`
	votebody.Marked
}

type castBody struct {
	VoterID string           `json:"voter_id"`
	Choice  vote.Choice      `json:"choice" enum:"agree,oppose,abstain"`
	CastAt  time.Time        `json:"cast_at"`
	Receipt evidence.Receipt `json:"receipt"`
	Options []string         `json:"options,omitempty"`
}

// VoterPath holds the path parameters that identify a voter on a motion's voter roll (表决名册).
type VoterPath struct {
	api.IDPath
	VoterID string `path:"voter_id"`
}

func (h *handlers) registerMotions(a *api.API) {
	const tag = "表决"
	api.Handle(a, getRoute("/motions", tag, "motions of one's own estates"), h.listMotions)
	show := api.On(getRoute("/motions/{id}", tag, "a motion, with the ballots one may cast"), h.seesMotion)
	api.HandleOn(a, show, h.showMotion)
	cast := putRoute("/motions/{id}/ballots/{voter_id}", tag, "cast or change a ballot")
	cast.Check, cast.HandlerChecks = h.checkMayCast, true
	api.Handle(a, cast, h.castBallot)
	h.registerProof(a)
	h.registerDoorList(a, tag)
	h.registerAssemblies(a)
	tally := getRoute("/motions/{id}/tally", tag, "the tally of a motion: its progress or its result")
	tally.Check = h.maySeeMotion
	api.Handle(a, tally, h.showTally)
	h.registerMotionFiles(a, tag)
}

func (h *handlers) mayCast(ctx context.Context, caller model.Caller, param api.Params) (authority.Entitlement, error) {
	return h.Voting.Authority.MayCast(ctx, caller, param("id"), param("voter_id"))
}

func (h *handlers) checkMayCast(ctx context.Context, caller model.Caller, param api.Params) error {
	_, err := h.mayCast(ctx, caller, param)
	return err
}

func (h *handlers) onRoll(ctx context.Context, caller model.Caller, param api.Params) error {
	return h.Voting.Authority.RequireOwnerOnRoll(ctx, caller, param("id"))
}

func (h *handlers) listMotions(ctx context.Context, in *struct {
	api.Page
	Status   model.Status `query:"status" enum:"scheduled,open,counting,closed,cancelled"`
	Outcomes bool         `query:"outcomes" doc:"also return the outcome of each sealed motion"`
}) (*api.Body[api.List[motionBody]], error) {
	motions, total, err := h.Voting.Authority.ForResident(ctx, api.Caller(ctx), motion.Page{
		Status: in.Status, Offset: in.Offset(), Limit: in.PageSize,
	})
	if err != nil {
		return nil, err
	}
	mine, err := h.Voting.Ballots.ListOwnVoters(ctx, api.Caller(ctx), motions)
	if err != nil {
		return nil, err
	}
	list := api.ListOf(motions, total, func(m model.Motion) motionBody {
		return h.newMotionBody(api.Caller(ctx), &m, mine[m.ID])
	})
	for i := 0; in.Outcomes && i < len(list.Items); i++ {
		if err := h.addOutcome(ctx, &list.Items[i]); err != nil {
			return nil, err
		}
	}
	return api.Answer(list), h.addDoubts(ctx, mine, list.Items...)
}

// addOutcome adds the outcome of a motion that is sealed.
func (h *handlers) addOutcome(ctx context.Context, body *motionBody) error {
	if body.Status != model.StatusClosed {
		return nil
	}
	t, err := h.Voting.Tally(ctx, body.ID)
	if err != nil {
		return err
	}
	body.Outcome = t.Result.Outcome
	body.AddOutcomes(t)
	return nil
}

func (h *handlers) showMotion(ctx context.Context, m *model.Motion, _ *api.IDPath) (*api.Body[motionBody], error) {
	m, err := h.Voting.SealIfOver(ctx, m)
	if err != nil {
		return nil, err
	}
	mine, err := h.Voting.Ballots.ListOwnVoters(ctx, api.Caller(ctx), []model.Motion{*m})
	if err != nil {
		return nil, err
	}
	if err := h.Voting.Doors.RecordOpened(ctx, m, mine[m.ID]); err != nil {
		return nil, err
	}
	body := h.newMotionBody(api.Caller(ctx), m, mine[m.ID])
	for i, v := range mine[m.ID] {
		papers, err := h.Voting.Ballots.DifferingPapers(ctx, v)
		if err != nil {
			return nil, err
		}
		if len(papers) == 1 {
			body.MyBallots[i].Paper = new(newPaperBody(papers[0]))
		} else {
			body.MyBallots[i].Sheets = slicex.Map(papers, newPaperBody)
		}
		if body.MyBallots[i].CastBy == string(model.RelationAgent) {
			_, phone, err := h.Identity.Resident(ctx, v.Standing.ResidentID)
			if err != nil {
				return nil, err
			}
			body.MyBallots[i].AgentPhone = phone
		}
	}
	if err := h.addOutcome(ctx, &body); err != nil {
		return nil, err
	}
	if err := h.addRelated(ctx, m, &body); err != nil {
		return nil, err
	}
	if len(body.MyBallots) == 0 && m.AssemblyID == "" {
		if err := h.addWhyNot(ctx, m.ID, &body); err != nil {
			return nil, err
		}
	}
	if err := cmp.Or(h.addQuestionnaire(ctx, m.ID, &body), h.addLifts(ctx, m, body.MyBallots)); err != nil {
		return nil, err
	}
	return api.Answer(body), h.addDoubts(ctx, mine, body)
}

// addRelated adds what other records say of a motion: a later poll, its attachments, its scheme and result notice.
func (h *handlers) addRelated(ctx context.Context, m *model.Motion, body *motionBody) error {
	later, err := h.Voting.FindSuperseding(ctx, m)
	if err != nil {
		return err
	}
	body.Superseded = votebody.SealedMotionOf(later)
	if body.WithFiles, err = h.Voting.ListWithAttachments(ctx, m); err != nil {
		return err
	}
	if body.Scheme, err = h.Schemes.FindVotedVersion(ctx, api.Caller(ctx), m); err != nil {
		return err
	}
	if body.Terms, err = h.Schemes.ListTerms(ctx, m); err != nil {
		return err
	}
	body.Posted, err = h.findPostedResult(ctx, m)
	return err
}

// addWhyNot explains to an owner who is not on a motion's roll, or to such an owner's agent, why there is no ballot.
func (h *handlers) addWhyNot(ctx context.Context, motionID string, body *motionBody) (err error) {
	if body.WhyNot, err = h.Voting.Authority.ExplainBoughtLater(ctx, api.Caller(ctx), motionID); err != nil {
		return err
	}
	if body.WhyNot != "" {
		body.WhyNotAs = model.RelationOwner
		return nil
	}
	isAgent, err := h.Voting.Authority.HoldsGrantOffRoll(ctx, api.Caller(ctx), motionID)
	if isAgent {
		body.WhyNot = authority.ErrGrantOffRoll.Detail
		body.WhyNotAs = model.RelationAgent
	}
	return err
}

// addQuestionnaire adds the survey attached to a motion, and the caller's own answers, to body.
func (h *handlers) addQuestionnaire(ctx context.Context, motionID string, body *motionBody) error {
	v, err := h.Voting.FindQuestionnaire(ctx, motionID)
	if v == nil || err != nil {
		return err
	}
	if body.Survey, err = surveybody.QuestionnaireOf(v); err != nil {
		return err
	}
	own, err := h.Surveys.OwnAnswers(ctx, api.Caller(ctx), v.ID)
	for i := range body.MyBallots {
		if b := &body.MyBallots[i]; len(b.Properties) > 0 {
			b.Answers = own[b.Properties[0].ID]
		}
	}
	return err
}

func (h *handlers) castBallot(ctx context.Context, in *struct {
	VoterPath
	Body struct {
		Choice  vote.Choice `json:"choice" enum:"agree,oppose,abstain"`
		Items   []string    `json:"items,omitempty" maxItems:"50"`
		Options []string    `json:"options,omitempty" maxItems:"60" doc:"the codes of the chosen options, when choice is agree"`
		Comment string      `json:"comment,omitempty" maxLength:"500"`
		surveybody.FilledIn
	}
}) (*api.Body[castBody], error) {
	c, err := h.Voting.Ballots.Cast(ctx, api.Caller(ctx), ballot.Vote{
		MotionID: in.ID, VoterID: in.VoterID, Choice: in.Body.Choice, Items: in.Body.Items,
		Comment: in.Body.Comment, Form: in.Body.ToForm(), Options: in.Body.Options,
	})
	if err != nil {
		return nil, err
	}
	return api.Answer(castBody{VoterID: c.VoterID, Choice: c.Choice, CastAt: c.CastAt,
		Receipt: c.Receipt, Options: votebody.MarkedOf(in.ID, c.Marks).Options}), nil
}

func (h *handlers) showTally(ctx context.Context, in *struct {
	api.IDPath
	Known string `header:"If-None-Match"`
}) (*votebody.TallyAnswer, error) {
	t, err := h.Voting.Tally(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	return h.tallies.Answer(in.ID, t, in.Known)
}

func (h *handlers) newMotionBody(caller model.Caller, m *model.Motion, mine []ballot.OwnVoter) motionBody {
	m = m.Masked()
	body := motionBody{
		ID: m.ID, Title: m.Title, Text: m.Text, Question: m.Question, Version: m.VersionDigest,
		Summary: motion.WithReplaces(m.Summary, m.Contest),
		Kind:    m.Kind, Subject: m.Subject, DoorList: m.DoorList, EstateID: m.EstateID,
		Scope: scopeBody{Type: m.ScopeType, ID: m.ScopeID, Label: m.ScopeLabel}, Convener: m.Convener,
		Status: m.StatusAt(h.Voting.Now()), Rule: votebody.RuleOf(m.Rule()),
		PublishedAt: m.PublishedAt, OpensAt: m.OpensAt, ClosesAt: m.ClosesAt,
		EndedEarly: m.EndedEarlyAt(), CountUntil: m.CountUntil, Postponed: m.PostponedFrom != nil, Hold: votebody.HoldOf(m),
		Cancelled: votebody.CancelledAt(m.CancelledAt, m.CancelReason),
		Roll:      rollBody{Heads: m.RollHeads, Area: m.RollArea, Digest: m.RollDigest},
		Agenda:    votebody.AgendaOf(m),
	}
	body.Items = slicex.Map(m.Items, func(i model.Item) itemBody { return itemBody(i) })
	for _, v := range mine {
		own := newBallotBody(caller, v)
		own.Sealed = body.Status == model.StatusClosed && v.Standing != nil
		body.MyBallots = append(body.MyBallots, own)
	}
	return body
}

func newBallotBody(caller model.Caller, v ballot.OwnVoter) ballotBody {
	body := ballotBody{VoterID: v.Voter.ID, As: v.Relation,
		Answered: v.IsOutranked, Area: v.Voter.Area,
		Conflict: v.Voter.OpenConflict > 0, Disputed: v.Voter.InvalidReason == model.InvalidDisputed}
	body.Properties = votebody.HomesOf(v.Properties)
	if d := v.Dispute; d != nil {
		body.Dispute = &openDispute{Own: v.OwnDispute, OpenedAt: d.OpenedAt}
	}
	if v.Standing != nil {
		at := v.Standing.CastAt
		shown := v.Standing.Receipt
		body.Accepted = v.Standing.IsAccepted
		body.Choice, body.CastAt, body.Receipt = v.Standing.Choice, &at, &shown
		body.CastBy, body.Marked = castBy(caller, v.Standing), votebody.MarkedOf(v.Voter.MotionID, v.Standing.Marks)
	}
	return body
}

// castBy returns who cast a ballot: "paper", "self", or the other person's relation to the home. It lets an owner see
// who voted for the home.
func castBy(caller model.Caller, b *ballot.Cast) string {
	switch b.ResidentID {
	case "":
		return "paper"
	case caller.ID:
		return "self"
	}
	return string(b.Relation)
}
