package doubts

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/title"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// Errors returned when an owner tries to declare that a ballot or other record entered by staff is not theirs (否认).
var (
	ErrNothingToDeny = fault.New(fault.Conflict, "nothing_to_deny", "没有工作人员代为录入、仍然有效的记录")
	ErrDenialDecided = fault.New(fault.Conflict, "denial_decided", "这一项已经核实过了；还有疑问请找街道")
	ErrNotOwnerThen  = fault.New(fault.Forbidden, "not_owner_then", "只有当时的产权人或其继承人可以否认")
)

// Target identifies the act that an owner says is not theirs (否认). EntryID names a record that staff entered. In a
// clerk's request, PropertyID names its home.
type Target struct {
	EntryID    string
	PropertyID string
	homes      []string
	entry      *Doubt // set in a resident's request
}

// Locate finds the homes of the act that an owner says is not theirs (否认), and returns t with them filled in. It
// returns a not-found error if the caller is a clerk and the home is outside their area. A resident gets that error
// unless the act is among their own entries (see ListOwn).
func (s *Service) Locate(ctx context.Context, caller model.Caller, t Target) (*Target, error) {
	db := s.DB.Read(ctx)
	if caller.Kind != model.StaffSession {
		own, err := s.listOwn(db, caller.ID)
		t.entry = findDoubtByID(own, t.EntryID)
		if t.entry == nil {
			return nil, cmp.Or[error](err, fault.ErrNotFound)
		}
		t.homes = listHomes(t.entry.Acts)
		return &t, nil
	}
	estate, err := store.One[model.Estate](db, "the estate of home "+t.PropertyID,
		"SELECT e.area_code FROM properties p JOIN estates e ON e.id = p.estate_id WHERE p.id = ?", t.PropertyID)
	if err != nil {
		return nil, err
	}
	if !caller.Covers(estate.AreaCode) {
		return nil, fault.ErrNotFound
	}
	t.homes = []string{t.PropertyID}
	return &t, nil
}

// Denial (否认) is an owner's statement that an act entered by staff is not theirs (不是我签的). Name is used only when a
// clerk records the denial at the counter.
type Denial struct {
	Name  string `json:"name" minLength:"1" maxLength:"50" doc:"the name of the owner or heir who came to the counter"`
	Words string `json:"words,omitempty" maxLength:"500"`
}

// DoubtState is the ID and status of a disputed act (存疑事项). It is the API response after an owner denies an act or a
// clerk rules on it.
type DoubtState struct {
	ID     string            `json:"id"`
	Status model.DoubtStatus `json:"status" enum:"@doubt_status"`
}

// Deny records an owner's statement that a staff-entered act, such as a paper ballot, is not theirs (否认). The act stays
// in effect until a clerk rules on it. Until then, repeating the call returns the same record.
func (s *Service) Deny(ctx context.Context, caller model.Caller, t *Target, in Denial) (DoubtState, error) {
	_, first, err := s.findDeniable(s.DB.Read(ctx), caller, t, in.Name)
	if err != nil {
		return DoubtState{}, err
	}
	// A vote whose counting has ended is sealed (封存) before a denial can affect it.
	if err := s.Voting.SealIfOverByID(ctx, first.MotionID); err != nil {
		return DoubtState{}, err
	}
	// The cached tally of a sealed vote includes the number of disputed ballots.
	defer s.Voting.Tallies.Drop(first.MotionID)
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (DoubtState, error) {
		if _, err := s.lockHomeAndVote(tx, first); err != nil {
			return DoubtState{}, err
		}
		e, d, err := s.findDeniable(tx, caller, t, in.Name)
		if err != nil {
			return DoubtState{}, err
		}
		if d.Status == "" {
			err = s.storeDenial(ctx, tx, caller, d, in, e.listDeniers(d))
		}
		return DoubtState{ID: d.ID, Status: d.Status}, err
	})
}

// lockHomeAndVote takes database locks on the home and the vote, if any, of a disputed act, and returns the vote.
// Sealing a result (封存) locks the vote too, so the two cannot overlap, even on a cluster.
func (s *Service) lockHomeAndVote(tx *gorm.DB, d *Doubt) (*model.Motion, error) {
	if err := s.Registry.LockHome(tx, d.Latest().PropertyID); err != nil || d.MotionID == "" {
		return nil, err
	}
	return s.Voting.LockMotion(tx, d.MotionID)
}

