package funds

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/funds/bank"
	"gongdi/service/support/messages"
)

func (h *handlers) registerVouchers(a *api.API) {
	api.Handle(a, staff.CreateRoute("/expenses", fundsTag,
		"enter an expense; another person books it", model.EnterFunds), h.enterExpense)
	api.Handle(a, staff.GetRoute("/receipts", fundsTag, "vouchers that wait for their check", model.ReadFunds),
		h.waitingVouchers)
	api.HandleOn(a, h.onVoucher(staff.GetRoute("/receipts/{id}", fundsTag, "a voucher", model.ReadFunds)), h.showVoucher)
	api.Handle(a, h.onVoucher(staff.GetRoute("/receipts/{id}/files/{file_id}", fundsTag, "a picture of a voucher",
		model.ReadFunds)), h.voucherFile)
	api.HandleOn(a, h.onVoucher(staff.PostRoute("/receipts/{id}/check", fundsTag,
		"book a voucher that another person entered", model.CheckFunds)), h.checkVoucher)
	for _, r := range []struct {
		verb, name string
		do         func(context.Context, model.Caller, *model.Voucher, string) (*model.Voucher, error)
	}{
		{"reject", "send back what does not agree with its paper", h.Funds.Reject},
		{"reverse", "enter the reversal of a booked voucher; another person books it", h.Funds.Reverse},
	} {
		api.HandleOn(a, h.onVoucher(staff.PostRoute("/receipts/{id}/"+r.verb, fundsTag, r.name, model.CheckFunds)),
			func(ctx context.Context, v *model.Voucher, in *staff.ReasonBody) (*api.Body[voucherBody], error) {
				return answerWithVoucher(r.do(ctx, api.Caller(ctx), v, in.Body.Reason))
			})
	}
}

func (h *handlers) onVoucher(r api.Route) api.RouteOn[*model.Voucher] {
	return api.On(r, api.ByID(h.Funds.VoucherOf))
}

type voucherBody struct {
	ID        string             `json:"id"`
	Status    model.VoucherStage `json:"status" enum:"@voucher_status"`
	Kind      model.VoucherKind  `json:"kind" enum:"@voucher"`
	Source    model.Source       `json:"source" enum:"@source"`
	Amount    quantity.Fen       `json:"amount_fen"`
	OnDate    quantity.Date      `json:"received_on" format:"date" doc:"the date on which the money was received or paid"`
	Reference string             `json:"reference"`
	Note      string             `json:"note,omitempty"`
	PledgeID  string             `json:"pledge_id,omitempty"`
	MotionID  string             `json:"motion_id,omitempty" doc:"the id of the passed vote that authorises this use of the money"`
	Ground    model.FiscalGround `json:"ground,omitempty" enum:"@fiscal_ground" doc:"the ground on which the policy allows the treasury to pay"`
	Reverses  string             `json:"reverses,omitempty"`
	EnteredBy string             `json:"entered_by"`
	EnteredAt time.Time          `json:"entered_at"`
	CheckedBy string             `json:"checked_by,omitempty"`
	CheckedAt *time.Time         `json:"checked_at,omitempty"`
	Enterer   api.StaffName      `json:"entered_staff"`
	Checker   *api.StaffName     `json:"checked_staff,omitempty"`
	Payer     *funds.PayerNames  `json:"payer,omitempty" doc:"in lists: the people of the home who paid the money or received the refund"`
	Details   *voucherDetails    `json:"details,omitempty" doc:"further details of the voucher, returned in the list of vouchers that await their check"`

	Warnings []funds.ExpenseWarning   `json:"warnings,omitempty" doc:"warnings about an expense that awaits its check, or about a receipt that has possible duplicates or exceeds the amount asked"`
	Twins    []bank.PossibleDuplicate `json:"twins,omitempty" doc:"the receipts that may record the same payment as this voucher"`
	Asked    *quantity.Fen            `json:"asked_fen,omitempty" doc:"the amount that the collection asks of the voucher's home; without a collection, the amount pledged"`
	MayCheck bool                     `json:"may_check,omitempty" doc:"true if the voucher awaits its check and the caller did not enter it"`
	Version  string                   `json:"version,omitempty" doc:"identifies the voucher's current warnings; send it as version when checking the voucher"`
}

