package registry

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/messages"
)

// Transfer is a change of ownership (过户): a sale, an inheritance or a gift.
type Transfer struct {
	Owners      []OwnerCorrection // all owners afterwards; one who stays is named by id
	On          quantity.Date     // of the entry in the land register
	Certificate string            // the new one; the old one is void either way
	Reason      string
	Version     *int
}

// TransferHome gives a home its new owners. Unlike a correction it never takes
// a buyer for the seller because of a like name, and nothing of the seller
// passes on: phone, share, certificate and tenure. The bindings of the sellers
// and, if no owner stays, of their family wait for verification again; a
// tenant's stays. Frozen rolls do not change.
//
// Law: Civil Code art. 725, a lease outlasts a change of ownership.
func (s *Service) TransferHome(ctx context.Context, caller model.Caller, id string, t Transfer) (Sheet, error) {
	reason, err := CheckReason(t.Reason)
	switch {
	case err != nil:
		return Sheet{}, err
	case len(t.Owners) == 0:
		return Sheet{}, fault.InvalidField("body.owners", "至少填写一位产权人")
	case t.On > quantity.DateOf(s.Now()):
		return Sheet{}, fault.InvalidField("body.transferred_on", "过户日期不能晚于今天")
	}
	_, err = store.Do(ctx, s.DB, func(tx *gorm.DB) (int, error) {
		r, err := s.lockRevision(tx, id, t.Version)
		if err != nil {
			return 0, err
		}
		if err := t.applyTo(&r.After, quantity.DateOf(s.Now())); err != nil {
			return 0, err
		}
		if err := s.ReviseHome(r); err != nil {
			return 0, err
		}
		r.Entry.StaffID, r.Entry.Reason = caller.ID, fmt.Sprintf("过户（%s）：%s", t.On.Words(), reason)
		if err := s.saveRevision(tx, r); err != nil {
			return 0, err
		}
		if len(RemovedOwners(r.Before, r.After)) == len(r.Before.Owners) {
			if err := s.reopenFamily(tx, &r.Property); err != nil {
				return 0, err
			}
		}
		return r.Property.Version, s.AuditHome(ctx, tx, caller, &r.Property, "transfer", reason)
	})
	if err != nil {
		return Sheet{}, err
	}
	return s.Home(ctx, caller, id)
}

func (t *Transfer) applyTo(h *HomeState, today quantity.Date) error {
	given := slices.Clone(t.Owners)
	var staying []Person
	for i := range given {
		g := &given[i]
		p, err := g.toPerson("", today)
		at := slices.IndexFunc(h.Owners, func(was Person) bool {
			return g.ID == was.ID || g.ID == "" && err == nil && p.sameDocument(was)
		})
		if at >= 0 { // what is wrong with an owner, ownersAfter reports
			g.ID, staying = h.Owners[at].ID, append(staying, h.Owners[at])
			staying[len(staying)-1].ShareNum, staying[len(staying)-1].ShareDen = 0, 0
		}
	}
	owners, err := ownersAfter(staying, given, today)
	if err != nil {
		return err
	}
	if len(staying) == len(h.Owners) && len(owners) == len(h.Owners) {
		return fault.InvalidField("body.owners", "产权人没有变化；只改份额或联系方式，请使用“更正”")
	}
	h.Owners, h.Certificate, h.Tenure = owners, rule.Clean(t.Certificate, certificateLimit), model.TenurePrivate
	if !slices.ContainsFunc(owners, func(p Person) bool { return rule.Kind(p.Kind) != rule.Organisation }) {
		h.Tenure = model.TenureOrganisation
	}
	h.AssessCompleteness(h.Incomplete)
	return nil
}

const familyBindings = "SELECT * FROM bindings WHERE property_id = ? AND status = 'verified' AND relation = 'family'"

// reopenFamily has the community verify again who was bound as family of the former owners.
func (s *Service) reopenFamily(tx *gorm.DB, p *model.Property) error {
	var bindings []model.Binding
	if err := tx.Raw(familyBindings, p.ID).Scan(&bindings).Error; err != nil {
		return fmt.Errorf("find the family bound to home %s: %w", p.ID, err)
	}
	for _, b := range bindings { // a handful
		if err := tx.Exec(reopenTies, []string{b.ID}).Error; err != nil {
			return fmt.Errorf("reopen binding %s: %w", b.ID, err)
		}
		told := NewNotification(messageReopened, b.ID, fmt.Sprintf(textReopend, p.Label))
		if err := messages.Send(tx, []string{b.ResidentID}, told, s.Now()); err != nil {
			return err
		}
	}
	return nil
}
