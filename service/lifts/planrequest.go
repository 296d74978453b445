package lifts

import (
	"context"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// ErrPlanExists means that staff tried to defer a stairwell that has an open plan.
var ErrPlanExists = fault.New(fault.Conflict, "lift_plan_exists", "这个单元已经有方案。不再办理的，请撤回方案")

// lockRequest locks a stairwell's request for a plan and returns it. The row is created if it is missing.
func (s *Service) lockRequest(tx *gorm.DB, unitID string) (*model.LiftRequest, error) {
	what := "the request of unit " + unitID
	if err := store.CreateIfMissing(tx, "create "+what, &model.LiftRequest{UnitID: unitID}); err != nil {
		return nil, err
	}
	return store.One[model.LiftRequest](tx, what, s.DB.Locked("SELECT * FROM lift_requests WHERE unit_id = ?"), unitID)
}

const openRequest = `UPDATE lift_requests SET requested_at = ? WHERE unit_id = ? AND requested_at IS NULL
AND NOT EXISTS (SELECT 1 FROM lift_plans p WHERE p.unit_id = lift_requests.unit_id AND p.stage = 'open')`

// requestPlan makes drafting a plan for a stairwell the community's task. It does nothing if the stairwell is already
// waiting for a plan, or has an open one.
func (s *Service) requestPlan(tx *gorm.DB, unitID string) error {
	if _, err := s.lockRequest(tx, unitID); err != nil {
		return err
	}
	return store.Exec(tx, "request a lift plan for unit "+unitID, openRequest, s.Now(), unitID)
}

// closeRequest ends a stairwell's request and its deferral because a plan is being created.
func (s *Service) closeRequest(tx *gorm.DB, unitID string) error {
	request, err := s.lockRequest(tx, unitID)
	if err != nil {
		return err
	}
	request.DeferralReason = ""
	return storeAnswered(tx, request)
}

// storeAnswered stores a request that a plan or a deferral has answered, and stops asking the owners for their wishes.
func storeAnswered(tx *gorm.DB, request *model.LiftRequest) error {
	request.RequestedAt = nil
	if err := store.Upsert(tx, "answer the request of unit "+request.UnitID, request); err != nil {
		return err
	}
	return messages.MarkDecided(tx, "unit", request.UnitID)
}

func hasOpenPlan(tx *gorm.DB, unitID string) (bool, error) {
	return store.Value[bool](tx, "the open plans of unit "+unitID,
		"SELECT COUNT(*) > 0 FROM lift_plans WHERE unit_id = ? AND stage = 'open'", unitID)
}

// Request is a stairwell's request for a plan, as far as its residents may know it.
type Request struct {
	AskedAt        *time.Time // when an owner last asked the neighbours (发起)
	RequestedAt    *time.Time
	DeferredAt     *time.Time
	DeferralReason string
}

// IsAsking reports whether an owner has asked the neighbours, and neither a plan nor a deferral has followed.
func (r *Request) IsAsking() bool {
	return r.RequestedAt != nil && r.AskedAt != nil && !r.AskedAt.Before(*r.RequestedAt)
}

// IsDeferred reports whether the stairwell is deferred (暂不办理), and neither a request nor a plan has followed.
func (r *Request) IsDeferred() bool { return r.RequestedAt == nil && r.DeferralReason != "" }

const requestOfUnit = `SELECT c.started_at AS asked_at, r.requested_at, r.deferred_at,
COALESCE(r.deferral_reason, '') AS deferral_reason FROM units u LEFT JOIN lift_campaigns c ON c.unit_id = u.id
LEFT JOIN lift_requests r ON r.unit_id = u.id WHERE u.id = ?`

func readRequest(tx *gorm.DB, unitID string) (*Request, error) {
	return store.One[Request](tx, "the request of unit "+unitID, requestOfUnit, unitID)
}

// RequestOf returns a stairwell's request for a plan.
func (s *Service) RequestOf(ctx context.Context, unitID string) (*Request, error) {
	return readRequest(s.DB.Read(ctx), unitID)
}

// ownersWithoutWish selects a stairwell's owners who have a home that has not said whether it wants a lift.
const ownersWithoutWish = ownersOfUnit + ` AND NOT EXISTS (SELECT 1 FROM lift_intents i WHERE i.unit_id = p.unit_id
AND i.property_id = p.id AND ` + isOwnersIntent + ")"

// Start asks the community for a plan, and those of a stairwell's owners who have not given their wish for it (发起).
// Only an owner may call it. It does nothing while the neighbours are being asked, or if there is an open plan.
func (s *Service) Start(ctx context.Context, caller model.Caller, unitID string) error {
	ties, err := s.ListBindings(ctx, caller, unitID)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(ties, func(t registry.BoundHome) bool { return t.Relation == model.RelationOwner })
	if i < 0 {
		return ErrOwnersOnly
	}
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error { return s.startCampaign(tx, caller, &ties[i]) })
}

