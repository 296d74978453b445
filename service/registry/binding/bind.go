package binding

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// BindRequest is a resident's request to link their account to a home (绑定). The relation "owner" is reserved for the
// owner in person or, if an organisation owns the home, its representative.
type BindRequest struct {
	PropertyID     string         `json:"property_id" minLength:"1" maxLength:"64"`
	Name           string         `json:"name,omitempty" maxLength:"100" doc:"the applicant's name; not required if phone_code yields a number that the owners' list has for this home"`
	IDLast6        string         `json:"id_last6,omitempty" maxLength:"12" doc:"the last six characters of the document number"`
	PhoneCode      string         `json:"phone_code,omitempty" maxLength:"200" doc:"the code that WeChat's phone number button returns"`
	Relation       model.Relation `json:"relation" enum:"owner,tenant,family"`
	PrivacyVersion string         `json:"privacy_version" maxLength:"64"`
	Details
}

// claim is a binding request together with the data loaded to evaluate it.
type claim struct {
	BindRequest
	residentID string
	phone      string
	refused    error        // error found before the transaction; returned unless the request is a replay
	home       homeBindings // the home's existing bindings, read inside the transaction
}

// lastSix matches the last six characters of an ID number. It accepts five, because some military officers' cards have
// numbers that short.
var lastSix = regexp.MustCompile(`^[0-9A-Z]{5,6}$`)

// Bind links a resident's account to a home (绑定). An owner is normally verified at once if the name matches the owners'
// list together with the last six characters of the ID number or the phone number. A request without a name can be
// verified by the listed phone number alone. Other requests are left pending, and the response never reveals which part
// did not match. Even a matching request can be left pending, for example if staff have unbound the account from this
// home before. It returns ErrTooManyTries or identity.ErrPrivacyNotAccepted where these apply.
func (s *Service) Bind(ctx context.Context, caller model.Caller, r BindRequest) (View, error) {
	if err := r.normalizeRequest(); err != nil {
		return View{}, err
	}
	if err := s.Identity.CheckPrivacy(s.DB.Read(ctx), r.PropertyID, r.PrivacyVersion); err != nil {
		return View{}, err
	}
	c := claim{BindRequest: r, residentID: caller.ID}
	c.phone, c.refused = s.preparePhone(ctx, c)
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (View, error) {
		if c.refused != nil {
			return View{}, c.refused
		}
		return s.bindHome(ctx, tx, c)
	})
}

func (r *BindRequest) normalizeRequest() error {
	r.Name = rule.Clean(r.Name, registry.NameLimit)
	r.IDLast6 = strings.ToUpper(rule.Fold(r.IDLast6))
	switch {
	case registry.NameKey(r.Name) == "" && r.PhoneCode == "":
		return fault.InvalidField("body.name", "请填写姓名")
	case r.IDLast6 != "" && !lastSix.MatchString(r.IDLast6):
		return fault.InvalidField("body.id_last6", "请填写证件号码的后六位")
	case !slices.Contains([]model.Relation{model.RelationOwner, model.RelationTenant, model.RelationFamily}, r.Relation):
		return fault.InvalidField("body.relation", "应为产权人、承租人或者家庭成员")
	}
	return r.normalizePhone()
}

// isTry reports whether a request to link an account to a home (绑定) counts towards the limit on failed attempts to
// match the owners' list. It counts in two cases:
//   - the applicant claims to be an owner, and gives ID digits or a phone number;
//   - the applicant gives no name, and so is matched by phone number alone.
func (c claim) isTry() bool {
	return c.Name == "" || c.Relation == model.RelationOwner && (c.IDLast6 != "" || c.phone != "")
}

var errUnknownHome = fault.InvalidField("body.property_id", "没有找到这一户")

const homeThere = "SELECT id FROM properties WHERE id = ?"

// preparePhone exchanges the WeChat phone code in a request to link an account to a home (绑定) for the phone number. It
// runs outside the transaction. A code works only once, so it first checks that the home exists and, where the limit on
// failed attempts applies, that the resident has not reached it.
func (s *Service) preparePhone(ctx context.Context, c claim) (string, error) {
	if c.PhoneCode == "" {
		return "", nil
	}
	_, err := store.One[model.Property](s.DB.Read(ctx), "home "+c.PropertyID, homeThere, c.PropertyID)
	if errors.Is(err, fault.ErrNotFound) {
		return "", errUnknownHome
	}
	if err != nil {
		return "", err
	}
	if c.Relation == model.RelationOwner || c.Name == "" {
		if _, err := s.checkTries(s.DB.Read(ctx), c); err != nil {
			return "", err
		}
	}
	return s.Identity.Phone(ctx, c.PhoneCode)
}

// bindHome stores a binding request. It locks the resident and then the home, so that failed attempts are counted
// exactly even under concurrent requests.
func (s *Service) bindHome(ctx context.Context, tx *gorm.DB, c claim) (View, error) {
	if err := s.DB.LockRows(tx, "residents", "id = ?", c.residentID); err != nil {
		return View{}, err
	}
	p, err := s.lockHome(tx, c.PropertyID)
	if errors.Is(err, fault.ErrNotFound) {
		return View{}, errUnknownHome
	}
	if err != nil {
		return View{}, err
	}
	if p.RetiredAt != nil {
		return View{}, registry.ErrPropertyRetired
	}
	if err := s.storeConsentAndPhone(ctx, tx, c); err != nil {
		return View{}, err
	}
	if c.home, err = s.readHomeBindings(tx, c.residentID, c.PropertyID); err != nil {
		return View{}, err
	}
	for _, b := range c.home.standing {
		if b.ActiveAt(s.Now()) && b.Relation == c.Relation {
			return s.ReadBinding(tx, b.ID)
		}
	}
	b, because, err := s.makeBinding(tx, c)
	if err != nil {
		return View{}, err
	}
	b.EstateID = p.EstateID
	if err := s.storeBinding(tx, b, p.Label, c.home); err != nil { // matchClaim verifies no questioned owner
		return View{}, err
	}
	if because == NothingMatched {
		if err := s.warnOwners(tx, b, p.Label); err != nil {
			return View{}, err
		}
	}
	out, err := s.ReadBinding(tx, b.ID)
	out.Pending = because
	return out, err
}

