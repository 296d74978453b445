package representation

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
)

// Errors returned when staff decide on or end a person's authority to act for an owner (代表资格).
var (
	ErrRepresentationDecided = fault.New(fault.Conflict, "representation_decided", "这项代表资格已经审核过或已经结束")
	ErrOwnRepresentation     = fault.New(fault.Forbidden, "own_representation", "不能审核自己录入的代表资格，请由另一名工作人员审核")
	ErrRepresentativeUnknown = fault.New(fault.Conflict, "representative_unknown",
		"代表人尚未在微信里验证这个手机号，请其先登录并验证；只用纸质投票的，不填手机号")
)

// NameField is the vault field of a representative's name.
const NameField vault.Field = "representation.name"

const (
	representativePhone vault.Field = "representation.phone"
	representationWords vault.Field = "representation.words"
	residentPhone       vault.Field = "resident.phone" // the same vault field as in package identity
)

// NewRepresentation is the input for recording a representation (代表资格): a person's right to act for an owner.
type NewRepresentation struct {
	PropertyID string        `json:"property_id" minLength:"1" maxLength:"64"`
	OwnerID    string        `json:"owner_id,omitempty" maxLength:"64" doc:"the id of the owner who is represented; if omitted, all owners of the home are represented"`
	Basis      model.Basis   `json:"basis" enum:"@basis"`
	Name       string        `json:"name" minLength:"1" maxLength:"100"`
	Phone      string        `json:"phone,omitempty" maxLength:"20" doc:"the representative's phone number, if the representative votes on a phone"`
	Words      string        `json:"words" minLength:"1" maxLength:"500" doc:"a description of the basis of the representation, and of the papers that prove it"`
	Until      *time.Time    `json:"until,omitempty"`
	DiedOn     quantity.Date `json:"died_on,omitempty" format:"date" doc:"for an heir: the owner's date of death; if omitted, normally the day of approval. Approval records the death of the owner in owner_id, or of the only owner, unless it is already recorded"`
	Papers     []string      `json:"file_ids" minItems:"1" maxItems:"9"`
}

// Representative is a representation (代表资格) as displayed to staff.
type Representative struct {
	ID          string                     `json:"id"`
	PropertyID  string                     `json:"property_id"`
	Label       string                     `json:"label"`
	OwnerID     string                     `json:"owner_id,omitempty"`
	OwnerMasked string                     `json:"owner_masked,omitempty"`
	DiedOn      quantity.Date              `json:"died_on,omitempty" format:"date"`
	Basis       model.Basis                `json:"basis" enum:"@basis"`
	Name        string                     `json:"name"`
	PhoneMasked string                     `json:"phone_masked"`
	Words       string                     `json:"words"`
	Status      model.RepresentationStatus `json:"status" enum:"@representation_status"`
	OnPhone     bool                       `json:"on_phone" doc:"true if the representative votes on a phone; false if on paper only"`
	Until       *time.Time                 `json:"until,omitempty"`
	Files       []string                   `json:"file_ids"`
	Reason      string                     `json:"reason,omitempty"`
}

// Represent records a pending representation (代表资格), by which somebody votes in an owner's place, with its supporting
// documents. Another member of staff must approve it.
func (s *Service) Represent(ctx context.Context, caller model.Caller, n NewRepresentation) (Representative, error) {
	err := s.CheckPropertyInArea(ctx, caller, n.PropertyID)
	if errors.Is(err, fault.ErrNotFound) {
		err = fault.InvalidField("body.property_id", "没有找到这一户")
	}
	if err != nil {
		return Representative{}, err
	}
	n.Name = rule.Clean(n.Name, registry.NameLimit)
	switch {
	case rule.IsBlank(n.Name):
		return Representative{}, fault.InvalidField("body.name", "请填写代表人姓名")
	case n.DiedOn != "" && (n.Basis != model.BasisHeir || n.DiedOn > quantity.DateOf(s.Now()) || n.DiedOn < "1949"):
		return Representative{}, fault.InvalidField("body.died_on", "请核对去世日期：只在登记继承人时填写，不能晚于今天")
	case n.Until != nil && !n.Until.After(s.Now()):
		return Representative{}, fault.InvalidField("body.until", "期限应在现在之后")
	}
	if n.Phone != "" {
		phone, sound := rule.CleanPhone(n.Phone)
		if !sound {
			return Representative{}, fault.InvalidField("body.phone", "手机号不正确")
		}
		n.Phone = phone
	}
	id, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (string, error) { return s.insertRepresentation(ctx, tx, caller, n) })
	if err != nil {
		return Representative{}, err
	}
	return s.readRepresentative(s.DB.Read(ctx), id)
}

