package privacy

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/service/complaints"
	"gongdi/service/files"
	"gongdi/service/identity"
	"gongdi/service/messages"
	"gongdi/service/notices"
	"gongdi/service/registry"
	"gongdi/service/store"
	"gongdi/service/surveys"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/doors"
)

// erasure is which rows of a table are erased; how, the table's owner says.
type erasure struct {
	store.Erasure
	where string
}

var eraseRequests = store.DeleteRows("data_requests")

// expired is erased about once an hour; @before is the end of what must be kept.
// Names and phones of ties that are over go, unless somebody cast by them:
// those belong to the record of the vote. The files of erased rows are unlinked, and
// later deleted as unused.
var expired = []erasure{
	{messages.EraseMessages, "at < @before"},
	{messages.EraseConsentEntries, "at < @before"},
	{complaints.EraseContact, `status IN ('archived', 'refused', 'merged') AND updated_at < @before
AND (contact_name <> '' OR contact_phone <> '')`},
	{surveys.EraseForm, "laid_at < @before AND sealed <> ''"},
	{surveys.EraseDraft, "updated_at < @before"},
	{eraseRequests, "status <> 'open' AND answered_at < @before"},
	{notices.EraseAttendeeName, "at < @before AND name <> ''"},
	{doors.EraseVisitNote, "at < @before AND note <> ''"},
	{registry.EraseBindingContact, `status IN ('ended', 'rejected') AND decided_at < @before
AND (name <> '' OR phone <> '')
AND NOT EXISTS (SELECT 1 FROM ballots b WHERE b.resident_id = bindings.resident_id)`},
	{authority.EraseGrantNames, `COALESCE(ended_at, until_at) < @before
AND (agent_name <> '' OR principal_name <> '') AND NOT EXISTS (SELECT 1 FROM ballots b WHERE b.grant_id = grants.id)`},
	{registry.EraseRepresentative,
		`status IN ('refused', 'ended') AND COALESCE(ended_at, decided_at) < @before
AND (until_at IS NULL OR until_at < @before)
AND name <> '' AND NOT EXISTS (SELECT 1 FROM ballots b WHERE b.representation_id = representations.id)`},
	{files.EraseLink,
		`created_at < @before AND (about_type = 'data_request' AND NOT EXISTS (SELECT 1 FROM data_requests r
WHERE r.id = files.about_id)
OR about_type = 'survey_response'
OR about_type = 'grant' AND EXISTS (SELECT 1 FROM grants g
WHERE g.id = files.about_id AND (g.status IN ('revoked', 'refused') OR g.until_at < @before) AND g.agent_name = '')
OR about_type = 'representation' AND EXISTS (SELECT 1 FROM representations r
WHERE r.id = files.about_id AND r.name = ''))`},
}

// rowsAtOnce is how many rows one transaction of erasing holds at most.
const rowsAtOnce = 500

// Erase removes what has expired. Several replicas may do so at once.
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

func (s *Service) eraseBefore(ctx context.Context, e erasure, before time.Time) error {
	for {
		more, err := e.EraseSome(ctx, s.DB, e.where, map[string]any{"before": before}, rowsAtOnce)
		if err != nil || !more {
			return err
		}
	}
}

// ofLeaver is erased of the resident @id who leaves, in this order. Names stay where
// somebody cast by them, because they belong to the record of the vote.
var ofLeaver = []erasure{
	{authority.EraseGrantNames, `(principal_id = @id OR agent_id = @id)
AND NOT EXISTS (SELECT 1 FROM ballots b WHERE b.grant_id = grants.id)`},
	{registry.EraseBindingContact, "resident_id = @id AND NOT EXISTS (SELECT 1 FROM ballots b WHERE b.resident_id = @id)"},
	{complaints.EraseContact, "resident_id = @id"},
	{surveys.EraseForm, "id IN (SELECT form_id FROM ballots WHERE resident_id = @id AND form_id <> '')"},
	{surveys.EraseDraft, "resident_id = @id"},
	{messages.EraseMessages, "resident_id = @id AND staff_id = ''"},
	{messages.EraseRecipient, "resident_id = @id"},
	{messages.EraseConsents, "resident_id = @id"},
	{messages.EraseConsentEntries, "resident_id = @id"},
	{eraseRequests, "resident_id = @id AND status = 'open'"},
	{files.EraseLink, `owner_kind = 'resident' AND owner_id = @id AND about_type = 'data_request'
AND NOT EXISTS (SELECT 1 FROM data_requests r WHERE r.id = files.about_id)`},
}

// Leave ends a resident's account (注销): they are bound to nothing, known by
// nothing, and logged out. What they cast stays as the legal record that it
// is, under a name that is sealed.
//
// Law: PIPL art. 47.
func (s *Service) Leave(ctx context.Context, residentID string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		now := s.Now()
		for _, end := range []func(*gorm.DB, string, time.Time) error{
			authority.RevokeGrantsOf, registry.EndBindingsOf, identity.CloseAccount,
		} {
			if err := end(tx, residentID, now); err != nil {
				return err
			}
		}
		for _, e := range ofLeaver {
			if _, err := e.Erase(tx, e.where, map[string]any{"id": residentID}); err != nil {
				return err
			}
		}
		return surveys.ForgetResident(tx, residentID)
	})
}
