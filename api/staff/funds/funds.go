package funds

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/support/versions"
)

const fundsTag = "资金"

func (h *handlers) registerFunds(a *api.API) {
	api.Handle(a, staff.CreateRoute("/pledges", fundsTag,
		"enter a pledge that was made to the office", model.EnterFunds), h.enterPledge)
	api.Handle(a, staff.GetRoute("/pledges", fundsTag, "list the pledges to a lift or an estate, with the money received",
		model.ReadFunds), h.listPledges)
	api.HandleOn(a, h.onPledge(staff.GetRoute("/pledges/{id}", fundsTag, "a pledge", model.ReadFunds)).
		Versioned(versions.PledgeGround), h.showPledge)
	api.HandleOn(a, h.onPledge(staff.PostRoute("/pledges/{id}/confirm", fundsTag,
		"confirm a pledge after checking with its contributor", model.EnterFunds)), h.confirmPledge)
	api.HandleOn(a, h.onPledge(staff.PostRoute("/pledges/{id}/withdraw", fundsTag,
		"withdraw a pledge on its contributor's behalf", model.EnterFunds)), h.withdrawPledge)
	api.HandleOn(a, h.onPledge(staff.PutRoute("/pledges/{id}/ground", fundsTag,
		"record the policy's ground for a contribution of the treasury", model.EnterFunds)).
		Versioned(versions.PledgeGround), h.groundPledge)
	api.HandleOn(a, h.onPledge(staff.CreateRoute("/pledges/{id}/receipts", fundsTag,
		"enter money received; another person books it", model.EnterFunds)), h.enterReceipt)
	api.HandleOn(a, h.onPledge(staff.CreateRoute("/pledges/{id}/refunds", fundsTag,
		"enter a refund; another person books it", model.EnterFunds)), h.enterRefund)
	api.Handle(a, h.onPledge(staff.GetRoute("/pledges/{id}/receipts", fundsTag, "the vouchers of a pledge",
		model.ReadFunds)),
		h.listVouchers)
	const fund = "/properties/{id}/maintenance-fund"
	home := api.ByID(h.Funds.HomeArea)
	show := staff.GetRoute(fund, fundsTag, "a home's maintenance fund balance", model.ReadFunds)
	api.Handle(a, api.On(show, home).Versioned(versions.MaintenanceFund), h.showBalance)
	api.HandleOn(a, api.On(staff.PutRoute(fund, fundsTag, "record a home's maintenance fund balance", model.EnterFunds),
		home).Versioned(versions.MaintenanceFund), h.recordBalance)
	api.Handle(a, staff.GetRoute("/maintenance-funds", fundsTag,
		"list the maintenance fund balances of the homes of a lift or an estate", model.ReadFunds), h.listBalances)
	h.registerRaises(a)
	h.bankLists(a)
	h.registerVouchers(a)
	h.registerLedger(a)
	h.registerPayAccounts(a)
	h.fundPapers(a)
	h.registerPayers(a)
}

func (h *handlers) onPledge(r api.Route) api.RouteOn[*model.Pledge] {
	return api.On(r, api.ByID(h.Funds.PledgeOf))
}

type pledgeRequest struct {
	Purpose     fundbody.PurposeBody     `json:"purpose"`
	Contributor fundbody.ContributorBody `json:"contributor"`
	fundbody.OfferedSourceBody
	fundbody.OfferBody
	DueOn  quantity.Date      `json:"due_on,omitempty" format:"date"`
	Ground model.FiscalGround `json:"ground,omitempty" enum:"@fiscal_ground" doc:"the ground on which the policy allows the treasury to pay"`
	Giver  string             `json:"giver_id,omitempty" maxLength:"64" doc:"for a gift: the id of the giver, who must be one of the home's possible payers"`

	Version int `json:"plan_version,omitempty" minimum:"1" maximum:"100000" doc:"for a lift: the version of the plan that the client read; an outdated version is refused"`
}

func (b *pledgeRequest) toDraft() (funds.Draft, error) {
	d := funds.Draft{
		Purpose: b.Purpose.Purpose(), Contributor: b.Contributor.Type,
		PropertyID: b.Contributor.PropertyID, Name: b.Contributor.Name,
		DueOn: b.DueOn, Ground: b.Ground, Version: b.Version,
	}
	b.ApplyTo(&d, b.OfferedSourceBody)
	switch household := d.Contributor == model.Household; {
	case household && d.PropertyID == "":
		return d, fault.InvalidField("body.contributor.property_id", "请写明哪一户")
	case !household && d.PropertyID != "":
		return d, fault.InvalidField("body.contributor.property_id", "只有住户有房屋")
	case !household && d.Name == "":
		d.Name = funds.ContributorWords[d.Contributor]
	case household:
		d.Name, d.Giver = "", model.Payer(b.Giver) // The registry supplies the name of a home's owner.
	}
	return d, nil
}

func (h *handlers) enterPledge(ctx context.Context,
	in *struct{ Body pledgeRequest }) (*api.Body[fundbody.StaffPledgeBody], error) {
	d, err := in.Body.toDraft()
	if err != nil {
		return nil, err
	}
	p, err := h.Funds.PurposeOf(ctx, api.Caller(ctx), d.Purpose, "body.purpose.id")
	if err != nil {
		return nil, err
	}
	return fundbody.AnswerStaffWithPledge(h.Funds.Enter(ctx, api.Caller(ctx), p, d))
}

