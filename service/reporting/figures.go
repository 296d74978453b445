package reporting

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/figurelog"
)

// figures holds the precomputed overview statistics (总览) of one subject: a motion, an estate, an area's complaints, or
// the money of an estate or lift. They are stored as JSON, recomputed when package figurelog records a change, and
// never modified in place.
type figures struct {
	Area    string         // area code; empty if the subject is not counted or no longer exists
	Expires time.Time      `json:",omitzero"` // when the figures become outdated by the passage of time alone
	Motion  *motionFigures `json:",omitempty"`
	Estate  *estateFigures `json:",omitempty"`
	Cases   []Cases        `json:",omitempty"` // by department
	Money   []Money        `json:",omitempty"` // by source

	subject figurelog.Subject
}

func (f *figures) liesIn(area string) bool { return f.Area != "" && strings.HasPrefix(f.Area, area) }

func (f *figures) hasExpired(now time.Time, criteria string) bool {
	return !f.Expires.IsZero() && !now.Before(f.Expires) || f.Estate != nil && f.Estate.Criteria != criteria
}

func subjectsOf(all []*figures) []figurelog.Subject {
	return slicex.Map(all, func(f *figures) figurelog.Subject { return f.subject })
}

var allKinds = []figurelog.Kind{figurelog.Motion, figurelog.Estate, figurelog.Cases, figurelog.Purpose}

// findFigures returns the stored statistics of the overview page (总览) for all areas, and in stale the entries that must
// be recomputed. An entry describes one subject, such as a motion or an estate.
//
// stale is limited to the given kinds of subject and to the given area. A community is widened to its street, because a
// subject may have moved between communities. If a subject is in the change log but has no stored entry yet, its area
// is unknown, so stale gets an empty entry for it whatever the area.
func (s *Service) findFigures(db *gorm.DB, area string, kinds []figurelog.Kind) (stored figuresByStreet,
	stale []*figures, err error) {
	// Read the change log first: an entry removed from it meanwhile is then found in the figures table.
	changed, err := figurelog.ListSubjects(db, kinds...)
	if err != nil {
		return nil, nil, err
	}
	if changed, err = withLiftPlans(db, changed); err != nil {
		return nil, nil, err
	}
	stored, bySubject, err := s.cache.readStored(db, changed)
	if err != nil {
		return nil, nil, err
	}
	criteria, err := s.Projects.Criteria(db)
	if err != nil {
		return nil, nil, err
	}
	now := s.Now()
	for _, street := range stored {
		for _, f := range street.listExpired(now, criteria) {
			bySubject[f.subject] = f
		}
	}
	area = cmp.Or(model.StreetOf(area), area) // a subject may have moved here from another community
	for _, f := range bySubject {
		if (f.Area == "" || f.liesIn(area)) && slices.Contains(kinds, f.subject.Kind) {
			stale = append(stale, f)
		}
	}
	return stored, stale, nil
}

const plansOfMotions = `SELECT DISTINCT 'purpose' AS kind, CONCAT('lift:', plan_id) AS id FROM lift_plan_versions
WHERE motion_id IN ?`

// withLiftPlans takes the subjects (such as motions and estates) whose overview statistics must be recomputed, and
// appends the lift plans that the motions among them vote on. A plan's money statistics depend on its vote, because the
// pledges (认缴) for the lift lapse if the vote fails.
func withLiftPlans(db *gorm.DB, subjects []figurelog.Subject) ([]figurelog.Subject, error) {
	var motions []string
	for _, subject := range subjects {
		if subject.Kind == figurelog.Motion {
			motions = append(motions, subject.ID)
		}
	}
	for some := range slices.Chunk(motions, 500) {
		var plans []figurelog.Subject
		if err := db.Raw(plansOfMotions, some).Scan(&plans).Error; err != nil {
			return nil, fmt.Errorf("find the lift plans of motions: %w", err)
		}
		subjects = slices.Concat(subjects,
			slices.DeleteFunc(plans, func(p figurelog.Subject) bool { return slices.Contains(subjects, p) }))
	}
	return subjects, nil
}

// readStreets returns an area's overview statistics (总览) by street. kinds names the kinds of subject, such as motions
// or estates, whose statistics must be current: these are recomputed if out of date. It does not write to the database.
func (s *Service) readStreets(ctx context.Context, area string, kinds ...figurelog.Kind) (figuresByStreet, error) {
	stored, stale, err := s.findFigures(s.DB.Read(ctx), area, kinds)
	if err != nil {
		return nil, err
	}
	fresh, err := s.computeFigures(ctx, subjectsOf(stale))
	if err != nil {
		return nil, err
	}
	return stored.withReplaced(stale, fresh).withinArea(area), nil
}

// manyEstates is the number of estates above which an area's overview page (总览) is served from a recent copy of the
// statistics, instead of from current values. A background job, CatchUp, renews that copy every two seconds. In so
// large an area, hundreds of stored entries may be out of date at any moment, and thousands after a correction of the
// working-day calendar. Recomputing them would take each request up to half a minute.
const manyEstates = 2000

// readRecentStreets returns an area's overview statistics (总览) by street, and the time up to which they include every
// change. A very large area gets a recent snapshot instead of current values.
func (s *Service) readRecentStreets(ctx context.Context, area string) (_ figuresByStreet, asOf time.Time, _ error) {
	if recent := s.recent.Load(); recent != nil {
		streets := recent.streets.withinArea(area)
		criteria, err := s.Projects.Criteria(s.DB.Read(ctx))
		if err != nil {
			return nil, asOf, err
		}
		asOf = streets.validUntil(recent.asOf, criteria)
		if streets.countEstates() > manyEstates && !asOf.IsZero() {
			return streets, store.Millisecond(asOf), nil
		}
	}
	now := s.Now()
	streets, err := s.readStreets(ctx, area, allKinds...)
	return streets, now, err
}

