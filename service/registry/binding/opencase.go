package binding

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
)

// RequestDetails holds the data that a clerk needs to decide one binding request, including unmasked personal data.
type RequestDetails struct {
	Name           string          `json:"name" doc:"the applicant's name as the applicant typed it"`
	Phone          string          `json:"phone" doc:"the phone number on which to call the applicant; empty if the applicant left none"`
	WechatPhone    string          `json:"wechat_phone" doc:"the applicant's phone number as confirmed by WeChat; only this number is compared with the owners' list"`
	DigitsCompared bool            `json:"digits_compared"`
	Owners         []ComparedOwner `json:"owners"`
	BoundOwners    int             `json:"bound_owners" doc:"the number of other accounts that are bound to the home as owners"`
	WasOwner       bool            `json:"was_owner" doc:"true if the applicant's name is that of a former owner, whom the owners' list no longer has"`
	Remark         string          `json:"remark" doc:"the home's remark in the owners' list, with the numbers in it masked"`
	FileIDs        []string        `json:"file_ids" doc:"the ids of the photos that the applicant attached"`
}

// ComparedOwner is an owner from the owners' list, with the result of comparing a binding request with that owner.
type ComparedOwner struct {
	OwnerMatch
	ID           string `json:"id"`
	FullName     string `json:"name"`
	PhoneMasked  string `json:"phone_masked"`
	NoPhone      bool   `json:"no_phone" doc:"true if the owners' list has no valid phone number for this owner"`
	Proven       bool   `json:"proven" doc:"true if the applicant matched this owner by the document digits, or by a phone number that is not in doubt"`
	Deceased     bool   `json:"deceased"`
	Organisation bool   `json:"organisation"`
}

// ReadRequestDetails returns what a clerk needs to decide a pending request to link an account to a home (绑定申请), and
// writes an audit entry. If the request is no longer pending, it returns ErrBindingDecided. The exception is an
// approved owner who is missing from the owners' list, because the clerk still has to correct the list.
func (s *Service) ReadRequestDetails(ctx context.Context, caller model.Caller, id string) (*RequestDetails, error) {
	db := s.DB.Read(ctx)
	b, err := store.One[model.Binding](db, "binding "+id, bindingByID, id)
	if err != nil {
		return nil, err
	}
	a, err := s.readApplicant(db, b)
	if err != nil {
		return nil, err
	}
	if b.Status != model.BindingPending && !a.isUnlisted() {
		return nil, ErrBindingDecided
	}
	typed, err := s.Vault.Decrypt(registry.BoundPhoneField, b.ContactPhone)
	if err != nil {
		return nil, fmt.Errorf("read binding %s: %w", id, err)
	}
	confirmed, err := s.Identity.ReadPhones(db, []string{b.ResidentID})
	if err != nil {
		return nil, err
	}
	// the applicant may have confirmed her number in a request for another home
	a.phone = cmp.Or(a.phone, confirmed[b.ResidentID])
	file := &RequestDetails{Name: a.name, Phone: cmp.Or(typed, a.phone), WechatPhone: a.phone,
		DigitsCompared: b.DigitsCompared, BoundOwners: a.boundOwners}
	if file.FileIDs, err = s.Files.IDs(ctx, TitlePhotos(id)); err != nil {
		return nil, err
	}
	if err := s.addList(db, a, file); err != nil {
		return nil, err
	}
	return file, s.LogReading(ctx, caller, id, "申请人的姓名、电话和名册上的姓名")
}

// addList fills in what a clerk needs to decide a request to link an account to a home (绑定申请): the home's listed
// owners, each compared with the applicant, and the home's masked remark.
func (s *Service) addList(db *gorm.DB, a *applicant, file *RequestDetails) error {
	households, err := registry.ReadHouseholds(db, s.Vault, []string{a.PropertyID}, s.Now())
	if err != nil {
		return err
	}
	members := households[a.PropertyID].Members
	file.WasOwner = s.FindNamesake(a.owners, a.name) == "" && slices.ContainsFunc(members, func(m registry.Member) bool {
		return m.IsOwner && !a.hasOwner(m.ID) && registry.NameKey(m.Name) == registry.NameKey(a.name)
	})
	p, err := store.One[model.Property](db, "home "+a.PropertyID, registry.PropertyByID, a.PropertyID)
	if err != nil {
		return err
	}
	home, err := s.DecryptHome(*p, a.owners)
	if err != nil {
		return err
	}
	for i, o := range home.Owners {
		hasDied := func(m registry.Member) bool { return m.ID == o.ID && m.DiedOn != "" }
		file.Owners = append(file.Owners, ComparedOwner{
			OwnerMatch: s.compareOwner(&a.owners[i], a.name, a.phone, a.DigitsOwnerID),
			ID:         o.ID, FullName: o.Name, PhoneMasked: rule.MaskPhone(o.Phone), Proven: a.matches(o.ID),
			NoPhone:  !a.hasPhone[o.ID],
			Deceased: slices.ContainsFunc(members, hasDied), Organisation: o.Kind == model.OwnerOrganisation,
		})
	}
	file.Remark = home.MaskedRemark()
	return nil
}

// LogReading records in the audit log that a clerk has viewed the personal data of a binding request, or of a list of
// requests if id is empty. The clerk enters no reason: the entry gives an identity check (核对身份) as the purpose.
func (s *Service) LogReading(ctx context.Context, caller model.Caller, id, what string) error {
	place := struct{ AreaCode string }{caller.AreaCode}
	if err := s.DB.Read(ctx).Raw(placeOfBinding, id).Scan(&place).Error; err != nil {
		return fmt.Errorf("find the area of binding %s: %w", id, err)
	}
	return s.Audit.Commit(ctx, audit.Entry{Actor: caller, Right: model.DecideBindings, Verb: "read",
		ObjectType: "binding", ObjectID: id, AreaCode: place.AreaCode, Reason: "核对身份：" + what})
}
