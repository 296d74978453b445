package lifts

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/model"
)

// Note returns a Chinese explanation for staff of why a lift plan is not in force, or which version is, and what to do
// next. It returns "" if there is nothing unusual.
func (s *State) Note() string {
	switch {
	case s.Rival != nil:
		return "本单元的“" + s.Rival.As.Title + "”已经生效，本方案不能同时生效，其签署和答应的出资失效，已收款项应当退还。" +
			"不再采用的，请撤回本方案；要改用本方案的，请先撤回已生效的方案，再请各户重新签署。"
	case s.IsSuspended():
		return SuspendedText + "其间不催缴、不收签字；已到的款项照常登记，退款照常办理。"
	case s.Earlier != nil:
		return fmt.Sprintf("后加入正在办理，还差 %s 签署。签齐以前，原出资户仍按第 %d 版协议出资；不再加入的，请取消后加入。",
			s.listHomes(func(h *HomeState) bool { return h.Lacks(model.LiftAgreement) }), s.Earlier.Plan.As.Version)
	case !slices.ContainsFunc(s.Homes, func(h HomeState) bool { return h.HasLapsed() }):
		return ""
	case s.End().IsByVote():
		return "各户的签署和答应的出资已随表决失效。重新发起表决后须重新签署，未退的款项届时继续计入。"
	}
	return s.listHomes((*HomeState).HasLapsed) + " 先前的签署已失效，须重新签署；未退的款项在重新签署后继续计入。"
}

// NoteFor returns a Chinese note on a lift plan for the residents of one home, or "" if none is needed. The note
// explains, for example, that another plan is in force, that a neighbour is joining, or that the home must sign again.
func (s *State) NoteFor(propertyID string) string {
	h := s.Home(propertyID)
	switch {
	case s.Rival != nil:
		return "本单元按“" + s.Rival.As.Title + "”办。为这个方案交过钱的，请找社区退。"
	case s.IsSuspended():
		return suspendedAdvice
	case h == nil || !h.Share.Joins || s.HasEnded():
		return ""
	case s.PaysEarlier(propertyID) && h.Signed():
		return "有邻居要加入，您不用再签。大家签齐以后才按这个数算，在这以前还按原来的协议。"
	case s.PaysEarlier(propertyID):
		return "有邻居要加入，价钱是另外商量的，您同意就请签字。签齐以前，还按原来的协议。"
	case h.HasLapsed():
		return "您家以前签的字已经不算了，愿意参加请重新签。交过没退的钱，签了以后接着算。"
	case s.Earlier != nil && h.Share.Pays():
		return "您家是后加入的，大家签齐以后再交钱。您交的钱，退给先前多出了钱的邻居。"
	case s.Record != nil && h.OwesAnswer(model.LiftAgreement):
		return "以前在纸上签过的，不用再签，等社区登记就行。"
	}
	return ""
}

// joiningText returns an extra clause for the printed agreement of a lift plan version that adds later joiners or
// cancels their joining (后加入). The clause states what stays valid from the earlier version, such as its vote. It
// returns "" for other versions.
func (s *State) joiningText() string {
	p, j := s.Plan, s.Plan.As.Joining
	if !p.IsJoining() {
		return ""
	}
	base := j.Keeps[len(j.Keeps)-1]
	text := fmt.Sprintf("本版接续第 %d 版，不增加该版各出资户的出资，已有的业主表决和公示继续有效。", base)
	if len(j.Joiners) > 0 {
		text += "后加入的住户：" + s.listHomes(func(h *HomeState) bool { return slices.Contains(j.Joiners, h.Share.PropertyID) }) +
			"。本版签齐以前，原协议继续有效；签齐以后，后加入住户所缴款项退还先前出资各户。已经结算的，按结算的住户负担总额和本版出资比例计算。"
	}
	if j.Judgment != "" {
		text += "后加入的出资依据：" + j.Judgment + "。"
	}
	if p.NeedsConsent() {
		return text + "后加入的出资为另行约定，须经全体出资户签署本版。"
	}
	return text + fmt.Sprintf("对第 %d 版有效的签署，视为对本版的签署。", base)
}

func joiningMessage(before, after *State) string {
	switch {
	case after.Plan.NeedsConsent():
		return "有邻居要加入装电梯，价钱要请各家签字同意\n原来的各家不会多出钱，也不用重新表决。"
	case !slices.Contains(after.Plan.As.Joining.Keeps, before.Plan.As.Version):
		return "后加入装电梯的安排变了，请看一看\n原来的协议和表决照旧；为上一次后加入签的字不算了。"
	}
	return "有邻居要加入装电梯，签过字的不用再签\n请新加入的住户签字。原来的各家不会多出钱，也不用重新表决。"
}

func (s *State) listHomes(wanted func(*HomeState) bool) string {
	var labels []string
	for i := range s.Homes {
		if wanted(&s.Homes[i]) {
			labels = append(labels, s.Homes[i].Share.Label)
		}
	}
	return strings.Join(labels, "、")
}
