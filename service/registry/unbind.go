package registry

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/support/endings"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
)

// labelledBinding is a binding with the label of its home.
type labelledBinding struct {
	model.Binding
	Label string
}

func readBindings(tx *gorm.DB, where string, args ...any) (rows []labelledBinding, err error) {
	return store.All[labelledBinding](tx, "bindings",
		"SELECT b.*, p.label FROM bindings b JOIN properties p ON p.id = b.property_id WHERE "+where+
			" ORDER BY b.id", args...)
}

func (b *labelledBinding) newMessage(kind, format string) messages.Notification {
	return NewNotification(kind, b.ID, fmt.Sprintf(format, b.Label))
}

// notifyAccounts sends each binding's account a message of the given kind. format takes the label of the home.
func notifyAccounts(tx *gorm.DB, bound []labelledBinding, kind, format string, now time.Time) error {
	var told []model.InboxMessage
	for _, b := range bound {
		told = append(told, b.newMessage(kind, format).For([]string{b.ResidentID}, now)...)
	}
	return messages.SendAll(tx, told)
}

// NotifyHomesGone tells residents that their home is being removed, because the import that created it is reverted. It
// notifies the accounts with a pending or verified link (绑定) to such a home.
func NotifyHomesGone(tx *gorm.DB, importID string, now time.Time) error {
	bound, err := readBindings(tx, "p.first_import = ? AND b.status IN ('pending', 'verified')", importID)
	if err != nil {
		return err
	}
	return notifyAccounts(tx, bound, messageGone, "名册要重做，请过几天再找您家\n%s。", now)
}

// DescribeBinding returns the masked name and phone number of a bound resident, for display to staff.
func (s *Service) DescribeBinding(b *model.Binding) (string, error) {
	name, errName := s.Vault.Decrypt(BoundNameField, b.Name)
	phone, errPhone := s.Vault.Decrypt(BoundPhoneField, b.Phone)
	if err := errors.Join(errName, errPhone); err != nil {
		return "", fmt.Errorf("read binding %s: %w", b.ID, err)
	}
	return cmp.Or(strings.TrimSpace(rule.MaskName(rule.Person, name)+" "+rule.MaskPhone(phone)), "未留姓名者"), nil
}

const (
	endByOffice = `UPDATE bindings SET status = 'ended', ending_id = ?, lost_number = ?, decided_by = ?, decided_at = ?
WHERE id = ?`
	reopenTies = `UPDATE bindings SET status = 'pending', owner_id = '', proof = '', representation_id = '',
until_at = NULL, decided_by = '', decided_at = NULL, was_reopened = 1, reopened_for = '' WHERE id IN ?`
	markReopening      = "UPDATE bindings SET reopened_for = ? WHERE id IN ?"
	endRepresentations = "UPDATE representations SET status = 'ended', ended_at = ?, reason = ? WHERE id IN ?"
	bindAgain          = `UPDATE bindings SET status = ?, owner_id = ?, proof = ?, representation_id = ?, until_at = ?,
decided_by = ?, decided_at = ?, ending_id = '', lost_number = 0, reopened_for = '' WHERE id = ?`
	representAgain = `UPDATE representations SET status = 'active', ended_at = NULL, reason = ''
WHERE id IN ? AND status = 'ended'`
	endRequests = `UPDATE bindings SET status = 'ended', decided_at = ?
WHERE resident_id = ? AND property_id = ? AND status = 'pending' AND id > ?`

	textReopened   = "名册上您房子的产权人变了，请等社区重新核实\n%s。"
	textUnbound    = "社区不再把您算作这家的人，有疑问请联系社区\n%s。这个微信不能再替这一户投票、签字。"
	textLostNumber = "社区改了这一户登记的手机号，您要重新核实\n%s。这个微信现在不能替这一户投票、签字。您是房主的话，请把手机号再报给社区。"
	textRebound    = "社区改回来了，您的房子不用重新核实\n%s。"
)

var whyRepresentationEnded = map[string]string{KindBindingEnd: "绑定已解除", KindDeath: "产权人去世", KindSale: "产权人有变动"}

// EndBindings returns the handler that updates residents' accounts when a death, a sale or the unlinking of an account
// is recorded. It ends the accounts' rights to act for an owner (代表资格). It ends their links to the home (绑定), or sends
// those links back for verification, and notifies the residents. Reverting the change restores the rights and the
// links, except links such as those of a closed account (see restoreBinding).
func (s *Service) EndBindings() endings.Consequence {
	return endings.Consequence{
		Tables: "bindings representations waiting_answers",
		Apply:  WithDeparture(s.endBindings),
		Revert: WithDeparture(func(r *endings.Run, d *Departure) error {
			n, err := restoreBindings(r.Tx, d, r.ID, s.Now())
			if n > 0 {
				r.Describe("恢复 %d 个绑定，并通知本人", n)
			}
			if len(d.Representations) > 0 {
				r.Describe("恢复 %d 项代表资格", len(d.Representations))
			}
			return err
		}),
	}
}

