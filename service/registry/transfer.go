package registry

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
)

// Transfer is a change of ownership (过户): a sale, an inheritance or a gift. On is the date of the entry in the land
// register.
type Transfer struct {
	Owners      []OwnerCorrection `json:"owners" minItems:"1" maxItems:"200" doc:"all owners after the transfer; identify an owner who stays by id"`
	On          quantity.Date     `json:"transferred_on" format:"date"`
	Certificate string            `json:"certificate,omitempty" maxLength:"100" doc:"the number of the new property certificate"`
	Cause       string            `json:"cause,omitempty" enum:"sale,inheritance,gift" doc:"the cause of the transfer; if omitted, the transfer counts as an inheritance when all outgoing owners are recorded as dead"`
	FileIDs     []string          `json:"file_ids,omitempty" maxItems:"20"`
	Version     *int              `json:"version,omitempty" doc:"the version of the home that the client read"`
	Reason      string            `json:"reason" minLength:"1" maxLength:"400"`
}

// TransferHome records a home's transfer (过户) to new owners and returns sentences that describe the effects. With
// dryRun it stores nothing. Unlike a correction, it never treats a buyer as the seller because of a similar name, and
// it keeps none of the seller's data: phone, address, share, certificate and tenure.
func (s *Service) TransferHome(ctx context.Context, caller model.Caller, id string, t Transfer,
	dryRun bool) (consequences []string, err error) {
	return s.changeHome(ctx, caller, dryRun, func(tx *gorm.DB) (*Revision, error) {
		return s.planTransfer(tx, id, t)
	})
}

// planTransfer validates a change of ownership (过户), locks the home and applies the change in memory.
func (s *Service) planTransfer(tx *gorm.DB, id string, t Transfer) (_ *Revision, err error) {
	switch t.Reason, err = CheckReason(t.Reason); {
	case err != nil:
		return nil, err
	case len(t.Owners) == 0:
		return nil, fault.InvalidField("body.owners", "至少填写一位产权人")
	case t.On > quantity.DateOf(s.Now()):
		return nil, fault.InvalidField("body.transferred_on", "过户日期不能晚于今天")
	}
	r, err := s.LockRevision(tx, id, t.Version)
	if err != nil {
		return nil, err
	}
	if err := t.applyTo(&r.After, quantity.DateOf(s.Now())); err != nil {
		return nil, err
	}
	err = s.ReviseHome(r)
	r.transfer = &t
	r.Entry.Reason = fmt.Sprintf("过户（%s）：%s", t.On.Words(), t.Reason)
	return r, err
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
		if at >= 0 { // an invalid owner is reported by ownersAfter below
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
	if len(staying) < len(h.Owners) {
		h.SparePhones = nil
	}
	h.Occupancy = h.OccupancyUnder(owners)
	h.Owners, h.Certificate, h.Tenure = owners, rule.Clean(t.Certificate, certificateLimit), model.TenurePrivate
	if !slices.ContainsFunc(owners, func(p Person) bool { return rule.Kind(p.Kind) != rule.Organisation }) {
		h.Tenure = model.TenureOrganisation
	}
	h.AssessCompleteness(h.Incomplete)
	return nil
}
