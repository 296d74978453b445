package binding

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// ErrBindingEnded is returned on an attempt to end a binding that staff cannot end, such as one that they have already
// ended, or a request that was rejected or withdrawn.
var ErrBindingEnded = fault.New(fault.Conflict, "binding_ended", "这项绑定已经解除，或者从未生效")

// CauseNotThePerson is the cause for ending a binding whose account belonged to an impostor. The account's ballots and
// signatures may then be invalidated.
const CauseNotThePerson = "not_the_person"

const (
	// hasFormerSay is the SQL condition that the account in binding b (绑定) belongs to a former owner of the home who
	// has kept a voting right. Such a seller may still vote in the votes that were published before the sale.
	hasFormerSay = `EXISTS (SELECT 1 FROM former_owners f WHERE f.property_id = b.property_id
AND f.resident_id = b.resident_id AND f.ending_id = '')`
	// isEndable is the SQL condition that staff can unlink the account of binding b from its home (解除绑定). It also holds
	// for a verified binding that the resident has already ended by moving out. The reason is that staff dispute an
	// impostor's earlier ballots and signatures by unlinking the account.
	isEndable = "b.ending_id = '' AND (b.status IN ('pending', 'verified') OR b.proof <> '' OR " + hasFormerSay + ")"
)

// PrepareEnd is the first step when staff unbind an account from a home (解除绑定): it collects the account's bindings and
// representations (代表资格) there. If the account's user is an impostor, or its number is taken back, it includes the
// other homes that were bound with the same proof of identity.
func (s *Service) PrepareEnd(r *endings.Run) error {
	b, home, err := s.lockBinding(r.Tx, r.SubjectID)
	if err != nil {
		return err
	}
	d, err := newDeparture(r, b)
	if err != nil {
		return err
	}
	if err := s.DB.LockRows(r.Tx, "properties", "id IN ?", d.Homes); err != nil {
		return err
	}
	if err := addEndable(r, d, b); err != nil {
		return err
	}
	who, errName := s.DescribeBinding(b)
	r.Describe("涉及的账号：%s", who)
	if len(d.Homes) > 1 {
		r.Describe("该账号凭同一次核对还绑定过这位产权人的另外 %d 户，一并处理", len(d.Homes)-1)
	}
	owners, errOwners := listLivingOwners(r.Tx, d.Homes)
	return errors.Join(errName, errOwners, s.LocateAtHome(r, home), r.Save(registry.LivingOwnersKey, owners), d.SaveTo(r))
}

// newDeparture returns the homes that the account of binding b loses through r, and why its acts there are doubted.
func newDeparture(r *endings.Run, b *model.Binding) (d *registry.Departure, err error) {
	d = &registry.Departure{Homes: []string{b.PropertyID}}
	switch r.Cause {
	case CauseNotThePerson:
		d.Doubt = "提交的账号不是本人的"
		d.DoubtUntil = r.Now
		d.Homes, err = listLinkedHomes(r.Tx, b.ResidentID, b.PropertyID)
	case registry.CauseNumberTakenBack:
		d.Doubt = "核实账号所凭的电话已撤回"
		d.DoubtFrom = *b.PhoneEnteredAt
		d.DoubtUntil = r.Now
		d.Homes, err = listHomesOnNumber(r.Tx, b)
	}
	return d, err
}

// addEndable adds to d the links between a resident's account and the homes d.Homes that staff can end (解除绑定; see
// isEndable). The argument subject is the link that staff selected. It returns ErrBindingEnded unless staff can end
// either subject itself or a link to one of the other homes.
func addEndable(r *endings.Run, d *registry.Departure, subject *model.Binding) error {
	var rows []struct {
		model.Binding
		Former bool
	}
	err := r.Tx.Raw("SELECT b.*, "+hasFormerSay+" AS former FROM bindings b WHERE b.resident_id = ? "+
		"AND b.property_id IN ? AND "+isEndable+" ORDER BY b.id", subject.ResidentID, d.Homes).Scan(&rows).Error
	if err != nil {
		return fmt.Errorf("find bindings to home %s: %w", subject.PropertyID, err)
	}
	endable := false
	for _, row := range rows {
		d.AddBinding(&row.Binding, true)
		endable = endable || row.ID == subject.ID || row.PropertyID != subject.PropertyID
		d.AsOwner = d.AsOwner || row.Former || row.ActiveAt(r.Now) && row.Relation == model.RelationOwner
		if row.Status == model.BindingVerified && row.RepresentationID != "" {
			d.Representations = append(d.Representations, row.RepresentationID)
		}
	}
	if !endable {
		return ErrBindingEnded
	}
	return nil
}

