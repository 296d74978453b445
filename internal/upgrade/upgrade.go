// Package upgrade runs one-off changes of stored data that SQL cannot make, and records which have finished.
//
// Finished steps are recorded in an ordinary table, which backups include. So a restored database runs the steps that
// its data still lacks.
package upgrade

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
)

// Step is one data upgrade.
type Step struct {
	Number int // identifies the step in the database; never changed or reused
	Name   string
	// Run performs the upgrade, and returns nil only when nothing is left to do. It must be safe to repeat after a crash,
	// and to run on several replicas at once.
	Run func(context.Context) error
	// Background makes this data upgrade run while the server is already serving requests. Other upgrades run before it
	// starts to serve.
	Background bool
	// RecordsItself means that the upgrade step itself remembers whether it has run, so Run is called at every start.
	// Other steps are recorded as finished in a database row. Set it for a step that cannot trust such a row, because
	// anybody with access to the database could change it.
	RecordsItself bool
}

// List is the data upgrades of a program, in the order of their numbers.
type List struct {
	DB    *store.DB
	Now   func() time.Time
	Steps []Step
}

// RunAtStart runs the unfinished data upgrades that must finish before the server serves requests. It stops at the
// first error.
func (l List) RunAtStart(ctx context.Context) error {
	steps, err := l.listUnfinished(ctx, false)
	if err != nil {
		return err
	}
	for _, step := range steps {
		if err := l.runStep(ctx, step); err != nil {
			return err
		}
	}
	return nil
}

// RunBackground runs the unfinished background steps. One that fails stays unfinished, and the next still runs.
func (l List) RunBackground(ctx context.Context) error {
	steps, err := l.listUnfinished(ctx, true)
	if err != nil {
		return err
	}
	failures := slicex.Map(steps, func(step Step) error { return l.runStep(ctx, step) })
	return errors.Join(failures...)
}

func (l List) listUnfinished(ctx context.Context, background bool) ([]Step, error) {
	var finished []int
	if err := l.DB.Read(ctx).Raw("SELECT number FROM data_upgrades").Scan(&finished).Error; err != nil {
		return nil, fmt.Errorf("read the finished data upgrades: %w", err)
	}
	var steps []Step
	for i, step := range l.Steps {
		if i > 0 && step.Number <= l.Steps[i-1].Number {
			return nil, fmt.Errorf("data upgrade %d is listed after %d", step.Number, l.Steps[i-1].Number)
		}
		if step.Background == background && (step.RecordsItself || !slices.Contains(finished, step.Number)) {
			steps = append(steps, step)
		}
	}
	return steps, nil
}

// dataUpgrade is the database row which records that a numbered data upgrade has finished.
type dataUpgrade struct {
	Number     int `gorm:"primaryKey;autoIncrement:false"`
	FinishedAt time.Time
}

func (l List) runStep(ctx context.Context, step Step) error {
	if err := step.Run(ctx); err != nil {
		return fmt.Errorf("data upgrade %d (%s): %w", step.Number, step.Name, err)
	}
	if step.RecordsItself {
		return nil
	}
	err := store.Tx(ctx, l.DB, func(tx *gorm.DB) error {
		// Another replica may have finished first.
		_, err := store.InsertNew(tx, &dataUpgrade{Number: step.Number, FinishedAt: store.Millisecond(l.Now())})
		return err
	})
	if err != nil {
		return fmt.Errorf("record data upgrade %d: %w", step.Number, err)
	}
	return nil
}
