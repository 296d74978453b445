package registry

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// ErrOwnerQuestioned is returned on an attempt to verify an account as an owner whom a newer list calls a tenant.
var ErrOwnerQuestioned = fault.New(fault.Conflict, "owner_questioned",
	"新导入的名册说这个人是租户或家属；请先在小区页面的“名册确认”中确认是不是产权人")

// IsQuestioned is the SQL condition that a list calls the owner o a tenant or relative, and no clerk has confirmed her.
const IsQuestioned = "EXISTS (SELECT 1 FROM questioned_owners q WHERE q.owner_id = o.id AND q.is_confirmed = 0)"

// IsFormerTenant is the SQL condition that a former owner t (see OwnerLinks) was removed while a list called her
// a tenant.
const IsFormerTenant = `(t.former = 1 AND EXISTS (
SELECT 1 FROM questioned_owners q WHERE q.owner_id = t.owner_id AND q.is_confirmed = 0))`

// IsOwnerQuestioned reports whether IsQuestioned holds for the owner with the given id.
func IsOwnerQuestioned(db *gorm.DB, ownerID string) (bool, error) {
	const query = "SELECT COUNT(*) > 0 FROM owners o WHERE o.id = ? AND " + IsQuestioned
	return store.Value[bool](db, "whether owner "+ownerID+" is questioned", query, ownerID)
}

const textQuestioned = "新的名册没有把您写成房主，请等社区重新核实\n%s。"

// QuestionOwner stores that a list calls an owner a tenant or relative. It sends the bindings that were verified as
// that owner back for verification, and notifies their accounts. The caller must have locked the home.
func (s *Service) QuestionOwner(tx *gorm.DB, q model.QuestionedOwner) error {
	bound, err := readBindings(tx, "b.property_id = ? AND b.owner_id = ? AND "+ActiveBinding, q.PropertyID, q.OwnerID,
		s.Now())
	if err != nil {
		return err
	}
	if q.Reopened, err = sendBack(tx, bound, textQuestioned, s.Now()); err != nil {
		return err
	}
	return store.Create(tx, "question owner "+q.OwnerID, &q)
}

// sendBack sends verified bindings back for verification, and notifies their accounts; format takes the label of the
// home. It returns the JSON from which restoreReopened restores them.
func sendBack(tx *gorm.DB, bound []labelledBinding, format string, now time.Time) (string, error) {
	var d Departure
	for _, b := range bound {
		d.AddBinding(&b.Binding, false)
	}
	reopened, err := json.Marshal(d)
	if err != nil {
		return "", fmt.Errorf("write down %d bindings: %w", len(bound), err)
	}
	if err := store.Exec(tx, "reopen bindings", reopenTies, d.listBindings(false)); err != nil {
		return "", err
	}
	return string(reopened), notifyAccounts(tx, bound, messageReopened, format, now)
}

// ConfirmOwners records that questioned owners are owners after all, and restores their bindings.
func (s *Service) ConfirmOwners(tx *gorm.DB, ownerIDs []string) error {
	return s.endQuestions(tx, "UPDATE questioned_owners SET is_confirmed = 1", "owner_id IN ?", ownerIDs)
}

// QuestionOwnersAgain undoes ConfirmOwners for a home, and returns the ids of the owners concerned.
func (s *Service) QuestionOwnersAgain(tx *gorm.DB, propertyID string) (ownerIDs []string, _ error) {
	const confirmed = " FROM questioned_owners WHERE property_id = ? AND is_confirmed = 1"
	var questions []model.QuestionedOwner
	if err := tx.Raw("SELECT *"+confirmed, propertyID).Scan(&questions).Error; err != nil {
		return nil, fmt.Errorf("read the confirmed owners of home %s: %w", propertyID, err)
	}
	if err := tx.Exec("DELETE"+confirmed, propertyID).Error; err != nil {
		return nil, fmt.Errorf("undo the confirmation of the owners of home %s: %w", propertyID, err)
	}
	for _, q := range questions {
		q.IsConfirmed = false
		if err := s.QuestionOwner(tx, q); err != nil {
			return nil, err
		}
		ownerIDs = append(ownerIDs, q.OwnerID)
	}
	return ownerIDs, nil
}

// WithdrawQuestions deletes the open questions about owners that an import raised, and restores their bindings.
func (s *Service) WithdrawQuestions(tx *gorm.DB, importID string) error {
	return s.endQuestions(tx, "DELETE FROM questioned_owners", "import_id = ?", importID)
}

func (s *Service) endQuestions(tx *gorm.DB, statement, condition string, value any) error {
	where := " WHERE is_confirmed = 0 AND " + condition
	var open []model.QuestionedOwner
	if err := tx.Raw("SELECT * FROM questioned_owners"+where, value).Scan(&open).Error; err != nil {
		return fmt.Errorf("read questioned owners: %w", err)
	}
	if err := tx.Exec(statement+where, value).Error; err != nil {
		return fmt.Errorf("end the questions about owners: %w", err)
	}
	for _, q := range open {
		living, err := ReadLivingOwners(tx, q.PropertyID)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(living, func(o LivingOwner) bool { return o.ID == q.OwnerID }) {
			continue
		}
		if err := s.RestoreReopened(tx, q.Reopened); err != nil {
			return err
		}
	}
	return nil
}
