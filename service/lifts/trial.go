package lifts

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/share"
	"gongdi/service/registry"
)

// Errors of a trial (试算).
var (
	ErrPresetUnfit = fault.New(fault.Invalid, "preset_unfit", "这个分法和本单元的楼层对不上，请换一个分法")
	ErrNoPreset    = fault.New(fault.Conflict, "no_preset", "街道还没有定分法，请找社区帮忙算")
)

// Prices is the input of a trial. An empty PresetID means the street's first table.
type Prices struct {
	Cost, Subsidy quantity.Fen
	PresetID      string
}

// FloorSum is what each home of one floor would pay under a trial, net of the subsidy.
type FloorSum struct {
	Floor int          `json:"floor" example:"3"`
	Homes int          `json:"homes" doc:"the number of homes on the floor" example:"2"`
	Each  quantity.Fen `json:"each_fen" doc:"the share of each home, net of the subsidy; the larger one if rounding makes them differ" example:"3725490"`

	homeIDs []string
}

// Estimate is a trial with its result, the lowest floor first.
type Estimate struct {
	model.LiftTrial
	Floors []FloorSum
}

// FindFloor returns the floor on which a home lies, or nil for a parking space or a storeroom.
func (e *Estimate) FindFloor(propertyID string) *FloorSum {
	for i := range e.Floors {
		if slices.Contains(e.Floors[i].homeIDs, propertyID) {
			return &e.Floors[i]
		}
	}
	return nil
}

// ListPresetsFor returns the tables of the street in which a home lies, in the order in which its clerks see them.
func (s *Service) ListPresetsFor(ctx context.Context, home *registry.BoundHome) ([]model.LiftPreset, error) {
	return s.Presets(ctx, model.Caller{AreaCode: home.AreaCode})
}

// TryPrices divides a price among the floors of a home's stairwell (算一算). It stores nothing.
func (s *Service) TryPrices(ctx context.Context, home *registry.BoundHome, in Prices) (*Estimate, error) {
	presets, err := s.ListPresetsFor(ctx, home)
	if err != nil {
		return nil, err
	}
	if len(presets) == 0 {
		return nil, ErrNoPreset
	}
	at := slices.IndexFunc(presets, func(p model.LiftPreset) bool { return in.PresetID == "" || p.ID == in.PresetID })
	if at < 0 {
		return nil, fault.InvalidField("body.preset_id", "没有这个分法，请重新选一个")
	}
	preset := presets[at]
	return computeTrial(s.DB.Read(ctx), model.LiftTrial{UnitID: home.UnitID, Cost: in.Cost, Subsidy: in.Subsidy,
		PresetID: preset.ID, PresetName: preset.Name, Sharing: preset.Sharing})
}

func computeTrial(tx *gorm.DB, t model.LiftTrial) (*Estimate, error) {
	if t.Subsidy > t.Cost {
		return nil, ErrSubsidyAboveCost.WithDetail("补贴不能比总价还多").At("body.subsidy_fen", "补贴不能比总价还多")
	}
	homes, err := readTrialHomes(tx, t.UnitID)
	if err != nil {
		return nil, err
	}
	terms := model.LiftTerms{Sharing: t.Sharing,
		Bill: share.Bill{Cost: t.Cost, Subsidy: share.Subsidy{Grant: share.FixedGrant, Amount: t.Subsidy}}}
	computed, err := computeShares(&terms, homes)
	if isUnfit(err) || endsBelow(t.Sharing, homes) {
		return nil, ErrPresetUnfit.At("body.preset_id", ErrPresetUnfit.Detail)
	}
	if err != nil {
		return nil, err
	}
	byFloor := map[int]FloorSum{}
	for _, own := range computed.Shares {
		sum := byFloor[*own.Floor]
		sum.Floor = *own.Floor
		sum.Homes++
		sum.Each = max(sum.Each, own.Fen)
		sum.homeIDs = append(sum.homeIDs, own.PropertyID)
		byFloor[sum.Floor] = sum
	}
	estimate := &Estimate{LiftTrial: t}
	for _, floor := range slices.Sorted(maps.Keys(byFloor)) {
		estimate.Floors = append(estimate.Floors, byFloor[floor])
	}
	return estimate, nil
}

