package reporting

import (
	"context"
	"maps"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/changes"
	"gongdi/service/projects"
	"gongdi/service/registry"
)

// ListProjects is projects.List with the sizes that the estates' figures hold.
func (s *Service) ListProjects(ctx context.Context, caller model.Caller, f projects.Filter, offset,
	limit int) ([]projects.View, int64, error) {
	return s.Projects.List(ctx, caller, f, offset, limit, s.readSizes)
}

// readSizes is registry.ReadSizes, which it asks only for estates whose figures are out of date.
func (s *Service) readSizes(db *gorm.DB, estateIDs []string) (map[string]registry.EstateSize, error) {
	subjects := make([]changes.Subject, len(estateIDs))
	for i, id := range estateIDs {
		subjects[i] = changes.Subject{Kind: changes.Estate, ID: id}
	}
	entries, err := changes.List(db, subjects...) // the log first, as in findFigures
	if err != nil {
		return nil, err
	}
	_, stored, err := s.cache.readStored(db, subjects)
	if err != nil {
		return nil, err
	}
	var stale []string
	sizes := make(map[string]registry.EstateSize, len(stored))
	for subject, f := range stored {
		if f.Estate == nil || f.Estate.Doors == nil || len(entries[subject]) > 0 {
			stale = append(stale, subject.ID)
		} else {
			sizes[subject.ID] = f.Estate.EstateSize
		}
	}
	if len(stale) == 0 {
		return sizes, nil
	}
	fresh, err := registry.ReadSizes(db, stale)
	maps.Copy(sizes, fresh)
	return sizes, err
}