func (s *Service) takeSnapshot(ctx context.Context) error {
	now, db := s.Now(), s.DB.Read(ctx)
	delay, err := figurelog.AgeOfOldest(db, allKinds...) // Read the change log first, as in findFigures.
	if err != nil {
		return err
	}
	stored, _, err := s.cache.readStored(db, nil)
	if err != nil {
		return err
	}
	for _, street := range stored {
		street.summaryAt(now)
	}
	s.recent.Store(&snapshot{stored, now.Add(-delay)})
	return nil
}

// readFigures returns an area's up-to-date overview statistics (总览) as one unordered list.
func (s *Service) readFigures(ctx context.Context, area string) (all []*figures, err error) {
	streets, err := s.readStreets(ctx, area, allKinds...)
	for _, street := range streets {
		all = append(all, street.all...)
	}
	return all, err
}

// subjectsAtOnce is the batch size for computing and storing overview statistics (总览), in subjects such as motions and
// estates.
const subjectsAtOnce = 50

// CatchUp recomputes and stores the overview figures that are out of date, so that requests have few left to compute.
// Every replica may call it; a replica that loses the race leaves the work to the other.
func (s *Service) CatchUp(ctx context.Context) error {
	stored, stale, err := s.findFigures(s.DB.Read(ctx), "", allKinds)
	if err != nil {
		return err
	}
	if stored.countEstates() <= manyEstates {
		s.recent.Store(nil)
		return s.storeInParts(ctx, subjectsOf(stale))
	}
	if s.recent.Load() == nil { // Take a snapshot first: after a start there may be minutes of work.
		err = s.takeSnapshot(ctx)
	}
	return errors.Join(err, s.storeInParts(ctx, subjectsOf(stale)), s.takeSnapshot(ctx))
}

func (s *Service) storeInParts(ctx context.Context, subjects []figurelog.Subject) (failure error) {
	for some := range slices.Chunk(subjects, subjectsAtOnce) {
		err := s.storeFigures(ctx, some)
		if errors.Is(err, figurelog.ErrTaken) {
			break
		}
		if err != nil { // Retry one by one, so that a failing subject does not block the others.
			for one := range slices.Chunk(some, 1) {
				failure = cmp.Or(failure, s.storeFigures(ctx, one))
			}
		}
	}
	return failure
}

const allSubjects = `SELECT 'motion' AS kind, id FROM motions WHERE stage <> 'draft'
UNION SELECT 'estate', id FROM estates
UNION SELECT 'cases', area_code FROM complaints
UNION SELECT 'purpose', CONCAT(purpose_type, ':', purpose_id) FROM pledges
UNION SELECT 'purpose', CONCAT(purpose_type, ':', purpose_id) FROM ledger_lines
UNION SELECT kind, subject_id FROM figures`

// Rebuild recomputes all overview figures. It is needed when rows were written without going through the services.
func (s *Service) Rebuild(ctx context.Context) error {
	var subjects []figurelog.Subject
	if err := s.DB.Read(ctx).Raw(allSubjects).Scan(&subjects).Error; err != nil {
		return fmt.Errorf("list what has figures: %w", err)
	}
	for some := range slices.Chunk(subjects, subjectsAtOnce) {
		err := figurelog.ErrTaken
		for errors.Is(err, figurelog.ErrTaken) {
			err = s.storeFigures(ctx, some)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// storeFigures recomputes the cached overview statistics (总览) of the given objects, and stores them under the cache's
// next version number. It returns figurelog.ErrTaken if another writer took that version meanwhile.
func (s *Service) storeFigures(ctx context.Context, subjects []figurelog.Subject) error {
	db := s.DB.Read(ctx)
	var version int64
	if err := db.Raw("SELECT version FROM figure_versions").Row().Scan(&version); err != nil {
		return fmt.Errorf("read the version of the figures: %w", err)
	}
	subjects, err := withLiftPlans(db, subjects)
	if err != nil {
		return err
	}
	entries, err := figurelog.List(db, subjects...)
	if err != nil {
		return err
	}
	rows, err := s.computeRows(ctx, subjects, version+1)
	if err != nil {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		taken := tx.Exec("UPDATE figure_versions SET version = version + 1 WHERE version = ?", version)
		if taken.RowsAffected == 0 {
			return cmp.Or(taken.Error, figurelog.ErrTaken)
		}
		for _, subject := range subjects {
			if err := figurelog.Remove(tx, subject, entries[subject]); err != nil {
				return err
			}
		}
		return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&rows).Error
	})

}

func (s *Service) computeRows(ctx context.Context, subjects []figurelog.Subject,
	version int64) ([]model.Figure, error) {
	all, err := s.computeFigures(ctx, subjects)
	if err != nil {
		return nil, err
	}
	rows := make([]model.Figure, len(subjects))
	for i, subject := range subjects {
		body, err := json.Marshal(all[i])
		if err != nil {
			return nil, fmt.Errorf("write the figures of %s %s: %w", subject.Kind, subject.ID, err)
		}
		rows[i] = model.Figure{Kind: string(subject.Kind), SubjectID: subject.ID, Version: version, Body: string(body)}
	}
	return rows, nil
}
