package registry

import (
	"context"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// Errors returned when staff enter an owner's phone number.
var (
	ErrOwnerBound     = fault.New(fault.Conflict, "owner_bound", "这位产权人已经绑定了手机。要改号码，请到房屋页面更正")
	ErrNoPersonListed = fault.New(fault.Conflict, "no_person_listed",
		"名册上这一户是单位的，或者没有在世的产权人姓名。请到房屋页面办理")
	ErrPhoneListed = fault.New(fault.Conflict, "phone_listed", "名册上这位产权人已有别的号码，请确认是否换掉")

	errNotMobile   = fault.InvalidField("body.phone", "请填 11 位手机号；座机请到房屋页面，点“修改其他电话”")
	errNotOwnEntry = fault.InvalidField("body.take_back", "只能撤回自己一天之内录入的号码，请到房屋页面更正")
)

// ownEntryPeriod is how long a clerk who entered an owner's phone number can undo that entry. During this period the
// clerk can also replace the number even if the owner is bound (绑定). Both rights end early if somebody else or an
// import changes the home. Whoever removes the number within the period ends the binding that it made.
const ownEntryPeriod = 24 * time.Hour

// TypedNumber is an owner's mobile number that staff collected on a door-to-door visit (上门登记电话).
type TypedNumber struct {
	Phone    string `json:"phone" maxLength:"40" example:"19900000001" doc:"the owner's mobile number"`
	OwnerID  string `json:"owner_id,omitempty" maxLength:"64" doc:"the id of the owner whose number this is; required if the home has several living owners"`
	Replace  bool   `json:"replace,omitempty" doc:"if true, replaces the owner's listed number; required if the owner already has another valid number"`
	TakeBack bool   `json:"take_back,omitempty" doc:"if true, undoes the caller's own entry of this number within a day: restores the owner's former number, and ends the binding that this one verified"`
}

// NumberOutcome is the result of entering an owner's phone number.
type NumberOutcome struct {
	Verified bool            `json:"verified" doc:"true if this call verified a pending binding request for the home"`
	Warnings []NumberWarning `json:"warnings"`
	Unbound  []string        `json:"unbound" doc:"Chinese sentences on the bindings that this call ended with the number that had verified them, and on their acts that became doubts; empty if it ended none"`
}

// NumberWarning warns the clerk of a possible problem with an owner's phone number, which was stored nevertheless.
type NumberWarning struct {
	Code    string `json:"code" doc:"the kind of warning: number_of_other, number_of_applicant, number_marked_wrong or bound_by_old_number"`
	Message string `json:"message"`
}

// EnterOwnerPhone stores an owner's mobile number that staff collected door to door (上门登记电话). It then approves the
// pending requests to link an account to the home (绑定申请) that this number confirms. The clerk need not give a reason
// for the edit, and repeating the call leaves the number unchanged. It returns ErrNoPersonListed, ErrOwnerBound or
// ErrPhoneListed if the clerk must check the home's record first.
func (s *Service) EnterOwnerPhone(ctx context.Context, caller model.Caller, propertyID string,
	t TypedNumber) (NumberOutcome, error) {
	t.Phone, _ = rule.CleanPhone(t.Phone)
	if !rule.IsMobile(t.Phone) {
		return NumberOutcome{}, errNotMobile
	}
	out, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (NumberOutcome, error) {
		r, err := s.LockRevision(tx, propertyID, nil)
		if err != nil {
			return NumberOutcome{}, err
		}
		at, err := findNumberOwner(tx, r, t.OwnerID)
		if err != nil {
			return NumberOutcome{}, err
		}
		r.After.Owners = slices.Clone(r.Before.Owners)
		if r.After.Owners[at].Phone, err = s.chooseNumber(tx, caller, r, at, t); err != nil {
			return NumberOutcome{}, err
		}
		return s.storeNumber(ctx, tx, caller, r, at, t)
	})
	if len(out.Unbound) > 0 {
		s.Endings.AfterCommit()
	}
	return out, err
}

