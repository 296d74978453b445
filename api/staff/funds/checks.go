package funds

import (
	"context"
	"fmt"
	"hash/crc32"

	"gongdi/api"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/funds"
)

// describeVouchers adds to the body of each money voucher (凭证) the data that the second checker needs: the amount
// requested, possible duplicates, warnings, and whether the caller may book it.
func (h *handlers) describeVouchers(ctx context.Context, bodies []voucherBody, vouchers []model.Voucher) error {
	ids := slicex.Map(vouchers, func(v model.Voucher) string { return v.PledgeID })
	receivables, err := h.Funds.ReadReceivables(ctx, ids)
	if err != nil {
		return err
	}
	for i := range vouchers {
		v := &vouchers[i]
		b := &bodies[i]
		if b.Warnings, err = h.Funds.ListWarnings(ctx, v); err != nil {
			return err
		}
		if r, found := receivables[v.PledgeID]; found {
			b.Asked = &r.Asked
			b.Warnings = append(b.Warnings, r.Warn(v)...)
		}
		b.MayCheck = v.Stage == model.VoucherEntered && !api.Caller(ctx).IsAccount(v.EnteredBy)
	}
	err = h.addTwins(ctx, bodies, vouchers)
	for i := range bodies {
		bodies[i].Version = fmt.Sprintf("%08x", crc32.ChecksumIEEE(fmt.Append(nil, bodies[i].Warnings)))
	}
	return err
}

// checkVoucher records the second person's check (复核) of a voucher (凭证), which books it. The request may carry a
// version that identifies the warnings the checker saw. If the voucher now has warnings and they differ from those, it
// returns funds.ErrVoucherChanged. Nothing else needs comparing, because a voucher's amount and purpose cannot change.
func (h *handlers) checkVoucher(ctx context.Context, v *model.Voucher, in *struct {
	api.IDPath
	Version string `query:"version" pattern:"^[0-9a-f]{8}$" doc:"the voucher's version as the client read it; the request is refused if the voucher now has other warnings"`
}) (*api.Body[voucherBody], error) {
	if in.Version != "" && v.Stage == model.VoucherEntered {
		now, err := h.showVoucher(ctx, v, nil)
		if err != nil {
			return nil, err
		}
		if len(now.Body.Warnings) > 0 && now.Body.Version != in.Version {
			return nil, funds.ErrVoucherChanged
		}
	}
	return answerWithVoucher(h.Funds.Check(ctx, api.Caller(ctx), v))
}
