package events

import (
	"gongdi/model"
	"gongdi/service/funds"
	"gongdi/service/support/endings"
)

// payerEvents defines the change records (变更登记) that change the payer of a pledge or a voucher. They cannot be
// reverted: a mistake is corrected by recording another change.
func (s *Services) payerEvents() []endings.Event {
	return []endings.Event{{
		Kind: funds.KindPledgePayer, Title: "变更出资人", Right: model.EnterFunds, Prepare: s.Funds.PreparePayerChange,
		Consequences: []endings.Consequence{{Tables: "pledges vouchers", Apply: s.Funds.ChangePledgePayer}},
		Columns:      "kept_by",
	}, {
		Kind: funds.KindVoucherPayer, Title: "更正交款人", Right: model.EnterFunds, Prepare: s.Funds.PreparePayerChange,
		Consequences: []endings.Consequence{{Tables: "vouchers", Apply: s.Funds.ChangeVoucherPayer}},
		Columns:      "payer",
		Unaffected:   map[string]string{"who owes stays the same": "pledges", "it is the bank's word": "bank_movements"},
	}}
}