// findNumberOwner returns the index in r.Owners of the owner with the given id, for whom staff are entering a phone
// number. That owner must be alive. ownerID may be empty if the home has only one living owner.
func findNumberOwner(tx *gorm.DB, r *Revision, ownerID string) (int, error) {
	living, err := ReadLivingOwners(tx, r.Property.ID)
	if err != nil {
		return 0, err
	}
	isOrganisation := func(o LivingOwner) bool { return o.Kind == model.OwnerOrganisation }
	switch {
	case len(living) == 0, slices.ContainsFunc(living, isOrganisation):
		return 0, ErrNoPersonListed
	case ownerID == "" && len(living) > 1:
		return 0, fault.InvalidField("body.owner_id", "这一户有几位产权人，请选择是谁的号码")
	case ownerID == "":
		ownerID = living[0].ID
	case !slices.ContainsFunc(living, func(o LivingOwner) bool { return o.ID == ownerID }):
		return 0, fault.InvalidField("body.owner_id", "没有找到这位在世的产权人")
	}
	return slices.IndexFunc(r.Owners, func(o model.Owner) bool { return o.ID == ownerID }), nil
}

// chooseNumber validates a phone number that a clerk typed for an owner, and returns the number to store. The argument
// at is the owner's index among the home's owners. If t.TakeBack is set and t.Phone is still the listed number, it
// returns the number from before the clerk's own recent edits.
func (s *Service) chooseNumber(tx *gorm.DB, caller model.Caller, r *Revision, at int, t TypedNumber) (string, error) {
	listed := r.Before.Owners[at].Phone
	isListed := listed == t.Phone
	if isRepeat := isListed != t.TakeBack; isRepeat {
		return listed, nil
	}
	former, err := s.findNumberBeforeOwnEntries(tx, caller, r.Property.ID, r.Before.Owners[at])
	if err != nil {
		return "", err
	}
	isOwnEntry := former != listed
	if t.TakeBack {
		if !isOwnEntry {
			return "", errNotOwnEntry
		}
		return former, nil
	}
	herself, _, err := s.splitBoundOwners(tx, r, at)
	if err != nil {
		return "", err
	}
	if len(herself) > 0 && !isOwnEntry {
		return "", ErrOwnerBound
	}
	if _, isValid := rule.CleanPhone(listed); isValid && !t.Replace {
		return "", ErrPhoneListed
	}
	return t.Phone, nil
}

// splitBoundOwners returns the home's active bindings as owner: those of the owner with index at herself, and those of
// co-owners and representatives. A binding that names no owner is hers only if she is the sole owner.
func (s *Service) splitBoundOwners(tx *gorm.DB, r *Revision, at int) (herself, others []labelledBinding, _ error) {
	bound, err := readBindings(tx, "b.property_id = ? AND b.relation = 'owner' AND "+ActiveBinding, r.Property.ID, s.Now())
	for _, b := range bound {
		isOfSoleOwner := b.OwnerID == "" && len(r.Owners) == 1
		isForHer := b.OwnerID == r.Owners[at].ID || isOfSoleOwner
		if isForHer && b.RepresentationID == "" {
			herself = append(herself, b)
		} else {
			others = append(others, b)
		}
	}
	return herself, others, err
}

const textNumberTyped = "社区登记了您家一位房主的手机号，用它也能替家里投票\n%s。有疑问请联系社区。"

// notifyOfNumber tells the home's other bound owners that staff have typed a number for the owner with index at.
func (s *Service) notifyOfNumber(tx *gorm.DB, r *Revision, at int) error {
	_, others, err := s.splitBoundOwners(tx, r, at)
	if err != nil {
		return err
	}
	return notifyAccounts(tx, others, MessageOwnersChanged, textNumberTyped, s.Now())
}

