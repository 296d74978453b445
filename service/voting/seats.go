package voting

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/support/messages"
	"gongdi/service/voting/assembly"
	"gongdi/service/voting/count"
	"gongdi/service/voting/motion"
)

// Errors returned when a vote needs no drawing of lots or run-off vote to break a tie or fill open seats.
var (
	ErrNoLot    = fault.New(fault.Conflict, "no_lot", "这项表决不需要抽签，或者抽签结果已经登记")
	ErrNoRunOff = fault.New(fault.Conflict, "no_run_off", "这项表决没有需要再次投票的名额或选项")
)

const lotWitnesses vault.Field = "motion_lot.witnesses"

// Withdraw records that a candidate or option has withdrawn (退出) from a published motion. The option stays on the
// ballot and in the count, but is skipped when seats are assigned. Voters are notified if voting has not closed yet.
func (s *Service) Withdraw(ctx context.Context, caller model.Caller, of *model.Motion, code,
	reason string) (*model.Motion, error) {
	m, err := s.ChangeMotion(ctx, of.VoteID(), func(tx *gorm.DB, m *model.Motion) error {
		return s.withdrawOption(ctx, tx, caller, m, of, code, reason)
	})
	if err != nil {
		return nil, err
	}
	return m.FindMotion(of.ID), nil
}

func (s *Service) withdrawOption(ctx context.Context, tx *gorm.DB, caller model.Caller, m, of *model.Motion, code,
	reason string) error {
	now := s.Now()
	if err := motion.CheckRunning(m, now); err != nil {
		return err
	}
	options := m.Contest.Options
	if q := assembly.QuestionIn(m, of.ID); q != nil {
		options = q.Contest.Options
	}
	at := slices.IndexFunc(options, func(o model.Option) bool { return o.Code == code })
	if at < 0 {
		return fault.UnknownCode("body.code", "没有这位候选人或这个选项",
			slicex.Map(options, func(o model.Option) string { return o.Code }))
	}
	if options[at].Withdrawn {
		return nil
	}
	options[at].Withdrawn, m.UpdatedAt = true, now
	event := model.MotionEvent{Kind: model.EventWithdrawn, Reason: reason, Detail: of.ID + " " + code}
	if err := errors.Join(motion.Save(tx, m), s.RecordEvent(ctx, tx, caller, m, event)); err != nil ||
		!now.Before(m.ClosesAt) {
		return err
	}
	return s.notifyVoters(tx, m, messages.Notification{Kind: "option_withdrawn", AboutType: "motion", AboutID: m.ID,
		PushText: "票上有一项退出了，请看一看",
		Text:     options[at].Label + "退出了：" + of.Title + "\n投过的票，截止以前可以改。"})
}

// RecordLot stores and signs the drawing of lots (抽签) that broke a tie. It returns ErrNoLot if no lot is needed, one is
// already recorded, or the result is suspended or no longer in force.
func (s *Service) RecordLot(ctx context.Context, caller model.Caller, of *model.Motion, drawn count.Lot) error {
	if len(drawn.Witnesses) < 2 {
		return fault.InvalidField("body.witnesses", "抽签须有两名以上见证人")
	}
	witnesses, err := s.Ballots.EncryptNames(lotWitnesses, drawn.Witnesses, "body.witnesses")
	if err != nil {
		return err
	}
	if err := s.sealFirst(ctx, of); err != nil {
		return err
	}
	_, err = s.ChangeMotion(ctx, of.VoteID(), func(tx *gorm.DB, m *model.Motion) error {
		record, err := s.signLot(tx, of, drawn)
		if err != nil {
			return err
		}
		err = tx.Create(&model.MotionLot{MotionID: of.ID, VoteID: m.ID, Record: record, Witnesses: witnesses}).Error
		if err != nil {
			return fmt.Errorf("store the lot of motion %s: %w", of.ID, err)
		}
		n := newReminder(m, model.RemindResult)
		n.PushText, n.Fields["result"] = "抽签有结果了", "已抽签"
		n.Text = n.PushText + "：" + of.Title
		if err := s.saveOutcome(tx, m); err != nil { // This also refreshes the overview's statistics.
			return err
		}
		if err := s.Progressed.Run(ctx, tx, caller, m.EstateID); err != nil {
			return err
		}
		return errors.Join(s.notifyVoters(tx, m, n),
			s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, "record_lot", of.Title))
	})
	return err
}

// sealFirst calls EnsureSealed, so that a vote's result is final (封存) before the request makes its own change. It does
// not use the request's idempotency key, which is reserved for that change.
func (s *Service) sealFirst(request context.Context, of *model.Motion) error {
	ctx, cancel := detachContext(request)
	defer cancel()
	_, err := s.EnsureSealed(ctx, of.VoteID())
	return err
}