func voucherOf(v model.Voucher) voucherBody {
	return voucherBody{
		ID: v.ID, Status: v.Stage, Kind: v.ShownKind(), Source: v.Source, Amount: v.Amount,
		OnDate: v.OnDate, Reference: v.Reference,
		Note: v.Note, PledgeID: v.PledgeID, MotionID: v.MotionID, Ground: v.Ground, Reverses: v.Reverses,
		EnteredBy: v.EnteredBy, EnteredAt: v.EnteredAt,
		CheckedBy: v.CheckedBy, CheckedAt: v.CheckedAt, Enterer: api.StaffName{ID: v.EnteredBy},
		Checker: api.StaffOf(v.CheckedBy),
	}
}

func answerWithVoucher(v *model.Voucher, err error) (*api.Body[voucherBody], error) {
	if err != nil {
		return nil, err
	}
	return api.Answer(voucherOf(*v)), nil
}

type entryRequest struct {
	api.IDPath
	Body struct{ funds.Entry }
}

func (h *handlers) enterReceipt(ctx context.Context, pledge *model.Pledge,
	in *entryRequest) (*api.Body[voucherBody], error) {
	v, err := h.Funds.Receive(ctx, api.Caller(ctx), pledge, in.Body.Entry)
	if err != nil {
		return nil, err
	}
	return h.showVoucher(ctx, v, nil)
}

func (h *handlers) enterRefund(ctx context.Context, pledge *model.Pledge,
	in *entryRequest) (*api.Body[voucherBody], error) {
	return answerWithVoucher(h.Funds.Refund(ctx, api.Caller(ctx), pledge, in.Body.Entry))
}

func (h *handlers) enterExpense(ctx context.Context, in *struct {
	DryRun bool `query:"dry_run" doc:"returns the warnings without storing anything"`
	Body   struct {
		Purpose   fundbody.PurposeBody `json:"purpose"`
		Source    model.Source         `json:"source" enum:"@source"`
		Amount    quantity.Fen         `json:"amount_fen" minimum:"1" maximum:"1000000000000"`
		OnDate    quantity.Date        `json:"paid_on" format:"date"`
		Reference string               `json:"reference" minLength:"1" maxLength:"64" doc:"the number of the invoice or bank slip"`
		Note      string               `json:"note" minLength:"1" maxLength:"200" doc:"what the money was spent on; this text is published"`
		Payee     string               `json:"payee,omitempty" maxLength:"100"`
		Files     []string             `json:"file_ids,omitempty" maxItems:"20"`

		CollectionID string `json:"collection_id,omitempty" maxLength:"64" doc:"the id of the collection that pays the expense; if omitted, the estate's money outside collections is used first, then that of its running collections"`

		CompensatedID string `json:"compensated_id,omitempty" maxLength:"64" doc:"for a lift: the id of the home whose compensation the expense pays; such expenses cannot exceed the plan's sum for that home"`
	}
}) (*api.Body[voucherBody], error) {
	b := in.Body
	p, err := h.Funds.PurposeOf(ctx, api.Caller(ctx), b.Purpose.Purpose(), "body.purpose.id")
	if err != nil {
		return nil, err
	}
	entry := funds.Entry{
		Source: b.Source, Amount: b.Amount, OnDate: b.OnDate,
		Reference: b.Reference, Note: b.Note, Payee: b.Payee, Files: b.Files, CollectionID: b.CollectionID,
		CompensatedID: b.CompensatedID,
	}
	if in.DryRun {
		return answerWithWarnings(h.Funds.PreviewExpense(ctx, api.Caller(ctx), p, entry))
	}
	v, err := h.Funds.Spend(ctx, api.Caller(ctx), p, entry)
	if err != nil {
		return nil, err
	}
	return h.showVoucher(ctx, v, nil)
}

