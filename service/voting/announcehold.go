package voting

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/document"
	"gongdi/service/evidence"
	"gongdi/service/support/identity"
	"gongdi/service/voting/count"
	"gongdi/service/voting/motion"
)

var decisionWords = map[model.MotionEventKind]string{
	model.EventResumed: "按原定时间继续", model.EventExtended: "延长表决", model.EventClosed: "按现有票数封存",
}

// addIncidents adds a vote's irregular events to the result document r. These are the postponements of finalising the
// result (暂缓封存), the street office's decisions on them, and the voided ballots.
func (s *Service) addIncidents(db *gorm.DB, sealed evidence.Sealed, r *document.Result) error {
	history, err := motion.ReadHistory(db, sealed.Motion.ID)
	if err != nil {
		return err
	}
	held := false
	for _, e := range sealed.Motion.Events {
		kind := model.MotionEventKind(e.Kind)
		decision := document.Decision{At: e.At, What: decisionWords[kind], Reason: e.Reason}
		if kind == model.EventVoided {
			decision.What = "作废" + e.Detail + "户未通过校验的表决票"
		}
		if hold, ok := model.ParseHold(e.Detail); ok {
			held = true
			r.Holds = append(r.Holds,
				document.Hold{Cause: document.HoldCause(hold.Reason), From: hold.From, Until: hold.Until})
			continue
		}
		unentitled := kind == model.EventVoided && e.Detail == unentitledDetail
		if !held && !unentitled || decision.What == "" {
			continue
		}
		if decision.By, err = s.decidedBy(db, history.Events, kind, e.At); err != nil {
			return err
		}
		if unentitled {
			decision.What = "作废1户无权提交的表决票，已经两名工作人员核实"
			r.Voidings = append(r.Voidings, decision)
			continue
		}
		last := &r.Holds[len(r.Holds)-1]
		last.Decisions, held = append(last.Decisions, decision), kind == model.EventVoided
	}
	if voided := sealed.Tally.Voided; voided != nil {
		r.VoidedMissing = new(newFigure(voided.VoteCount()))
	}
	r.AuthenticatedAtUpgrade = sealed.Motion.AuthenticatedAtUpgrade
	return nil
}

// decidedBy returns the name of the staff member who caused the motion event of the given kind and time. The signed
// result contains no names, so the event is looked up in the stored rows. The name is empty if no row matches.
func (s *Service) decidedBy(db *gorm.DB, stored []model.MotionEvent, kind model.MotionEventKind,
	at time.Time) (string, error) {
	for _, e := range stored {
		if e.Kind == kind && e.At.Equal(at) {
			from, err := identity.Maker(db, s.Vault, e.StaffID, at)
			return from.By, err
		}
	}
	return "", nil
}

// undeterminedReason returns the Chinese explanation of why an outcome is undetermined (待定).
func undeterminedReason(t *count.Tally) string {
	if t.Method.HasOptions() {
		return "有表决票因填写有误、争议或者被作废而未计入参与表决。若将其计入，当选的结果可能不同；法律对此没有明文，故结果待定。"
	}
	without := t.Totals
	without.Voided = vote.Count{}
	if t.Rule.Decide(without).Outcome == vote.Undetermined {
		return "有产权人交来的表决票因填写有误等原因未计入参与表决。若将其计为参与而未同意，结论即有不同；法律对此没有明文，故结果待定。"
	}
	return fmt.Sprintf("有%d户的表决票被作废，且没有重新投票。其选择足以改变结论，故结果待定。", t.Totals.Voided.Heads)
}
