package funds

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/endings"
	"gongdi/service/support/messages"
)

// The kinds of change record (变更登记) that change the payer of a pledge or voucher. Their input is a list of person ids.
const (
	KindPledgePayer  = "pledge_payer"
	KindVoucherPayer = "voucher_payer"
)

const payerField = "body.payer_ids"

// payerChange is a request to change the people recorded as the payers of a pledge or of one of its vouchers.
type payerChange struct {
	*household
	purpose *Purpose
	pledge  *model.Pledge
	voucher *model.Voucher // nil if the change is to the pledge itself
	to      model.Payer
}

// lockPayerChange locks the ledger of the pledge or voucher that the change record (变更登记) r is about, and returns the
// requested change of payer.
func (s *Service) lockPayerChange(r *endings.Run) (c payerChange, err error) {
	pledgeID := r.SubjectID
	if r.Kind == KindVoucherPayer {
		if c.voucher, err = voucherOf(r.Tx, voucherByID, r.SubjectID); err != nil {
			return c, err
		}
		if pledgeID = c.voucher.PledgeID; pledgeID == "" || c.voucher.Kind == model.Reversal {
			return c, fault.InvalidField(payerField, "只有住户的到账和退还凭证记有交款人或收款人")
		}
	}
	if c.pledge, err = readPledge(r.Tx, pledgeByID, pledgeID); err != nil {
		return c, err
	}
	if c.pledge.PropertyID == "" {
		return c, fault.InvalidField(payerField, "只有住户的出资可以改记到其他人名下")
	}
	of := model.Purpose{Type: c.pledge.PurposeType, ID: c.pledge.PurposeID}
	if err := s.LockLedger(r.Tx, of); err != nil {
		return c, err
	}
	var ids []string
	var errPurpose, errHome error
	c.purpose, errPurpose = purposeOf(r.Tx, of)
	c.household, errHome = s.readHousehold(r.Tx, c.pledge.PropertyID)
	c.pledge, err = readPledge(r.Tx, s.DB.Locked(pledgeByID), pledgeID)
	if err := errors.Join(err, errPurpose, errHome, r.ReadInput(&ids)); err != nil {
		return c, err
	}
	c.to = model.NewPayer(ids...)
	return c, c.checkPeople(ids, payerField)
}

// PreparePayerChange validates a request to change the payer of a pledge (认缴) or voucher, and marks it as needing a
// second person's confirmation. It rejects a request that changes nothing.
//
// For a pledge of a home's share of a cost, the request may name only former owners, who then keep paying after a sale.
// A request that names nobody returns the share to the current owners.
func (s *Service) PreparePayerChange(r *endings.Run) error {
	c, err := s.lockPayerChange(r)
	if err != nil {
		return err
	}
	p := c.pledge
	r.Locate(model.Object{Type: "property", ID: p.PropertyID, AreaCode: p.AreaCode}, p.EstateID,
		c.purpose.Label+"，"+p.Label)
	r.NeedsSecond = true
	was := cmp.Or(p.KeptBy, model.UnknownPayer)
	switch {
	case c.voucher != nil:
		was = c.payerOf(p, c.voucher)
	case c.isPersonal(p):
		if was = c.promiserOf(p); c.to == model.UnknownPayer {
			return fault.InvalidField(payerField, "请选择出资人")
		}
	case slices.ContainsFunc(c.to.IDs(), func(id string) bool { return !c.Member(id).IsOwner || c.owners().Has(id) }):
		return fault.InvalidField(payerField, "只能约定由原产权人继续承担；由现产权人承担的，不用选人")
	}
	if was == c.to {
		return fault.InvalidField(payerField, "与现在登记的相同")
	}
	return nil
}

func (h *household) describe(who model.Payer) string {
	return cmp.Or(h.newNames(who).Names, "本户（不记姓名）")
}

// ChangeVoucherPayer corrects the person recorded as the payer of a receipt or as the recipient of a refund.
func (s *Service) ChangeVoucherPayer(r *endings.Run) error {
	c, err := s.lockPayerChange(r)
	if err != nil {
		return err
	}
	v := c.voucher
	r.Describe("%s%s的 %s 元（凭证号 %s）由 %s 改记到 %s 名下，出资证明随之改变；已出具的证明请收回", v.OnDate.Words(),
		VoucherWords[v.Kind], v.Amount, v.Reference, c.describe(c.payerOf(c.pledge, v)), c.describe(c.to))
	return store.Exec(r.Tx, "change the payer of voucher "+v.ID, "UPDATE vouchers SET payer = ? WHERE id = ?", c.to, v.ID)
}

// ChangePledgePayer changes who pays a pledge (认缴) and receives its refunds. Staff use it to record who pays a home's
// share after the home is sold, or to correct who made a gift. It notifies the previous and the new payers.
func (s *Service) ChangePledgePayer(r *endings.Run) error {
	c, err := s.lockPayerChange(r)
	if err != nil {
		return err
	}
	p := c.pledge
	was, before := c.holderOf(p), c.listHolders(p)
	switch {
	case c.isPersonal(p):
		if a := c.AccountOf(p.ResidentID); a == nil || !c.to.Has(a.MemberID()) {
			p.ResidentID, p.AsOwner, p.CreatedBy = "", false, r.ProposedBy
		}
		p.Payer = c.to
		err = r.Tx.Exec("UPDATE vouchers SET payer = ? WHERE pledge_id = ? AND payer = ?", c.to, p.ID, was).Error
		r.Describe("这笔出资连同已到账的款项改记到 %s 名下", c.describe(c.to))
	case c.to == model.UnknownPayer:
		p.KeptBy = ""
	default:
		p.KeptBy = c.to
	}
	if err := errors.Join(err, r.Tx.Save(p).Error); err != nil {
		return fmt.Errorf("change the payer of pledge %s: %w", p.ID, err)
	}
	if _, err := s.reviewIntentions(r.Tx, "id = ?", p.ID); err != nil {
		return err
	}
	r.Describe("未交的款项和今后的退款由 %s 改归 %s，并通知双方已绑定的账号", c.describe(was), c.describe(c.holderOf(p)))
	after := c.listHolders(p)
	before = slices.DeleteFunc(before, func(id string) bool { return slices.Contains(after, id) })
	return errors.Join(c.notify(r, before, "这笔钱以后不用您交，有退款也不退给您"), c.notify(r, after, "这笔钱没交完的由您交，有退款也退给您"))
}

func (c *payerChange) notify(r *endings.Run, residents []string, text string) error {
	return messages.Send(r.Tx, residents, messages.Notification{
		Kind: "payer_changed", AboutType: "pledge", AboutID: c.pledge.ID, PushText: "社区改了一笔钱的出资人",
		Text: fmt.Sprintf("社区登记了：%s\n%s。有疑问请联系社区。", text, r.Label),
	}, r.Now)
}
