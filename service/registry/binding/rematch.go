package binding

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

const (
	// requestsAsOwner selects some accounts' pending requests as owner. A binding that ended with its number stands for
	// a request, until the account asks for that home again.
	requestsAsOwner = `SELECT b.id, b.resident_id FROM bindings b WHERE b.resident_id IN ? AND +b.relation = 'owner'
AND (b.status = 'pending' OR b.lost_number = 1 AND NOT EXISTS (SELECT 1 FROM bindings n
WHERE n.resident_id = b.resident_id AND n.property_id = b.property_id AND n.id > b.id)) ORDER BY b.property_id, b.id`

	// StaysWithClerk is the SQL condition that an owner's pending request (alias x) to link an account to a home (绑定)
	// must be decided by a clerk. It is then not approved automatically, even if its phone number is on the owners'
	// list. That is so if, for this home, the account was rejected, made to verify again, or barred by staff (see
	// model.Binding.BarsAccount). A rejection counts until its reason is erased, even if the resident has removed the
	// request. The condition uses only the account's own history, so it reveals nothing new to the resident.
	StaysWithClerk = `EXISTS (SELECT 1 FROM bindings y WHERE y.resident_id = x.resident_id
AND y.property_id = x.property_id AND (y.was_reopened = 1 OR y.reason <> ''
OR y.ending_id <> '' AND y.lost_number = 0))`

	groundsListedNumber = "微信确认的号码与名册上新登记的相符"
)

// MatchAgain rechecks pending requests to link an account to a home as its owner (绑定申请), after phone numbers on the
// owners' list have changed. It rechecks the requests of accounts whose WeChat-confirmed number is in phones. It
// approves those that now match the list and need no clerk, and returns the ids of their homes. A request that still
// does not match is left unchanged, and does not count as a failed attempt. Call it after storing all changes to the
// list. An account whose number was taken back is verified again in the same way, without a new request.
func (s *Service) MatchAgain(ctx context.Context, tx *gorm.DB, caller model.Caller,
	phones []string) (homes []string, _ error) {
	for some := range slices.Chunk(phones, registry.BatchSize) {
		accounts, err := s.Identity.FindByPhones(tx, some)
		if err != nil {
			return nil, err
		}
		if len(accounts) == 0 {
			continue
		}
		var requests []model.Binding
		if err := tx.Raw(requestsAsOwner, slices.Collect(maps.Keys(accounts))).Scan(&requests).Error; err != nil {
			return nil, fmt.Errorf("find the requests of %d accounts: %w", len(accounts), err)
		}
		for _, request := range requests {
			home, err := s.verifyByNumber(ctx, tx, caller, request.ID, accounts[request.ResidentID])
			if err != nil {
				return nil, err
			}
			if home != "" {
				homes = append(homes, home)
			}
		}
	}
	return homes, nil
}

// verifyByNumber verifies a pending binding request, or renews a binding that ended with its number, if the phone
// number proves it. It returns the home's id if so, and "" otherwise.
func (s *Service) verifyByNumber(ctx context.Context, tx *gorm.DB, caller model.Caller,
	bindingID, phone string) (string, error) {
	b, home, err := s.lockBinding(tx, bindingID)
	if err != nil || home.RetiredAt != nil {
		return "", err
	}
	if b.Status != model.BindingPending && !b.LostNumber {
		return "", nil
	}
	owner, err := s.findProvenOwner(tx, b, phone)
	if err != nil || owner == nil {
		return "", err
	}
	if b.LostNumber {
		if b, err = s.renewRequest(tx, b); err != nil || b == nil {
			return "", err
		}
	}
	b.Status = model.BindingVerified
	b.Proof = model.ProofRosterPhone
	b.OwnerID = owner.ID
	b.Phone = s.Vault.Encrypt(registry.BoundPhoneField, phone)
	b.PhoneEnteredAt = owner.PhoneEnteredAt
	b.DecidedAt = new(s.Now())
	b.AnsweredAt = b.DecidedAt
	return home.ID, s.storeDecision(ctx, tx, caller, b, fmt.Sprintf(textVerified, home.Label), groundsListedNumber)
}

// renewRequest stores and returns a new request in place of a binding that ended with its number; the ended one stays
// on record. It returns nil if the account has meanwhile asked for the home itself.
func (s *Service) renewRequest(tx *gorm.DB, ended *model.Binding) (*model.Binding, error) {
	home, err := s.readHomeBindings(tx, ended.ResidentID, ended.PropertyID)
	if err != nil || len(home.standing) > 0 {
		return nil, err
	}
	b := &model.Binding{
		ID: store.NewID(), ResidentID: ended.ResidentID, PropertyID: ended.PropertyID, EstateID: ended.EstateID,
		Relation: ended.Relation, Status: model.BindingPending, Name: ended.Name, PrivacyVersion: ended.PrivacyVersion,
		CreatedAt: s.Now(),
	}
	if err := tx.Create(b).Error; err != nil {
		return nil, fmt.Errorf("renew binding %s: %w", ended.ID, err)
	}
	return b, nil
}

// findProvenOwner re-examines b, a pending request to link an account to a home (绑定申请). It returns the listed owner
// whom the applicant's WeChat-confirmed phone number identifies, or nil if a clerk must decide.
//
// It is stricter than Bind, because it runs when staff edit the owners' list, without any new action by the applicant.
// So it also returns nil if the number is listed under another name too, or if StaysWithClerk holds, for example after
// a rejection.
func (s *Service) findProvenOwner(tx *gorm.DB, b *model.Binding, phone string) (_ *model.Owner, err error) {
	c := claim{BindRequest: BindRequest{PropertyID: b.PropertyID, Relation: b.Relation}, residentID: b.ResidentID,
		phone: phone}
	if c.Name, err = s.Vault.Decrypt(registry.BoundNameField, b.Name); err != nil {
		return nil, fmt.Errorf("read binding %s: %w", b.ID, err)
	}
	// a throwaway binding, so that the request keeps its earlier ID digit match
	owner, proof, err := s.matchOwner(tx, c, &model.Binding{})
	if err != nil || proof == model.ProofNone {
		return nil, err
	}
	if owner.IsQuestioned {
		return nil, nil
	}
	var stays bool
	if err := tx.Raw("SELECT "+StaysWithClerk+" FROM bindings x WHERE x.id = ?", b.ID).Scan(&stays).Error; err != nil {
		return nil, fmt.Errorf("read the earlier requests beside binding %s: %w", b.ID, err)
	}
	if stays {
		return nil, nil
	}
	others, err := registry.ListOtherHolders(tx, &owner.Owner)
	if err != nil || len(others) > 0 {
		return nil, err
	}
	if c.home, err = s.readHomeBindings(tx, b.ResidentID, b.PropertyID); err != nil {
		return nil, err
	}
	because, err := s.checkMatching(tx, c)
	if errors.Is(err, ErrTooManyTries) {
		return nil, nil
	}
	if err != nil || because != "" {
		return nil, err
	}
	if because, err = s.checkPhoneProof(tx, c, owner.ID); err != nil || because != "" {
		return nil, err
	}
	return &owner.Owner, nil
}
