package lifts

import (
	"slices"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// ErrAgreementSigned means that a home cannot be removed from its stairwell, because it has signed a lift's cost
// agreement, or has a paper signature that awaits a second person's check.
var ErrAgreementSigned = fault.New(fault.Conflict, "agreement_stands",
	"房屋还有已签署或待复核的加装电梯协议，请先修改或撤回那个方案")

const openPlansOfPlace = `SELECT * FROM lift_plans l WHERE l.estate_id = @estate AND l.stage = 'open'
AND (l.unit_id IN (SELECT unit_id FROM properties WHERE id IN @homes ) OR EXISTS (SELECT 1 FROM lift_shares s
WHERE s.plan_id = l.id AND s.version = l.version AND s.property_id IN @homes )) ORDER BY l.id`

// readPlansOfPlace returns the open lift plans that concern the home or estate that the change record (变更登记) r is
// about.
func readPlansOfPlace(r *endings.Run) ([]*Plan, error) {
	args := map[string]any{"estate": r.EstateID, "homes": registry.HomesAt(r.EstateID, r.SubjectID)}
	rows, err := store.All[model.LiftPlan](r.Tx, "the lift plans of "+r.SubjectID, openPlansOfPlace, args)
	if err != nil {
		return nil, err
	}
	plans := make([]*Plan, len(rows))
	for i := range rows {
		if plans[i], err = readVersion(r.Tx, &rows[i], 0); err != nil {
			return nil, err
		}
	}
	return plans, nil
}

func isOfSubject(r *endings.Run, propertyID string) bool {
	return r.SubjectID == r.EstateID || r.SubjectID == propertyID
}

// CheckNothingSigned checks the home or estate that the change record (变更登记) r is about. It returns ErrAgreementSigned
// if that home, or any home of that estate, has signed the cost agreement of an open lift plan or has a paper signature
// awaiting its check.
func CheckNothingSigned(r *endings.Run) error {
	plans, err := readPlansOfPlace(r)
	if err != nil {
		return err
	}
	for _, p := range plans {
		state, err := readSignatures(r.Tx, p)
		if err != nil {
			return err
		}
		for _, h := range state.Homes {
			if isOfSubject(r, h.Share.PropertyID) && (h.Signed() || h.Paper != nil) {
				return ErrAgreementSigned.WithExtra("plan_id", p.Plan.ID)
			}
		}
	}
	return nil
}

// DescribeOutdatedPlans returns a handler for change records (变更登记) about a home or an estate. It adds a note to the
// record's description for each open lift plan whose data on an affected home no longer matches the registry, and
// changes no plan. It runs after the change.
func DescribeOutdatedPlans() endings.Consequence {
	describe := func(r *endings.Run) error {
		plans, err := readPlansOfPlace(r)
		if err != nil {
			return err
		}
		for _, p := range plans {
			differences, err := compareWithRegistry(r.Tx, p)
			if err != nil {
				return err
			}
			if slices.ContainsFunc(differences, func(d registry.OutdatedHome) bool { return isOfSubject(r, d.PropertyID) }) {
				r.Describe("%s的电梯方案“%s”不会自动重新分摊，须修改或撤回", p.Plan.UnitLabel, p.As.Title)
			}
		}
		return nil
	}
	return endings.Consequence{Tables: "lift_plans lift_shares", Apply: describe, Revert: describe}
}
