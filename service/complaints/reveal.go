package complaints

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/support/audit"
)

// unsealCase reads what is sealed, masked for the reader.
func (s *Service) unsealCase(caller model.Caller, o *OpenedCase) error {
	var errs [5]error
	o.Said, o.SummarySaid, errs[0] = s.revealMatter(&o.Complaint)
	o.Where, errs[1] = s.Vault.Reveal(casePlace, o.Place)
	o.Contact, errs[2] = s.Vault.Reveal(contactName, o.ContactName)
	o.Phone, errs[3] = s.Vault.Reveal(contactPhone, o.ContactPhone)
	o.RatingSaid, errs[4] = s.Vault.Reveal(ratingWords, o.RatingWords)
	if err := errors.Join(errs[:]...); err != nil {
		return err
	}
	o.Wordless = isWordless(o.Said)
	if o.Wordless {
		o.Gist = makeGist(caller, o.Said, o.SummarySaid, o.FiledAt, s.Now())
	}
	if !caller.May(model.FileComplaints) {
		o.SummarySaid = maskNumbers(o.SummarySaid)
	}
	if caller.Kind == model.ResidentSession {
		o.Phone = roster.MaskPhone(o.Phone)
		return nil
	}
	o.Contact, o.Phone = roster.MaskName(roster.Person, o.Contact), roster.MaskPhone(o.Phone)
	if caller.Role == model.RoleDepartment {
		o.Said, o.Where, o.RatingSaid = maskNumbers(o.Said), maskNumbers(o.Where), maskNumbers(o.RatingSaid)
		o.ResidentID = ""
		if o.Anonymous {
			o.Contact, o.Phone = "", ""
		}
	}
	return nil
}

var personalNumber = regexp.MustCompile(`[0-9]{17}[0-9Xx]|1[3-9][0-9]{9}`)

// maskNumbers hides the numbers that a text mentions: phones and document numbers.
func maskNumbers(text string) string {
	return personalNumber.ReplaceAllStringFunc(text, func(number string) string {
		if len(number) > 11 {
			return roster.MaskDocument(number)
		}
		return roster.MaskPhone(number)
	})
}

// Revealed is what a case keeps hidden.
type Revealed struct {
	Said    string `json:"text"`
	Where   string `json:"place"`
	Contact string `json:"name"`
	Phone   string `json:"phone"`

	Additions []string `json:"additions,omitempty" doc:"the resident's messages"`

	Number string `json:"number"`
}

// RevealedCase is what a case keeps hidden, with the reports that are merged into it.
type RevealedCase struct {
	Revealed
	Merged []Revealed `json:"merged,omitempty"`
}

// RevealHome lists all that who is tied to a home reported, also without leaving a
// contact, for a purpose that goes into the audit log with who asked.
func (s *Service) RevealHome(ctx context.Context, caller model.Caller, propertyID, purpose string,
	limit int) (cases []ListedCase, total int64, err error) {
	if strings.TrimSpace(purpose) == "" {
		return nil, 0, errPurpose
	}
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.RevealPerson, Verb: "cases",
			ObjectType: "property", ObjectID: propertyID, Reason: purpose})
	})
	if err != nil {
		return nil, 0, err
	}
	return s.List(ctx, caller, Filter{PropertyID: propertyID, Limit: limit})
}

var errPurpose = fault.ErrInvalid.At("body.reason", "请填写用途")

// Reveal shows the words and the contact of a case in full, for a purpose that
// goes into the audit log with who asked. To a department an anonymous contact
// stays so.
func (s *Service) Reveal(ctx context.Context, caller model.Caller, c *model.Complaint,
	purpose string) (RevealedCase, error) {
	if strings.TrimSpace(purpose) == "" {
		return RevealedCase{}, errPurpose
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (RevealedCase, error) {
		merged, err := listAllMerged(tx, c.ID)
		if err != nil {
			return RevealedCase{}, err
		}
		var all []Revealed
		for _, one := range append([]model.Complaint{*c}, merged...) {
			revealed, err := s.revealReport(tx, caller, &one)
			if err != nil {
				return RevealedCase{}, err
			}
			if err := s.Audit.RecordOn(ctx, tx, caller, model.RevealCase, &one, "contact", purpose); err != nil {
				return RevealedCase{}, err
			}
			all = append(all, revealed)
		}
		return RevealedCase{Revealed: all[0], Merged: all[1:]}, nil
	})
}

func (s *Service) revealReport(db *gorm.DB, caller model.Caller, c *model.Complaint) (out Revealed, err error) {
	out.Number = c.Number
	var errs [4]error
	out.Said, errs[0] = s.Vault.Reveal(caseWords, c.Words)
	out.Where, errs[1] = s.Vault.Reveal(casePlace, c.Place)
	out.Contact, errs[2] = s.Vault.Reveal(contactName, c.ContactName)
	out.Phone, errs[3] = s.Vault.Reveal(contactPhone, c.ContactPhone)
	if err := errors.Join(errs[:]...); err != nil {
		return out, fmt.Errorf("reveal case %s: %w", c.ID, err)
	}
	if caller.Role == model.RoleDepartment && c.Anonymous {
		out.Contact = ""
		out.Phone = ""
		out.Said = maskNumbers(out.Said)
	}
	out.Additions, err = s.readAdditions(db, caller, c)
	return out, err
}

// EraseContact erases whom to call about a case.
var EraseContact = store.EmptyColumns("complaints", "contact_name", "contact_phone")
