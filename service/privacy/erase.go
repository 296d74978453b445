package privacy

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/service/complaints"
	"gongdi/service/funds"
	"gongdi/service/lifts"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/support/safety"
	"gongdi/service/surveys"
	"gongdi/service/voting/authority"
	"gongdi/service/waiting"
)

// erasure pairs an erase operation, defined by the package that owns the table, with the condition that selects its
// rows.
type erasure struct {
	store.Erasure
	where string
}

// rowsAtOnce is the batch size with which eraseBefore erases expired rows, one batch per transaction.
const rowsAtOnce = 500

// Erase removes personal data whose retention period has expired. After a successful run it does nothing for an hour.
// Several replicas may run it at once.
//
// Law: PIPL art. 19, art. 47.
func (s *Service) Erase(ctx context.Context) error {
	now := s.Now()
	if now.Sub(s.erased) < time.Hour {
		return nil
	}
	kept := s.Retention
	if kept == 0 {
		kept = 3 * 365 * 24 * time.Hour
	}
	if err := s.eraseBefore(ctx, expiredTitlePhotos, now.AddDate(0, 0, -titlePhotoDays)); err != nil {
		return err
	}
	if err := s.eraseBefore(ctx, lapsedAnswers, now.AddDate(0, 0, -lapsedAnswerDays)); err != nil {
		return err
	}
	for _, e := range expired {
		if err := s.eraseBefore(ctx, e, now.Add(-kept)); err != nil {
			return err
		}
	}
	if err := (&surveys.Service{DB: s.DB, Vault: s.Vault, Audit: s.Audit, Clock: s.Now}).Erase(ctx,
		now.Add(-kept)); err != nil {
		return err
	}
	s.erased = now
	return nil
}

func (s *Service) eraseBefore(ctx context.Context, e expiry, before time.Time) error {
	for {
		more, err := e.EraseSome(ctx, s.DB, e.where, map[string]any{"before": before}, rowsAtOnce)
		if err != nil || !more {
			return err
		}
	}
}

// erasedOnClosure lists, in order, the data erased when the resident @id closes their account. A name is retained if it
// is part of a permanent record, such as a ballot, signature or pledge.
var erasedOnClosure = []erasure{
	{authority.EraseGrantNames, `(principal_id = @id OR agent_id = @id)
AND NOT EXISTS (SELECT 1 FROM ballots b WHERE b.grant_id = grants.id)`},
	{registry.EraseBindingContact, "resident_id = @id AND " + hasNoRecords("@id") + isNoPayer},
	{registry.EraseBindingDetails, "resident_id = @id"},
	{files.EraseFile, "owner_kind = 'resident' AND owner_id = @id AND about_type IN ('binding', '')"},
	{complaints.EraseContact, "resident_id = @id"},
	{surveys.EraseForm, "id IN (SELECT form_id FROM ballots WHERE resident_id = @id AND form_id <> '')"},
	{surveys.EraseDraft, "resident_id = @id"},
	{surveys.EraseReplacedAuthor, "resident_id = @id"},
	{waiting.EraseContent, "resident_id = @id"},
	{waiting.EraseAuthor, "resident_id = @id AND state <> 'accepted'"},
	{funds.EraseNote, "resident_id = @id"},
	{lifts.EraseOrganiser, "resident_id = @id"},
	{safety.EraseChecks, "about_type = 'pledge' AND about_id IN (SELECT id FROM pledges WHERE resident_id = @id)"},
	{messages.EraseMessages, "resident_id = @id AND " + messages.ToResident},
	{messages.EraseRecipient, "resident_id = @id"},
	{messages.EraseConsents, "resident_id = @id"},
	{messages.EraseConsentEntries, "resident_id = @id"},
	{eraseRequests, "resident_id = @id AND status = 'open'"},
	{authority.EraseEvidenceRequests, "resident_id = @id AND status = 'open'"},
	{files.EraseLink, `owner_kind = 'resident' AND owner_id = @id AND about_type = 'data_request'
AND NOT EXISTS (SELECT 1 FROM data_requests r WHERE r.id = files.about_id)`},
}

// CloseAccount closes a resident's account (注销): it ends their bindings and proxy grants, erases their identifying data
// and logs them out. Their ballots remain as legal records, with the name stored encrypted.
//
// Law: PIPL art. 47.
func (s *Service) CloseAccount(ctx context.Context, residentID string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		now := s.Now()
		for _, end := range []func(*gorm.DB, string, time.Time) error{
			authority.RevokeGrantsOf, registry.EndBindingsOf, identity.CloseAccount,
		} {
			if err := end(tx, residentID, now); err != nil {
				return err
			}
		}
		if err := s.Waiting.WithdrawAll(tx, residentID); err != nil {
			return err
		}
		if err := complaints.FreezeOutwardTexts(tx, s.Vault, residentID); err != nil {
			return err
		}
		for _, e := range erasedOnClosure {
			if _, err := e.Erase(tx, e.where, map[string]any{"id": residentID}); err != nil {
				return err
			}
		}
		return surveys.ForgetResident(tx, residentID)
	})
}
