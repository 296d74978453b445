package doubts

import (
	"context"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/title"
	"gongdi/service/registry"
	"gongdi/service/voting/authority"
)

const runningPolls = "SELECT id FROM motions WHERE estate_id = ? AND +stage = 'published' AND kind = 'willingness'"

// RerankTenants makes the answers of listed owners who were found to be tenants rank as a tenant's in an estate's
// running polls, and undoes that where the finding was taken back. In an owners' vote such a ballot is a doubt instead.
func (s *Service) RerankTenants(tx *gorm.DB, staffID, estateID string) error {
	pollIDs, err := store.All[string](tx, "the running polls of estate "+estateID, runningPolls, estateID)
	if err != nil || len(pollIDs) == 0 {
		return err
	}
	titles, err := s.readTitles(tx, []string{estateID})
	if err != nil {
		return err
	}
	maps.DeleteFunc(titles, func(_ string, h *title.History) bool { return len(h.Tenants) == 0 })
	batches := slices.Collect(slices.Chunk(slices.Sorted(maps.Keys(titles)), registry.BatchSize))
	for _, homes := range batches {
		if err := s.Registry.CompleteTitles(tx, titles, homes); err != nil {
			return err
		}
	}
	for _, pollID := range pollIDs {
		var ofTenants []model.Act
		for _, homes := range batches {
			some, err := s.listTenantsAnswers(tx, titles, homes, pollID)
			if err != nil {
				return err
			}
			ofTenants = append(ofTenants, some...)
		}
		if err := s.Voting.Ballots.Rerank(tx, staffID, pollID, ofTenants); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) listTenantsAnswers(tx *gorm.DB, titles registry.OwnershipHistories, homes []string,
	pollID string) (ofTenants []model.Act, _ error) {
	all, err := listActs(tx, homes, pollID)
	if err != nil {
		return nil, err
	}
	byHome := slicex.GroupBy(all, func(a model.Act) string { return a.PropertyID })
	for _, home := range homes {
		answers := byHome[home]
		if len(answers) == 0 {
			continue
		}
		// She may really own another home of the same voter.
		owners, err := authority.OwnersBound(tx, pollID, answers[0].VoterID, s.Now())
		if err != nil {
			return nil, err
		}
		acts := slicex.Map(answers, func(a model.Act) title.Act { return newTitleAct(&a) })
		for _, i := range titles.Of(home).ListTenantsAnswers(acts) {
			if !slices.Contains(owners, acts[i].Account) {
				ofTenants = append(ofTenants, answers[i])
			}
		}
	}
	return ofTenants, nil
}

// BackfillReranks is a data upgrade for the running polls in which a voter was found to be a tenant before.
func (s *Service) BackfillReranks(ctx context.Context) error {
	estateIDs, err := store.All[string](s.DB.Read(ctx), "the estates with running polls",
		"SELECT DISTINCT estate_id FROM motions WHERE stage = 'published' AND kind = 'willingness'")
	if err != nil {
		return err
	}
	for _, id := range estateIDs {
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.RerankTenants(tx, "", id) }); err != nil {
			return err
		}
	}
	return nil
}
