package lifts

import (
	"cmp"
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
	"gongdi/service/support/messages"
)

// Errors about a stairwell's organiser (牵头人).
var (
	ErrHasOrganiser  = fault.New(fault.Conflict, "organiser_taken", "本单元已经有人报名牵头了，一个单元只有一位牵头人")
	ErrNoVolunteer   = fault.New(fault.Conflict, "no_volunteer", "本单元现在没有人报名牵头，报名的业主可能已经退出")
	ErrOrganiserOnly = fault.New(fault.Forbidden, "organiser_only", "只有社区确认的牵头人可以办理")
)

// Organisers is an SQL subquery of the organisers and volunteers who hold their place: each is still bound as an owner
// to a home of the stairwell. A binding that was verified anew does not bring the role back. The subquery takes the
// current time as @now.
const Organisers = `(SELECT o.* FROM lift_organisers o JOIN ` + registry.ActiveBindingsNow + ` b ON b.id = o.binding_id
JOIN properties p ON p.id = b.property_id AND p.unit_id = o.unit_id
WHERE b.relation = 'owner' AND (b.was_reopened = 0 OR b.decided_at <= o.volunteered_at)
AND ` + registry.NotRetired + ")"

// Organiser is a stairwell's organiser, or the owner who has volunteered and waits for a clerk.
type Organiser struct {
	model.LiftOrganiser
	Owner
}

// IsConfirmedAs reports whether there is an organiser whom a clerk has confirmed, and it is the given resident.
func (o *Organiser) IsConfirmedAs(residentID string) bool {
	return o != nil && o.ConfirmedAt != nil && o.ResidentID == residentID
}

func (s *Service) findOrganiser(tx *gorm.DB, unitID string) (*Organiser, error) {
	row, err := store.First[model.LiftOrganiser](tx, "the organiser of unit "+unitID,
		"SELECT * FROM "+Organisers+" x WHERE x.unit_id = @unit", map[string]any{"now": s.Now(), "unit": unitID})
	if err != nil || row == nil {
		return nil, err
	}
	owner, err := s.readOwner(tx, row.ResidentID, row.PropertyID)
	if err != nil {
		return nil, err
	}
	return &Organiser{LiftOrganiser: *row, Owner: *owner}, nil
}

// FindOrganiser returns a stairwell's organiser or volunteer, or nil if the place is free.
func (s *Service) FindOrganiser(ctx context.Context, unitID string) (*Organiser, error) {
	return s.findOrganiser(s.DB.Read(ctx), unitID)
}

// lockOrganiser is findOrganiser for a transaction that changes the organiser or the trial. It locks the stairwell's
// request, because a free place has no row to lock.
func (s *Service) lockOrganiser(tx *gorm.DB, unitID string) (*Organiser, error) {
	if _, err := s.lockRequest(tx, unitID); err != nil {
		return nil, err
	}
	return s.findOrganiser(tx, unitID)
}

// ListLedHomes returns the ids of the homes from which a resident leads a lift as the confirmed organiser.
func (s *Service) ListLedHomes(ctx context.Context, residentID string) ([]string, error) {
	return store.All[string](s.DB.Read(ctx), "the lifts that a resident leads",
		"SELECT x.property_id FROM "+Organisers+" x WHERE x.resident_id = @id AND x.confirmed_at IS NOT NULL",
		map[string]any{"now": s.Now(), "id": residentID})
}

// Volunteer offers the owner of a home as the stairwell's organiser, and asks the community for a plan. If the caller
// already holds the place, it only stores whether the stairwell's owners may read the caller's number; nil keeps that.
func (s *Service) Volunteer(ctx context.Context, caller model.Caller, home *registry.BoundHome,
	showsPhone *bool) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		present, err := s.lockOrganiser(tx, home.UnitID)
		switch {
		case err != nil:
			return err
		case present == nil:
			return s.storeVolunteer(tx, caller, home, showsPhone != nil && *showsPhone)
		case present.ResidentID != caller.ID:
			return ErrHasOrganiser
		case showsPhone == nil:
			return nil
		}
		return storeShowsPhone(tx, caller, home.UnitID, *showsPhone)
	})
}

