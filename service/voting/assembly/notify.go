package assembly

import (
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// NotifyCandidates notifies the owners bound to each candidate's home that a published election lists one of them as a
// candidate.
func NotifyCandidates(tx *gorm.DB, of *model.Motion, now time.Time) error {
	told := map[string]bool{"": true}
	for _, m := range of.Motions() {
		for _, o := range m.Contest.Options {
			if m.Method != vote.Election || told[o.PropertyID] {
				continue
			}
			told[o.PropertyID] = true
			n := messages.Notification{Kind: messages.CandidateEntered, AboutType: "motion", AboutID: of.ID,
				PushText: "候选人名单公布了，请看一看",
				Text:     "您家有人被列为候选人\n" + o.Home + "，“" + m.Title + "”。本人没有同意的，请在首页点“不是我签的”，或者告诉街道。"}
			if err := registry.SendToOwners(tx, o.PropertyID, n, now); err != nil {
				return err
			}
		}
	}
	return nil
}
