package funds

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds/dues"
	"gongdi/service/notices"
)

// Publish creates and publishes a notice of income and expenses (收支公布) for a lift's stairwell or for an estate. The
// notice lists totals by source and, unless the ledger is very long, the individual expenses. It names no home. If the
// notice needs a second person's review, it is returned unpublished.
func (s *Service) Publish(ctx context.Context, caller model.Caller, n *notices.Service,
	p *Purpose) (*model.Notice, error) {
	text, err := s.composeAccountNotice(ctx, p)
	if err != nil {
		return nil, err
	}
	d := notices.Draft{
		Kind: model.Announcement, Title: p.Label + "收支公布（" + quantity.DateOf(s.Now()).Words() + "）", Body: text,
		AudienceType: model.ToEstate, AudienceID: p.EstateID, AboutType: string(p.Type), AboutID: p.ID,
		AboutVersion: p.Version,
	}
	if p.Type == model.ForLift {
		d.AudienceType, d.AudienceID = model.ToUnit, p.UnitID
	}
	written, err := n.Write(ctx, caller, d)
	if err != nil {
		return nil, err
	}
	shown, err := n.Publish(ctx, caller, written.ID, nil)
	if errors.Is(err, notices.ErrReviewMissing) {
		return written, nil // A second person must review the notice first.
	}
	return shown, err
}

// mostEntries limits the lists of spending that residents see. The published notice lists individual expenses only if
// the ledger has at most this many entries, and UsesOf returns at most this many sums.
const mostEntries = 200

func (s *Service) composeAccountNotice(ctx context.Context, p *Purpose) (string, error) {
	view, err := s.OverviewOf(ctx, p.Purpose)
	if err != nil {
		return "", err
	}
	rows, total, err := s.Ledger(ctx, Filter{Purpose: p.Purpose}, 0, mostEntries)
	if err != nil {
		return "", err
	}
	collections, err := s.describeHouseholds(ctx, p.Purpose, (*dues.Summary).DescribePublicProgress)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	for _, line := range append(collections, describeInKind(view.InKind)...) {
		b.WriteString(line + "\n\n")
	}
	fmt.Fprintf(&b, "已答应出资 %d 笔，共 %s 元。\n\n| 资金来源 | 收入（元） | 退还（元） | 支出（元） | 结余（元） |\n|---|---|---|---|---|\n",
		view.Pledges, view.Pledged)
	for _, t := range view.Sources {
		fmt.Fprintf(&b, "| %s | %s | %s | %s | %s |\n", model.Sources[model.Source(t.Key)], t.In, t.Refunded, t.Out,
			t.Balance())
	}
	if total > mostEntries {
		return b.String(), nil
	}
	b.WriteString("\n支出明细：\n\n| 日期 | 事由 | 金额（元） | 凭证号 |\n|---|---|---|---|\n")
	for _, r := range rows {
		if r.Kind == model.Expense && r.Stage == model.VoucherBooked && r.Source != model.InKind {
			fmt.Fprintf(&b, "| %s | %s | %s | %s |\n", r.OnDate, cellText(r.Note), r.Amount, cellText(r.Reference))
		}
	}
	return b.String(), nil
}

func cellText(text string) string {
	return strings.NewReplacer("|", "／", "\n", " ", "\r", " ").Replace(text)
}
