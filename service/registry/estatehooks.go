package registry

import (
	"context"

	"gorm.io/gorm"

	"gongdi/model"
)

// EstateHooks are called at the end of a transaction that may have moved an estate's renewal forward, such as by a
// scheme or a vote's result. The caller is who acted.
type EstateHooks []func(ctx context.Context, tx *gorm.DB, caller model.Caller, estateID string) error

// Run calls the hooks in order. It does nothing for an empty estateID.
func (hooks EstateHooks) Run(ctx context.Context, tx *gorm.DB, caller model.Caller, estateID string) error {
	if estateID == "" {
		return nil
	}
	for _, hook := range hooks {
		if err := hook(ctx, tx, caller, estateID); err != nil {
			return err
		}
	}
	return nil
}