// findNumberBeforeOwnEntries returns the phone number that an owner had before the calling clerk's own recent edits. It
// goes back through the home's history for at most ownEntryPeriod, and stops at the first change made by somebody else
// or by an import.
func (s *Service) findNumberBeforeOwnEntries(tx *gorm.DB, caller model.Caller, propertyID string,
	owner Person) (string, error) {
	changes, err := s.readRecentChanges(tx, propertyID)
	if err != nil {
		return "", err
	}
	phone := owner.Phone
	for _, c := range changes {
		if c.StaffID != caller.ID || c.ImportID != "" {
			break
		}
		before, err := DecryptState(s.Vault, c.BeforeState)
		if err != nil {
			return "", err
		}
		was, wasOwner := before.findOwner(owner.ID)
		if !wasOwner {
			break
		}
		phone = was.Phone
	}
	return phone, nil
}

// storeNumber saves r, an edit of a home that sets the phone number of one owner; at is that owner's index in r.Owners.
// It then approves the pending requests to link an account to a home (绑定申请) that the number confirms. It checks those
// requests even if the number is unchanged, because an applicant may since have confirmed that number through WeChat.
func (s *Service) storeNumber(ctx context.Context, tx *gorm.DB, caller model.Caller, r *Revision, at int,
	t TypedNumber) (out NumberOutcome, _ error) {
	if err := s.ReviseHome(r); err != nil {
		return out, err
	}
	r.Entry.Reason = "上门登记电话"
	if t.TakeBack {
		r.Entry.Reason = "撤回上门登记的电话"
	}
	sentences, err := s.StoreChange(ctx, tx, caller, r)
	if err != nil {
		return out, err
	}
	out.Unbound = r.unbound
	if isNew := r.Before.Owners[at].Phone != t.Phone; isNew && !t.TakeBack {
		if err := s.notifyOfNumber(tx, r, at); err != nil {
			return out, err
		}
	}
	verified, err := s.NumbersChanged(ctx, tx, caller, append(ListChangedNumbers(r), t.Phone))
	if err != nil {
		return out, err
	}
	out.Verified = slices.Contains(verified, r.Property.ID)
	if !t.TakeBack {
		if out.Warnings, err = s.warnOfNumber(tx, caller, &r.Owners[at], t.Phone); err != nil {
			return out, err
		}
	}
	for _, sentence := range sentences {
		out.Warnings = append(out.Warnings, NumberWarning{"bound_by_old_number", sentence})
	}
	return out, nil
}

// warnOfNumber returns warnings that a stored phone number may not belong to the owner. It names no home outside the
// caller's area.
func (s *Service) warnOfNumber(tx *gorm.DB, caller model.Caller, o *model.Owner,
	phone string) ([]NumberWarning, error) {
	isWrong, err := IsNumberWrong(tx, o.ID)
	if err != nil {
		return nil, err
	}
	if isWrong {
		return []NumberWarning{{"number_marked_wrong", "这个号码标过“号码有误”，不能用来核实；没错的话，请到房屋页面取消标记"}}, nil
	}
	others, err := ListOtherHolders(tx, o)
	if err != nil {
		return nil, err
	}
	if len(others) > 0 {
		home := "别的社区一户"
		if at := slices.IndexFunc(others, func(h NumberHolder) bool { return caller.Covers(h.AreaCode) }); at >= 0 {
			home = others[at].Estate + others[at].Label
		}
		return []NumberWarning{{"number_of_other", "这个号码在名册上还记在" + home + "另一位产权人名下，请核对门牌和号码"}}, nil
	}
	accounts, err := s.Identity.FindByPhones(tx, []string{phone})
	if err != nil {
		return nil, err
	}
	unproven, err := readBindings(tx, "b.property_id = ? AND b.resident_id IN ? AND "+isNoOwnerYet, o.PropertyID,
		slices.Collect(maps.Keys(accounts)), s.Now())
	if err != nil || len(unproven) == 0 {
		return nil, err
	}
	return []NumberWarning{{"number_of_applicant", "用这个号码申请这一户的人没有核实为房主：姓名不同、自称租客或家人，或者须人工核实。" +
		"不是房主本人的号码，请撤回"}}, nil
}

// isNoOwnerYet is the SQL condition that a binding b is pending, or is the active binding of a tenant or relative. It
// takes the current time.
const isNoOwnerYet = "(b.status = 'pending' OR (b.relation <> 'owner' AND " + ActiveBinding + "))"
