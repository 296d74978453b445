package store

import (
	"context"
	"crypto/sha256"
	"fmt"

	"gorm.io/gorm"
)

// Conditional makes a request's transaction (see Do) conditional on the version of a resource, for optimistic locking.
type Conditional struct {
	// Check runs at the start of the transaction. If it returns an error, nothing is written.
	Check func(tx *gorm.DB) error
	// ReadVersion runs at the end of the transaction, and returns the version of the resource after the write, for
	// optimistic locking.
	ReadVersion func(tx *gorm.DB, outcome any) (string, error)

	// Version is set to the resource's version after the write. A retried request gets the same version as the original
	// request did, even if others have written to the resource since.
	Version string
}

type conditionalInContext struct{}

// WithConditional returns a context under which Do runs c's version check (optimistic locking) in its transaction.
func WithConditional(ctx context.Context, c *Conditional) context.Context {
	return context.WithValue(ctx, conditionalInContext{}, c)
}

// CheckCondition runs the version check of the context, if it has one. It is for a dry run, which does not use Do.
func CheckCondition(ctx context.Context, tx *gorm.DB) error {
	if c, ok := ctx.Value(conditionalInContext{}).(*Conditional); ok {
		return c.Check(tx)
	}
	return nil
}

func runConditional[T any](ctx context.Context, db *DB, c *Conditional, fn func(*gorm.DB) (T, error)) (T, error) {
	key, repeatable := keyOf(ctx)
	key.Key = fmt.Sprintf("version %x", sha256.Sum256([]byte(key.Key))) // cannot collide: a client's key contains no space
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
