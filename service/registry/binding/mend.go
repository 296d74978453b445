package binding

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gongdi/internal/fault"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/support/messages"
)

// KindMending is the kind of change record (变更登记) that adds a missing owner to the owners' list and approves that
// owner's request to link an account to the home (绑定申请). In such a record, SubjectID is the request's id, Input is a
// ListCorrection, and Cause says why the owner was missing, such as ListMisspelt.
const KindMending = "list_mending"

const (
	listedOwnersKey = "listed_owners"
	textListed      = "社区核实好了，名册上已经有您的名字\n房子：%s。"
	textListChanged = "社区核实了一位产权人，改了名册上您家的产权人\n%s。您不知道这件事的话，请联系社区。"
)

var errOwnersChanged = fault.New(fault.Conflict, "property_changed", "提交之后，这一户的产权人又有变动；请选“不予通过”，再重新核对")

// PrepareMending validates a clerk's correction of the owners' list. The correction is for a resident who has asked to
// link an account to a home (绑定) but is missing from that list. PrepareMending also decides whether a second clerk must
// confirm the correction. The callback isBusy reports whether a vote or a lift project is in progress at the home.
func (s *Service) PrepareMending(r *endings.Run, isBusy func(*endings.Run) (bool, error)) error {
	plan, err := s.planMending(r)
	if err != nil {
		return err
	}
	if err := s.LocateAtHome(r, &plan.revision.Property); err != nil {
		return err
	}
	if err := refuseChangedOwners(r, plan.applicant.owners); err != nil {
		return err
	}
	r.Describe("%s；%s", SeenWords[cmp.Or(plan.Seen, SeenInPerson)], plan.describe())
	if plan.Name != plan.applicant.name {
		r.Describe("姓名由工作人员按证件填写，与申请人填的不同")
	}
	if phone := plan.revision.After.Owners[plan.position].Phone; plan.Phone != "" {
		r.Describe("电话 %s 存入名册", rule.MaskPhone(phone))
	}
	if plan.isEvident() {
		return nil
	}
	busy, err := isBusy(r)
	r.NeedsSecond = busy || plan.applicant.boundOwners > 0
	return err
}

// refuseChangedOwners returns an error if a home's owners have been added to, removed or reordered since a clerk
// proposed to correct them in the owners' list. Some corrections wait for a second clerk's confirmation, and this check
// keeps an outdated one from being confirmed.
func refuseChangedOwners(r *endings.Run, owners []model.Owner) error {
	ids := make([]string, len(owners))
	for i, o := range owners {
		ids[i] = o.ID
	}
	proposed := slices.Clone(ids)
	if err := r.Load(listedOwnersKey, &proposed); err != nil {
		return err
	}
	if !slices.Equal(proposed, ids) {
		return errOwnersChanged
	}
	return r.Save(listedOwnersKey, ids)
}

// ApplyMending handles a resident who applied to link their account to a home (绑定) but is missing from the owners'
// list. It stores the correction or transfer that adds the resident to the list, and binds the resident as that owner.
func (s *Service) ApplyMending(r *endings.Run) error {
	plan, err := s.planMending(r)
	if err != nil {
		return err
	}
	b := plan.applicant.Binding
	// Store the name first: StoreChange links an unlisted binding to its owner by name, before a sale could end it.
	b.Name = s.Vault.Encrypt(registry.BoundNameField, plan.Name)
	if err := r.Tx.Exec("UPDATE bindings SET name = ? WHERE id = ?", b.Name, b.ID).Error; err != nil {
		return fmt.Errorf("name binding %s: %w", b.ID, err)
	}
	sentences, err := s.StoreChange(r.Ctx, r.Tx, r.Caller, plan.revision)
	if err != nil {
		return err
	}
	for _, sentence := range sentences {
		r.Describe("%s", sentence)
	}
	if err := s.notifyOfMending(r, plan); err != nil {
		return err
	}
	if b.Status == model.BindingPending {
		b.AnsweredAt = &r.Now
	}
	// Verify the applicant against the changed list. An applicant who was verified earlier and is only now added to the
	// list keeps the original time, because it determines from when the home's payments are hers.
	if b.Status == model.BindingPending || plan.OwnerID != "" {
		b.Status = model.BindingVerified
		b.Proof = plan.applicant.proofOf(plan.Seen, plan.OwnerID)
		b.DecidedBy = r.ProposedBy
		b.DecidedAt = new(plan.revision.Entry.At.Add(time.Millisecond))
	}
	b.OwnerID = plan.revision.Owners[plan.position].ID
	text := fmt.Sprintf(textListed, plan.revision.Property.Label)
	if err := s.storeDecision(r.Ctx, r.Tx, r.Caller, b, text, SeenWords[plan.Seen]); err != nil {
		return err
	}
	_, err = s.MatchAgain(r.Ctx, r.Tx, r.Caller, registry.ListChangedNumbers(plan.revision))
	return err
}

// notifyOfMending tells a home's other owners with linked accounts (绑定) that its entry in the owners' list was
// corrected. It sends nothing if the applicant was already listed under the same name, or if the correction records a
// sale, which has its own messages.
func (s *Service) notifyOfMending(r *endings.Run, plan *mendingPlan) error {
	if plan.List == ListSold || plan.keepsName() {
		return nil
	}
	home, err := s.readHomeBindings(r.Tx, plan.applicant.ResidentID, r.PageID)
	if err != nil {
		return err
	}
	others := slices.DeleteFunc(home.owners, func(id string) bool { return id == plan.applicant.ResidentID })
	if len(others) > 0 {
		r.Describe("在手机的“消息”里通知其他 %d 位已绑定的产权人", len(others))
	}
	text := fmt.Sprintf(textListChanged, plan.revision.Property.Label)
	return messages.Send(r.Tx, others, registry.NewNotification(registry.MessageOwnersChanged, r.SubjectID, text), r.Now)
}