func (s *Service) insertRepresentation(ctx context.Context, tx *gorm.DB, caller model.Caller,
	n NewRepresentation) (string, error) {
	var p model.Property
	if err := tx.Raw(registry.PropertyByID, n.PropertyID).Take(&p).Error; err != nil {
		return "", fmt.Errorf("read home %s: %w", n.PropertyID, err)
	}
	if p.RetiredAt != nil {
		return "", registry.ErrPropertyRetired
	}
	owners, err := registry.ReadOwners(tx, []string{n.PropertyID})
	if err != nil {
		return "", err
	}
	isOwner := func(o model.Owner) bool { return o.ID == n.OwnerID }
	if n.OwnerID != "" && !slices.ContainsFunc(owners[n.PropertyID], isOwner) {
		return "", fault.InvalidField("body.owner_id", "没有找到这位产权人")
	}
	area, err := s.AreaOf(tx, p.EstateID)
	if err != nil {
		return "", err
	}
	r := model.Representation{
		ID: store.NewID(), EstateID: p.EstateID, AreaCode: area, PropertyID: p.ID, OwnerID: n.OwnerID, Basis: n.Basis,
		Name: s.Vault.Encrypt(NameField, n.Name), Phone: s.Vault.Encrypt(representativePhone, n.Phone),
		PhoneIndex: s.Vault.Index(residentPhone, n.Phone), Words: s.Vault.Encrypt(representationWords, n.Words),
		Status: model.RepresentationPending, EnteredBy: caller.ID, EnteredAt: s.Now(), DiedOn: n.DiedOn,
	}
	if n.Until != nil {
		r.UntilAt = new(store.Millisecond(*n.Until))
	}
	if err := tx.Create(&r).Error; err != nil {
		return "", fmt.Errorf("keep a representation: %w", err)
	}
	if err := files.Attach(tx, caller, Papers(r.ID), n.Papers, "body.file_ids"); err != nil {
		return "", err
	}
	return r.ID, s.Audit.Record(ctx, tx, representationEntry(caller, &r, "enter_representation", ""))
}

// Papers returns the key under which a representation's supporting documents are attached.
func Papers(id string) model.About { return model.About{Type: "representation", ID: id} }

func representationEntry(caller model.Caller, r *model.Representation, verb, reason string) audit.Entry {
	return audit.Entry{
		Actor: caller, Right: model.DecideBindings, Verb: verb, ObjectType: "representation", ObjectID: r.ID,
		AreaCode: r.AreaCode, Reason: reason,
	}
}

const representationByID = "SELECT * FROM representations WHERE id = ?"

// CheckRepresentationInArea returns a not-found error unless the representation lies in the caller's area.
func (s *Service) CheckRepresentationInArea(ctx context.Context, caller model.Caller, id string) error {
	return s.RequireInArea(ctx, caller, "SELECT id, area_code FROM representations WHERE id = ?", id)
}