func (s *Service) findDeniable(db *gorm.DB, caller model.Caller, t *Target, name string) (*entries, *Doubt, error) {
	e, err := s.readEntries(db, t.homes)
	if err != nil {
		return nil, nil, err
	}
	d := findDoubtByID(e.all, t.EntryID)
	switch {
	case d == nil || d.Status == model.DoubtStruck || d.Status == model.DoubtUnneeded:
		return nil, nil, ErrNothingToDeny
	case caller.Kind != model.StaffSession && !slices.Contains(e.listDeniers(d), caller.ID):
		return nil, nil, ErrNotOwnerThen
	case d.Status == model.DoubtStands:
		return nil, nil, ErrDenialDecided
	case caller.Kind == model.StaffSession:
		return e, d, s.checkName(db, e, d.Latest(), strings.TrimSpace(name))
	}
	return e, d, nil
}

// checkName validates the name of a person who comes to the office to deny (否认) a ballot, signature or other act made
// in a home's name. It returns ErrNotOwnerThen if the person is a present or former owner, but is neither an owner at
// the time of the act nor such an owner's heir. For a ballot, that time is the vote's publication. It accepts a name
// that is no owner's, because the person may be an heir; the clerk checks that.
func (s *Service) checkName(db *gorm.DB, e *entries, a *model.Act, name string) error {
	if name == "" {
		return fault.InvalidField("body.name", "请填写来人的姓名")
	}
	households, err := registry.ReadHouseholds(db, s.Vault, []string{a.PropertyID}, s.Now())
	if err != nil {
		return err
	}
	var refusal error
	for _, m := range households[a.PropertyID].Members {
		if !m.IsOwner || m.Name != name {
			continue
		}
		if e.titles.Of(a.PropertyID).Owned(title.Binding{OwnerID: m.ID}, newTitleAct(a)) {
			return nil
		}
		refusal = ErrNotOwnerThen
	}
	return refusal
}

func (s *Service) storeDenial(ctx context.Context, tx *gorm.DB, caller model.Caller, d *Doubt, in Denial,
	owners []string) error {
	d.Status = model.DoubtOpen
	d.RaisedAt = s.Now()
	d.Name = s.Vault.Encrypt(nameField, strings.TrimSpace(in.Name))
	d.Words = s.Vault.Encrypt(wordsField, strings.TrimSpace(in.Words))
	if caller.Kind == model.StaffSession {
		d.RecordedBy = caller.ID
	} else {
		d.ResidentID = caller.ID
		if err := s.storeSeen(tx, caller.ID, d); err != nil {
			return err
		}
	}
	if err := tx.Create(&d.Doubt).Error; err != nil {
		return fmt.Errorf("store denial %s: %w", d.ID, err)
	}
	others := slices.DeleteFunc(owners, func(id string) bool { return id == caller.ID })
	told := d.newMessage("act_denied", "您家有人说“不是我签的”，街道会核实", "如果是您签的，请告诉街道。")
	if err := messages.Send(tx, others, told, s.Now()); err != nil {
		return err
	}
	estate, err := readEstate(tx, d.EstateID)
	if err != nil {
		return err
	}
	told = d.newMessage("office_denial", "有业主否认代录的签字，请核实", estate.Name+"。")
	if err := messages.NotifyDesks(tx, []string{model.StreetDepartment}, estate.AreaCode, told, s.Now()); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, d.homeIn(estate), "deny", "")
}

func (d *Doubt) newMessage(kind, headline, detail string) messages.Notification {
	a := d.Latest()
	text := fmt.Sprintf("%s\n%s在“%s”上的%s。%s", headline, a.Label, a.Title, model.ActWords[a.Kind], detail)
	return messages.Notification{Kind: kind, AboutType: "doubt", AboutID: a.PropertyID, PushText: headline,
		Text: store.FitColumn(text, 400)}
}

func readEstate(db *gorm.DB, id string) (*model.Estate, error) {
	return store.One[model.Estate](db, "estate "+id, "SELECT * FROM estates WHERE id = ?", id)
}

func (d *Doubt) homeIn(estate *model.Estate) model.Object {
	return model.Object{Type: "property", ID: d.Latest().PropertyID, AreaCode: estate.AreaCode}
}
