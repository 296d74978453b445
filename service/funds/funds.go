// Package funds tracks the money of a lift or of an estate's renewal works: pledges (认缴), receipts, expenses and
// refunds, and the legal limits on the use of each source of money. It does not process payments.
package funds

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/lifts"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
	"gongdi/service/support/figurelog"
	"gongdi/service/support/messages"
	"gongdi/service/support/safety"
)

// Service manages pledges, vouchers and the ledgers of lifts and estates.
type Service struct {
	DB       *store.DB
	Vault    *vault.Vault
	Audit    *audit.Log
	Lifts    *lifts.Service
	Messages *messages.Service
	Safety   *safety.Service
	store.Clock
	Hooks
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	// ListDoubtedActs returns the latest act, such as a signature or pledge, of each open dispute in an estate over
	// whether the owner really made it (待核实).
	ListDoubtedActs func(tx *gorm.DB, estateID string) ([]*model.Act, error)
}

// The names under which the vault encrypts the name on a pledge (认缴) and the payee of a payment voucher.
const (
	PledgeName   vault.Field = "pledge.name"
	voucherPayee vault.Field = "voucher.payee"
)

// Purpose is the lift plan or estate renewal that money is raised for, with its location and display label.
type Purpose struct {
	model.Purpose
	EstateID, UnitID, AreaCode, Label string
	Version                           int // the current version of the lift plan; 0 for an estate
}

const (
	liftPurpose = `SELECT 'lift' AS type, p.id, p.estate_id, p.unit_id, p.area_code, p.version,
CONCAT(p.unit_label, '加装电梯') AS label
FROM lift_plans p WHERE p.id = ?`
	estatePurpose = `SELECT 'estate' AS type, e.id, e.id AS estate_id, '' AS unit_id, e.area_code, 0 AS version,
CONCAT(e.name, '改造') AS label FROM estates e WHERE e.id = ?`
)

func purposeOf(tx *gorm.DB, of model.Purpose) (*Purpose, error) {
	query := map[model.PurposeType]string{model.ForLift: liftPurpose, model.ForEstate: estatePurpose}[of.Type]
	if query == "" {
		return nil, fault.ErrNotFound
	}
	return store.One[Purpose](tx, fmt.Sprintf("%s %s", of.Type, of.ID), query, of.ID)
}

// PurposeOf returns a lift plan or estate as a Purpose. If it does not exist or lies outside the caller's area,
// PurposeOf returns a validation error for the request field whose path is the last argument.
func (s *Service) PurposeOf(ctx context.Context, caller model.Caller, of model.Purpose, at string) (*Purpose, error) {
	p, err := purposeOf(s.DB.Read(ctx), of)
	if errors.Is(err, fault.ErrNotFound) || err == nil && !caller.Covers(p.AreaCode) {
		return nil, fault.InvalidField(at, "没有找到这个项目")
	}
	return p, err
}

// FindForResident looks up a lift plan or an estate's renewal for the calling resident. It returns an error unless the
// lift is for the resident's stairwell, or the estate is the resident's own.
func (s *Service) FindForResident(ctx context.Context, caller model.Caller, of model.Purpose) (*Purpose, error) {
	p, err := purposeOf(s.DB.Read(ctx), of)
	if err != nil {
		return nil, err
	}
	if p.Type == model.ForLift {
		_, err = s.Lifts.ListBindings(ctx, caller, p.UnitID)
		return p, err
	}
	if lives, err := registry.LivesIn(s.DB.Read(ctx), caller.ID, p.EstateID, s.Now()); err != nil || !lives {
		return nil, cmp.Or[error](err, fault.ErrNotFound)
	}
	return p, nil
}

// FindBinding returns the calling resident's binding (绑定) to a home, preferring a binding as owner. It returns a
// validation error if the resident is not bound to the home.
func (s *Service) FindBinding(ctx context.Context, caller model.Caller,
	propertyID string) (*registry.BoundHome, error) {
	homes, err := registry.HomesBoundTo(s.DB.Read(ctx), caller.ID, s.Now())
	if err != nil {
		return nil, err
	}
	for i := range homes {
		if homes[i].PropertyID == propertyID {
			return &homes[i], nil
		}
	}
	return nil, fault.InvalidField("body.property_id", "这不是您已核实的房屋")
}

// LockLedger locks the ledger of a lift or estate for the transaction, and creates the ledger if it does not exist. It
// is called before pledged or paid amounts change, so it also records the change for the overview (总览) statistics.
func (s *Service) LockLedger(tx *gorm.DB, of model.Purpose) error {
	row := model.Ledger{PurposeType: of.Type, PurposeID: of.ID, OpenedAt: s.Now()}
	if err := store.CreateIfMissing(tx, fmt.Sprintf("open the ledger of %s %s", of.Type, of.ID), &row); err != nil {
		return err
	}
	if err := figurelog.RecordPurpose(tx, of); err != nil {
		return err
	}
	err := s.DB.LockRows(tx, "ledgers", "purpose_type = ? AND purpose_id = ?", of.Type, of.ID)
	if err != nil || of.Type != model.ForLift {
		return err
	}
	// Clear the lift's "balanced" mark. Only a review after the change sets it again, so a missed review cannot hide a
	// task from staff.
	return tx.Exec("UPDATE ledgers SET balanced_version = 0 WHERE purpose_type = 'lift' AND purpose_id = ?", of.ID).Error
}
