package lifts

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/share"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
)

// defaultPresets lists tables of floor coefficients (楼层系数) that other cities have published or use. They are only a
// starting point for a street; the agreement of the paying homes decides.
var defaultPresets = []model.LiftPreset{
	{
		Name: "广州参考系数（三层为 1）", Source: "广州市指导意见的通行做法：三层为 1，二层 0.5，一层 0，四层起每层加 0.1；未核对原文，仅供协商参考",
		Sharing: share.Sharing{Mode: share.Coefficient, Coefficients: map[int]int64{1: 0, 2: 50, 3: 100, 4: 110, 5: 120,
			6: 130, 7: 140, 8: 150, 9: 160}},
	},
	{
		Name: "北京六层参考比例", Source: "北京六层住宅各层占总额的通行比例：一层 0，二层 4–6%，三层 11–13%，四层 20–22%，五层 28–30%，六层 32–34%，取中值；未核对原文，仅供协商参考",
		Sharing: share.Sharing{Mode: share.PercentByFloor, Percents: map[int]int64{1: 0, 2: 500, 3: 1200, 4: 2100, 5: 2900,
			6: 3300}},
	},
	{
		Name: "广州东圃示例（系数乘面积）", Source: "广州东圃加装方案示例：一、二层免，三层 0.7，以上每层加 0.1，再乘面积；zjtcn.com，仅供协商参考",
		Sharing: share.Sharing{Mode: share.CoefficientArea, Coefficients: map[int]int64{1: 0, 2: 0, 3: 70, 4: 80, 5: 90,
			6: 100, 7: 110, 8: 120, 9: 130}},
	},
}

// Seed inserts the default cost-sharing presets if the table is empty, so a street's edits are never overwritten.
func (s *Service) Seed(ctx context.Context) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		n, err := store.Value[int](tx, "the count of the presets", "SELECT COUNT(*) FROM lift_presets")
		if err != nil || n > 0 {
			return err
		}
		for _, p := range defaultPresets {
			p.ID, p.UpdatedAt = store.NewID(), s.Now()
			if err := tx.Create(&p).Error; err != nil {
				return fmt.Errorf("seed a preset: %w", err)
			}
		}
		return nil
	})
}

const presetsOfArea = `SELECT * FROM lift_presets WHERE area_code = '' OR ? LIKE CONCAT(area_code, '%')
ORDER BY area_code, id`

// ownPresets is the setting that holds one street's changes to the built-in presets for sharing a lift's cost, by
// preset id. It is used when several streets share a server. A deleted preset has an empty name.
const ownPresets county.Setting[model.LiftPreset] = "lift_preset"

// Presets returns the cost-sharing presets, such as tables of floor coefficients, from which the caller can start a
// lift plan.
func (s *Service) Presets(ctx context.Context, caller model.Caller) ([]model.LiftPreset, error) {
	var rows []model.LiftPreset
	if err := s.DB.Read(ctx).Raw(presetsOfArea, caller.AreaCode).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the presets: %w", err)
	}
	slices.SortStableFunc(rows, func(a, b model.LiftPreset) int { return rankPreset(a) - rankPreset(b) })
	rows, err := ownPresets.Overlay(s.DB.Read(ctx), caller.AreaCode, rows, func(p model.LiftPreset) string { return p.ID })
	return slices.DeleteFunc(rows, func(p model.LiftPreset) bool { return p.Name == "" }), err
}

// rankPreset puts the built-in presets first, in the order of defaultPresets. Their ids have no order, because they are
// made at the same instant.
func rankPreset(p model.LiftPreset) int {
	at := slices.IndexFunc(defaultPresets, func(builtIn model.LiftPreset) bool { return builtIn.Name == p.Name })
	if at < 0 {
		return len(defaultPresets)
	}
	return at
}

// PresetOf returns a cost-sharing preset that the caller's street may edit: its own, or a built-in one. Otherwise it
// returns fault.ErrNotFound.
func (s *Service) PresetOf(ctx context.Context, caller model.Caller, id string) (*model.LiftPreset, error) {
	all, err := s.Presets(ctx, caller)
	if err != nil {
		return nil, err
	}
	for _, p := range all {
		if p.ID == id && (p.AreaCode == "" || p.AreaCode == caller.AreaCode) {
			return &p, nil
		}
	}
	return nil, fault.ErrNotFound
}

// writePreset saves a change to a preset for sharing a lift's cost, normally by calling write. If a street's account
// changes a built-in preset that other streets share, it instead stores p as an override for that street.
func writePreset(tx *gorm.DB, caller model.Caller, p model.LiftPreset, write func() error) error {
	var shipped int
	err := tx.Raw("SELECT COUNT(*) FROM lift_presets WHERE id = ? AND area_code = ''", p.ID).Scan(&shipped).Error
	if err != nil {
		return err
	}
	if shipped == 0 {
		return write()
	}
	return ownPresets.Write(tx, caller, p.ID, p, write)
}

// SetPreset adds or changes a cost-sharing preset, a table of floor coefficients (楼层系数) from which a lift plan can
// start. A changed built-in preset becomes the street's own. p.Source should say where the table comes from; SetPreset
// does not check it.
func (s *Service) SetPreset(ctx context.Context, caller model.Caller, p model.LiftPreset) (*model.LiftPreset, error) {
	if err := checkPreset(p.Sharing); err != nil {
		return nil, err
	}
	verb := "change"
	if p.ID == "" {
		p.ID, verb = store.NewID(), "add"
	}
	p.AreaCode, p.UpdatedBy, p.UpdatedAt = caller.AreaCode, caller.ID, s.Now()
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.LiftPreset, error) {
		if err := writePreset(tx, caller, p, func() error { return tx.Save(&p).Error }); err != nil {
			return nil, fmt.Errorf("keep preset %s: %w", p.ID, err)
		}
		return &p, s.notePreset(ctx, tx, caller, p.ID, verb)
	})
}

func checkPreset(by share.Sharing) error {
	sum := int64(0)
	for _, percent := range by.Percents {
		sum += percent
	}
	switch {
	case by.Mode == share.PercentByFloor && sum != 10_000:
		return ErrPercentNotWhole.At("body.sharing.percent_bp", "合计不是 10000")
	case by.Mode != share.PercentByFloor && len(by.Coefficients) == 0:
		return ErrFloorNotSet.At("body.sharing.coefficients", "请填写各层系数")
	}
	return nil
}

// DropPreset deletes a cost-sharing preset. Lift plans that were based on it are unchanged.
func (s *Service) DropPreset(ctx context.Context, caller model.Caller, id string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		drop := func() error { return tx.Exec("DELETE FROM lift_presets WHERE id = ?", id).Error }
		if err := writePreset(tx, caller, model.LiftPreset{ID: id}, drop); err != nil {
			return fmt.Errorf("drop preset %s: %w", id, err)
		}
		return s.notePreset(ctx, tx, caller, id, "drop")
	})
}

func (s *Service) notePreset(ctx context.Context, tx *gorm.DB, caller model.Caller, id, verb string) error {
	return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.EditPresets, Verb: verb,
		ObjectType: "lift_preset", ObjectID: id})
}
