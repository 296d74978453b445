package binding

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
)

// ErrOfficeDecides is returned when an owner tries to approve or reject another person's request to link an account to
// the home (绑定申请), but only staff can decide that request.
var ErrOfficeDecides = fault.New(fault.Forbidden, fault.ErrForbidden.Code, "这项申请要由社区核实。不认识申请的人，请联系社区")

// HouseholdWords maps the relations that an owner can confirm (tenant, family) to the Chinese labels shown to
// residents.
var HouseholdWords = map[model.Relation]string{model.RelationTenant: "租客", model.RelationFamily: "家里人"}

// HouseholdRequest is another person's request to link an account to a home (绑定申请), as shown to a verified owner of
// that home.
type HouseholdRequest struct {
	ID          string              `json:"id"`
	PropertyID  string              `json:"property_id"`
	Label       string              `json:"label"`
	Telephone   string              `json:"telephone" doc:"the community's telephone number or, if it has given none, the street's; empty if neither has given one"`
	Relation    model.Relation      `json:"relation" enum:"owner,tenant,family"`
	Status      model.BindingStatus `json:"status" enum:"@binding_status"`
	CreatedAt   time.Time           `json:"created_at"`
	CanAnswer   bool                `json:"can_answer"`
	Name        string              `json:"name,omitempty" doc:"the applicant's name as the applicant typed it; present only if can_answer is true"`
	PhoneMasked string              `json:"phone_masked,omitempty" doc:"the applicant's masked phone number; present only if can_answer is true"`
	AreaCode    string              `json:"-"`
}

const (
	// ownerCanAnswer is the SQL condition that an owner may decide a tenant's or relative's pending binding request (alias
	// r) for a home (alias p). It excludes an applicant whom staff once unbound from the home. It also excludes one who is
	// bound there as an owner, because confirming the request would end that binding.
	ownerCanAnswer = `(r.status = 'pending' AND r.relation IN ('tenant', 'family') AND ` + registry.NotRetired + `
AND NOT EXISTS (SELECT 1 FROM bindings x WHERE x.resident_id = r.resident_id AND x.property_id = r.property_id
AND ` + registry.BarsAccount + `) AND NOT EXISTS (SELECT 1 FROM ` + registry.ActiveBindingsNow + ` o
WHERE o.resident_id = r.resident_id AND o.property_id = r.property_id AND o.relation = 'owner'))`

	// requestsToOwner selects the requests that other people have made to link their accounts to an owner's homes (绑定申请).
	// Its parameters are @owner, the owner's resident id, and @now.
	requestsToOwner = `SELECT DISTINCT r.id, r.property_id, p.label, r.relation, r.status, r.created_at, ` +
		ownerCanAnswer + " AS can_answer, " + registry.EstateColumns + `
FROM ` + registry.ActiveBindingsNow + ` b
CROSS JOIN bindings r ON r.property_id = b.property_id AND r.resident_id <> b.resident_id
JOIN properties p ON p.id = r.property_id JOIN estates e ON e.id = p.estate_id` + registry.AreasOfEstate + `
WHERE b.resident_id = @owner AND b.relation = 'owner' AND `

	textOwnerConfirmed = "房主确认了，您可以看公告、反映问题了\n房子：%s。"
	textOwnerRefused   = "房主没有同意您的申请，有疑问请联系房主或社区\n%s：%s"
)

// ListHouseholdRequests returns the binding requests of tenants and relatives that a resident can decide as an owner,
// the oldest first, without the applicants' names.
func (s *Service) ListHouseholdRequests(ctx context.Context, residentID string) ([]HouseholdRequest, error) {
	return store.All[HouseholdRequest](s.DB.Read(ctx), "the requests for an owner's homes",
		requestsToOwner+ownerCanAnswer+" ORDER BY r.id", map[string]any{"owner": residentID, "now": s.Now()})
}