// SetShowsPhone stores whether a stairwell's owners may read the caller's number. It does nothing unless the caller is
// the organiser or volunteer, so that a tick on a stale page does not volunteer again.
func (s *Service) SetShowsPhone(ctx context.Context, caller model.Caller, unitID string, shows bool) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error { return storeShowsPhone(tx, caller, unitID, shows) })
}

func storeShowsPhone(tx *gorm.DB, caller model.Caller, unitID string, shows bool) error {
	return store.Exec(tx, "store who reads the organiser's number in unit "+unitID,
		"UPDATE lift_organisers SET shows_phone = ? WHERE unit_id = ? AND resident_id = ?", shows, unitID, caller.ID)
}

func (s *Service) storeVolunteer(tx *gorm.DB, caller model.Caller, home *registry.BoundHome, showsPhone bool) error {
	owner, err := s.readOwner(tx, caller.ID, home.PropertyID)
	if err != nil {
		return err
	}
	// A predecessor whose binding has ended leaves a row and a trial behind.
	if err := deleteOrganiser(tx, home.UnitID); err != nil {
		return err
	}
	row := model.LiftOrganiser{UnitID: home.UnitID, ResidentID: caller.ID, PropertyID: home.PropertyID,
		BindingID: owner.bindingID, ShowsPhone: showsPhone, VolunteeredAt: s.Now()}
	if err := store.Create(tx, "store the volunteer of unit "+home.UnitID, &row); err != nil {
		return err
	}
	return s.requestPlan(tx, home.UnitID)
}

// deleteOrganiser frees a stairwell's place. The trial goes too, because it is shown as that organiser's estimate.
func deleteOrganiser(tx *gorm.DB, unitID string) error {
	if err := deleteTrial(tx, unitID); err != nil {
		return err
	}
	return store.Exec(tx, "delete the organiser of unit "+unitID, "DELETE FROM lift_organisers WHERE unit_id = ?", unitID)
}

// StepDown ends the caller's role as a stairwell's organiser or volunteer. It does nothing for anybody else.
func (s *Service) StepDown(ctx context.Context, caller model.Caller, unitID string) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		present, err := s.lockOrganiser(tx, unitID)
		if err != nil || present == nil || present.ResidentID != caller.ID {
			return err
		}
		return s.endOrganiser(tx, present)
	})
}

// endOrganiser frees the place. It notifies the stairwell's owners if they had been told of the organiser.
func (s *Service) endOrganiser(tx *gorm.DB, o *Organiser) error {
	if err := deleteOrganiser(tx, o.UnitID); err != nil || o.ConfirmedAt == nil {
		return err
	}
	return s.notifyNeighbours(tx, ownersOfUnit, o.UnitID, newOrganiserNews(o.UnitID, "装电梯现在没有牵头人了",
		o.introduce()+"，不再牵头，也看不到各家的进度了。装电梯的事照常办，愿意牵头的可以报名。"))
}

// ConfirmOrganiser makes a stairwell's volunteer its organiser, and tells its owners who that is and what the organiser
// sees. A repeat does nothing.
func (s *Service) ConfirmOrganiser(ctx context.Context, caller model.Caller, u *Unit) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		o, err := s.lockOrganiser(tx, u.ID)
		switch {
		case err != nil:
			return err
		case o == nil:
			return ErrNoVolunteer
		case o.ConfirmedAt != nil:
			return nil
		}
		err = store.Exec(tx, "confirm the organiser of unit "+u.ID,
			"UPDATE lift_organisers SET confirmed_by = ?, confirmed_at = ? WHERE unit_id = ?", caller.ID, s.Now(), u.ID)
		if err != nil {
			return err
		}
		if err := s.notifyNeighbours(tx, ownersOfUnit, u.ID, announceOrganiser(u, o)); err != nil {
			return err
		}
		return s.auditOrganiser(ctx, tx, caller, u, o, "confirm_organiser")
	})
}

