package voting

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/model/rule/way"
	"gongdi/service/voting/motion"
)

// ErrQuorumReached is returned on an attempt to extend a poll that has reached its quorum, is being counted and is not
// on hold (暂缓封存).
var ErrQuorumReached = fault.New(fault.Conflict, "motion_not_open", "意愿征询已截止，参与已达到比例，不能再延长，请出结果")

// turnoutsOfPolls counts the heads from an index alone. That index lacks version, so has_ballots stops early.
const turnoutsOfPolls = `SELECT m.id AS motion_id,
EXISTS (SELECT 1 FROM roll_voters v WHERE v.motion_id = m.id AND v.version > 0) AS has_ballots,
(SELECT COUNT(*) FROM roll_voters v WHERE v.motion_id = m.id AND v.choice IN ('agree', 'oppose', 'abstain')) AS heads,
(SELECT COUNT(*) FROM waiting_answers w WHERE w.motion_id = m.id AND w.state = 'waiting') AS waiting
FROM motions m WHERE m.id IN ?`

// ReadPollTurnouts returns the turnout of each published, unsealed willingness poll among motions, keyed by id.
func (s *Service) ReadPollTurnouts(db *gorm.DB, motions ...*model.Motion) (map[string]way.Turnout, error) {
	now := s.Now()
	polls := slices.DeleteFunc(slices.Clone(motions), func(m *model.Motion) bool {
		return m.IsOwnersVote() || m.Stage != model.StagePublished
	})
	turnouts := make(map[string]way.Turnout, len(polls))
	if len(polls) == 0 {
		return turnouts, nil
	}
	ids := motion.ListIDs(polls)
	var rows []struct {
		MotionID       string
		HasBallots     bool
		Heads, Waiting int64
	}
	if err := db.Raw(turnoutsOfPolls, ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("count the turnout of running polls: %w", err)
	}
	closed := slices.DeleteFunc(slices.Clone(polls), func(m *model.Motion) bool { return now.Before(m.ClosesAt) })
	matters, err := s.readOpenMatters(db, closed...)
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		m := polls[slices.Index(ids, row.MotionID)]
		totals := vote.Totals{Roll: vote.Count{Heads: m.RollHeads}, Abstain: vote.Count{Heads: row.Heads}}
		turnouts[m.ID] = way.Turnout{HasBallots: row.HasBallots || row.Waiting > 0, Waiting: row.Waiting,
			Lacking: m.Rule().Attendance(totals).Shortfall.QuorumHeads, Matters: matters[m.ID]}
	}
	return turnouts, nil
}

func (s *Service) isClosedPoll(m *model.Motion) bool {
	return !m.IsOwnersVote() && m.HoldReason == "" && m.StatusAt(s.Now()) == model.StatusCounting
}

// FindReopenable returns the ids of the willingness polls (意愿征询) among motions that the caller may reopen with a later
// closing time. In such a poll, voting has closed with too few answers to reach the quorum, and the period for counting
// them has not ended. Polls whose result is on hold (暂缓封存) are left out.
func (s *Service) FindReopenable(ctx context.Context, caller model.Caller, motions ...model.Motion) ([]string, error) {
	var closed []*model.Motion
	for i := range motions {
		if caller.Role.May(model.ConductMotions) && s.isClosedPoll(&motions[i]) {
			closed = append(closed, &motions[i])
		}
	}
	turnouts, err := s.ReadPollTurnouts(s.DB.Read(ctx), closed...)
	var ids []string
	for id, turnout := range turnouts {
		if turnout.Lacking > 0 {
			ids = append(ids, id)
		}
	}
	return ids, err
}

// checkReopening returns an error unless a motion whose voting has closed may be reopened with a later deadline. It
// accepts only a willingness poll (意愿征询) that has not reached its quorum and is still being counted. Motions that are
// on hold (暂缓封存) are checked by mayDecideHold instead.
func (s *Service) checkReopening(tx *gorm.DB, m *model.Motion) error {
	if !s.isClosedPoll(m) {
		return motion.NotOpenError(m)
	}
	turnouts, err := s.ReadPollTurnouts(tx, m)
	if err == nil && turnouts[m.ID].Lacking == 0 {
		return ErrQuorumReached
	}
	return err
}

// notifyOfExtension sends a poll's new closing time to the homes that have not answered.
func (s *Service) notifyOfExtension(tx *gorm.DB, m *model.Motion) error {
	n := newReminder(m, model.RemindOpened)
	n.PushText = "时间延长了，您家还没有回答"
	n.Text = n.PushText + "：" + m.Title + "\n延长到" + quantity.InstantWords(m.ClosesAt) + "截止。"
	_, err := s.notifyResidents(tx, m, model.RemindOpened, true, n, s.Now())
	return err
}
