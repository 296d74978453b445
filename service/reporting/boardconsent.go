package reporting

import (
	"cmp"
	"context"
	"fmt"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/vote"
	"gongdi/service/voting"
	"gongdi/service/voting/count"
)

// BoardConsent holds the figures of a single vote for the progress board, never a sum of votes. Before the vote is
// sealed (封存) it contains nothing about voters' choices.
type BoardConsent struct {
	MotionID string           `json:"motion_id" doc:"the motion's id; in an assembly, the id of the question's own motion"`
	Kind     model.MotionKind `json:"kind" enum:"@motion_kind"`
	Status   model.Status     `json:"status" enum:"@motion_status"`
	Outcome  *vote.Outcome    `json:"outcome" nullable:"true" doc:"the vote's outcome: passed, not_passed, undetermined, annulled or replaced; null until the seal"`

	Participating     *quantity.BasisPoints `json:"participating_bp" nullable:"true" doc:"the share of the roll's voters who took part, in basis points; null if the signed result fails verification"`
	Agree             *quantity.BasisPoints `json:"agree_bp" nullable:"true" doc:"the share of the participating voters who agreed, in basis points; null until the seal"`
	ParticipatingArea *quantity.BasisPoints `json:"participating_area_bp,omitempty" doc:"for an owners' vote: the share of the roll's area that took part, in basis points"`
	AgreeArea         *quantity.BasisPoints `json:"agree_area_bp,omitempty" doc:"for a sealed owners' vote: the share of the participating area that agreed, in basis points"`

	LackingHeads int64         `json:"lacking_heads" doc:"the number of voters that the vote lacks for its quorum"`
	LackingArea  quantity.Area `json:"lacking_area_m2"`
	AtRisk       bool          `json:"at_risk" doc:"true if the vote has opened, is not sealed, and has not reached its quorum"`

	Lines []string `json:"lines" doc:"the figures, as lines of Chinese text; the first line is the headline"`
}

// addConsents fills in each board row's vote figures: from the signed result for a sealed vote, and from the turnout
// for a running one.
func (s *Service) addConsents(ctx context.Context, rows []*BoardRow) error {
	var running []*model.Motion
	for _, row := range rows {
		if row.vote.Stage == model.StagePublished {
			running = append(running, row.vote.Motion)
		}
		running = append(running, row.running...)
	}
	turnouts, err := count.ReadTurnouts(s.DB.Read(ctx), running)
	if err != nil {
		return err
	}
	for _, row := range rows {
		s.setBar(row, turnouts)
		if row.vote.Stage == model.StagePublished {
			row.Consent = s.newRunningConsent(row.vote.Motion, turnouts[row.vote.MotionID])
		}
		if row.vote.Stage == model.StageSealed {
			row.Consent = s.newSealedConsent(row.vote)
		}
	}
	return nil
}

// isShownByVote reports whether a row of the progress board (进展表) should show its own vote's figures. It is false if
// the row's consent comes from another source, such as a survey or an offline record (线下登记).
func (r *BoardRow) isShownByVote() bool {
	if r.LiftPlanID != "" {
		return r.shown.Source != project.FromOutside
	}
	isOwnVote := r.shown.Source == project.FromVote && r.Consent != nil && r.shown.ID == r.Consent.MotionID
	return r.shown.Source == "" || isOwnVote
}

func (s *Service) newConsent(m *model.Motion) *BoardConsent {
	return &BoardConsent{MotionID: m.ID, Kind: m.Kind, Status: m.StatusAt(s.Now())}
}

func (c *BoardConsent) setTurnout(m *model.Motion, roll, turnout vote.Count) {
	short := m.Rule().Attendance(vote.Totals{Roll: roll, Abstain: turnout}).Shortfall
	c.LackingHeads = short.QuorumHeads
	c.LackingArea = short.QuorumArea
	c.Participating = new(quantity.ShareOf(turnout.Heads, roll.Heads))
	if m.IsOwnersVote() {
		c.ParticipatingArea = new(quantity.ShareOf(turnout.Area, roll.Area))
	}
}