func (s *Service) startCampaign(tx *gorm.DB, caller model.Caller, own *registry.BoundHome) error {
	if _, err := s.lockRequest(tx, own.UnitID); err != nil {
		return err
	}
	request, err := readRequest(tx, own.UnitID)
	if err != nil || request.IsAsking() {
		return err
	}
	if isPlanned, err := hasOpenPlan(tx, own.UnitID); err != nil || isPlanned {
		return err
	}
	if err := s.requestPlan(tx, own.UnitID); err != nil {
		return err
	}
	return s.askNeighbours(tx, caller, own)
}

// askNeighbours stores who has asked, in place of any earlier campaign, and sends the question.
func (s *Service) askNeighbours(tx *gorm.DB, caller model.Caller, own *registry.BoundHome) error {
	u, err := readUnit(tx, own.UnitID)
	if err != nil {
		return err
	}
	err = store.Exec(tx, "replace the campaign of unit "+u.ID, "DELETE FROM lift_campaigns WHERE unit_id = ?", u.ID)
	if err != nil {
		return err
	}
	campaign := model.LiftCampaign{
		ID: store.NewID(), UnitID: u.ID, EstateID: u.EstateID, AreaCode: u.AreaCode, ResidentID: caller.ID,
		PropertyID: own.PropertyID, StartedAt: s.Now(),
	}
	if err := store.Create(tx, "start a campaign in unit "+u.ID, &campaign); err != nil {
		return err
	}
	const question = "邻居想装电梯，请说说您愿不愿意"
	return s.notifyNeighbours(tx, ownersWithoutWish, u.ID, messages.Notification{
		Kind: "lift", AboutType: "unit", AboutID: u.ID, Asks: true, PushText: question,
		Text: question + "\n" + u.Label + "。只是先问一问，以后还可以改。",
	})
}

// Defer ends the task of drafting a stairwell's plan without one (暂不办理), and tells the owners the reason. Repeating the
// call changes nothing. It returns ErrPlanExists if the stairwell has an open plan.
func (s *Service) Defer(ctx context.Context, caller model.Caller, u *Unit, reason string) error {
	reason = strings.TrimSpace(reason)
	if reason == "" {
		return fault.InvalidField("body.reason", "请写明暂不办理的原因")
	}
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error { return s.storeDeferral(ctx, tx, caller, u, reason) })
}

func (s *Service) storeDeferral(ctx context.Context, tx *gorm.DB, caller model.Caller, u *Unit, reason string) error {
	request, err := s.lockRequest(tx, u.ID)
	if err != nil {
		return err
	}
	switch isPlanned, err := hasOpenPlan(tx, u.ID); {
	case err != nil:
		return err
	case isPlanned:
		return ErrPlanExists
	case request.RequestedAt == nil && request.DeferralReason == reason:
		return nil
	}
	request.DeferredAt = new(s.Now())
	request.DeferredBy = caller.ID
	request.DeferralReason = reason
	if err := storeAnswered(tx, request); err != nil {
		return err
	}
	const news = "装电梯的事，社区暂不办理"
	message := messages.Notification{Kind: "lift", AboutType: "unit", AboutID: u.ID, PushText: news,
		Text: news + "\n" + u.Label + "。原因：" + reason + "\n情况变了，可以再提。"}
	if err := s.notifyNeighbours(tx, ownersOfUnit, u.ID, message); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.PlanLifts, u.auditedEstate(), "defer_lift", u.Label+"："+reason)
}