// DismissOrganiser ends the role of a stairwell's organiser, or declines its volunteer. It does nothing if the place is
// free.
func (s *Service) DismissOrganiser(ctx context.Context, caller model.Caller, u *Unit) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		o, err := s.lockOrganiser(tx, u.ID)
		if err != nil || o == nil {
			return err
		}
		if err := s.endOrganiser(tx, o); err != nil {
			return err
		}
		if o.ConfirmedAt == nil {
			news := newOrganiserNews(u.ID, "社区这次没有请您牵头装电梯", u.Label+"。谢谢您报名，有疑问请联系社区。")
			if err := messages.Send(tx, []string{o.ResidentID}, news, s.Now()); err != nil {
				return err
			}
		}
		return s.auditOrganiser(ctx, tx, caller, u, o, "dismiss_organiser")
	})
}

func announceOrganiser(u *Unit, o *Organiser) messages.Notification {
	return newOrganiserNews(u.ID, "装电梯有牵头人了", fmt.Sprintf("%s的牵头人是%s。牵头人看得到哪几户还没投票、签字、交钱，"+
		"看不到各家想不想装、选了什么、说的理由和电话。牵头人不收钱。", u.Label, o.introduce()))
}

func newOrganiserNews(unitID, headline, details string) messages.Notification {
	return messages.Notification{Kind: "lift_organiser", AboutType: "unit", AboutID: unitID, PushText: headline,
		Text: headline + "\n" + details}
}

func (s *Service) auditOrganiser(ctx context.Context, tx *gorm.DB, caller model.Caller, u *Unit, o *Organiser,
	verb string) error {
	return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.PlanLifts, Verb: verb, ObjectType: "property",
		ObjectID: o.PropertyID, AreaCode: u.AreaCode})
}

// Owner is an owner as the neighbours would know them as their organiser.
type Owner struct {
	Name, Room string
	Phone      string // the number on the binding; empty if it has none

	bindingID string
}

func (o *Owner) introduce() string { return o.Name + "，住" + o.Room }

// ownersBinding selects a resident's binding as an owner of a home. A binding that a phone number verified may have no
// name, so the name on the owners' list is selected too.
const ownersBinding = `SELECT b.id, b.name, b.phone, p.room, COALESCE(l.name, '') AS listed_name
FROM ` + registry.ActiveBindings + ` b JOIN properties p ON p.id = b.property_id
LEFT JOIN ` + registry.OwnerLinks + ` l ON l.owner_id = b.owner_id AND b.representation_id = ''
WHERE b.resident_id = ? AND b.property_id = ? AND b.relation = 'owner' ORDER BY b.id LIMIT 1`

// ReadOwner returns how a resident who owns a home would be introduced to the neighbours.
func (s *Service) ReadOwner(ctx context.Context, residentID, propertyID string) (*Owner, error) {
	return s.readOwner(s.DB.Read(ctx), residentID, propertyID)
}

func (s *Service) readOwner(tx *gorm.DB, residentID, propertyID string) (*Owner, error) {
	type binding struct {
		ID, Room   string
		Name       string `gorm:"serializer:encrypted" vault:"binding.name"`
		Phone      string `gorm:"serializer:encrypted" vault:"binding.phone"`
		ListedName string `gorm:"serializer:encrypted" vault:"owner.name"`
	}
	homes := []string{propertyID}
	b, err := store.One[binding](tx, "an owner of home "+propertyID, ownersBinding, s.Now(), homes, homes, residentID,
		propertyID)
	if err != nil {
		return nil, err
	}
	return &Owner{Name: cmp.Or(b.Name, b.ListedName, "一位业主"), Room: b.Room, Phone: b.Phone, bindingID: b.ID}, nil
}
