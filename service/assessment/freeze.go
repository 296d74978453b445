package assessment

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/assess"
)

// errRefreezeNeedsReason is returned when an assessment (考核) that is already finalised (定稿) is finalised again without
// a reason. It is also returned if somebody else finalised it at the same moment.
var errRefreezeNeedsReason = fault.ErrInvalid.At("body.reason", "这一期已经定稿，重新定稿须说明理由")

// Freeze stores the current assessment table of a period as final (定稿), with the counts behind every score. Freezing
// again requires a reason and creates a new version; earlier versions are unchanged.
func (s *Service) Freeze(ctx context.Context, caller model.Caller, p assess.Period, reason string) error {
	if !p.Over(s.today()) {
		return ErrRunning
	}
	area := tableArea(caller)
	t, err := s.computeTable(ctx, s.DB.Read(ctx), p, area)
	if err != nil {
		return err
	}
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		var versions int
		if err := tx.Raw("SELECT COALESCE(MAX(version), 0) FROM assessments WHERE period = ? AND area_code = ?", p.Name,
			area).Scan(&versions).Error; err != nil {
			return fmt.Errorf("count the versions of %s: %w", p.Name, err)
		}
		if versions > 0 && reason == "" {
			return errRefreezeNeedsReason
		}
		t.ID, t.Version, t.Reason, t.FrozenBy = store.NewID(), versions+1, reason, caller.ID
		if err := t.insertTable(tx); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ConductAssessments,
			model.Object{Type: "assessment", ID: t.ID, AreaCode: area}, "freeze", reason)
	})
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return errRefreezeNeedsReason
	}
	return err
}

func (t *Table) insertTable(tx *gorm.DB) error {
	standings, marks := make([]model.AssessmentStanding, 0, len(t.Lines)), []model.AssessmentMark{}
	for _, l := range t.Lines {
		l.AssessmentID = t.ID
		standings = append(standings, l.AssessmentStanding)
		for _, m := range l.Marks {
			m.AssessmentID, m.UnitPosition = t.ID, l.Position
			marks = append(marks, m)
		}
	}
	if err := tx.Create(&t.Assessment).Error; err != nil {
		return fmt.Errorf("freeze %s: %w", t.Period, err)
	}
	if len(standings) == 0 {
		return nil
	}
	if err := errors.Join(tx.CreateInBatches(standings, 100).Error, tx.CreateInBatches(marks, 100).Error); err != nil {
		return fmt.Errorf("keep the figures of %s: %w", t.Period, err)
	}
	return nil
}

const (
	frozenTable = `SELECT * FROM assessments WHERE period = ? AND area_code = ? AND (? = 0 OR version = ?)
ORDER BY version DESC LIMIT 1`
	standingsOf = "SELECT * FROM assessment_standings WHERE assessment_id = ? ORDER BY position"
	marksOf     = "SELECT * FROM assessment_marks WHERE assessment_id = ? ORDER BY unit_position, position"
)

// readFrozen returns a frozen (定稿) assessment table in the given version, or the latest if version is 0.
func readFrozen(db *gorm.DB, p assess.Period, area string, version int) (*Table, error) {
	frozen, err := store.One[model.Assessment](db, "the table of "+p.Name, frozenTable, p.Name, area, version, version)
	if err != nil {
		return nil, err
	}
	t := &Table{Assessment: *frozen, Span: p}
	var standings []model.AssessmentStanding
	var marks []model.AssessmentMark
	err = errors.Join(db.Raw(standingsOf, t.ID).Scan(&standings).Error, db.Raw(marksOf, t.ID).Scan(&marks).Error)
	if err != nil {
		return nil, fmt.Errorf("read the table of %s: %w", p.Name, err)
	}
	for _, standing := range standings {
		if standing.Place > 0 {
			t.Ranked++
		}
		t.Lines = append(t.Lines, Line{AssessmentStanding: standing})
	}
	for _, m := range marks {
		l := &t.Lines[m.UnitPosition-1]
		l.Marks = append(l.Marks, m)
	}
	return t, nil
}