// makeBinding checks a request to link an account to a home (绑定申请) against the owners' list, and returns the new link.
// If the link must wait for staff to verify it, makeBinding also sets the applicant's details on it and returns the
// reason.
func (s *Service) makeBinding(tx *gorm.DB, c claim) (b *model.Binding, because PendingReason, err error) {
	// Check the photos first: an error after the comparison would reveal its result and roll back the failed attempt.
	if c.FileIDs, err = takePhotos(tx, c.residentID, c.home.standing, c.FileIDs); err != nil {
		return nil, "", err
	}
	b, because, err = s.matchClaim(tx, c)
	if err != nil || b.Status != model.BindingPending {
		return b, because, err
	}
	if c.Name == "" && c.home.earlier.Status == model.BindingPending { // the applicant is only adding her WeChat number
		b.Name = c.home.earlier.Name
	}
	return b, because, s.setDetails(tx, b, c.Details, c.home.earlier)
}

func (s *Service) storeConsentAndPhone(ctx context.Context, tx *gorm.DB, c claim) error {
	if err := s.Identity.Accept(tx, c.residentID, c.PrivacyVersion); err != nil {
		return err
	}
	if c.phone == "" {
		return nil
	}
	return s.Identity.AttachPhone(ctx, tx, c.residentID, c.phone)
}

const endTies = "UPDATE bindings SET status = 'ended', decided_at = ? WHERE id IN ?"

// AddBinding stores a binding (绑定) that staff have decided without a request. label is that of its home, which the
// caller must have locked. It returns registry.ErrOwnerQuestioned if the binding is to a questioned owner.
func (s *Service) AddBinding(tx *gorm.DB, b *model.Binding, label string) error {
	if err := refuseQuestionedOwner(tx, b); err != nil {
		return err
	}
	home, err := s.readHomeBindings(tx, b.ResidentID, b.PropertyID)
	if err != nil {
		return err
	}
	return s.storeBinding(tx, b, label, home)
}

// storeBinding stores a resident's new binding to a home and ends the earlier pending request, if any. If the new
// binding is verified, it also ends the earlier verified ones. It notifies the home's other owners. The caller must
// have locked the home and found the owner not to be questioned.
func (s *Service) storeBinding(tx *gorm.DB, b *model.Binding, label string, home homeBindings) error {
	var ended []string
	for _, old := range home.standing {
		if old.Status == model.BindingPending || b.Status == model.BindingVerified {
			ended = append(ended, old.ID)
		}
	}
	if len(ended) > 0 {
		if err := tx.Exec(endTies, b.CreatedAt, ended).Error; err != nil {
			return fmt.Errorf("end earlier bindings: %w", err)
		}
	}
	if err := tx.Create(b).Error; err != nil {
		return fmt.Errorf("store a binding: %w", err)
	}
	if len(ended) > 0 {
		if err := s.RequestChanged(tx, b.ID); err != nil {
			return err
		}
	}
	if err := s.followBinding(tx, b); err != nil {
		return err
	}
	return s.notifyOtherOwners(tx, b, label, home.owners)
}

func verifiesOwner(b *model.Binding) bool {
	return b.Status == model.BindingVerified && b.Relation == model.RelationOwner
}

// refuseQuestionedOwner returns registry.ErrOwnerQuestioned if the binding verifies an account as a questioned owner.
func refuseQuestionedOwner(tx *gorm.DB, b *model.Binding) error {
	if !verifiesOwner(b) {
		return nil
	}
	isQuestioned, err := registry.IsOwnerQuestioned(tx, b.OwnerID)
	if err != nil {
		return err
	}
	if isQuestioned {
		return registry.ErrOwnerQuestioned
	}
	return nil
}

// followBinding runs for every binding that is stored or decided.
func (s *Service) followBinding(tx *gorm.DB, b *model.Binding) error {
	if !verifiesOwner(b) {
		return nil
	}
	return s.OwnerBound(tx, b)
}

const textRequested = "%s\n%s。不认识的话，请联系社区。"

// notifyOtherOwners notifies the home's other bound owners of a new binding or request, without naming the applicant.
func (s *Service) notifyOtherOwners(tx *gorm.DB, b *model.Binding, label string, owners []string) error {
	others := slices.DeleteFunc(slices.Clone(owners), func(id string) bool { return id == b.ResidentID })
	head := "有人来认领您家，说是" + cmp.Or(HouseholdWords[b.Relation], "房主")
	if b.RepresentationID != "" {
		head = "有人作为房主的代表，能替您家办事了"
	}
	message := registry.NewNotification(registry.MessageRequested, b.ID, fmt.Sprintf(textRequested, head, label))
	message.Asks = b.Status == model.BindingPending && b.Relation != model.RelationOwner
	return messages.Send(tx, others, message, s.Now())
}