func (s *Service) endBindings(r *endings.Run, d *Departure) error {
	reopened, err := s.reopenBindings(r.Tx, d, r.Kind)
	if err != nil {
		return err
	}
	if reopened, err = markSellers(r, d, reopened); err != nil {
		return err
	}
	if len(reopened) > 0 {
		who, err := s.nameBindings(reopened)
		if err != nil {
			return err
		}
		r.Describe("%s 的绑定须重新核实，并通知本人", who)
	}
	if len(d.Representations) > 0 {
		r.Describe("结束 %d 项代表资格", len(d.Representations))
	}
	return s.closeBindings(r, d.listBindings(true))
}

// closeBindings ends the given links between residents' accounts and homes (绑定). It notifies each resident once for
// each home.
func (s *Service) closeBindings(r *endings.Run, ids []string) error {
	ended, err := readBindings(r.Tx, "b.id IN ?", ids)
	if err != nil {
		return err
	}
	lostNumber := r.Cause == CauseNumberTakenBack
	text := textUnbound
	wayBack := "再次申请须经社区核实"
	if lostNumber {
		text = textLostNumber
		wayBack = "号码没有错的，再录入一次就恢复"
	}
	told := map[string]bool{}
	for _, b := range ended {
		if err := r.Tx.Exec(endByOffice, r.ID, lostNumber, r.Caller.ID, r.Now, b.ID).Error; err != nil {
			return fmt.Errorf("end binding %s: %w", b.ID, err)
		}
		if err := messages.MarkDecided(r.Tx, "binding", b.ID); err != nil {
			return err
		}
		if err := s.RequestChanged(r.Tx, b.ID); err != nil {
			return err
		}
		if told[b.ResidentID+b.PropertyID] {
			continue
		}
		told[b.ResidentID+b.PropertyID] = true
		who, err := s.DescribeBinding(&b.Binding)
		if err != nil {
			return err
		}
		r.Describe("解除 %s 与%s的绑定，并通知该账号：不能再为本户查看、投票或签署，%s", who, b.Label, wayBack)
		if err := messages.Send(r.Tx, []string{b.ResidentID}, b.newMessage(messageUnbound, text), r.Now); err != nil {
			return err
		}
	}
	return nil
}

// mostNamed is the maximum number of people listed by name in one sentence of a preview.
const mostNamed = 5

func (s *Service) nameBindings(all []labelledBinding) (_ string, err error) {
	names := make([]string, min(len(all), mostNamed))
	for i := range names {
		if names[i], err = s.DescribeBinding(&all[i].Binding); err != nil {
			return "", err
		}
	}
	if len(all) > mostNamed {
		return fmt.Sprintf("%s 等 %d 人", strings.Join(names, "、"), len(all)), nil
	}
	return strings.Join(names, "、"), nil
}