func (s *Service) signLot(tx *gorm.DB, of *model.Motion, drawn count.Lot) (string, error) {
	r, err := readResult(tx, s.Key, of.VoteID())
	if err != nil {
		return "", err
	}
	t, now := r.signedTally().Find(of.ID), s.Now()
	if t == nil || t.Next != count.DrawLot || of.Caveat() != "" {
		return "", ErrNoLot
	}
	if drawn.DrawnOn < quantity.DateOf(r.Motion.SealedAt) || drawn.DrawnOn > quantity.DateOf(now) {
		return "", fault.InvalidField("body.drawn_on", "抽签日期应在封存之日与今天之间")
	}
	lot := evidence.Lot{MotionID: of.ID, Drawn: drawn.Drawn, DrawnOn: drawn.DrawnOn, Witnesses: len(drawn.Witnesses),
		RecordedAt: now}
	if _, fits := r.SeatingAfter(lot); !fits {
		return "", fault.InvalidField("body.drawn", fmt.Sprintf("应从票数相同的候选人中抽出 %d 名", t.OpenSeats))
	}
	if lot, err = s.Key.SignLot(lot, r.seal.Text); err != nil {
		return "", err
	}
	record, err := json.Marshal(lot)
	return string(record), err
}

// readLots loads the signed drawings of lots (抽签) into the result. It returns ErrResultBroken if one lacks a valid
// signature.
func (r *signedResult) readLots(tx *gorm.DB, key *evidence.Key) error {
	if !slices.ContainsFunc(r.Motion.Questions, func(q evidence.Question) bool { return q.Tie == vote.ByLot }) {
		return nil
	}
	var rows []model.MotionLot
	err := tx.Raw("SELECT * FROM motion_lots WHERE vote_id = ? ORDER BY motion_id", r.Motion.ID).Scan(&rows).Error
	if err != nil {
		return fmt.Errorf("read the lots of motion %s: %w", r.Motion.ID, err)
	}
	r.witnesses = make(map[string]string, len(rows))
	for _, row := range rows {
		var lot evidence.Lot
		if json.Unmarshal([]byte(row.Record), &lot) != nil || !lot.IsSigned(key.Public(), r.seal.Text) {
			return ErrResultBroken
		}
		r.lots, r.witnesses[lot.MotionID] = append(r.lots, lot), row.Witnesses
	}
	return nil
}

// nameWitnesses decrypts the names of the witnesses to each drawing of lots (抽签), and adds them to the tally.
func (s *Service) nameWitnesses(r *signedResult, t *count.Tally) (err error) {
	for _, q := range t.Counted() {
		if q.Lot != nil && err == nil {
			q.Lot.Witnesses, err = s.Ballots.DecryptNames(lotWitnesses, r.witnesses[q.MotionID])
		}
	}
	return err
}

const motionsWithOptions = `SELECT * FROM motions WHERE estate_id = ? AND stage <> 'cancelled'
AND method IN ('choose_one', 'election')`

// DraftRunOff creates the draft of a run-off (再次投票) for a sealed election or choose-one motion that has no winner or
// has unfilled seats. The run-off is a new vote with its own notice, voter roll and quorum. If one already exists and
// was not cancelled, it is returned. DraftRunOff returns ErrNoRunOff if no run-off can be held, for example because
// none is needed or the result was annulled.
func (s *Service) DraftRunOff(ctx context.Context, caller model.Caller, of *model.Motion) (*model.Motion, error) {
	if err := s.sealFirst(ctx, of); err != nil {
		return nil, err
	}
	d, err := s.planRunOff(s.DB.Read(ctx), of)
	if err != nil {
		return nil, err
	}
	draft, err := s.newDraft(ctx, caller, d)
	if err != nil {
		return nil, err
	}
	attachments, err := s.duplicateAttachments(ctx, caller, of)
	if err != nil {
		return nil, err
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Motion, error) {
		if _, err := s.LockMotion(tx, of.VoteID()); err != nil {
			return nil, err
		}
		var others []*model.Motion
		if err := tx.Raw(motionsWithOptions, of.EstateID).Scan(&others).Error; err != nil {
			return nil, fmt.Errorf("find the run-off of motion %s: %w", of.ID, err)
		}
		if at := slices.IndexFunc(others, func(m *model.Motion) bool { return m.Contest.FollowsID == of.ID }); at >= 0 {
			return others[at], nil
		}
		return s.insertDraft(ctx, tx, caller, *draft, attachments...)
	})
}

func (s *Service) planRunOff(db *gorm.DB, of *model.Motion) (Draft, error) {
	r, err := readResult(db, s.Key, of.VoteID())
	if err != nil {
		return Draft{}, err
	}
	if !r.Motion.MatchesQuestions(of) {
		return Draft{}, ErrResultBroken
	}
	t := r.signedTally().Find(of.ID)
	if t.Next != count.HoldRunOff || of.Caveat() != "" {
		return Draft{}, ErrNoRunOff
	}
	codes, terms := t.Seating().RunOff(of.Method, of.Contest.Terms())
	d, err := s.redraft(db, of, false)
	if err != nil {
		return Draft{}, err
	}
	d.Contest.Options = slices.DeleteFunc(d.Contest.Options,
		func(o model.Option) bool { return !slices.Contains(codes, o.Code) })
	d.Contest.Seats, d.Contest.Alternates, d.Contest.FollowsID = terms.Seats, terms.Alternates, of.ID
	if of.Contest.FollowsID == "" {
		d.Title = store.FitColumn(of.Title, 94) + "（再次投票）"
	}
	// Two days more than the notice needs, so that it can be checked and published in time.
	d.OpensAt = quantity.DateOf(s.Now()).Start().AddDate(0, 0, s.Terms.NoticeDays+2).Add(9 * time.Hour)
	d.ClosesAt, d.CountUntil = d.OpensAt.Add(max(of.ClosesAt.Sub(of.OpensAt).Round(time.Hour), 24*time.Hour)), nil
	return d, nil
}
