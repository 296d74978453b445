package outside

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/support/messages"
)

// Errors returned when a resident cannot object to an offline record (线下登记).
var (
	ErrOwnersOnly = fault.New(fault.Forbidden, "owners_only", "只有产权人可以办理")
	ErrWithdrawn  = fault.New(fault.Conflict, "record_withdrawn", "这项登记已经撤回，不算数了")
)

const ownersAtPlace = "SELECT DISTINCT b.resident_id FROM " + registry.ActiveBindings +
	" b WHERE b.relation = 'owner' AND b.property_id IN ? ORDER BY 1"

// NotifyOwners tells the owners in an offline record's (线下登记) estate or stairwell that the record was made or
// withdrawn. It reaches only owners with a verified account.
func NotifyOwners(r *endings.Run, record *Record) error {
	var owners []string
	err := r.Tx.Raw(ownersAtPlace, r.Now, registry.HomesAt(record.EstateID, record.ScopeID)).Scan(&owners).Error
	if err != nil {
		return fmt.Errorf("find the owners for outside record %s: %w", record.ID, err)
	}
	news := "社区登记了以前办的" + record.Title()
	advice := "跟您知道的不一样，可以提意见。"
	if record.IsWithdrawn() {
		news = record.Title() + "的登记撤回了"
		advice = "这项登记不再算数。"
	}
	facts := strings.Join(record.ListFacts(), "；")
	r.Describe("在手机的“消息”里通知已绑定的产权人 %d 人；他们看得到数字，看不到扫描件", len(owners))
	return messages.Send(r.Tx, owners, messages.Notification{Kind: "outside_record", AboutType: "outside_record",
		AboutID: record.ID, PushText: news, Text: news + "\n" + way.OutsideMark + "。" + facts + "。" + advice}, r.Now)
}

// ResidentRecord is a confirmed offline record (线下登记) of an estate, as seen by one of its residents.
type ResidentRecord struct {
	*Record
	// Home is a home that the resident owns in the estate, or nil if there is none. If the offline record concerns a
	// stairwell, a home in that stairwell is preferred.
	Home   *registry.BoundHome
	CaseID string // ID of the complaint (诉求件) in which the resident objected to the record; empty if none
}

// ReadForResident returns an offline record (线下登记) for a resident. It returns a not-found error if the record was never
// confirmed or the resident has no home in its estate.
func ReadForResident(db *gorm.DB, residentID, id string, now time.Time) (*ResidentRecord, error) {
	record, err := Read(db, id)
	if err != nil {
		return nil, err
	}
	homes, err := registry.HomesBoundTo(db, residentID, now)
	if err != nil {
		return nil, err
	}
	homes = slices.DeleteFunc(homes, func(h registry.BoundHome) bool { return h.EstateID != record.EstateID })
	if len(homes) == 0 || !record.WasConfirmed() {
		return nil, fault.ErrNotFound
	}
	own := &ResidentRecord{Record: record}
	for i, h := range homes {
		if h.Relation == model.RelationOwner && (own.Home == nil || h.UnitID == record.ScopeID) {
			own.Home = &homes[i]
		}
	}
	const objection = "SELECT id FROM complaints WHERE outside_record_id = ? AND resident_id = ?"
	if err := db.Raw(objection, id, residentID).Scan(&own.CaseID).Error; err != nil {
		return nil, fmt.Errorf("find an objection to outside record %s: %w", id, err)
	}
	return own, nil
}

// CheckObjector returns ErrOwnersOnly or ErrWithdrawn if the resident cannot object to the record.
func (r *ResidentRecord) CheckObjector() error {
	switch {
	case r.Home == nil:
		return ErrOwnersOnly
	case r.IsWithdrawn():
		return ErrWithdrawn
	}
	return nil
}
