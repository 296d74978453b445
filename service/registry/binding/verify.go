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
	"gongdi/service/support/messages"
)

// Seen is how a clerk has checked an applicant and her papers.
type Seen string

// The ways. An empty one means in person.
const (
	SeenInPerson Seen = "in_person"
	SeenByVideo  Seen = "video"
	SeenInPhoto  Seen = "photo" // with a telephone call; enough only where the digits or the phone matched
)

// SeenWords are the ways in the office's words.
var SeenWords = map[Seen]string{
	SeenInPerson: "当面核对本人和证件", SeenByVideo: "视频核对本人和证件", SeenInPhoto: "联系本人并查看证件照片",
}

var errPhotoAlone = fault.InvalidField("body.seen", "证件后六位和电话都没有对上，只看照片不能通过；请当面或者通过视频核对本人和证件")

// Verify accepts a pending binding whose resident has shown who they are (核实). The list stays as it is, so an owner
// whom it lacks leaves a task.
func (s *Service) Verify(ctx context.Context, caller model.Caller, id string, seen Seen) (Bound, error) {
	return s.decideBinding(ctx, caller, id, SeenWords[seen], func(tx *gorm.DB, b *model.Binding,
		p *model.Property) (none messages.Notification, _ error) {
		if p.RetiredAt != nil {
			return none, registry.ErrPropertyRetired
		}
		a, err := s.readApplicant(tx, b)
		if err != nil {
			return none, err
		}
		namesake := s.FindNamesake(a.owners, a.name)
		if seen == SeenInPhoto && !a.matches(namesake) {
			return none, errPhotoAlone
		}
		b.Status = model.BindingVerified
		b.Proof = a.proofOf(seen, namesake)
		if b.Relation != model.RelationOwner {
			return registry.NewNotification(registry.MessageVerified, b.ID, fmt.Sprintf(textAdmitted, p.Label)), nil
		}
		if err := refuseDeceased(tx, p.ID, namesake); err != nil {
			return none, err
		}
		b.OwnerID = namesake
		return registry.NewNotification(registry.MessageVerified, b.ID, fmt.Sprintf(textVerified, p.Label)), nil
	})
}

// VerifyAndMend accepts an owner's request and puts her on the list; for an unlisted binding it does the latter.
// Where that needs a second person, the same answer from another clerk confirms it.
func (s *Service) VerifyAndMend(ctx context.Context, caller model.Caller, id string, m Mending, reason string,
	dryRun bool) (Bound, *endings.View, error) {
	waiting, err := s.findSameProposal(ctx, caller, id, m)
	if err != nil {
		return Bound{}, nil, err
	}
	var view *endings.View
	if waiting != "" {
		view, err = s.Endings.Confirm(ctx, caller, waiting, reason, dryRun)
	} else {
		q := endings.Request{Kind: KindMending, SubjectID: id, Cause: m.List, Reason: reason, Input: m}
		view, err = s.Endings.Submit(ctx, caller, q, dryRun)
	}
	if err != nil {
		return Bound{}, nil, err
	}
	bound, err := s.ReadBinding(s.DB.Read(ctx), id)
	return bound, view, err
}

// findSameProposal returns the id of the ending in which another account has proposed this answer; empty for none.
func (s *Service) findSameProposal(ctx context.Context, caller model.Caller, id string, m Mending) (string, error) {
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
	var proposed Mending
	if err := run.ReadInput(&proposed); err != nil {
		return "", err
	}
	if row.RequestedBy == caller.ID || !reflect.DeepEqual(proposed, m) {
		return "", nil
	}
	return row.ID, nil
}
