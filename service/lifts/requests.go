package lifts

import (
	"cmp"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
	"gongdi/service/voting"
)

// Lacks reports whether the home's signature or consent of the given kind is required and still missing.
func (h *HomeState) Lacks(kind model.LiftPaper) bool {
	if kind == model.LiftConsent {
		return !h.Consents()
	}
	return h.Share.Pays() && !h.Signed()
}

// Refuses reports whether the home has refused to sign the given document of a lift plan, although its signature is
// required. Withdrawing a signature counts as refusing. If the owners vote again on the same plan version, the home's
// earlier refusal of the cost agreement still counts.
func (h *HomeState) Refuses(kind model.LiftPaper) bool {
	if kind == model.LiftConsent {
		return h.Lacks(kind) && h.Consent != nil
	}
	last := cmp.Or(h.Agreement, h.Lapsed)
	return h.Lacks(kind) && last != nil && !last.Accept && last.Version == h.Share.Version
}

// AwaitsCheck reports whether staff have entered a paper signature of the given kind that no second person has checked
// yet.
func (h *HomeState) AwaitsCheck(kind model.LiftPaper) bool { return slices.Contains(h.unchecked, kind) }

// OwesAnswer reports whether a signature or consent is required of the home, and the home has neither given nor refused
// it.
func (h *HomeState) OwesAnswer(kind model.LiftPaper) bool {
	return h.Lacks(kind) && !h.Refuses(kind) && !h.AwaitsCheck(kind)
}

// CountPaying returns how many homes have a share to pay.
func (s *State) CountPaying() int {
	return slicex.Count(s.Homes, func(h HomeState) bool { return h.Share.Pays() })
}

// CountSigned returns how many paying homes have signed.
func (s *State) CountSigned() int {
	return slicex.Count(s.Homes, func(h HomeState) bool { return h.Share.Pays() && h.Signed() })
}

// RequestText returns the Chinese text that asks a home for its signature or consent. The text is used in the home's
// message and as its next step.
func (s *State) RequestText(kind model.LiftPaper, propertyID string) string {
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

// SignsByPhone reports whether a home's owners can sign on the phone. They cannot if the home has been removed from the
// registry (注销), or is owned by an organisation.
func SignsByPhone(db *gorm.DB, propertyID string) (can bool, _ error) {
	const query = "SELECT EXISTS (SELECT 1 FROM properties p WHERE p.id = ? AND p.tenure <> ? AND " +
		registry.NotRetired + ")"
	return store.Value[bool](db, "the tenure of home "+propertyID, query, propertyID, model.TenureOrganisation)
}

const (
	askedHomes = "SELECT property_id FROM lift_shares WHERE plan_id = ? AND version = ? AND asked_to_sign = 1"
	flipAsked  = `UPDATE lift_shares SET asked_to_sign = 1 - asked_to_sign
WHERE plan_id = ? AND version = ? AND property_id IN ?`
)

// requestSignatures sends homes a message that asks them to sign a lift plan's cost agreement, or to consent to the
// lift's use of their property. A home is asked once, after the vote has passed and AwaitsPaperSignatures is false. It
// can be asked again if a signature is needed anew, for example after the first was ruled invalid. Homes that cannot
// sign on the phone get no message. The plan must be locked.
func (s *Service) requestSignatures(tx *gorm.DB, state *State) error {
	v := &state.Plan.As
	var asked, changed []string
	if err := tx.Raw(askedHomes, v.PlanID, v.Version).Scan(&asked).Error; err != nil {
		return fmt.Errorf("find who was asked to sign lift plan %s: %w", v.PlanID, err)
	}
	isSigning := state.Verdict == voting.VerdictPassed && !state.HasEnded() && !state.AwaitsPaperSignatures()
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
	return store.Exec(tx, "store who was asked to sign lift plan "+v.PlanID, flipAsked, v.PlanID, v.Version, changed)
}

func (s *Service) sendRequest(tx *gorm.DB, state *State, h *HomeState) error {
	home := h.Share.PropertyID
	if can, err := SignsByPhone(tx, home); err != nil || !can {
		return err
	}
	n := messages.Notification{Kind: "lift_sign", PushText: "加装电梯的协议可以签了，请去签字",
		Text: "去签字：" + state.RequestText(model.LiftAgreement, home)}
	if !h.OwesAnswer(model.LiftAgreement) {
		n = messages.Notification{Kind: "lift_consent", PushText: "加装电梯的事等您回话",
			Text: state.RequestText(model.LiftConsent, home)}
	}
	n.AboutType = "lift_plan"
	n.AboutID = state.Plan.Plan.ID
	n.Text += "\n" + h.Share.Label + "，电梯方案“" + state.Plan.As.Title + "”。请先看协议，也可以不签。" + state.NoteFor(home)
	return registry.SendToOwners(tx, home, n, s.Now())
}