// DecideRepresentation approves or rejects a representation (代表资格, a person's right to act for an owner) that another
// member of staff entered. An approved representative with a phone number is bound to the home with an owner's rights.
func (s *Service) DecideRepresentation(ctx context.Context, caller model.Caller, id string, approve bool,
	reason string) (Representative, error) {
	return s.changeRepresentation(ctx, caller, id, func(tx *gorm.DB, r *model.Representation) (string, error) {
		if r.Status != model.RepresentationPending {
			return "", ErrRepresentationDecided
		}
		if err := identity.CheckDifferentPerson(caller, r.EnteredBy, ErrOwnRepresentation); err != nil {
			return "", err
		}
		now := s.Now()
		r.DecidedBy, r.DecidedAt, r.Reason = caller.ID, &now, reason
		if !approve {
			r.Status = model.RepresentationRefused
			return "refuse_representation", nil
		}
		if err := s.followDeath(ctx, tx, caller, r); err != nil {
			return "", err
		}
		r.Status = model.RepresentationActive
		return "approve_representation", s.bindRepresentative(tx, r)
	})
}

// EndRepresentation ends an active representation (代表资格, a person's right to act for an owner) and records the reason.
// Ballots already cast remain valid.
func (s *Service) EndRepresentation(ctx context.Context, caller model.Caller, id,
	reason string) (Representative, error) {
	return s.changeRepresentation(ctx, caller, id, func(tx *gorm.DB, r *model.Representation) (string, error) {
		if r.Status != model.RepresentationActive {
			return "", ErrRepresentationDecided
		}
		now := s.Now()
		r.Status, r.Reason, r.EndedBy, r.EndedAt = model.RepresentationEnded, reason, caller.ID, &now
		if r.ResidentID != "" {
			told := messages.Notification{Kind: registry.MessageEnded, AboutType: "representation", AboutID: r.ID,
				Text: "您不再代产权人投票，有疑问请联系社区\n原因：" + reason, PushText: "您不再代产权人投票"}
			if err := messages.Send(tx, []string{r.ResidentID}, told, now); err != nil {
				return "", err
			}
		}
		return "end_representation", endRepresented(tx, []string{r.ID}, now)
	})
}

func (s *Service) changeRepresentation(ctx context.Context, caller model.Caller, id string,
	change func(*gorm.DB, *model.Representation) (string, error)) (Representative, error) {
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		var r model.Representation
		if err := tx.Raw(s.DB.Locked(representationByID), id).Take(&r).Error; err != nil {
			return fmt.Errorf("hold representation %s: %w", id, err)
		}
		verb, err := change(tx, &r)
		if err != nil {
			return err
		}
		if err := store.Update(tx, "save representation "+id, id, &r); err != nil {
			return err
		}
		return s.Audit.Record(ctx, tx, representationEntry(caller, &r, verb, r.Reason))
	})
	if err != nil {
		return Representative{}, err
	}
	return s.readRepresentative(s.DB.Read(ctx), id)
}

func (s *Service) bindRepresentative(tx *gorm.DB, r *model.Representation) error {
	if r.PhoneIndex == "" {
		return nil
	}
	residents, err := identity.ResidentsByPhone(tx, r.PhoneIndex)
	if err != nil {
		return err
	}
	if len(residents) == 0 {
		return ErrRepresentativeUnknown
	}
	r.ResidentID = residents[0]
	name, err := s.Vault.Decrypt(NameField, r.Name)
	if err != nil {
		return fmt.Errorf("read representation %s: %w", r.ID, err)
	}
	version, _, err := s.Identity.PrivacyOfHome(tx, r.PropertyID)
	if err != nil {
		return err
	}
	b := model.Binding{
		ID: store.NewID(), ResidentID: r.ResidentID, PropertyID: r.PropertyID, EstateID: r.EstateID, OwnerID: r.OwnerID,
		Relation: model.RelationOwner, Status: model.BindingVerified, Proof: model.ProofDocument,
		Name:             s.Vault.Encrypt(registry.BoundNameField, name),
		RepresentationID: r.ID, UntilAt: r.UntilAt, PrivacyVersion: version, DecidedBy: r.DecidedBy, DecidedAt: r.DecidedAt,
		CreatedAt: *r.DecidedAt,
	}
	label, err := registry.ReadHomeLabel(tx, b.PropertyID)
	if err != nil {
		return err
	}
	if err := s.AddBinding(tx, &b, label); err != nil {
		return err
	}
	return messages.Send(tx, []string{b.ResidentID}, registry.NewNotification(registry.MessageVerified, b.ID,
		"社区核实好了，您可以代产权人投票\n房子："+label+
			"。"), *r.DecidedAt)
}

