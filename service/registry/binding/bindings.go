package binding

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// Bound is a resident's tie to a home as the resident sees it.
type Bound struct {
	ID         string
	PropertyID string
	Label      string
	registry.Place
	Relation  model.Relation
	Status    model.BindingStatus
	Proof     model.Proof
	Reason    string `gorm:"serializer:encrypted" vault:"binding.reason"` // of a rejection
	CreatedAt time.Time
	DecidedAt *time.Time
	Pending   PendingBecause // of a request that was just made
	Retired   bool           `json:"-"` // the home is; not stored with an idempotency key

	InReview      bool // a clerk has seen her, and a second one has yet to confirm
	HasName       bool
	ToAnswer      bool
	HasAnswers    bool     // the account has left a waiting answer for the home
	Callback      string   `gorm:"serializer:encrypted" vault:"binding.phone"` // the number to call while it is pending
	FileIDs       []string `gorm:"-"`                                          // the photos, while it is pending
	CameFor       string
	OfficeAddress string // the community's, or the street's if the community has typed neither this nor its hours
	OfficeHours   string
}

// PendingBecause is why a request for a home was not settled at once.
type PendingBecause string

// The reasons.
const (
	NothingMatched PendingBecause = "no_match" // a slip, perhaps: it may be sent again
	MatchingPaused PendingBecause = "paused"   // at this home for today
	ForCommunity   PendingBecause = "community"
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

// ReadBinding returns a binding as its resident sees it. The caller has authorized it.
func (s *Service) ReadBinding(tx *gorm.DB, id string) (Bound, error) {
	var b Bound
	if err := tx.Raw(boundFrom+"b.id = ?", id).Take(&b).Error; err != nil {
		return Bound{}, fmt.Errorf("read binding %s: %w", id, err)
	}
	rows := []Bound{b}
	err := fillPhotos(tx, rows)
	return rows[0], err
}

// BindingsOf lists a resident's ties, those that ended apart, the oldest first.
func (s *Service) BindingsOf(ctx context.Context, residentID string) ([]Bound, error) {
	var rows []Bound
	err := s.DB.Read(ctx).Raw(boundFrom+"b.resident_id = ? AND (b.status IN ('pending', 'rejected') OR "+
		registry.ActiveBinding+
		") ORDER BY p.retired_at, b.created_at, b.id", residentID, s.Now()).Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("list a resident's bindings: %w", err)
	}
	return rows, fillPhotos(s.DB.Read(ctx), rows)
}

const (
	bindingOf  = "SELECT COUNT(*) FROM bindings WHERE id = ? AND resident_id = ?"
	endBinding = `UPDATE bindings SET status = 'ended', decided_at = ?
WHERE id = ? AND resident_id = ? AND status <> 'ended'`
)

// HasBinding refuses with not found unless a binding is the resident's own.
func (s *Service) HasBinding(ctx context.Context, caller model.Caller, id string) error {
	var n int64
	if err := s.DB.Read(ctx).Raw(bindingOf, id, caller.ID).Scan(&n).Error; err != nil {
		return fmt.Errorf("find binding %s: %w", id, err)
	}
	if n == 0 {
		return fault.ErrNotFound
	}
	return nil
}

// MoveOut ends a resident's own tie to a home (搬离). What was cast stays cast.
func (s *Service) MoveOut(ctx context.Context, caller model.Caller, id string) error {
	if err := s.HasBinding(ctx, caller, id); err != nil {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := tx.Exec(endBinding, s.Now(), id, caller.ID).Error; err != nil {
			return fmt.Errorf("end binding %s: %w", id, err)
		}
		return s.RequestChanged(tx, id)
	})
}
