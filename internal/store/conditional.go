package store

import (
	"context"
	"crypto/sha256"
	"fmt"

	"gorm.io/gorm"
)

// Conditional makes a request's transaction (Do) depend on the version of a resource.
type Conditional struct {
	// Check runs first in the transaction; an error refuses the write.
	Check func(tx *gorm.DB) error
	// ReadVersion runs last in the transaction.
	ReadVersion func(tx *gorm.DB, outcome any) (string, error)

	// Version is what the write left. A repeated request gets that of the first one,
	// which does not cover what others have written since.
	Version string
}

type conditionalInContext struct{}

// WithConditional applies c to the Do that runs under the returned context.
func WithConditional(ctx context.Context, c *Conditional) context.Context {
	return context.WithValue(ctx, conditionalInContext{}, c)
}

func runConditional[T any](ctx context.Context, db *DB, c *Conditional, fn func(*gorm.DB) (T, error)) (T, error) {
	key, repeatable := keyOf(ctx)
	key.Key = fmt.Sprintf("version %x", sha256.Sum256([]byte(key.Key))) // a client's key has no space
	out, err := runRepeatable(ctx, db, func(tx *gorm.DB) (out T, err error) {
		if err := c.Check(tx); err != nil {
			return out, err
		}
		if out, err = fn(tx); err != nil {
			return out, err
		}
		if c.Version, err = c.ReadVersion(tx, out); err != nil || !repeatable {
			return out, err
		}
		return out, saveOutcomes(tx, keyedOutcome{key, c.Version})
	})
	if err != nil || !repeatable {
		return out, err
	}
	c.Version, err = recallOutcome(ctx, db, key, c.Version, nil)
	return out, err
}
