package files

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// Duplicate copies the files attached to a record as new uploads of the caller, and returns their ids in order. Like
// any upload, the copies are removed unless they are attached soon.
func (s *Service) Duplicate(ctx context.Context, caller model.Caller, of model.About) ([]string, error) {
	originals, err := List(s.DB.Read(ctx), of)
	if err != nil {
		return nil, err
	}
	var ids []string
	for _, f := range originals {
		if err := s.CheckRoom(); err != nil {
			return nil, err
		}
		sealed, err := s.Storage.Get(ctx, f.ID)
		if err != nil {
			return nil, err
		}
		again := model.File{ID: store.NewID(), OwnerKind: caller.Kind, OwnerID: caller.ID, MediaType: f.MediaType,
			Size: f.Size, Digest: f.Digest, CreatedAt: s.Now()}
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return tx.Create(&again).Error }); err != nil {
			return nil, fmt.Errorf("duplicate file %s: %w", f.ID, err)
		}
		if err := s.Storage.Put(ctx, again.ID, sealed); err != nil {
			return nil, err
		}
		ids = append(ids, again.ID)
	}
	return ids, nil
}