func answerWithWarnings(v *model.Voucher, warnings []funds.ExpenseWarning, err error) (*api.Body[voucherBody], error) {
	if err != nil {
		return nil, err
	}
	body := voucherOf(*v)
	body.Warnings = warnings
	return api.Answer(body), nil
}

func (h *handlers) showVoucher(ctx context.Context, voucher *model.Voucher,
	_ *api.IDPath) (*api.Body[voucherBody], error) {
	bodies := []voucherBody{voucherOf(*voucher)}
	err := h.describeVouchers(ctx, bodies, []model.Voucher{*voucher})
	return api.Answer(bodies[0]), err
}

func (h *handlers) voucherFile(ctx context.Context, in *struct {
	ID     string `path:"id"`
	FileID string `path:"file_id"`
}) (*api.File, error) {
	return api.ShowFile(h.Files.Content(ctx, funds.FilesOf(in.ID), in.FileID))
}

func (h *handlers) listVouchers(ctx context.Context, in *api.IDPath) (*api.Body[api.List[voucherBody]], error) {
	rows, err := h.Funds.VouchersOf(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	list := api.AllOf(rows, voucherOf)
	if err := h.describeVouchers(ctx, list.Items, rows); err != nil {
		return nil, err
	}
	err = h.addPayers(ctx, list.Items, rows)
	return api.Answer(list), err
}

func (h *handlers) registerLedger(a *api.API) {
	api.Handle(a, staff.GetRoute("/ledger", fundsTag, "income and expenditure with vouchers", model.ReadFunds),
		h.showLedger)
	api.Handle(a, staff.GetRoute("/ledger/totals", fundsTag, "totals by source, estate, purpose, lift or month",
		model.ReadFunds),
		h.ledgerTotals)
	api.Handle(a, staff.PostRoute("/ledger/publish", fundsTag, "publish income and expenditure as a notice",
		model.WriteNotices), h.publishLedger)
	api.Handle(a, staff.PostRoute("/ledger/remind", fundsTag, "remind homes whose pledge is due", model.EnterFunds),
		h.remindPledges)
}

type ledgerBody struct {
	api.List[ledgerItem]
	Balances map[string]quantity.Fen `json:"balances" doc:"the remaining money in fen, by source; labour and goods have no balance"`
	Payable  map[string]quantity.Fen `json:"payable,omitempty" doc:"if one lift or estate is requested: the balances less the expenses, refunds and reversals that await their second check"`
	Overview *fundbody.OverviewBody  `json:"overview,omitempty" doc:"if one lift or estate is requested: the amounts pledged and the amounts received"`
	Purpose  *ledgerPurpose          `json:"purpose,omitempty" doc:"if one lift or estate is requested: its name and location"`

	Collections []fundbody.CollectionBody `json:"collections,omitempty" doc:"if one estate is requested: its 200 newest collections, including drafts"`
}

type ledgerPurpose struct {
	Label    string `json:"label"`
	EstateID string `json:"estate_id"`
	UnitID   string `json:"unit_id,omitempty" doc:"for a lift: the id of the stairwell"`
}

type ledgerItem struct {
	ID          string             `json:"id"`
	At          time.Time          `json:"at" doc:"the time at which the voucher was booked"`
	OnDate      quantity.Date      `json:"on" format:"date" doc:"the date on which the money was received or paid"`
	Kind        model.VoucherKind  `json:"kind" enum:"@voucher"`
	Source      model.Source       `json:"source" enum:"@source"`
	In          quantity.Fen       `json:"in_fen"`
	Out         quantity.Fen       `json:"out_fen"`
	Reference   string             `json:"reference"`
	Note        string             `json:"note,omitempty"`
	Payee       string             `json:"payee,omitempty"`
	PledgeID    string             `json:"pledge_id,omitempty"`
	Contributor model.Contributor  `json:"contributor,omitempty" enum:"@contributor"`
	Name        string             `json:"name,omitempty"`
	PropertyID  string             `json:"property_id,omitempty"`
	Label       string             `json:"label,omitempty"`
	MotionID    string             `json:"motion_id,omitempty"`
	Ground      model.FiscalGround `json:"ground,omitempty" enum:"@fiscal_ground"`
	Reverses    string             `json:"reverses,omitempty"`
	Reversed    bool               `json:"reversed" doc:"true if the entry has been reversed (冲销)"`
	Reversing   bool               `json:"reversing,omitempty" doc:"true if the entry's reversal awaits its second check"`
	EnteredBy   string             `json:"entered_by"`
	CheckedBy   string             `json:"checked_by"`
	Enterer     api.StaffName      `json:"entered_staff"`
	Checker     api.StaffName      `json:"checked_staff"`

	Charged quantity.Fen `json:"charged_fen,omitempty" doc:"with collection_id: the part of an expense, or of its reversal, that falls on that collection"`
}

func ledgerItemOf(b funds.LedgerEntry) ledgerItem {
	return ledgerItem{
		ID: b.ID, At: b.At, OnDate: b.OnDate, Kind: b.ShownKind(), Source: b.Source,
		In: b.In, Out: b.Out, Reference: b.Reference,
		Note: b.Note, Payee: b.Payee, PledgeID: b.PledgeID, Contributor: b.Contrib, Name: b.CalledBy,
		PropertyID: b.PropertyID, Label: b.Label, MotionID: b.MotionID,
		Ground: b.Ground, Reverses: b.Reverses, Reversed: b.Stage == model.VoucherReversed, EnteredBy: b.EnteredBy,
		CheckedBy: b.CheckedBy, Reversing: b.Reversing, Charged: b.Charged,
		Enterer: api.StaffName{ID: b.EnteredBy}, Checker: api.StaffName{ID: b.CheckedBy},
	}
}

// LedgerQuery holds the optional query parameters that limit the ledger to a lift plan or estate.
type LedgerQuery struct {
	Type model.PurposeType `query:"purpose_type" enum:"@purpose"`
	ID   string            `query:"purpose_id" maxLength:"64"`
}

func (q LedgerQuery) toFilter(ctx context.Context) funds.Filter {
	return funds.Filter{Area: api.Caller(ctx).AreaCode, Purpose: model.Purpose{Type: q.Type, ID: q.ID}}
}

// findLedger returns the lift plan or estate that the query names, or nil unless the query gives both a type and an ID.
// It returns an error for one outside the caller's area.
func (h *handlers) findLedger(ctx context.Context, q LedgerQuery) (*funds.Purpose, error) {
	if q.Type == "" || q.ID == "" {
		return nil, nil
	}
	return h.findPurpose(ctx, PurposeQuery(q))
}

func (h *handlers) showLedger(ctx context.Context, in *struct {
	api.Page
	LedgerQuery
	CollectionID string `query:"collection_id" maxLength:"64" doc:"lists only the payments, refunds and expenses of this collection (筹资); the sums remain those of the whole ledger"`
}) (*api.Body[ledgerBody], error) {
	p, err := h.findLedger(ctx, in.LedgerQuery)
	if err != nil {
		return nil, err
	}
	f := in.toFilter(ctx)
	f.CollectionID = in.CollectionID
	rows, total, err := h.Funds.Ledger(ctx, f, in.Offset(), in.PageSize)
	if err != nil {
		return nil, err
	}
	sources, err := h.Funds.Totals(ctx, f, funds.BySource)
	if err != nil {
		return nil, err
	}
	body := ledgerBody{List: api.ListOf(rows, total, ledgerItemOf), Balances: fundbody.Balances(sources)}
	if p != nil {
		o, err := h.Funds.OverviewOf(ctx, f.Purpose)
		if err != nil {
			return nil, err
		}
		if body.Payable, err = h.Funds.ReadPayable(ctx, f.Purpose); err != nil {
			return nil, err
		}
		view := fundbody.Overview(o)
		views, _, err := h.Collections.ListCollections(ctx, api.Caller(ctx), p.ID, "", 0, 200)
		if err != nil {
			return nil, err
		}
		body.Collections = api.AllOf(views, fundbody.NewCollectionBody).Items
		body.Overview, body.Purpose = &view, &ledgerPurpose{Label: p.Label, EstateID: p.EstateID, UnitID: p.UnitID}
	}
	return api.Answer(body), nil
}

type totalBody struct {
	Key      string       `json:"key"`
	In       quantity.Fen `json:"in_fen" doc:"the money received; labour, goods and reversed (冲销) entries count in none of these totals"`
	Refunded quantity.Fen `json:"refunded_fen" doc:"the money refunded to contributors"`
	Out      quantity.Fen `json:"out_fen" doc:"the money spent"`
	Balance  quantity.Fen `json:"balance_fen"`
}

func (h *handlers) ledgerTotals(ctx context.Context, in *struct {
	LedgerQuery
	By funds.GroupBy `query:"by" default:"source" enum:"@ledger_by"`

	WithActive bool `query:"with_active" doc:"with by=purpose and no other parameter: also lists, with sums of 0, the estates and lift plans that have a waiting voucher, a valid pledge, a collection that has not ended or an agreement in force"`
}) (*api.Body[api.List[totalBody]], error) {
	if _, err := h.findLedger(ctx, in.LedgerQuery); err != nil {
		return nil, err
	}
	isWholeArea := in.By == funds.ByPurpose && in.LedgerQuery == LedgerQuery{}
	if in.WithActive && !isWholeArea {
		return nil, fault.InvalidField("query.with_active", "只能用于按用途汇总全部台账")
	}
	rows, err := h.Funds.Totals(ctx, in.toFilter(ctx), in.By)
	if err == nil && in.WithActive {
		rows, err = h.Funds.AddActiveLedgers(ctx, api.Caller(ctx).AreaCode, rows)
	}
	return api.ConvertAll(rows, err, func(t funds.Total) totalBody {
		return totalBody{Key: t.Key, In: t.In, Refunded: t.Refunded, Out: t.Out,
			Balance: t.Balance()}
	})
}

type purposeRequest struct {
	Body struct {
		Purpose fundbody.PurposeBody `json:"purpose"`
	}
}

func (h *handlers) publishLedger(ctx context.Context, in *purposeRequest) (*api.Body[noticeRef], error) {
	p, err := h.Funds.PurposeOf(ctx, api.Caller(ctx), in.Body.Purpose.Purpose(), "body.purpose.id")
	if err != nil {
		return nil, err
	}
	n, err := h.Funds.Publish(ctx, api.Caller(ctx), h.Notices, p)
	if err != nil {
		return nil, err
	}
	return api.Answer(noticeRef{NoticeID: n.ID, Published: n.Stage == model.NoticePublished}), nil
}

type noticeRef struct {
	NoticeID  string `json:"notice_id"`
	Published bool   `json:"published" doc:"whether the notice is published; false while it awaits a second person's review"`
}

type remindedBody struct {
	Reminded   int                    `json:"reminded" doc:"the number of pledges about which at least one resident was notified"`
	Households messages.ChannelCounts `json:"households" doc:"the numbers of homes that owe money, by the channel through which the message reaches them"`
}

func (h *handlers) remindPledges(ctx context.Context, in *purposeRequest) (*api.Body[remindedBody], error) {
	p, err := h.Funds.PurposeOf(ctx, api.Caller(ctx), in.Body.Purpose.Purpose(), "body.purpose.id")
	if err != nil {
		return nil, err
	}
	n, err := h.Funds.Remind(ctx, api.Caller(ctx), p)
	return api.Answer(remindedBody{Reminded: n.Pledges, Households: n.Homes}), err
}
