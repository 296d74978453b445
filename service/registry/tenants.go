package registry

import (
	"encoding/json"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/title"
)

// OwnerQuestion says that a list calls a present or former owner a tenant or relative, and that no clerk has confirmed
// her as an owner.
type OwnerQuestion struct {
	model.QuestionedOwner
	IsOpen   bool // she is still listed as an owner
	HasOther bool // the home has an owner who is not in question
}

const questionsOfEstates = `SELECT x.*, EXISTS (SELECT 1 FROM owners o WHERE o.id = x.owner_id) AS is_open,
EXISTS (SELECT 1 FROM owners o WHERE o.property_id = x.property_id AND NOT ` + IsQuestioned + `) AS has_other
FROM questioned_owners x CROSS JOIN properties p ON p.id = x.property_id
WHERE x.is_confirmed = 0 AND p.estate_id IN ? ORDER BY x.owner_id, x.row_digest`

// ListOwnerQuestions returns the questions about the owners of some estates, other than those answered with yes.
func ListOwnerQuestions(db *gorm.DB, estateIDs []string) ([]OwnerQuestion, error) {
	return store.All[OwnerQuestion](db, "the questioned owners of estates", questionsOfEstates, estateIDs)
}

// AddTenants adds the owners who were taken off the list while it called them tenants or relatives. Call it after
// AddEnding has added the sales.
func (t OwnershipHistories) AddTenants(questions []OwnerQuestion) error {
	isUnquestioned := func(ownerID string) bool {
		return !slices.ContainsFunc(questions, func(q OwnerQuestion) bool { return q.OwnerID == ownerID })
	}
	for _, q := range questions {
		if q.IsOpen {
			continue
		}
		removal := t.Of(q.PropertyID).FindRemoval(q.OwnerID)
		if removal == nil {
			continue
		}
		wasAlone := removal.IsWhole && !slices.ContainsFunc(removal.Sellers, isUnquestioned)
		if err := t.AddTenant(q, removal.Entry, wasAlone); err != nil {
			return err
		}
	}
	return nil
}

// AddTenant adds the finding that the owner in q is a tenant or relative. wasAlone says that the list had no real owner
// for her home.
func (t OwnershipHistories) AddTenant(q OwnerQuestion, found title.Entry, wasAlone bool) error {
	var d Departure
	if err := json.Unmarshal([]byte(q.Reopened), &d); err != nil {
		return fmt.Errorf("read the bindings of questioned owner %s: %w", q.OwnerID, err)
	}
	tenant := title.Tenant{Removal: title.Removal{Entry: found}, OwnerID: q.OwnerID, On: quantity.DateOf(found.At),
		WasAlone: wasAlone}
	for _, b := range d.Bindings {
		tenant.Accounts = append(tenant.Accounts, b.ResidentID)
	}
	h := t.Of(q.PropertyID)
	h.Tenants = append(h.Tenants, tenant)
	return nil
}