func endRepresented(tx *gorm.DB, ids []string, now time.Time) error {
	return store.Exec(tx, "end the bindings of representatives",
		`UPDATE bindings SET status = 'ended', decided_at = ? WHERE status = 'verified'
AND representation_id IN ?`, now, ids)
}

// EndExpired sets the status of expired representations (代表资格) and of their bindings to ended. Their rights lapse
// without this job, so it may run late.
func (s *Service) EndExpired(ctx context.Context) error {
	now := s.Now()
	const over = "SELECT id FROM representations WHERE status = 'active' AND until_at <= ?"
	var ids []string
	if err := s.DB.Read(ctx).Raw(over, now).Scan(&ids).Error; err != nil || len(ids) == 0 {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := tx.Exec(`UPDATE representations SET status = 'ended', ended_at = until_at, reason = '期限届满'
WHERE id IN ? AND status = 'active'`, ids).Error; err != nil {
			return fmt.Errorf("end expired representations: %w", err)
		}
		return endRepresented(tx, ids, now)
	})
}

// Filter is the filter and page for a list of representations.
type Filter struct {
	Status        model.RepresentationStatus
	Offset, Limit int
}

const representationsOf = `FROM representations r JOIN properties p ON p.id = r.property_id
WHERE r.area_code BETWEEN ? AND (? = '' OR r.status = ?)`

// RepresentationsOf returns a page of the representations in the caller's area, the oldest first, and their total
// number.
func (s *Service) RepresentationsOf(ctx context.Context, caller model.Caller,
	q Filter) ([]Representative, int64, error) {
	db := s.DB.Read(ctx)
	ids, total, err := store.Page[string](db, store.List{
		Of: "representations", Columns: "r.id", From: representationsOf, Order: "r.entered_at, r.id",
		Args: []any{access.Area(caller.AreaCode), q.Status, q.Status},
	}, q.Offset, q.Limit)
	if err != nil {
		return nil, 0, err
	}
	out := make([]Representative, 0, len(ids))
	for _, id := range ids {
		r, err := s.readRepresentative(db, id)
		if err != nil {
			return nil, 0, err
		}
		out = append(out, r)
	}
	return out, total, nil
}

func (s *Service) readRepresentative(db *gorm.DB, id string) (Representative, error) {
	var r struct {
		model.Representation
		Label       string
		OwnerMasked string // the represented owner's masked name; empty if all owners are represented
	}
	if err := db.Raw(`SELECT r.*, p.label, COALESCE(o.name_masked, '') AS owner_masked FROM representations r
JOIN properties p ON p.id = r.property_id LEFT JOIN owners o ON o.id = r.owner_id WHERE r.id = ?`,
		id).Take(&r).Error; err != nil {
		return Representative{}, fmt.Errorf("read representation %s: %w", id, err)
	}
	name, errName := s.Vault.Decrypt(NameField, r.Name)
	phone, errPhone := s.Vault.Decrypt(representativePhone, r.Phone)
	words, errWords := s.Vault.Decrypt(representationWords, r.Words)
	if err := errors.Join(errName, errPhone, errWords); err != nil {
		return Representative{}, fmt.Errorf("read representation %s: %w", id, err)
	}
	papers, err := files.ListIDs(db, Papers(id))
	return Representative{
		ID: r.ID, PropertyID: r.PropertyID, Label: r.Label, OwnerID: r.OwnerID, Basis: r.Basis, Name: name,
		PhoneMasked: rule.MaskPhone(phone), Words: words, Status: r.Status, OnPhone: r.ResidentID != "",
		Until: r.UntilAt, Files: papers, Reason: r.Reason, OwnerMasked: r.OwnerMasked, DiedOn: r.DiedOn,
	}, err
}
