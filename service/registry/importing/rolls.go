package importing

import (
	"context"
	"errors"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// listChangedEstates returns the ids of the stored estates in which an import adds, changes or deletes a home.
func listChangedEstates(report Report) (ids []string) {
	for _, e := range report.Estates {
		if e.ID != "" && e.Changes.Created+e.Changes.Updated+e.Changes.Removed > 0 {
			ids = append(ids, e.ID)
		}
	}
	return ids
}

// followEstates brings the stored changes of an import or its reversal to the running votes of the given estates.
func (e *importRun) followEstates(ids []string) (all []registry.RollProposal, _ error) {
	for _, id := range ids {
		proposals, err := e.FollowHomes(e.ctx, e.tx, e.caller, id)
		if err != nil {
			return nil, err
		}
		all = append(all, proposals...)
	}
	return all, nil
}

var errPreviewed = errors.New("roll back the preview")

// previewCorrections returns the roll corrections that an import would propose; report is that of its dry run. Only the
// stored registry can be compared with a roll, so during a vote it stores the list and rolls the transaction back.
func (s *Service) previewCorrections(ctx context.Context, caller model.Caller, p *parsedList, o ImportOptions,
	report Report) (proposals []registry.RollProposal, _ error) {
	voting, err := store.AllByIDs[string](s.DB.Read(ctx), "the estates with running votes",
		"SELECT DISTINCT estate_id FROM motions WHERE estate_id IN ? AND stage = 'published' ORDER BY estate_id",
		listChangedEstates(report))
	if err != nil || len(voting) == 0 {
		return nil, err
	}
	err = store.Tx(store.Alone(ctx), s.DB, func(tx *gorm.DB) (err error) {
		if err := s.lockStreet(tx, caller.AreaCode); err != nil {
			return err
		}
		e := s.newImport(ctx, tx, caller, p, o)
		e.id = store.NewID()
		if err := e.runImport(); err != nil {
			return err
		}
		if proposals, err = e.followEstates(voting); err != nil {
			return err
		}
		return errPreviewed
	})
	if errors.Is(err, errPreviewed) {
		return proposals, nil
	}
	return nil, err
}
