package voting

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/support/endings"
	"gongdi/service/support/messages"
	"gongdi/service/voting/count"
	"gongdi/service/voting/motion"
)

// The kinds of change record (变更登记) that annul, replace or restore a vote's decision. Only KindAnnulled is entered by
// staff.
const (
	KindAnnulled = "decision_annulled"
	KindReplaced = "decision_replaced"
	KindRestored = "decision_restored" // The vote that replaced the decision was annulled.
)

// LockDecision locks the database row of the vote whose decision a change record (变更登记, such as an annulment) concerns,
// and links the record to that vote's page.
func (s *Service) LockDecision(r *endings.Run) error {
	_, err := s.lockDecision(r)
	return err
}

func (s *Service) lockDecision(r *endings.Run) (*model.Motion, error) {
	m, err := s.lockQuestion(r.Tx, r.SubjectID)
	if err != nil {
		return nil, err
	}
	r.Locate(model.Object{Type: "motion", ID: m.VoteID(), AreaCode: m.AreaCode}, m.EstateID, m.Title)
	return m, nil
}

// lockQuestion is like LockMotion, but also accepts the id of an assembly question, in which case it locks the
// assembly.
func (s *Service) lockQuestion(tx *gorm.DB, id string) (*model.Motion, error) {
	m, err := motion.Read(tx, id)
	if err != nil {
		return nil, err
	}
	whole, err := s.LockMotion(tx, m.VoteID())
	if err != nil {
		return nil, err
	}
	if question := whole.FindMotion(id); question != nil {
		return question, nil
	}
	return whole, nil
}

const adoptedKey = "adopted"

// changeEnds records that the decision named in the change record (变更登记) r is annulled (撤销) or replaced, or no longer
// is. The callback edits the vote's list of annulments and replacements, and the vote is then saved. The residents are
// notified if the decision's standing changes.
func (s *Service) changeEnds(r *endings.Run, change func(*model.DecisionEnds)) error {
	m, err := s.lockQuestion(r.Tx, r.SubjectID)
	if err != nil {
		return err
	}
	if err := s.saveAdopted(r, m); err != nil {
		return err
	}
	whole, err := s.LockMotion(r.Tx, m.VoteID())
	if err != nil {
		return err
	}
	if _, err := s.saveEnds(r, whole, change); err != nil {
		return err
	}
	before := m.Ended()
	if m.Ends = whole.Ends; m.Ended() == before {
		r.Describe("这项决定另有登记，仍显示为“%s”", before.Words())
		return nil
	}
	return s.announceStanding(r, whole, m)
}

// saveAdopted stores in the change record (变更登记) r the ids of the motions that staff may already have acted on, for
// ReviewAdopted to read. It considers m itself or, if m is an owners' assembly (业主大会), each motion on its agenda, and
// skips those that were rejected or annulled. Call it before annulling or replacing m's decision.
func (s *Service) saveAdopted(r *endings.Run, m *model.Motion) error {
	var ids []string
	for _, q := range m.Motions() {
		d, err := DecisionOf(r.Tx, s.Key, q)
		if err != nil {
			return err
		}
		if d.Outcome != vote.NotPassed && d.Outcome != OutcomeAnnulled {
			ids = append(ids, q.ID)
		}
	}
	return r.Save(adoptedKey, ids)
}

// ReviewAdopted returns a handler that runs when a vote's decision is annulled or replaced. It lets another package
// check the work that was done on the basis of that decision. The handler calls the given function once for each
// affected motion, except those that were rejected or already annulled, on which nobody should have acted. The argument
// tables names the database tables that the function deals with, separated by spaces.
func ReviewAdopted(tables string, review func(*endings.Run, *model.Motion) error) endings.Consequence {
	return endings.Consequence{Tables: tables, Apply: func(r *endings.Run) error {
		var ids []string
		if err := r.Load(adoptedKey, &ids); err != nil {
			return err
		}
		for _, id := range ids {
			m, err := motion.Read(r.Tx, id)
			if err != nil {
				return err
			}
			if err := review(r, m); err != nil {
				return err
			}
		}
		return nil
	}}
}

