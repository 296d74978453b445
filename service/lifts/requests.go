package lifts

import (
	"cmp"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
	"gongdi/service/voting"
)

// Lacks reports whether the agreement still needs a paper of the home.
func (h *HomeState) Lacks(kind model.LiftPaper) bool {
	if kind == model.LiftConsent {
		return !h.Consents()
	}
	return h.Share.Fen > 0 && !h.Signed()
}

// Refuses reports whether the home has said no to a paper that is needed of it. Taking a signature back is a no.
// A refusal of the agreement holds for its version, also through a new vote.
func (h *HomeState) Refuses(kind model.LiftPaper) bool {
	if kind == model.LiftConsent {
		return h.Lacks(kind) && h.Consent != nil
	}
	last := cmp.Or(h.Agreement, h.Lapsed)
	return h.Lacks(kind) && last != nil && !last.Accept && last.Version == h.Share.Version
}

// AwaitsCheck reports whether staff have entered such a paper, and no second person has checked it.
func (h *HomeState) AwaitsCheck(kind model.LiftPaper) bool { return slices.Contains(h.unchecked, kind) }

// OwesAnswer reports whether a paper is needed of the home, and it has said neither yes nor no.
func (h *HomeState) OwesAnswer(kind model.LiftPaper) bool {
	return h.Lacks(kind) && !h.Refuses(kind) && !h.AwaitsCheck(kind)
}

// CountSigned returns how many paying homes have signed.
func (s *State) CountSigned() (n int) {
	for i := range s.Homes {
		if s.Homes[i].Share.Fen > 0 && s.Homes[i].Signed() {
			n++
		}
	}
	return n
}

// SayRequest asks a home for a paper, in the words of its message and of its next step.
func (s *State) SayRequest(kind model.LiftPaper, propertyID string) string {
	switch {
	case kind == model.LiftConsent:
		return "电梯要占用您家的地方"
	case s.PaysEarlier(propertyID):
		return "有邻居要加入，请您家签新的出资协议"
	case s.Earlier != nil:
		return "加入装电梯，请您家签出资协议"
	}
	return "投票通过了，请您家签出资协议"
}

// SignsByPhone reports whether a home's owners can sign on the phone: it is not retired, and no organisation's.
func SignsByPhone(db *gorm.DB, propertyID string) (can bool, _ error) {
	const query = "SELECT EXISTS (SELECT 1 FROM properties p WHERE p.id = ? AND p.tenure <> ? AND " + registry.Living + ")"
	if err := db.Raw(query, propertyID, model.TenureOrganisation).Scan(&can).Error; err != nil {
		return false, fmt.Errorf("read the tenure of home %s: %w", propertyID, err)
	}
	return can, nil
}

const (
	askedHomes = "SELECT property_id FROM lift_shares WHERE plan_id = ? AND version = ? AND asked_to_sign = 1"
	flipAsked  = `UPDATE lift_shares SET asked_to_sign = 1 - asked_to_sign
WHERE plan_id = ? AND version = ? AND property_id IN ?`
)

// requestSignatures sends one message to each home that a locked variant has begun to wait for. The mark that a
// home was asked lasts as long as the wait, so that a home is asked again after a strike, for example.
func (s *Service) requestSignatures(tx *gorm.DB, state *State) error {
	v := &state.Plan.As
	var asked, changed []string
	if err := tx.Raw(askedHomes, v.PlanID, v.Version).Scan(&asked).Error; err != nil {
		return fmt.Errorf("find who was asked to sign lift plan %s: %w", v.PlanID, err)
	}
	isSigning := state.Verdict == voting.VerdictPassed && !state.HasEnded() && !state.AwaitsOldSheets()
	for i := range state.Homes {
		h := &state.Homes[i]
		isAwaited := isSigning && (h.OwesAnswer(model.LiftAgreement) || h.OwesAnswer(model.LiftConsent))
		if isAwaited == slices.Contains(asked, h.Share.PropertyID) {
			continue
		}
		changed = append(changed, h.Share.PropertyID)
		if !isAwaited {
			continue
		}
		if err := s.sendRequest(tx, state, h); err != nil {
			return err
		}
	}
	if len(changed) == 0 {
		return nil
	}
	if err := tx.Exec(flipAsked, v.PlanID, v.Version, changed).Error; err != nil {
		return fmt.Errorf("store who was asked to sign lift plan %s: %w", v.PlanID, err)
	}
	return nil
}

func (s *Service) sendRequest(tx *gorm.DB, state *State, h *HomeState) error {
	home := h.Share.PropertyID
	if can, err := SignsByPhone(tx, home); err != nil || !can {
		return err
	}
	n := messages.Notification{Kind: "lift_sign", PushText: "加装电梯的协议可以签了，请去签字",
		Text: "去签字：" + state.SayRequest(model.LiftAgreement, home)}
	if !h.OwesAnswer(model.LiftAgreement) {
		n = messages.Notification{Kind: "lift_consent", PushText: "加装电梯的事等您回话",
			Text: state.SayRequest(model.LiftConsent, home)}
	}
	n.AboutType = "lift_plan"
	n.AboutID = state.Plan.Plan.ID
	n.Text += "\n" + h.Share.Label + "，电梯方案“" + state.Plan.As.Title + "”。请先看协议，也可以不签。" + state.NoteFor(home)
	return registry.SendToOwners(tx, home, n, s.Now())
}
