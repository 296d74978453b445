package reporting

import (
	"slices"
	"time"

	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/projects"
)

// BoardPoll is an estate's running willingness poll, with the actions that the progress board offers for it.
type BoardPoll struct {
	MotionID     string       `json:"motion_id"`
	Status       model.Status `json:"status" enum:"@motion_status"`
	ClosesAt     time.Time    `json:"closes_at"`
	CountUntil   time.Time    `json:"count_until"`
	LackingHeads int64        `json:"lacking_heads" doc:"the number of voters still needed for the quorum"`
	Waiting      int64        `json:"waiting_answers,omitempty" doc:"the number of unverified residents' answers that staff have yet to accept or refuse"`
	NeedsTyping  bool         `json:"needs_typing,omitempty" doc:"true if the poll has closed and paper forms should still be entered before the result"`
	OpenMatters  string       `json:"open_matters,omitempty" doc:"once the poll has closed: a Chinese description of the open matters that its result waits for"`
	Actions      []string     `json:"actions" enum:"post,extend,close,withdraw,resume" doc:"the bulk actions, run for several estates at once, that the caller may apply to this poll"`
}

// isPoll is an SQL condition that a motion aliased m is an estate-wide willingness poll (意愿征询) on the renewal.
const isPoll = "(m.kind = 'willingness' AND m.scope_type = 'estate' AND m.other_matter = 0)"

func (s *Service) newBoardPoll(caller model.Caller, p *projects.RunningPoll) *BoardPoll {
	if p == nil {
		return nil
	}
	return &BoardPoll{MotionID: p.ID, Status: p.StatusAt(s.Now()), ClosesAt: p.ClosesAt, CountUntil: p.CountUntil,
		LackingHeads: p.Turnout.Lacking, Waiting: p.Turnout.Waiting, NeedsTyping: p.Turnout.Matters.NeedsTyping(),
		OpenMatters: p.Turnout.Matters.Describe(), Actions: s.listPollActions(caller, p)}
}

// listPollActions returns the bulk actions that the progress board (进展表) offers the caller for a willingness poll
// (意愿征询). Closing a poll early, and cancelling a poll that has ballots, are offered only on the poll's own page. If the
// poll's result is on hold (暂缓封存), no action is offered, unless a server outage caused the hold.
func (s *Service) listPollActions(caller model.Caller, p *projects.RunningPoll) []string {
	actions := []string{}
	if !caller.Role.May(model.ConductMotions) || isHeldBeyondOutage(p) {
		return actions
	}
	allowed := s.Voting.Allowed(caller, p.Motion)
	isOver := !s.Now().Before(p.ClosesAt)
	awaitsResult := isOver && p.HoldReason == "" && slices.Contains(allowed, "close")
	if !isOver && !p.Ticks.Has(way.PostNotice) {
		actions = append(actions, "post")
	}
	if slices.Contains(allowed, "extend") || awaitsResult && p.Turnout.Lacking > 0 {
		actions = append(actions, "extend")
	}
	if awaitsResult && !p.Turnout.Matters.AreOpen() {
		actions = append(actions, "close")
	}
	if slices.Contains(allowed, "cancel") && !p.Turnout.HasBallots {
		actions = append(actions, "withdraw")
	}
	if slices.Contains(allowed, "resume") {
		actions = append(actions, "resume")
	}
	return actions
}

// isHeldBeyondOutage reports whether a willingness poll's result is on hold (暂缓封存) and the cause is not a server
// outage. One such cause is that the database was restored from a backup.
func isHeldBeyondOutage(p *projects.RunningPoll) bool {
	return p.HoldReason != "" && p.HoldReason != model.HoldOutage
}
