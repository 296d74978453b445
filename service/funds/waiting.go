package funds

import (
	"context"
	"fmt"

	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/access"
)

// WaitingVoucher is a voucher with the details that the second person compares with the paper original.
type WaitingVoucher struct {
	model.Voucher
	PurposeLabel string
	Contributor  model.Contributor
	Label        string   // the label of the contributing home
	Name         string   // the name of a contributor that is not a household
	FileIDs      []string `gorm:"-"`
}

const (
	waitingColumns = `v.*, p.contributor, p.label, p.name,
CASE WHEN l.id IS NULL THEN CONCAT(e.name, '改造') ELSE CONCAT(l.unit_label, '加装电梯') END AS purpose_label`
	waitingFrom = `FROM vouchers v JOIN estates e ON e.id = v.estate_id LEFT JOIN pledges p ON p.id = v.pledge_id
LEFT JOIN lift_plans l ON l.id = v.purpose_id WHERE v.area_code BETWEEN ?`
	// waitsOrDecidedSince selects the vouchers that await their second check, and also the receipts and refunds that a
	// second person has booked or rejected since a given time. If a clerk rejected their own entry, it was a typing
	// mistake and is left out.
	waitsOrDecidedSince = ` AND (v.stage = 'entered' OR v.checked_at >= ? AND v.checked_by <> v.entered_by
AND v.kind IN ('receipt', 'refund'))`
)

// WaitingFilter selects among the vouchers that await their second check. An empty field matches all vouchers.
type WaitingFilter struct {
	PurposeID    string `query:"purpose_id" maxLength:"64" doc:"return only the vouchers of this lift plan or estate"`
	CollectionID string `query:"collection_id" maxLength:"64" doc:"return only the vouchers of the homes in this collection (筹资)"`
	WithToday    bool   `query:"with_today" doc:"also return, after the waiting vouchers, the receipts and refunds that were checked today; both are sorted newest first"`
}

// ListUncheckedVouchers returns one page of the vouchers in the caller's area that await their second check (复核),
// oldest first, and their total number. With f.WithToday, it lists the newest first and appends the receipts and
// refunds checked today.
func (s *Service) ListUncheckedVouchers(ctx context.Context, caller model.Caller, f WaitingFilter,
	offset, limit int) ([]WaitingVoucher, int64, error) {
	db := s.DB.Read(ctx)
	list := store.List{
		Of: "vouchers", Columns: waitingColumns, From: waitingFrom, Order: "v.entered_at, v.id",
		Args: []any{access.Area(caller.AreaCode)},
	}
	if f.WithToday {
		list.From += waitsOrDecidedSince
		list.Args = append(list.Args, quantity.DateOf(s.Now()).Start().UTC())
		list.Order = "v.stage <> 'entered', v.entered_at DESC, v.id DESC"
	} else {
		list.From += " AND v.stage = 'entered'"
	}
	if f.PurposeID != "" {
		list.From, list.Args = list.From+" AND v.purpose_id = ?", append(list.Args, f.PurposeID)
	}
	if f.CollectionID != "" {
		list.From += " AND p.collection_id = ?"
		list.Args = append(list.Args, f.CollectionID)
	}
	rows, total, err := store.Page[WaitingVoucher](db, list, offset, limit)
	if err != nil || len(rows) == 0 {
		return nil, total, err
	}
	ids := slicex.Map(rows, func(w WaitingVoucher) string { return w.ID })
	scans, err := files.IDsOf(db, FilesOf("").Type, ids)
	if err != nil {
		return nil, 0, err
	}
	for i := range rows {
		v := &rows[i]
		v.FileIDs = scans[v.ID]
		if v.Name, err = s.Vault.Decrypt(PledgeName, v.Name); err != nil {
			return nil, 0, fmt.Errorf("read who contributed: %w", err)
		}
		if v.Payee, err = s.Vault.Decrypt(voucherPayee, v.Payee); err != nil {
			return nil, 0, fmt.Errorf("read who was paid: %w", err)
		}
	}
	return rows, total, nil
}

// WaitingRaise is a payment into a home's maintenance fund (续筹) that awaits a second person's check (复核).
type WaitingRaise struct {
	model.FundRaise
	Estate, Label string
}

// WaitingRaises returns the payments into maintenance funds (续筹) in the caller's area that await a second person's
// check (复核), oldest first and up to the limit, and their total number.
func (s *Service) WaitingRaises(ctx context.Context, caller model.Caller, limit int) ([]WaitingRaise, int64, error) {
	return store.Page[WaitingRaise](s.DB.Read(ctx), store.List{
		Of: "raised money", Columns: "r.*, e.name AS estate, p.label",
		From: `FROM fund_raises r JOIN estates e ON e.id = r.estate_id JOIN properties p ON p.id = r.property_id
WHERE r.stage = 'entered' AND r.area_code BETWEEN ?`,
		Order: "r.entered_at, r.id", Args: []any{access.Area(caller.AreaCode)},
	}, 0, limit)
}
