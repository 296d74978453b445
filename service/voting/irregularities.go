package voting

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/notices"
)

// findIrregularities returns the departures from procedure of a vote that is being sealed.
func (s *Service) findIrregularities(tx *gorm.DB, m *model.Motion) (model.Irregularities, error) {
	found, err := s.Ballots.FindAgentIrregularities(tx, m)
	if err != nil {
		return found, err
	}
	ended := m.ClosesAt
	if m.SealedAt.Before(ended) {
		ended = *m.SealedAt
	}
	for _, q := range m.Motions() {
		if q.Subject == "scheme" && q.IsOwnersVote() {
			found.PublicityUntil, err = notices.FindSchemePublicityEnd(tx, m.ScopeID, quantity.DateOf(m.OpensAt),
				quantity.DateOf(ended))
			break
		}
	}
	return found, err
}

// describeIrregularities returns one Chinese sentence for each departure from procedure, for a vote's result.
func describeIrregularities(found model.Irregularities) (sentences []string) {
	for _, papers := range found.AgentPapers {
		sentences = append(sentences, fmt.Sprintf("按所填姓名，有一名代理人签了%d张委托票，超过一人最多%d份的限额，已按录入计票。",
			papers, found.AgentLimit))
	}
	if found.BarredPapers > 0 {
		sentences = append(sentences, fmt.Sprintf("有%d张委托票的代理人与工作人员或不得担任代理人的人员同名，已按录入计票。", found.BarredPapers))
	}
	if found.PublicityUntil != "" {
		sentences = append(sentences, "表决期间，改造方案的公示尚未结束（公示到"+found.PublicityUntil.Words()+"）。")
	}
	return sentences
}