func (c *BoardConsent) lacksQuorum() bool { return c.LackingHeads > 0 || c.LackingArea > 0 }

func (c *BoardConsent) kindWords() string {
	if c.Kind == model.Willingness {
		return "意愿征询"
	}
	return "表决"
}

func (c *BoardConsent) holdWords() string {
	if c.Kind == model.Willingness {
		return "暂缓出结果"
	}
	return "暂缓封存"
}

// stateWords returns the Chinese label of a vote's status or outcome.
func (c *BoardConsent) stateWords() string {
	switch {
	case c.Outcome != nil:
		return cmp.Or(OutcomeWords[string(*c.Outcome)], model.Ended(*c.Outcome).Words())
	case c.Kind == model.Willingness && (c.Status == model.StatusCounting || c.Status == model.StatusClosed):
		return "已截止"
	case c.Status == model.StatusClosed:
		return "待封存"
	}
	return MotionStatusWords[c.Status]
}

func (s *Service) newRunningConsent(m *model.Motion, turnout vote.Count) *BoardConsent {
	c := s.newConsent(m)
	c.setTurnout(m, vote.Count{Heads: m.RollHeads, Area: m.RollArea}, turnout)
	if c.Status == model.StatusScheduled {
		c.Lines = []string{c.kindWords() + "：" + quantity.DateOf(m.OpensAt).Words() + "开始"}
		return c
	}
	c.AtRisk = c.lacksQuorum()
	quorum := "已达到参与比例"
	if c.LackingHeads > 0 {
		quorum = fmt.Sprintf("还差 %d 户", c.LackingHeads)
	} else if c.LackingArea > 0 {
		quorum = "面积尚不足"
	}
	state := c.kindWords() + c.stateWords()
	if m.HoldReason != "" {
		state = c.kindWords() + c.holdWords()
	}
	if c.ParticipatingArea != nil {
		state += "，面积参与 " + c.ParticipatingArea.String()
	}
	if c.LackingArea > 0 {
		state += "，还差 " + c.LackingArea.Grouped() + " ㎡"
	}
	c.Lines = []string{fmt.Sprintf("参与 %s，%s", c.Participating, quorum), state}
	return c
}

func (s *Service) newSealedConsent(v voting.VoteState) *BoardConsent {
	c := s.newConsent(v.Motion)
	c.Outcome = &v.Outcome
	headline := c.kindWords() + c.stateWords()
	if v.Totals.Roll.Heads == 0 {
		c.Lines = []string{headline, "封存的结果未通过核验"}
		return c
	}
	turnout := v.Totals.Participating()
	c.setTurnout(v.Motion, v.Totals.Roll, turnout)
	c.Agree = new(quantity.ShareOf(v.Totals.Agree.Heads, turnout.Heads))
	if c.ParticipatingArea != nil {
		c.AgreeArea = new(quantity.ShareOf(v.Totals.Agree.Area, turnout.Area))
	}
	switch {
	case c.hasEnded():
		c.Lines = []string{headline}
	case turnout.Heads == 0:
		c.Lines = []string{headline + "：无人参与"}
	case c.lacksQuorum():
		c.Lines = append([]string{headline + "：参与不足"}, c.describeCount()...)
	case c.AgreeArea == nil:
		c.Lines = []string{headline + "：同意 " + c.Agree.String(), "参与 " + c.Participating.String()}
	default:
		c.Lines = append([]string{headline + "：同意 " + c.Agree.String()}, c.describeCount()...)
	}
	return c
}

func (c *BoardConsent) hasEnded() bool {
	return c.Outcome != nil && (*c.Outcome == voting.OutcomeAnnulled || *c.Outcome == voting.OutcomeReplaced)
}

func (c *BoardConsent) describeCount() []string {
	heads := fmt.Sprintf("参与 %s，同意 %s", c.Participating, c.Agree)
	if c.AgreeArea == nil {
		return []string{heads}
	}
	return []string{"人数" + heads, fmt.Sprintf("面积参与 %s，同意 %s", c.ParticipatingArea, c.AgreeArea)}
}
