package funds

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/support/messages"
)

const insertSellerAccounts = `INSERT INTO seller_accounts (property_id, owner_id, resident_id)
SELECT DISTINCT o.property_id, o.id, b.resident_id FROM owners o JOIN ` + registry.ActiveBindings + ` b
ON b.property_id = o.property_id AND b.owner_id IN (o.id, '') AND b.relation = 'owner' AND b.representation_id = ''
WHERE o.id IN ? AND EXISTS (SELECT 1 FROM pledges p WHERE p.property_id = o.property_id)
AND NOT EXISTS (SELECT 1 FROM seller_accounts a WHERE a.property_id = o.property_id AND a.owner_id = o.id
AND a.resident_id = b.resident_id)`

// RememberSellers runs when a sale is recorded (变更登记). It stores the sellers' resident accounts, so that they can still
// see their own payments. It must run while they are still owners and their accounts are still bound to the home.
var RememberSellers = endings.Consequence{
	Tables: "seller_accounts",
	Apply: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		return r.Tx.Exec(insertSellerAccounts, r.Now, d.Owners).Error
	}),
	Revert: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		return r.Tx.Exec("DELETE FROM seller_accounts WHERE property_id IN ? AND owner_id IN ?", d.Homes, d.Owners).Error
	}),
}

func findPledges(tx *gorm.DB, where string, args ...any) (rows []model.Pledge, _ error) {
	return store.All[model.Pledge](tx, "pledges", "SELECT * FROM pledges WHERE "+where+" ORDER BY id", args...)
}

// PassOnShares returns the handler that deals with a home's pledges (认缴) when its sale is recorded (变更登记). It runs
// after the owners have changed. It notifies the buyers of the unpaid lift shares that they take over, and adds the
// amounts to the change record's description. If an existing payment voucher may now name the wrong payer, it creates a
// task for the street office.
func (s *Service) PassOnShares() endings.Consequence {
	return endings.Consequence{Tables: "pledges vouchers", Apply: registry.WithDeparture(s.passOnShares),
		Revert: registry.WithDeparture(returnShares)}
}

func (s *Service) passOnShares(r *endings.Run, d *registry.Departure) error {
	rows, err := findPledges(r.Tx, "property_id IN ?", d.Homes)
	if err != nil || len(rows) == 0 || len(d.Owners) == 0 {
		return err
	}
	all, err := s.ReadStandings(r.Tx, rows)
	if err != nil {
		return err
	}
	r.Describe("已到账的款项仍记在交款人名下，原产权人只能看到自己交的部分")
	if slices.ContainsFunc(all, func(p PledgeView) bool { return p.IsGift() && !p.Standing.isOver() }) {
		r.Describe("个人自愿的出资仍归出资人，不向新产权人催缴，新产权人也看不到")
	}
	for _, p := range all {
		if p.signed && p.KeptBy == "" && (!p.Standing.isOver() || p.Standing.Received > p.Standing.Refunded) {
			r.Describe("%s的电梯分摊款随房屋转移：未交的 %s 元和今后的退款归新产权人；双方另有约定的，请在电梯页面“收支明细”里这一户的“凭证”里登记",
				p.Label, p.MoneyToCome())
		}
	}
	if err := clearSellersPaidReports(r, rows); err != nil {
		return err
	}
	if err := s.notifyOfDebts(r.Tx, all, ""); err != nil { // a buyer may have been bound before the sale was recorded
		return err
	}
	return addPayerCheckTasks(r, d, "过户日之后已有款项记在原产权人名下",
		"v.on_date > ? AND (v.payer = '' OR v.payer <> pledges.resident_id)", r.HappenedOn)
}

// NotifyNewOwner tells an owner whose account has just been bound to a home (绑定) about the unpaid lift shares that they
// took over with it.
func (s *Service) NotifyNewOwner(tx *gorm.DB, b *model.Binding) error {
	rows, err := findPledges(tx, "property_id = ? AND +purpose_type = 'lift'", b.PropertyID)
	if err != nil || len(rows) == 0 {
		return err
	}
	all, err := s.ReadStandings(tx, rows)
	if err != nil {
		return err
	}
	return s.notifyOfDebts(tx, all, b.ResidentID)
}

