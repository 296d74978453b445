package complaints

import (
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/support/audit"
)

// decryptCase decrypts the texts and contact details of a case into o, as the caller may read them.
func (s *Service) decryptCase(db *gorm.DB, caller model.Caller, o *CaseView) error {
	c := &o.Complaint
	reader := audienceOf(caller, c)
	if reader == outsiders { // A neighbour reads nothing of the report.
		return nil
	}
	m, err := s.readMatter(db, c, reader)
	if err != nil {
		return err
	}
	o.Said = m.words
	o.SummarySaid = m.summary
	o.Where = m.place
	o.Wordless = isWordless(m.words)
	if o.Wordless {
		o.Gist = makeGist(caller, m.words, m.summary, o.FiledAt, s.Now())
	}
	if caller.Kind == model.ResidentSession {
		o.SummarySaid = redactReporter(m.summary, redaction{})
		o.Subject = nameSubject(c, m, s.Now())
	}
	if o.RatingSaid, err = s.Vault.Decrypt(ratingWords, c.RatingWords); err != nil || reader.isDenied(c) {
		return err
	}
	name, phone, err := s.decryptContact(c)
	o.Contact = name
	o.Phone = roster.MaskPhone(phone)
	if caller.Kind == model.StaffSession {
		o.Contact = roster.MaskName(roster.Person, name)
	}
	return err
}

func (s *Service) decryptContact(c *model.Complaint) (name, phone string, err error) {
	if name, err = s.Vault.Decrypt(contactName, c.ContactName); err != nil {
		return "", "", fmt.Errorf("read the contact of case %s: %w", c.ID, err)
	}
	if phone, err = s.Vault.Decrypt(contactPhone, c.ContactPhone); err != nil {
		return "", "", fmt.Errorf("read the number of case %s: %w", c.ID, err)
	}
	return name, phone, nil
}

// Revealed holds the text, place and contact details of one case, unmasked as far as the reader may see them.
type Revealed struct {
	Said    string `json:"text"`
	Where   string `json:"place"`
	Contact string `json:"name"`
	Phone   string `json:"phone"`
	Door    string `json:"door,omitempty" doc:"the address of the home whose survey remark became the case; never returned to a department"`

	Additions []string `json:"additions,omitempty" doc:"the texts that the resident added to the case, in messages or when reopening it"`

	Number string `json:"number"`
}

// RevealedCase holds the personal data that Reveal returns for a case and for the cases merged into it.
type RevealedCase struct {
	Revealed
	Merged []Revealed `json:"merged,omitempty"`
}

// RevealHome lists, up to limit, the cases in the caller's area that the residents bound to a home reported, including
// anonymous ones. A community gets no secret ones. It records the caller and the required purpose in the
// audit log.
func (s *Service) RevealHome(ctx context.Context, caller model.Caller, propertyID, purpose string,
	limit int) (cases []ListedCase, total int64, err error) {
	if strings.TrimSpace(purpose) == "" {
		return nil, 0, errPurpose
	}
	err = s.Audit.Commit(ctx, audit.Entry{Actor: caller, Right: model.RevealPerson, Verb: "cases",
		ObjectType: "property", ObjectID: propertyID, Reason: purpose})
	if err != nil {
		return nil, 0, err
	}
	return s.List(ctx, caller, Filter{PropertyID: propertyID, Limit: limit})
}

var errPurpose = fault.ErrInvalid.At("body.reason", "请填写用途")

// Reveal returns the unmasked text and contact details of a case, and records the caller and the required purpose in
// the audit log. A caller from whom the reporter is hidden gets only the outward text.
func (s *Service) Reveal(ctx context.Context, caller model.Caller, c *model.Complaint,
	purpose string) (RevealedCase, error) {
	if strings.TrimSpace(purpose) == "" {
		return RevealedCase{}, errPurpose
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (RevealedCase, error) {
		merged, err := listMergedFor(tx, caller, c.ID)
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
	reader := audienceOf(caller, c)
	if !reader.isDenied(c) {
		reader = insiders
	}
	m, err := s.readMatter(db, c, reader)
	if err != nil {
		return out, err
	}
	out.Said = m.words
	out.Where = m.place
	if out.Additions, err = s.readAdditions(db, caller, c); err != nil || reader != insiders {
		return out, err
	}
	if out.Contact, out.Phone, err = s.decryptContact(c); err != nil {
		return out, err
	}
	if c.VisitHomeID != "" && caller.May(model.ExportSurveys) {
		if err := db.Raw(doorOfHome, c.VisitHomeID).Scan(&out.Door).Error; err != nil {
			return out, fmt.Errorf("find the door of case %s: %w", c.ID, err)
		}
	}
	return out, nil
}

// EraseContact is the erasure rule for the contact name, phone number and home of a case.
var EraseContact = store.EmptyColumns("complaints", "contact_name", "contact_phone", "visit_home_id")
