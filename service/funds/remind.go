package funds

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/messages"
)

const duePledges = `purpose_type = ? AND purpose_id = ? AND stage <> 'withdrawn'
AND due_on <> '' AND due_on <= ? AND reminded_on <> ?`

// DueSoon is the number of days before the due date from which a household is reminded to pay.
const DueSoon = 7

// ReminderResult summarises who was notified to pay.
type ReminderResult struct {
	Pledges int                    // the number of pledges for which a resident was notified
	Homes   messages.ChannelCounts // all homes that were asked to pay, including those without a verified resident account
}

// Remind notifies the residents whose pledges are due within a week or overdue, and are not fully paid. It skips some
// pledges, such as those already reminded today, recently reported as paid (我交了), or disputed (待核实).
func (s *Service) Remind(ctx context.Context, caller model.Caller, p *Purpose) (ReminderResult, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (ReminderResult, error) {
		if err := s.LockLedger(tx, p.Purpose); err != nil {
			return ReminderResult{}, err
		}
		today := quantity.DateOf(s.Now())
		rows, err := findPledges(tx, duePledges, p.Type, p.ID, today.AddDays(DueSoon), today)
		if err != nil {
			return ReminderResult{}, err
		}
		told, err := s.notifyWhoOwes(tx, p, rows, "答应出的钱快到期了")
		if err != nil {
			return ReminderResult{}, err
		}
		return told, s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds,
			model.Object{Type: string(p.Type), ID: p.ID, AreaCode: p.AreaCode}, "remind", "")
	})
}

// notifyWhoOwes notifies the residents who still owe money on the given pledges. It skips some pledges, such as
// disputed ones and those recently reported as paid. The message starts with the text in the argument why, followed by
// the due date.
func (s *Service) notifyWhoOwes(tx *gorm.DB, p *Purpose, rows []model.Pledge, why string) (ReminderResult, error) {
	all, err := s.ReadStandings(tx, rows)
	if err != nil {
		return ReminderResult{}, err
	}
	if all, err = s.dropDoubted(tx, all); err != nil {
		return ReminderResult{}, err
	}
	debtors, err := s.residentsToRemind(tx, all)
	if err != nil {
		return ReminderResult{}, err
	}
	var told ReminderResult
	since, homes := s.Now(), map[string]messages.Household{}
	for _, one := range all {
		residents, agreed := debtors[one.ID]
		isResting := model.IsPaymentRequestSuspended(one.SaidPaidOn, quantity.DateOf(since))
		if one.MoneyToAsk() == 0 || isResting || !agreed {
			continue
		}
		if len(homes[one.PropertyID].Residents) == 0 { // a home with two pledges counts once
			homes[one.PropertyID] = messages.Household{AboutID: one.ID, Residents: residents}
		}
		if len(residents) == 0 {
			continue
		}
		notification := messages.Notification{Kind: "pledge_due", AboutType: "pledge", AboutID: one.ID,
			Text: fmt.Sprintf("%s，请在%s以前存好\n%s。手机上不收钱，谁在手机上向您要都别给。", why, one.DueOn.Words(), p.Label), PushText: why}
		if err := messages.Send(tx, residents, notification, s.Now()); err != nil {
			return ReminderResult{}, err
		}
		if err := tx.Exec("UPDATE pledges SET reminded_on = ? WHERE id = ?", quantity.DateOf(s.Now()),
			one.ID).Error; err != nil {
			return ReminderResult{}, fmt.Errorf("note a reminder of pledge %s: %w", one.ID, err)
		}
		told.Pledges++
	}
	told.Homes, err = s.Messages.CountByChannel(tx,
		messages.Mailing{Kinds: []string{"pledge_due"}, Since: since, Households: slices.Collect(maps.Values(homes))})
	return told, err
}

// NotifyDebtors implements lifts.Pledges. It tells residents how much they still owe on a lift plan's pledges that are
// signed or have a due date. Disputed pledges (待核实) are skipped. why is the opening text of the message.
func (s *Service) NotifyDebtors(tx *gorm.DB, planID, why string) error {
	return s.notifyOfNewDebts(tx, why, pledgesOfPlan, planID)
}

// isInDebt reports whether there is money to ask for now (see MoneyToAsk) on a pledge that is signed or has a due date.
func (p *PledgeView) isInDebt() bool {
	isBinding := p.signed || p.DueOn != ""
	return isBinding && p.MoneyToAsk() > 0
}

// notifyOfNewDebts tells residents how much they still owe on the pledges that match an SQL condition. It covers only
// pledges that are signed or have a due date, and skips disputed ones (待核实). why is the opening text of the message.
func (s *Service) notifyOfNewDebts(tx *gorm.DB, why, where string, args ...any) error {
	rows, err := findPledges(tx, where, args...)
	if err != nil {
		return err
	}
	all, err := s.ReadStandings(tx, rows)
	if err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(p PledgeView) bool { return !p.isInDebt() })
	if all, err = s.dropDoubted(tx, all); err != nil {
		return err
	}
	debtors, err := s.residentsToRemind(tx, all)
	if err != nil {
		return err
	}
	var told []model.InboxMessage
	for i := range all {
		p := &all[i]
		n := messages.Notification{Kind: "lift", AboutType: "pledge", AboutID: p.ID, PushText: "您家的账有变动，请看一看",
			Text: fmt.Sprintf("%s\n%s还有%s元没交。手机上不收钱，谁在手机上向您要都别给。", why, p.Label, p.MoneyToAsk())}
		told = append(told, n.For(debtors[p.ID], s.Now())...)
	}
	return messages.SendAll(tx, told)
}
