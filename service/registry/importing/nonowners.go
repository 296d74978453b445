package importing

import (
	"fmt"
	"slices"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// NonOwner is a stored owner whom the imported list calls a tenant or relative, or whose stored name is not a name,
// such as 出租.
type NonOwner struct {
	EstateID   string `json:"estate_id,omitempty"`
	PropertyID string `json:"property_id"`
	Label      string `json:"label" doc:"the label of the home, preceded by the name of its estate"`
	NameMasked string `json:"name_masked"`
}

// questionNonOwners finds the people who are stored as owners but seem not to be (see NonOwner), reports them, and
// makes each a question of the roll. It checks homes that the import leaves unchanged too: a row that names only a
// tenant removes no stored owner. It must run before the homes are updated, so that a tenant whom the row replaces
// does not keep a seller's vote.
func (s *estateImport) questionNonOwners(known []match) error {
	known = slices.DeleteFunc(slices.Clone(known), func(m match) bool {
		hasOnlyOwners := len(m.home.Owners) > 0 && len(m.nonOwners) == 0 && !m.hasNotes
		return hasOnlyOwners || len(m.stored.names) == 0 || s.outlined > 0
	})
	for some := range slices.Chunk(known, registry.BatchSize) {
		homes, owners, err := s.lockHomes(storedIDs(some))
		if err != nil {
			return err
		}
		var earlier []model.QuestionedOwner
		if err := s.tx.Where("property_id IN ?", storedIDs(some)).Find(&earlier).Error; err != nil {
			return fmt.Errorf("read questioned owners: %w", err)
		}
		for _, m := range some {
			stored, err := s.DecryptHome(homes[m.stored.ID], owners[m.stored.ID])
			if err != nil {
				return err
			}
			for _, p := range m.findNonOwners(stored.Owners) {
				if err := s.questionOwner(m, p, earlier); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// findNonOwners returns those of a home's stored owners whom its row calls tenants or relatives, or who have no name.
func (m match) findNonOwners(stored []registry.Person) (found []*registry.Person) {
	matched := registry.MatchPeople(slices.Concat(m.home.Owners, m.nonOwners), stored)
	for i := range stored {
		p := &stored[i]
		isNobody := len(rule.Names(p.Name, 1)) == 0 && !rule.IsCommonRoomName(p.Name)
		if isNobody || slices.Contains(matched[len(m.home.Owners):], p) {
			found = append(found, p)
		}
	}
	return found
}

// questionOwner reports and questions one stored owner, unless a clerk has confirmed her against the same row.
func (s *estateImport) questionOwner(m match, p *registry.Person, earlier []model.QuestionedOwner) error {
	at := slices.IndexFunc(earlier, func(q model.QuestionedOwner) bool {
		return q.OwnerID == p.ID && q.RowDigest == m.digest
	})
	if at >= 0 && earlier[at].IsConfirmed {
		return nil
	}
	s.report.NonOwners = append(s.report.NonOwners, NonOwner{EstateID: s.site.estate.ID, PropertyID: m.stored.ID,
		Label: s.site.estate.Name + m.stored.label(), NameMasked: p.MaskedName()})
	if at >= 0 || !s.isStoring() {
		return nil
	}
	return s.QuestionOwner(s.tx,
		model.QuestionedOwner{OwnerID: p.ID, RowDigest: m.digest, PropertyID: m.stored.ID, ImportID: s.id})
}
