package funds

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/funds"
)

// voucherDetails holds the voucher data, besides amount and date, that the second checker compares with the paper
// receipt.
type voucherDetails struct {
	Purpose      fundbody.PurposeBody      `json:"purpose"`
	PurposeLabel string                    `json:"purpose_label"`
	Contributor  *fundbody.ContributorBody `json:"contributor,omitempty" doc:"the contributor who pays or is refunded"`
	Payee        string                    `json:"payee,omitempty" doc:"for an expense: the person or company that is paid"`
	FileIDs      []string                  `json:"file_ids"`
}

type waitingRaiseBody struct {
	RaiseBody
	Estate   string `json:"estate"`
	Label    string `json:"label" doc:"the label of the home"`
	MayCheck bool   `json:"may_check,omitempty" doc:"true if somebody other than the caller entered the payment, so that the caller may check it"`
}

type waitingBody struct {
	api.List[voucherBody]
	Raises api.List[waitingRaiseBody] `json:"fund_raises" doc:"the oldest payments into maintenance funds (续筹) that await the second check; empty if purpose_id or collection_id is given"`
}

func (h *handlers) waitingVouchers(ctx context.Context, in *struct {
	api.Page
	funds.WaitingFilter
}) (*api.Body[waitingBody], error) {
	rows, total, err := h.Funds.ListUncheckedVouchers(ctx, api.Caller(ctx), in.WaitingFilter, in.Offset(), in.PageSize)
	if err != nil {
		return nil, err
	}
	body := waitingBody{List: api.ListOf(rows, total, waitingVoucherOf)}
	vouchers := slicex.Map(rows, func(w funds.WaitingVoucher) model.Voucher { return w.Voucher })
	if err := h.addPayers(ctx, body.Items, vouchers); err != nil {
		return nil, err
	}
	if err := h.describeVouchers(ctx, body.Items, vouchers); err != nil {
		return nil, err
	}
	if in.PurposeID != "" || in.CollectionID != "" {
		return api.Answer(body), nil
	}
	raises, total, err := h.Funds.WaitingRaises(ctx, api.Caller(ctx), in.PageSize)
	if err != nil {
		return nil, err
	}
	body.Raises = api.ListOf(raises, total, func(r funds.WaitingRaise) waitingRaiseBody {
		return waitingRaiseBody{RaiseBody: RaiseOf(r.FundRaise), Estate: r.Estate, Label: r.Label,
			MayCheck: !api.Caller(ctx).IsAccount(r.EnteredBy)}
	})
	return api.Answer(body), nil
}

func waitingVoucherOf(v funds.WaitingVoucher) voucherBody {
	body := voucherOf(v.Voucher)
	body.Details = &voucherDetails{
		Purpose: fundbody.PurposeBody{Type: v.PurposeType, ID: v.PurposeID}, PurposeLabel: v.PurposeLabel,
		Payee: v.Payee, FileIDs: v.FileIDs,
	}
	if v.PledgeID != "" {
		body.Details.Contributor = &fundbody.ContributorBody{
			Type: v.Contributor, PropertyID: v.PropertyID, Label: v.Label, Name: v.Name,
		}
	}
	return body
}
