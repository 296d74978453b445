package funds

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// DescribeEntry returns the notification that tells a home's owners that staff recorded a promise in the home's name: a
// pledge, or an agreement to pay more for a lift (补交). The argument promise describes it in Chinese.
func DescribeEntry(p *model.Pledge, promise string) messages.Notification {
	return messages.Notification{Kind: messages.MoneyEntered, AboutType: "pledge", AboutID: p.ID,
		PushText: "社区登记了您家的出资，请看一看",
		Text:     "社区登记了：您家" + promise + "\n" + p.Label + "。" + messages.DenialAdvice + "手机上不收钱。"}
}

// notifyOfPledge tells a home's owners with verified accounts about a pledge that staff entered for the home.
func (s *Service) notifyOfPledge(tx *gorm.DB, p *PledgeView) error {
	if p.PropertyID == "" {
		return nil
	}
	purpose := "小区改造"
	if p.PurposeType == model.ForLift {
		purpose = "电梯"
	}
	n := DescribeEntry(&p.Pledge, fmt.Sprintf("答应为%s出%s元", purpose, sumParts(p.Parts)))
	if p.IsUnpriced() {
		n = DescribeEntry(&p.Pledge, "答应为"+purpose+p.describeOffer())
	}
	return registry.SendToOwners(tx, p.PropertyID, n, s.Now())
}

// notifyOfTakingBack notifies a home's verified owners that a clerk has withdrawn the lift pledge that staff had
// entered for the home.
func (s *Service) notifyOfTakingBack(tx *gorm.DB, p *PledgeView) error {
	n := newNoteMessage(model.Object{Type: "lift_plan", ID: p.PurposeID},
		fmt.Sprintf(noteTakenBack, p.Label, "装电梯愿意出"+sumParts(p.Parts).Words()))
	return registry.SendToOwners(tx, p.PropertyID, n, s.Now())
}
