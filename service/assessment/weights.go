package assessment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/assess"
	"gongdi/service/support/county"
)

// ownWeights stores a street's own weights for the assessment (考核) indicators, with their validity dates. It is used
// where several streets share the installation. It is keyed by the kind of unit assessed: community or department.
const ownWeights county.Setting[[]model.AssessmentWeight] = "assessment_weights"

// endBefore makes room for new indicator weights that start on the given day. Among the rows of the given kind
// (community or department), it drops those that start on or after that day. Those that would still be valid on that
// day are made to end the day before. Rows of the other kind are returned unchanged.
func endBefore(rows []model.AssessmentWeight, kind assess.Kind, day quantity.Date) (kept []model.AssessmentWeight) {
	for _, r := range rows {
		if r.UnitKind == kind && r.ValidFrom >= day {
			continue
		}
		if r.UnitKind == kind && (r.ValidUntil == "" || r.ValidUntil >= day) {
			r.ValidUntil = day.AddDays(-1)
		}
		kept = append(kept, r)
	}
	return kept
}

// readWeights returns the past, current and future weights of the assessment indicators in an area. If the area's
// street has set weights of its own, they replace the county's from the day on which they take effect.
func readWeights(db *gorm.DB, area string) (rows []model.AssessmentWeight, _ error) {
	own, err := ownWeights.Read(db, area)
	if err = errors.Join(err, db.Raw("SELECT * FROM assessment_weights").Scan(&rows).Error); err != nil {
		return nil, fmt.Errorf("read the weights: %w", err)
	}
	for _, set := range own {
		rows = append(endBefore(rows, set[0].UnitKind, set[0].ValidFrom), set...)
	}
	slices.SortFunc(rows, func(a, b model.AssessmentWeight) int {
		return cmp.Or(cmp.Compare(a.UnitKind, b.UnitKind), cmp.Compare(a.ValidFrom, b.ValidFrom),
			cmp.Compare(b.Weight, a.Weight), cmp.Compare(a.Indicator, b.Indicator))
	})
	return rows, nil
}

// weightsOn returns the indicator weights in force on a day for a kind of unit. An indicator without a row has weight
// 0.
func weightsOn(db *gorm.DB, area string, kind assess.Kind, day quantity.Date) (map[string]int64, error) {
	rows, err := readWeights(db, area)
	if err != nil {
		return nil, err
	}
	rows = slices.DeleteFunc(rows, func(r model.AssessmentWeight) bool {
		return r.UnitKind != kind || r.ValidFrom > day || r.ValidUntil != "" && r.ValidUntil < day
	})
	out := slicex.ToMap(assess.ListIndicators(kind), func(i assess.Indicator) (string, int64) { return i.Code, 0 })
	for _, r := range rows {
		if _, known := out[r.Indicator]; known {
			out[r.Indicator] = r.Weight
		}
	}
	return out, nil
}

// Weights lists the past, current and future weights of the assessment (考核) indicators in the caller's area. They are
// ordered by the kind of unit assessed (community or department) and by date.
func (s *Service) Weights(ctx context.Context, caller model.Caller) ([]model.AssessmentWeight, error) {
	return readWeights(s.DB.Read(ctx), caller.AreaCode)
}

// SetWeights sets the indicator weights for a kind of unit. They apply to periods that begin on or after from, so a
// unit knows in advance how it is assessed. The weights must cover every indicator and sum to 100.
func (s *Service) SetWeights(ctx context.Context, caller model.Caller, kind assess.Kind, from quantity.Date,
	weights map[string]int64) error {
	if assess.ValidateWeights(kind, weights) != nil {
		return fault.UnknownCode("body.weights", "须包括该类单位的全部指标，每项0至100分，合计100分",
			slicex.Map(assess.ListIndicators(kind), func(i assess.Indicator) string { return i.Code }))
	}
	if from < s.today() {
		return fault.ErrInvalid.At("body.from", "不能早于今天")
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		rows := make([]model.AssessmentWeight, 0, len(weights))
		for _, i := range assess.ListIndicators(kind) {
			rows = append(rows, model.AssessmentWeight{UnitKind: kind, Indicator: i.Code, ValidFrom: from,
				Weight: weights[i.Code]})
		}
		own, err := ownWeights.Read(tx, caller.AreaCode)
		if err != nil {
			return err
		}
		dated := append(endBefore(own[string(kind)], kind, from), rows...)
		err = ownWeights.Write(tx, caller, string(kind), dated, func() error {
			return errors.Join(
				tx.Exec("DELETE FROM assessment_weights WHERE unit_kind = ? AND valid_from >= ?", kind, from).Error,
				tx.Exec(`UPDATE assessment_weights SET valid_until = ?
WHERE unit_kind = ? AND (valid_until = '' OR valid_until >= ?)`, from.AddDays(-1), kind, from).Error,
				tx.Create(&rows).Error)
		})
		if err != nil {
			return fmt.Errorf("set the weights of a %s: %w", kind, err)
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ConductAssessments,
			model.Object{Type: "assessment_weight", ID: string(kind)}, "weigh", "")
	})
}
