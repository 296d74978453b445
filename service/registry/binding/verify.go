package binding

import (
	"context"
	"errors"
	"fmt"
	"reflect"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// CheckMethod is the method by which a clerk checked an applicant and her documents.
type CheckMethod string

// The methods by which a clerk checks the identity of a resident who asks to link an account to a home (绑定). An empty
// value means in person.
const (
	SeenInPerson CheckMethod = "in_person"
	SeenByVideo  CheckMethod = "video"
	// SeenInPhoto means that the clerk contacted the applicant and looked at photos of their documents, such as the
	// property certificate (房产证). That is sufficient only if the applicant's ID digits or phone number also match the
	// owners' list.
	SeenInPhoto CheckMethod = "photo"
)

// SeenWords maps each method of checking an applicant to the Chinese label shown to staff.
var SeenWords = map[CheckMethod]string{
	SeenInPerson: "当面核对本人和证件", SeenByVideo: "视频核对本人和证件", SeenInPhoto: "联系本人并查看证件照片",
}

var errPhotoAlone = fault.InvalidField("body.seen", "证件后六位和电话都没有对上，只看照片不能通过；请当面或者通过视频核对本人和证件")

// Verify approves a pending request to link an account to a home (绑定), after a clerk has checked the resident's
// identity (核实). The argument seen says how the clerk checked it, such as in person. Verify does not change the owners'
// list. If the approved owner is missing from that list, staff still have to correct it.
func (s *Service) Verify(ctx context.Context, caller model.Caller, id string, seen CheckMethod) (View, error) {
	return s.decideBinding(ctx, caller, id, SeenWords[seen], func(tx *gorm.DB, b *model.Binding,
		p *model.Property) (string, error) {
		if p.RetiredAt != nil {
			return "", registry.ErrPropertyRetired
		}
		a, err := s.readApplicant(tx, b)
		if err != nil {
			return "", err
		}
		namesake := s.FindNamesake(a.owners, a.name)
		if seen == SeenInPhoto && !a.matches(namesake) {
			return "", errPhotoAlone
		}
		b.Status = model.BindingVerified
		b.Proof = a.proofOf(seen, namesake)
		if b.Relation != model.RelationOwner {
			return fmt.Sprintf(textAdmitted, p.Label), nil
		}
		if err := refuseDeceased(tx, p.ID, namesake); err != nil {
			return "", err
		}
		b.OwnerID = namesake
		return fmt.Sprintf(textVerified, p.Label), nil
	})
}

// VerifyAndMend approves an owner's request to link an account to a home (绑定), and corrects the owners' list to include
// that owner. It also accepts a request that was approved earlier, if the owner is still not listed. Some corrections
// take effect only after a second clerk confirms them, which that clerk does by calling VerifyAndMend with the same
// correction.
func (s *Service) VerifyAndMend(ctx context.Context, caller model.Caller, id string, m ListCorrection, reason string,
	dryRun bool) (View, *endings.View, error) {
	waiting, err := s.findSameProposal(ctx, caller, id, m)
	if err != nil {
		return View{}, nil, err
	}
	var view *endings.View
	if waiting != "" {
		view, err = s.Endings.Confirm(ctx, caller, waiting, reason, dryRun)
	} else {
		q := endings.Request{Kind: KindMending, SubjectID: id, Cause: m.List, Reason: reason, Input: m}
		view, err = s.Endings.Submit(ctx, caller, q, dryRun)
	}
	if err != nil {
		return View{}, nil, err
	}
	bound, err := s.ReadBinding(s.DB.Read(ctx), id)
	return bound, view, err
}

// findSameProposal checks whether another clerk has already proposed m, a correction of the owners' list, for the
// binding request (绑定申请) with the given id. It returns the id of that change record (变更登记) if the record still awaits a
// second clerk's confirmation, and "" otherwise.
func (s *Service) findSameProposal(ctx context.Context, caller model.Caller, id string,
	m ListCorrection) (string, error) {
	db := s.DB.Read(ctx)
	row, err := endings.FindProposal(db, KindMending, id)
	if errors.Is(err, endings.ErrNotWaiting) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	run, err := s.Endings.Open(ctx, db, caller, row.ID)
	if err != nil {
		return "", err
	}
	var proposed ListCorrection
	if err := run.ReadInput(&proposed); err != nil {
		return "", err
	}
	if row.RequestedBy == caller.ID || !reflect.DeepEqual(proposed, m) {
		return "", nil
	}
	return row.ID, nil
}