// announceStanding notifies the residents of the current status (in force, annulled, replaced or challenged) of a vote
// or one of its questions.
func (s *Service) announceStanding(r *endings.Run, whole, m *model.Motion) error {
	push, detail := "投票结果恢复有效了", "以原来公布的结果为准。"
	switch m.Caveat() {
	case model.Challenged, model.PartlyChallenged:
		push = "有票作废，投票结果还定不下来"
		detail = store.FitColumn(m.CaveatText(), 200)
	case model.Caveat(model.Annulled):
		push, detail = "投票结果被撤销了", m.Annulment().Describe()+"。这个结果不再算数。"
	case model.Caveat(model.Replaced):
		push, detail = "原来的决定被取代了", m.EndedText()
	case model.Caveat(model.PartlyEnded):
		push, detail = "投票结果部分恢复有效了", m.EndedText()
	}
	if caveat := m.Caveat(); caveat != "" && caveat != model.Caveat(model.PartlyEnded) {
		r.Describe("页面和新打印的材料先标明“%s”，不再作为办理和用款的依据；封存的计票结果不变", caveat.Words())
	} else {
		r.Describe("这项决定恢复效力。%s", m.EndedText())
	}
	n := messages.Notification{Kind: "decision_ended", AboutType: "motion", AboutID: whole.ID, PushText: push,
		Text: push + "：" + m.Title + "\n" + detail, Fields: map[string]string{"title": m.Title, "estate": m.ScopeLabel}}
	return s.notifyOfStanding(r, whole, n)
}

// notifyOfStanding sends n, a message that a decision's validity has changed, to the residents who receive the vote's
// result, such as the voters and owners who have bought a home since.
func (s *Service) notifyOfStanding(r *endings.Run, whole *model.Motion, n messages.Notification) error {
	told, err := s.notifyResidents(r.Tx, whole, model.RemindResult, false, n, r.Now)
	if err != nil {
		return err
	}
	r.Describe("在手机的“消息”里通知已绑定房屋的居民 %d 人", told)
	return nil
}

// MarkNoticeTitle returns a notice's title as shown to residents. If the notice is about a vote whose decision is
// annulled, replaced or suspended by a challenge, the title gets a prefix that says so. The published notice is not
// changed.
func (s *Service) MarkNoticeTitle(ctx context.Context, n *model.Notice) (string, error) {
	if n.AboutType != "motion" {
		return n.Title, nil
	}
	m, err := motion.Read(s.DB.Read(ctx), n.AboutID)
	switch {
	case errors.Is(err, fault.ErrNotFound):
		return n.Title, nil
	case err != nil:
		return "", err
	}
	return markTitle(n.Title, m), nil
}

func markTitle(title string, m *model.Motion) string {
	if m.Caveat() == "" {
		return title
	}
	return "【表决" + m.Caveat().Words() + "】" + title
}

// MarkNoticeTitles applies MarkNoticeTitle to a page of notices.
func (s *Service) MarkNoticeTitles(ctx context.Context, notices []model.Notice) (err error) {
	var ids []string
	for i := range notices {
		if notices[i].AboutType == "motion" {
			ids = append(ids, notices[i].AboutID)
		}
	}
	if len(ids) == 0 {
		return nil
	}
	var motions []*model.Motion
	if err := s.DB.Read(ctx).Raw("SELECT * FROM motions WHERE id IN ?", ids).Scan(&motions).Error; err != nil {
		return fmt.Errorf("read the motions of notices: %w", err)
	}
	for i, n := range notices {
		at := slices.IndexFunc(motions, func(m *model.Motion) bool { return n.AboutType == "motion" && m.ID == n.AboutID })
		if at >= 0 {
			notices[i].Title = markTitle(n.Title, motions[at])
			continue
		}
		// The notice may be about an assembly's question, which has no row in the motions table.
		if notices[i].Title, err = s.MarkNoticeTitle(ctx, &notices[i]); err != nil {
			return err
		}
	}
	return nil
}

// checkAnnulments returns ErrResultBroken if a stored annulment lacks the office's valid signature.
func (s *Service) checkAnnulments(db *gorm.DB, m *model.Motion) error {
	if len(m.Ends.Annulments) == 0 {
		return nil
	}
	r, err := readResult(db, s.Key, m.VoteID())
	if err != nil {
		return err
	}
	for _, a := range m.Ends.Annulments {
		if !s.Key.Public().HasSignedAnnulment(a, r.seal.Text) {
			return ErrResultBroken
		}
	}
	return nil
}

// addCaveats returns the tally with the motion attached if the decision is annulled, replaced or challenged, so that
// the tally shows this. It changes a copy, because the signed tally is shared.
func addCaveats(signed *count.Tally, m *model.Motion) *count.Tally {
	if m == nil || m.Caveat() == "" {
		return signed
	}
	t := *signed
	t.Ended, t.Next, t.Motions = m, "", slices.Clone(t.Motions)
	for i, q := range t.Motions {
		t.Motions[i] = addCaveats(q, m.FindMotion(q.MotionID))
	}
	return &t
}