func (s *Service) findHouseholdRequest(db *gorm.DB, residentID, id string) (*HouseholdRequest, error) {
	return store.One[HouseholdRequest](db, "binding "+id, requestsToOwner+"r.id = @id",
		map[string]any{"owner": residentID, "now": s.Now(), "id": id})
}

// HasHouseholdRequest returns a not-found error unless the binding request is another person's and is for a home that
// the caller owns.
func (s *Service) HasHouseholdRequest(ctx context.Context, caller model.Caller, id string) error {
	_, err := s.findHouseholdRequest(s.DB.Read(ctx), caller.ID, id)
	return err
}

// ShowHouseholdRequest returns another person's request to link an account to the caller's home (绑定申请). The applicant's
// name and masked phone number are included only while the caller can decide the request. Showing these details is
// recorded in the audit log.
func (s *Service) ShowHouseholdRequest(ctx context.Context, caller model.Caller, id string) (*HouseholdRequest, error) {
	request, err := s.findHouseholdRequest(s.DB.Read(ctx), caller.ID, id)
	if err != nil || !request.CanAnswer {
		return request, err
	}
	b, err := store.One[model.Binding](s.DB.Read(ctx), "binding "+id, bindingByID, id)
	if err != nil {
		return nil, err
	}
	if request.Name, err = s.Vault.Decrypt(registry.BoundNameField, b.Name); err != nil {
		return nil, fmt.Errorf("read binding %s: %w", id, err)
	}
	phone, err := s.Vault.Decrypt(registry.BoundPhoneField, cmp.Or(b.ContactPhone, b.Phone))
	if err != nil {
		return nil, fmt.Errorf("read binding %s: %w", id, err)
	}
	request.PhoneMasked = rule.MaskPhone(phone)
	return request, s.Audit.Commit(ctx, audit.Entry{Actor: caller, Right: model.DecideBindings, Verb: "read",
		ObjectType: "binding", ObjectID: id, AreaCode: request.AreaCode})
}

// AnswerHouseholdRequest confirms or rejects the binding request of a tenant or relative for a home that the caller
// owns. Repeating the same answer changes nothing. It returns ErrBindingDecided or ErrOfficeDecides if the caller
// cannot decide the request.
func (s *Service) AnswerHouseholdRequest(ctx context.Context, caller model.Caller, id string,
	confirms bool) (*HouseholdRequest, error) {
	status := model.BindingRejected
	if confirms {
		status = model.BindingVerified
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*HouseholdRequest, error) {
		b, home, err := s.lockBinding(tx, id)
		if err != nil {
			return nil, err
		}
		request, err := s.findHouseholdRequest(tx, caller.ID, id)
		switch {
		case err != nil:
			return nil, err
		case b.Status == status && b.DecidedBy == caller.ID:
			return request, nil
		case b.Status != model.BindingPending:
			return nil, ErrBindingDecided
		case !request.CanAnswer:
			return nil, ErrOfficeDecides
		}
		b.Status = status
		if err := s.storeOwnerAnswer(ctx, tx, caller, b, home.Label); err != nil {
			return nil, err
		}
		return s.findHouseholdRequest(tx, caller.ID, id)
	})
}

func (s *Service) storeOwnerAnswer(ctx context.Context, tx *gorm.DB, owner model.Caller, b *model.Binding,
	label string) error {
	now := s.Now()
	b.DecidedBy = owner.ID
	b.DecidedAt = &now
	b.AnsweredAt = b.DecidedAt
	if b.Status == model.BindingVerified {
		b.Proof = model.ProofByOwner
		return s.storeDecision(ctx, tx, owner, b, fmt.Sprintf(textOwnerConfirmed, label), "")
	}
	b.Reason = "房主答复：不是这一户的" + HouseholdWords[b.Relation]
	return s.storeDecision(ctx, tx, owner, b, fmt.Sprintf(textOwnerRefused, label, b.Reason), b.Reason)
}
