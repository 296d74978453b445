package lifts

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// notifyOfPaper notifies a home's owners of a paper signature or refusal that staff entered, without waiting for its
// second check.
func (s *Service) notifyOfPaper(tx *gorm.DB, p *Plan, row *model.LiftSignature) error {
	own := p.Share(row.PropertyID)
	declared := "同意"
	if !row.Accept {
		declared = "不同意"
	}
	if row.Kind == model.LiftConsent {
		declared += "电梯占用您家的地方"
	} else if row.IsOutside {
		declared += "装电梯的纸质协议，" + row.SignedOn.Words() + "签的"
	} else {
		declared += "装电梯的分摊协议"
	}
	sums := own.Label
	if own.Pays() { // Include the share for a consent too, because its message replaces the agreement's message.
		sums += fmt.Sprintf("，按方案要出%s元", own.Bill())
	}
	if own.Advance > 0 {
		sums += fmt.Sprintf("（补贴到了退回%s元）", own.Advance)
	}
	if own.Compensation > 0 {
		sums += fmt.Sprintf("，得补偿%s元", own.Compensation)
	}
	n := messages.Notification{Kind: messages.SignatureEntered, AboutType: "lift_plan", AboutID: row.PlanID,
		PushText: "社区录入了您家的签字，请看一看",
		Text:     "社区录入了您家的签字：" + declared + "\n" + sums + "。" + messages.DenialAdvice}
	if err := registry.SendToOwners(tx, row.PropertyID, n, row.At); err != nil {
		return err
	}
	return s.TextOwners(tx, &p.Plan, row.PropertyID)
}