func (d *Departure) listBindings(ends bool) (ids []string) {
	for _, b := range d.Bindings {
		if b.Ends == ends {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

// reopenBindings sends residents' links to homes (绑定) back to staff for verification after a sale, a death or a similar
// change, whose kind is given. The argument d lists the affected links; those that it marks to be ended are skipped.
// The function notifies the residents and returns the reopened links. It also ends the rights to act for an owner
// (代表资格) that d lists.
func (s *Service) reopenBindings(tx *gorm.DB, d *Departure, kind string) ([]labelledBinding, error) {
	if err := tx.Exec(endRepresentations, s.Now(), whyRepresentationEnded[kind], d.Representations).Error; err != nil {
		return nil, fmt.Errorf("end representations: %w", err)
	}
	ids := d.listBindings(false)
	rows, err := readBindings(tx, "b.id IN ?", ids)
	if err != nil {
		return nil, err
	}
	if err := tx.Exec(reopenTies, ids).Error; err != nil {
		return nil, fmt.Errorf("reopen bindings: %w", err)
	}
	return rows, notifyAccounts(tx, rows, messageReopened, textReopened, s.Now())
}

// RestoreReopened undoes the effect of an owners' list import on account-to-home links (绑定) and representations (代表资格):
// it restores those that the import reset or ended. The argument reopened is the JSON in which the import listed them.
// Only old imports have such JSON; newer imports use a change record (变更登记) instead.
func (s *Service) RestoreReopened(tx *gorm.DB, reopened string) error {
	return restoreReopened(tx, reopened, s.Now())
}

func restoreReopened(tx *gorm.DB, reopened string, now time.Time) error {
	if reopened == "" {
		return nil
	}
	var d Departure
	if err := json.Unmarshal([]byte(reopened), &d); err != nil {
		return fmt.Errorf("read the reopened bindings: %w", err)
	}
	_, err := restoreBindings(tx, &d, "", now)
	return err
}

// restoreBindings undoes what a death, sale or unbinding did to residents' accounts, when that change is reverted. The
// argument d records what the change affected: links to homes (绑定), and rights to act for an owner (代表资格). It restores
// the rights, and the links that restoreBinding accepts. It returns the number of links that it restored.
func restoreBindings(tx *gorm.DB, d *Departure, endingID string, now time.Time) (n int, _ error) {
	if err := tx.Exec(representAgain, d.Representations).Error; err != nil {
		return 0, fmt.Errorf("restore representations: %w", err)
	}
	for _, past := range d.Bindings {
		restored, err := restoreBinding(tx, past, endingID, now)
		if err != nil {
			return 0, fmt.Errorf("restore binding %s: %w", past.ID, err)
		}
		if restored {
			n++
		}
	}
	return n, nil
}

// restoreBinding restores a link between an account and a home (绑定) to its state past, when a recorded death, sale or
// unlinking is reverted. It reports whether it restored the link. It does not restore the link of a closed account, or
// one about which staff have made a newer decision.
func restoreBinding(tx *gorm.DB, past PastBinding, endingID string, now time.Time) (bool, error) {
	all, err := readBindings(tx, "b.resident_id = ?", past.ResidentID)
	at := slices.IndexFunc(all, func(b labelledBinding) bool { return b.ID == past.ID })
	if err != nil || at < 0 || !past.Ends && all[at].Status != model.BindingPending {
		return false, err
	}
	b, status := all[at], cmp.Or(past.Status, model.BindingVerified)
	left, err := identity.HasLeft(tx, b.ResidentID)
	if err != nil {
		return false, err
	}
	if left || past.Ends && slices.ContainsFunc(all[at+1:], func(later labelledBinding) bool {
		return later.PropertyID == b.PropertyID &&
			(later.Status == model.BindingVerified || later.EndingID != "" && later.EndingID != endingID)
	}) {
		status = model.BindingEnded
		past.DecidedAt = b.DecidedAt
	}
	isQuestioned, err := IsOwnerQuestioned(tx, past.OwnerID)
	if err != nil {
		return false, err
	}
	if isQuestioned && status == model.BindingVerified {
		status = model.BindingPending
		past = PastBinding{}
	}
	err = tx.Exec(bindAgain, status, past.OwnerID, past.Proof, past.RepresentationID, past.UntilAt, past.DecidedBy,
		past.DecidedAt, b.ID).Error
	if err != nil || status != model.BindingVerified && status != model.BindingPending {
		return false, err
	}
	told := b.newMessage(MessageVerified, textRebound)
	if status == model.BindingPending {
		told = b.newMessage(messageReopened, "社区改回来了，您的房子还在等社区核实\n%s。")
	}
	if err := tx.Exec(endRequests, now, b.ResidentID, b.PropertyID, b.ID).Error; err != nil {
		return false, err
	}
	return true, messages.Send(tx, []string{b.ResidentID}, told, now)
}

// EndFormerOwnerVoting ends the voting right that a seller keeps after a sale. A seller normally remains the home's
// voter in the votes that were published before the sale. This handler ends that right when staff record the seller's
// death or unlink the seller's account (解除绑定).
var EndFormerOwnerVoting = endings.Consequence{
	Tables: "former_owners",
	Apply: WithDeparture(func(r *endings.Run, d *Departure) error {
		done := r.Tx.Exec(`UPDATE former_owners SET ending_id = ? WHERE ending_id = '' AND resident_id IN ?
AND (property_id IN ? OR resident_id IN ? AND property_id IN ?)`, r.ID, d.Accounts, d.Homes, d.OwnAccounts,
			HomesAt(r.EstateID, r.EstateID))
		if done.RowsAffected > 0 {
			r.Describe("该账号不能再以原产权人的身份参加过户前发布的表决")
		}
		return done.Error
	}),
	Revert: WithDeparture(func(r *endings.Run, d *Departure) error {
		done := r.Tx.Exec("UPDATE former_owners SET ending_id = '' WHERE resident_id IN ? AND ending_id = ?", d.Accounts,
			r.ID)
		if done.RowsAffected > 0 {
			r.Describe("该账号可以继续以原产权人的身份参加过户前发布的表决")
		}
		return done.Error
	}),
}

// NotifyOwners returns the step of a change record (变更登记) that notifies the remaining owners of the affected homes. The
// two arguments are the message formats for the change and for its revert; each takes the home's label.
func NotifyOwners(applied, reverted string) endings.Consequence {
	notify := func(text string) func(*endings.Run) error {
		return WithDeparture(func(r *endings.Run, d *Departure) error {
			owners, err := readBindings(r.Tx, "b.property_id IN ? AND b.relation = 'owner' AND "+ActiveBinding,
				d.listOwnedHomes(), r.Now)
			if err != nil {
				return err
			}
			others := slices.DeleteFunc(owners, func(b labelledBinding) bool {
				return slices.ContainsFunc(d.Bindings, func(past PastBinding) bool { return past.ID == b.ID })
			})
			if len(others) > 0 {
				r.Describe("在手机的“消息”里通知其他 %d 位已绑定的产权人", len(others))
			}
			return notifyAccounts(r.Tx, others, MessageOwnersChanged, text, r.Now)
		})
	}
	return endings.Consequence{Apply: notify(applied), Revert: notify(reverted)}
}