func listLivingOwners(tx *gorm.DB, propertyIDs []string) (ids []string, _ error) {
	owners, err := registry.ReadLivingOwners(tx, propertyIDs...)
	return slicex.Map(owners, func(o registry.LivingOwner) string { return o.ID }), err
}

// PrepareEndRevert checks that an unbinding by staff (解除绑定) can be reverted. It returns an error if, for example, an
// owner has since sold or died, because that might have ended the binding too.
func (s *Service) PrepareEndRevert(r *endings.Run, d *registry.Departure) error {
	if err := s.DB.LockRows(r.Tx, "properties", "id IN ?", d.Homes); err != nil {
		return err
	}
	if err := refuseLaterImpostor(r, d.Accounts[0]); err != nil {
		return err
	}
	var before []string
	now, err := listLivingOwners(r.Tx, d.Homes)
	if err := errors.Join(err, r.Load(registry.LivingOwnersKey, &before)); err != nil {
		return err
	}
	if slices.ContainsFunc(before, func(id string) bool { return !slices.Contains(now, id) }) {
		return registry.RefuseRevert("产权人此后有变动，不能撤回；请居民重新申请绑定")
	}
	return registry.CheckNothingStruck(r)
}

// PointOutRemaining runs when staff unlink an account from a home (解除绑定), and tells the clerk what stays in effect. It
// lists the other homes in the estate to which the account stays linked. It also says that the account's earlier
// ballots and signatures stay valid, except when the account is unlinked for posing as an owner.
var PointOutRemaining = endings.Consequence{
	Apply: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		if d.Doubt == "" {
			r.Describe("此前投的票、签的字仍然有效")
		}
		homes, err := registry.HomesBoundTo(r.Tx, d.Accounts[0], r.Now)
		for _, h := range homes {
			if h.EstateID == r.EstateID {
				r.Describe("该账号还绑定着%s，如需解除须另行办理；两户合为一票的，解除前仍能投这一票", h.Label)
			}
		}
		return err
	}),
}

// needsClerk reports whether a request to link an account to a home (绑定) must be verified by a clerk, because staff
// have unlinked the same account from that home before.
//
// If byPhone is true, it also returns true if staff have unlinked another account with the applicant's phone number, or
// one that was verified by a number that has since been erased. The applicant thus cannot reuse the number as proof by
// creating a new account.
func (s *Service) needsClerk(c claim, byPhone bool) (bool, error) {
	for _, b := range c.home.removed {
		phone, err := s.Vault.Decrypt(registry.BoundPhoneField, b.Phone)
		if err != nil || b.ResidentID == c.residentID || byPhone && (phone == c.phone || isErased(&b)) {
			return true, err
		}
	}
	return false, nil
}

// isErased reports whether a binding was verified by a phone number that has since been erased.
func isErased(b *model.Binding) bool { return b.Proof == model.ProofRosterPhone && b.Phone == "" }

// refuseDeceased returns registry.ErrOwnerDeceased if the owner with the given id has died, or if all owners of the
// home have.
func refuseDeceased(tx *gorm.DB, propertyID, ownerID string) error {
	dead, errDead := registry.ReadDeaths(tx, []string{propertyID})
	living, err := registry.ReadLivingOwners(tx, propertyID)
	if err = errors.Join(errDead, err); dead[ownerID] != "" || len(dead) > 0 && len(living) == 0 {
		return cmp.Or[error](err, registry.ErrOwnerDeceased)
	}
	return err
}

// endedShownDays is the number of days for which a resident still sees a binding that staff have ended, unless the
// resident applies for that home again.
const endedShownDays = 60

// EndedBindingsOf returns a resident's bindings that staff ended recently, except where the resident has applied for
// the home again.
func (s *Service) EndedBindingsOf(ctx context.Context, residentID string) (rows []View, err error) {
	return store.All[View](s.DB.Read(ctx), "a resident's ended bindings",
		boundFrom+`b.resident_id = ? AND b.ending_id <> '' AND b.decided_at > ? AND NOT EXISTS (
SELECT 1 FROM bindings n WHERE n.resident_id = b.resident_id AND n.property_id = b.property_id AND n.id > b.id)
ORDER BY b.id`, residentID, s.Now().AddDate(0, 0, -endedShownDays))
}
