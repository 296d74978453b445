package voting

import (
	"context"
	"slices"
	"time"

	"gongdi/api"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/voting"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
)

// SealState is what the seal of a published vote waits for. It is exported because MotionBody embeds it.
type SealState struct {
	OpenMatters   []openMatterBody `json:"open_matters,omitempty" doc:"the open matters that keep the vote from being sealed; returned to callers who may check papers, not in lists"`
	WriteOffs     []writeOffBody   `json:"write_offs,omitempty" doc:"the logged papers that will not be typed (核销); returned with open_matters"`
	NoneCame      *StatementBody   `json:"none_came,omitempty" doc:"the statement that no paper came back (没有纸质的); returned with open_matters"`
	PostponedFrom *time.Time       `json:"postponed_from,omitempty" doc:"the first end of counting, if the seal has had to wait; not returned in lists"`
	LateReceipts  bool             `json:"late_receipts,omitempty" doc:"true if a new entry in the receipt log (收票登记) needs the street office and a reason; not returned in lists"`
}

type openMatterBody struct {
	Code    way.MatterCode  `json:"code" enum:"@open_matter"`
	Count   int             `json:"count" doc:"the number of papers, answers, corrections or doubts; 1 for papers_untyped"`
	Message string          `json:"message" example:"2 张纸质票等同事核对"`
	Homes   []string        `json:"homes" doc:"the labels of the homes concerned, where they are known"`
	Staff   []api.StaffName `json:"staff" doc:"the members of staff who typed the papers or proposed the changes"`
	Own     bool            `json:"own" doc:"true if the caller typed or proposed all of them, so that only a colleague can check or apply them"`
}

func newOpenMatters(caller model.Caller, matters way.Matters) []openMatterBody {
	bodies := make([]openMatterBody, len(matters.Open))
	for i, m := range matters.Open {
		bodies[i] = openMatterBody{Code: m.Code, Count: m.Count, Message: m.Message, Homes: m.Homes,
			Own: slices.Equal(m.StaffIDs, []string{caller.ID})}
		bodies[i].Staff = slicex.Map(m.StaffIDs, func(id string) api.StaffName { return api.StaffName{ID: id} })
	}
	return bodies
}

func (h *handlers) addSealState(ctx context.Context, m *model.Motion, body *MotionBody) error {
	body.PostponedFrom = m.PostponedFrom
	if m.Stage != model.StagePublished || m.AssemblyID != "" {
		return nil
	}
	now := h.Voting.Now()
	body.LateReceipts = m.IsLateForReceipts(now)
	matters, err := h.Voting.ListOpenMatters(h.Voting.DB.Read(ctx), m)
	if err != nil {
		return err
	}
	if !m.IsOwnersVote() && !now.Before(m.ClosesAt) {
		body.Uncounted = new(matters.Uncounted())
	}
	caller := api.Caller(ctx)
	if !caller.May(model.CheckPaper) {
		return nil
	}
	body.OpenMatters = newOpenMatters(caller, matters)
	body.WriteOffs = newWriteOffs(caller, m)
	if tick := m.FindNoneCame(now); tick != nil {
		body.NoneCame = new(newStatement(caller, m, tick.StaffID, tick.ConfirmedBy))
	}
	return nil
}

type sealPreflightBody struct {
	OpenMatters []openMatterBody     `json:"open_matters" doc:"the open matters; the vote cannot be sealed until there are none"`
	Warnings    []voting.SealWarning `json:"warnings" doc:"the warnings, which do not block the seal. Codes include paper_conflict, ballot_disputed, paper_spoiled, proxy_agent_barred, proxy_agent_many, papers_above_log, receipt_log_empty, unserved, papers_without_scan, owners_not_told, numbers_changed, candidates_alike and numbers_entered_later"`

	Own *ballot.OwnTotals `json:"own_papers,omitempty" doc:"for a yes/no willingness poll after voting closes: the totals of the papers that the caller entered, excluding accepted phone answers"`
}

func (h *handlers) sealPreflight(ctx context.Context, m *model.Motion,
	_ *api.IDPath) (*api.Body[sealPreflightBody], error) {
	if status := m.StatusAt(h.Voting.Now()); status != model.StatusOpen && status != model.StatusCounting {
		return nil, motion.NotOpenError(m)
	}
	matters, err := h.Voting.ListOpenMatters(h.Voting.DB.Read(ctx), m)
	if err != nil {
		return nil, err
	}
	warnings, err := h.Voting.ListSealWarnings(ctx, m)
	if err != nil {
		return nil, err
	}
	caller := api.Caller(ctx)
	own, err := h.Voting.Ballots.SumOwnPapers(ctx, caller, m)
	return api.Answer(sealPreflightBody{OpenMatters: newOpenMatters(caller, matters), Warnings: warnings, Own: own}), err
}
