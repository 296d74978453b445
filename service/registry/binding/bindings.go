package binding

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// View is a resident's binding (绑定) to a home, as displayed to that resident.
type View struct {
	ID         string
	PropertyID string
	Label      string
	registry.Place
	Relation  model.Relation
	Status    model.BindingStatus
	Proof     model.Proof
	Reason    string `gorm:"serializer:encrypted" vault:"binding.reason"` // the reason for a rejection
	CreatedAt time.Time
	DecidedAt *time.Time
	Pending   PendingReason // why the request is pending; set only on a request that was just made
	Retired   bool          `json:"-"` // the home is retired; not stored in the idempotency key's saved response

	InReview   bool // one clerk has checked the applicant, and a second clerk has yet to confirm
	HasName    bool
	ToAnswer   bool
	HasAnswers bool // the account has an answer for the home that awaits verification
	// Callback is the phone number on which staff can call the applicant, while the request to link an account to a home
	// (绑定) is pending.
	Callback string `gorm:"serializer:encrypted" vault:"binding.phone"`
	// FileIDs identifies the photos that the applicant uploaded. It is set while the request to link the account to a home
	// (绑定) is pending.
	FileIDs []string `gorm:"-"`
	CameFor string
	// OfficeAddress is the address of the community's office. If the community has entered neither an address nor opening
	// hours, it is the address of the street office.
	OfficeAddress string
	OfficeHours   string
}

// PendingReason is the reason why a request to link an account to a home (绑定申请) was not approved automatically.
type PendingReason string

// The reasons why a request to link an account to a home (绑定) is still pending.
const (
	NothingMatched PendingReason = "no_match" // the details did not match, perhaps a typo; the request may be sent again
	MatchingPaused PendingReason = "paused"   // automatic matching is suspended at this home for today
	ForCommunity   PendingReason = "community"
)

var boundFrom = store.SelectInOrder + `b.id, b.property_id, b.relation, b.status, b.proof, b.reason, b.created_at,
CONCAT(p.label, CASE WHEN p.retired_at IS NULL THEN '' ELSE '（已注销）' END) AS label,
p.retired_at IS NOT NULL AS retired, b.decided_at, ` + registry.EstateColumns + `,
COALESCE(g.id, '') AS building_id, COALESCE(g.label, '') AS building, COALESCE(u.id, '') AS unit_id,
COALESCE(u.label, '') AS unit, b.name <> '' AS has_name, b.came_for, b.to_answer,
EXISTS (SELECT 1 FROM waiting_answers w WHERE w.resident_id = b.resident_id AND w.property_id = p.id) AS has_answers,
b.status = 'pending' AND ` + AwaitsSecond("b") + ` AS in_review,
CASE WHEN b.status <> 'pending' THEN '' WHEN b.contact_phone <> '' THEN b.contact_phone ELSE b.phone END AS callback,
CASE WHEN a.address <> '' OR a.hours <> '' THEN a.address ELSE COALESCE(s.address, '') END AS office_address,
CASE WHEN a.address <> '' OR a.hours <> '' THEN a.hours ELSE COALESCE(s.hours, '') END AS office_hours
FROM bindings b JOIN properties p ON p.id = b.property_id JOIN estates e ON e.id = b.estate_id` +
	registry.AreasOfEstate + `
LEFT JOIN buildings g ON g.id = p.building_id LEFT JOIN units u ON u.id = p.unit_id AND p.retired_at IS NULL WHERE `

// ReadBinding returns a binding as displayed to its resident. The caller must have authorized the access.
func (s *Service) ReadBinding(tx *gorm.DB, id string) (View, error) {
	var b View
	if err := tx.Raw(boundFrom+"b.id = ?", id).Take(&b).Error; err != nil {
		return View{}, fmt.Errorf("read binding %s: %w", id, err)
	}
	rows := []View{b}
	err := fillPhotos(tx, rows)
	return rows[0], err
}

// BindingsOf returns a resident's active, pending and rejected bindings, the oldest first, with retired homes last.
func (s *Service) BindingsOf(ctx context.Context, residentID string) ([]View, error) {
	var rows []View
	err := s.DB.Read(ctx).Raw(boundFrom+"b.resident_id = ? AND (b.status IN ('pending', 'rejected') OR "+
		registry.ActiveBinding+
		") ORDER BY p.retired_at, b.created_at, b.id", residentID, s.Now()).Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("list a resident's bindings: %w", err)
	}
	return rows, fillPhotos(s.DB.Read(ctx), rows)
}

const (
	bindingOf  = "SELECT id FROM bindings WHERE id = ? AND resident_id = ?"
	endBinding = `UPDATE bindings SET status = 'ended', decided_at = ?
WHERE id = ? AND resident_id = ? AND status <> 'ended'`
)

// CheckOwnBinding returns fault.ErrNotFound unless the binding belongs to the caller.
func (s *Service) CheckOwnBinding(ctx context.Context, caller model.Caller, id string) error {
	_, err := store.One[model.Binding](s.DB.Read(ctx), "binding "+id, bindingOf, id, caller.ID)
	return err
}

// MoveOut ends the caller's own binding to a home (搬离). Ballots already cast remain valid.
func (s *Service) MoveOut(ctx context.Context, caller model.Caller, id string) error {
	if err := s.CheckOwnBinding(ctx, caller, id); err != nil {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := tx.Exec(endBinding, s.Now(), id, caller.ID).Error; err != nil {
			return fmt.Errorf("end binding %s: %w", id, err)
		}
		return s.RequestChanged(tx, id)
	})
}