// notifyOfDebts tells the buyers of homes that they have taken over the seller's unpaid share of a lift's cost. The
// last argument, unless it is empty, is the id of the one resident to notify.
func (s *Service) notifyOfDebts(tx *gorm.DB, all []PledgeView, only string) error {
	homes, err := s.readHouseholds(tx, pledgeRows(all))
	if err != nil {
		return err
	}
	for i := range all {
		p := &all[i]
		h := homes[p.PropertyID]
		if p.PurposeType != model.ForLift || p.MoneyToAsk() == 0 || !h.isAgreed(p) {
			continue
		}
		buyers := slices.DeleteFunc(h.listHolders(&p.Pledge), func(id string) bool {
			return only != "" && id != only || !h.hasTakenOver(id, &p.Pledge)
		})
		err := messages.Send(tx, buyers, messages.Notification{
			Kind: "payer_changed", AboutType: "pledge", AboutID: p.ID, PushText: "您的房子有一笔电梯的钱，请看一看",
			Text: fmt.Sprintf("这一户装电梯的钱还有%s元没交\n%s。按原房主签的协议，没交的钱和以后的退款都跟着房子走。"+
				"另有约定或者有疑问，请找社区。手机上不收钱。", p.MoneyToAsk(), p.Label),
		}, s.Now())
		if err != nil {
			return err
		}
	}
	return nil
}

// hasTakenOver reports whether a resident took over the pledge (认缴) p from the home's previous owners, rather than
// making it. The resident must be one of the people who now owe the pledge.
func (h *household) hasTakenOver(residentID string, p *model.Pledge) bool {
	promiser := h.promiserOf(p)
	return p.ResidentID != residentID && promiser != h.holderOf(p) && !promiser.Has(h.AccountOf(residentID).MemberID())
}

// returnShares runs when the recorded sale of a home is reverted. It cancels any agreement that the sellers go on
// paying the home's share of a cost (原产权人继续承担出资). It also adds tasks for staff to check who paid the vouchers entered
// since the sale.
func returnShares(r *endings.Run, d *registry.Departure) error {
	kept, err := findPledges(r.Tx, "property_id IN ? AND kept_by <> ''", d.Homes)
	if err != nil {
		return err
	}
	for _, p := range kept {
		if !slices.ContainsFunc(d.Owners, p.KeptBy.Has) {
			continue
		}
		r.Describe("%s由原产权人继续承担出资的约定随之取消", p.Label)
		if err := r.Tx.Exec("UPDATE pledges SET kept_by = '' WHERE id = ?", p.ID).Error; err != nil {
			return fmt.Errorf("return pledge %s: %w", p.ID, err)
		}
	}
	return addPayerCheckTasks(r, d, "变更期间的款项仍记在当时的产权人名下", `v.entered_at >= ? AND NOT EXISTS (SELECT 1 FROM owners o
WHERE o.property_id = v.property_id AND INSTR(v.payer, o.id) > 0)`, r.EffectiveAt)
}

// addPayerCheckTasks asks staff to check who really made a payment, after the owners of the homes in d have changed. It
// adds a task for each of these homes' pledges (认缴), other than gifts, that has a suspect receipt or refund. condition
// is the SQL that selects suspect vouchers, under the alias v, and arg is its argument. why is the reason shown in the
// task.
func addPayerCheckTasks(r *endings.Run, d *registry.Departure, why, condition string, arg any) error {
	rows, err := findPledges(r.Tx, `property_id IN ? AND gift = 0 AND EXISTS (SELECT 1 FROM vouchers v
WHERE v.pledge_id = pledges.id AND v.stage IN ('entered', 'booked') AND v.kind <> 'reversal' AND `+condition+")",
		d.Homes, arg)
	for _, p := range rows {
		if err := addPledgeTask(r, &p, p.Label+why+"，请核对凭证，必要时更正交款人"); err != nil {
			return err
		}
	}
	return err
}

// addPledgeTask adds a task that leads to the page on which a pledge's vouchers are handled.
func addPledgeTask(r *endings.Run, p *model.Pledge, words string) error {
	switch {
	case p.CollectionID != "":
		return r.AddTask(words, "/funds/collections/"+p.CollectionID)
	case p.PurposeType == model.ForEstate:
		return r.AddTask(words, "/estates/"+p.EstateID+"?do=entries")
	}
	lift, err := purposeOf(r.Tx, liftOf(p.PurposeID))
	if err != nil {
		return err
	}
	return r.AddTask(words, "/lifts/"+lift.UnitID+"?plan="+lift.ID+"&do=entries")
}