// PurposeQuery holds the query parameters that identify the lift plan or estate that money is for.
type PurposeQuery struct {
	Type model.PurposeType `query:"purpose_type" required:"true" enum:"@purpose"`
	ID   string            `query:"purpose_id" required:"true" minLength:"1" maxLength:"64"`
}

func (h *handlers) findPurpose(ctx context.Context, q PurposeQuery) (*funds.Purpose, error) {
	return h.Funds.PurposeOf(ctx, api.Caller(ctx), model.Purpose{Type: q.Type, ID: q.ID},
		"query.purpose_id")
}

func (h *handlers) listPledges(ctx context.Context, in *struct {
	api.Page
	LedgerQuery
	staff.DoorQuery
	funds.PledgeFilter
	Offers bool `query:"offers" doc:"lists only households' offers (自愿出资出力) to estates, without withdrawn offers; purpose_type and purpose_id are then optional"`
}) (*api.Body[api.List[listedPledge]], error) {
	if in.Offers {
		return answerWithPledges(h.Funds.ListOffers(ctx, api.Caller(ctx), in.ID, in.Offset(), in.PageSize))
	}
	if in.Type == "" {
		return nil, fault.InvalidField("query.purpose_type", "请写明是小区改造还是加装电梯")
	}
	p, err := h.findPurpose(ctx, PurposeQuery(in.LedgerQuery))
	if err != nil {
		return nil, err
	}
	if in.Door() != "" {
		return h.listPledgesAtDoor(ctx, p, in.Door(), in.Page)
	}
	return answerWithPledges(h.Funds.FindPledges(ctx, p.Purpose, in.PledgeFilter, in.Offset(), in.PageSize))
}

func (h *handlers) showPledge(ctx context.Context, pledge *model.Pledge,
	_ *api.IDPath) (*api.Body[fundbody.StaffPledgeBody], error) {
	return fundbody.AnswerStaffWithPledge(h.Funds.ReadStanding(ctx, pledge))
}

func (h *handlers) confirmPledge(ctx context.Context, pledge *model.Pledge, in *struct {
	api.IDPath
	Body *struct {
		DueOn quantity.Date `json:"due_on,omitempty" format:"date" doc:"the date by which the money is due"`
	}
}) (*api.Body[fundbody.StaffPledgeBody], error) {
	var dueOn quantity.Date
	if in.Body != nil {
		dueOn = in.Body.DueOn
	}
	return fundbody.AnswerStaffWithPledge(h.Funds.Confirm(ctx, api.Caller(ctx), pledge, dueOn))
}

func (h *handlers) withdrawPledge(ctx context.Context, pledge *model.Pledge,
	_ *api.IDPath) (*api.Body[fundbody.StaffPledgeBody], error) {
	return fundbody.AnswerStaffWithPledge(h.Funds.Withdraw(ctx, api.Caller(ctx), pledge))
}

func (h *handlers) groundPledge(ctx context.Context, pledge *model.Pledge, in *struct {
	api.IDPath
	Body struct {
		Ground model.FiscalGround `json:"ground" enum:"@fiscal_ground"`
	}
}) (*api.Body[fundbody.StaffPledgeBody], error) {
	return fundbody.AnswerStaffWithPledge(h.Funds.SetFiscalGround(ctx, api.Caller(ctx), pledge,
		in.Body.Ground))
}

type balanceBody struct {
	Balance *quantity.Fen `json:"balance_fen" nullable:"true" doc:"the home's maintenance fund balance, less the amounts drawn through this system; null if no balance is recorded"`
	AsOf    quantity.Date `json:"as_of,omitempty" format:"date"`
}

func (h *handlers) listBalances(ctx context.Context, in *struct {
	api.Page
	PurposeQuery
}) (*api.Body[api.List[funds.HomeBalance]], error) {
	p, err := h.findPurpose(ctx, in.PurposeQuery)
	if err != nil {
		return nil, err
	}
	tags, err := h.Versions.ReadList(ctx, api.Caller(ctx), versions.MaintenanceFund)
	if err != nil {
		return nil, err
	}
	rows, total, err := h.Funds.BalancesFor(ctx, p, in.Offset(), in.PageSize)
	for i := range rows {
		rows[i].ETag = tags.ETag(rows[i].PropertyID)
	}
	return api.AnswerPage(rows, total, err)
}

func (h *handlers) showBalance(ctx context.Context, in *api.IDPath) (*api.Body[balanceBody], error) {
	b, err := h.Funds.BalanceOf(ctx, in.ID)
	if err != nil || b == nil {
		return api.Answer(balanceBody{}), err
	}
	return api.Answer(balanceBody{Balance: &b.Balance, AsOf: b.AsOf}), nil
}

func (h *handlers) recordBalance(ctx context.Context, code string, in *struct {
	api.IDPath
	Body struct {
		Balance quantity.Fen  `json:"balance_fen" minimum:"0" maximum:"1000000000000"`
		AsOf    quantity.Date `json:"as_of" format:"date"`
	}
}) (*api.Body[balanceBody], error) {
	b := model.MaintenanceBalance{Balance: in.Body.Balance, AsOf: in.Body.AsOf}
	if err := h.Funds.RecordBalance(ctx, api.Caller(ctx), in.ID, code, b); err != nil {
		return nil, err
	}
	return h.showBalance(ctx, &in.IDPath)
}