// isUnfit reports whether an error of computeShares means that the table does not suit the stairwell's floors.
func isUnfit(err error) bool {
	reasons := []error{ErrFloorNotSet, ErrFloorWithoutPayer, ErrPercentNotWhole, ErrNobodyPays, ErrFixedNotWhole}
	return slices.ContainsFunc(reasons, func(reason error) bool { return errors.Is(err, reason) })
}

// endsBelow reports whether a table of percentages stops below a home's floor. That home would seem to pay nothing.
func endsBelow(table share.Sharing, homes []home) bool {
	top := 0
	for floor := range table.Percents {
		top = max(top, floor)
	}
	return table.Mode == share.PercentByFloor && slices.ContainsFunc(homes, func(h home) bool { return *h.Floor > top })
}

// equalArea stands for every home's area in a trial, so that its result discloses no neighbour's area.
const equalArea quantity.Area = 100

// readTrialHomes returns a stairwell's homes without parking spaces and storerooms, all with the same area. A home
// without a floor in the registry gets the floor that its door suggests.
func readTrialHomes(tx *gorm.DB, unitID string) ([]home, error) {
	homes, err := homesOf(tx, unitID)
	if err != nil {
		return nil, err
	}
	for _, missing := range proposeFloors(homes) {
		if missing.Proposed == nil {
			return nil, ErrFloorUnknown.WithDetail("本单元有的房子还不知道在几楼，请社区补上以后再算")
		}
		byID(homes, missing.PropertyID).Floor = missing.Proposed
	}
	for i := range homes {
		homes[i].Area = new(equalArea)
	}
	return slices.DeleteFunc(homes, func(h home) bool { return h.Use.Accessory() }), nil
}

// ProposeTrial stores a trial as the organiser's estimate, in place of an earlier one, and asks the community for a
// plan. It returns ErrPlanExists while the stairwell has an open plan.
func (s *Service) ProposeTrial(ctx context.Context, caller model.Caller, t model.LiftTrial) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		o, err := s.lockOrganiser(tx, t.UnitID)
		if err != nil {
			return err
		}
		if !o.IsConfirmedAs(caller.ID) {
			return ErrOrganiserOnly
		}
		switch isPlanned, err := hasOpenPlan(tx, t.UnitID); {
		case err != nil:
			return err
		case isPlanned:
			return ErrPlanExists.WithDetail("社区已经起草了方案。要改价钱，请找社区")
		}
		if err := s.storeTrial(tx, t); err != nil {
			return err
		}
		return s.requestPlan(tx, t.UnitID)
	})
}

// storeTrial stores a trial. A repeat of the stored one keeps its date.
func (s *Service) storeTrial(tx *gorm.DB, t model.LiftTrial) error {
	stored, err := readTrial(tx, t.UnitID)
	if err != nil {
		return err
	}
	if stored != nil {
		t.ProposedAt = stored.ProposedAt
		if reflect.DeepEqual(t, *stored) {
			return nil
		}
	}
	t.ProposedAt = s.Now()
	return store.Upsert(tx, "store the trial of unit "+t.UnitID, &t)
}

func readTrial(tx *gorm.DB, unitID string) (*model.LiftTrial, error) {
	return store.First[model.LiftTrial](tx, "the trial of unit "+unitID, "SELECT * FROM lift_trials WHERE unit_id = ?",
		unitID)
}

// deleteTrial runs when a plan replaces the estimate, or its organiser goes. A withdrawal does not bring it back.
func deleteTrial(tx *gorm.DB, unitID string) error {
	return store.Exec(tx, "delete the trial of unit "+unitID, "DELETE FROM lift_trials WHERE unit_id = ?", unitID)
}

// FindTrial returns the trial that an organiser has handed in, or nil. o may be nil.
func (s *Service) FindTrial(ctx context.Context, o *Organiser) (*model.LiftTrial, error) {
	if o == nil {
		return nil, nil
	}
	return readTrial(s.DB.Read(ctx), o.UnitID)
}

// FindEstimate returns an organiser's trial, computed on today's homes. It returns nil if there is no trial, or if the
// stairwell's floors have changed so that it gives no sums. o may be nil.
func (s *Service) FindEstimate(ctx context.Context, o *Organiser) (*Estimate, error) {
	t, err := s.FindTrial(ctx, o)
	if err != nil || t == nil {
		return nil, err
	}
	estimate, err := computeTrial(s.DB.Read(ctx), *t)
	if errors.Is(err, ErrPresetUnfit) || errors.Is(err, ErrFloorUnknown) {
		return nil, nil
	}
	return estimate, err
}
