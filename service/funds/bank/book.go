package bank

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/funds/dues"
)

// Errors for entering the rows of a bank statement as receipts.
var (
	ErrNothingEntered = fault.New(fault.Conflict, "nothing_entered", "没有一行可以登记，原因见各行")
	ErrOutgoing       = fault.New(fault.Conflict, "row_outgoing", "这一行是支出，不能登记为到账")
	ErrPartsDiffer    = fault.New(fault.Conflict, "parts_differ", "各户金额之和不等于这一笔尚未登记的金额")
)

// Choice is a bank statement row that a clerk has matched to a pledge, or divided among several pledges.
type Choice struct {
	Sheet string // needed only where two sheets have the row
	Row   int
	Parts []Part

	AboveShare bool // the clerk confirms cash that exceeds what is open of a lift share
}

// Part is the portion of a bank statement row that is assigned to one pledge. An Amount of 0 means all of the row's
// amount that no receipt covers yet. If Source is empty, the pledge's only source or the source that the amount fills
// is used.
type Part struct {
	Field    string       `json:"-"` // the part's path in the request body, for error messages
	PledgeID string       `json:"pledge_id" minLength:"1" maxLength:"64"`
	Amount   quantity.Fen `json:"amount_fen" minimum:"1" maximum:"1000000000000"`
	Source   model.Source `json:"source,omitempty" maxLength:"24" doc:"the funding source that the amount counts towards, for a pledge with several sources"`
}

// Entered is the result of entering bank statement rows: the receipts created and the rows rejected.
type Entered struct {
	Entered []Outcome `json:"entered" doc:"the receipts created, one for each part of a row; they await their check"`
	Refused []Outcome `json:"refused"`
}

// Outcome is a receipt created from a bank statement row, or the error code and message of a rejected row. A row that
// is divided among pledges has one Outcome for each receipt.
type Outcome struct {
	Sheet   string `json:"sheet"`
	Row     int    `json:"row"`
	Receipt string `json:"receipt_id,omitempty"`
	Code    string `json:"code,omitempty"`
	Message string `json:"message,omitempty"`
}

// outcomeDetails converts row outcomes to the form in which an error response carries them.
func outcomeDetails(of []Outcome) []map[string]any {
	return slicex.Map(of, func(o Outcome) map[string]any {
		return map[string]any{"sheet": o.Sheet, "row": o.Row, "code": o.Code, "message": o.Message, "receipt_id": o.Receipt}
	})
}

// choiceWithRow is a clerk's decision on how to book one bank statement row (Choice), with the id of the bank
// transaction and the chosen pledges.
type choiceWithRow struct {
	Choice
	movementID string
	pledges    []*model.Pledge // the pledge of each part, in order
}

// EnterStatementRows enters rows of a bank statement as receipts for pledges; a second person checks them like any
// other receipt. A row whose transaction is already fully covered by receipts, from any statement or entered by hand,
// is rejected, and the other rows are still entered. It returns ErrNothingEntered if every row is rejected.
func (s *Service) EnterStatementRows(ctx context.Context, caller model.Caller, list *model.BankList,
	choices []Choice) (*Entered, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Entered, error) {
		rows, err := resolveChoices(tx, caller, list, choices)
		if err != nil {
			return nil, err
		}
		movements, err := s.lockMovements(tx, rows)
		if err != nil {
			return nil, err
		}
		out := &Entered{Entered: []Outcome{}, Refused: []Outcome{}}
		for i := range rows {
			if err := s.enterRow(ctx, tx, caller, &rows[i], movements[rows[i].movementID], out); err != nil {
				return nil, err
			}
		}
		if len(out.Entered) == 0 {
			return nil, ErrNothingEntered.WithExtra("refused", outcomeDetails(out.Refused))
		}
		return out, s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, aboutBank(list.ID).In(list.AreaCode), "book", "")
	})
}

// resolveChoices takes a clerk's choices of which bank statement row pays which pledges (认缴), and looks up those rows
// and pledges. It returns a field error for a row that is missing, ambiguous or chosen twice.
func resolveChoices(tx *gorm.DB, caller model.Caller, list *model.BankList, choices []Choice) ([]choiceWithRow,
	error) {
	var rows []model.BankRow
	if err := tx.Raw("SELECT * FROM bank_rows WHERE list_id = ?", list.ID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the rows of bank list %s: %w", list.ID, err)
	}
	by := slicex.GroupBy(rows, func(r model.BankRow) int { return r.Line })
	pledges, err := pledgesBy(tx, caller, choices)
	if err != nil {
		return nil, err
	}
	out, taken := make([]choiceWithRow, 0, len(choices)), map[string]bool{}
	for i, c := range choices {
		at := fmt.Sprintf("body.rows[%d]", i)
		found := slicex.Filter(by[c.Row], func(r model.BankRow) bool { return c.Sheet == "" || r.Sheet == c.Sheet })
		switch {
		case len(found) == 0:
			return nil, fault.InvalidField(at+".row", "这份流水中没有这一行，或者这一行无法读取")
		case len(found) > 1:
			return nil, fault.InvalidField(at+".sheet", "有几个工作表都有这一行，请写明工作表")
		case taken[found[0].MovementID]:
			return nil, fault.InvalidField(at+".row", "同一行只能登记一次")
		}
		taken[found[0].MovementID] = true
		c.Sheet = found[0].Sheet
		row := choiceWithRow{Choice: c, movementID: found[0].MovementID}
		if row.pledges, err = resolveParts(c.Parts, pledges); err != nil {
			return nil, err
		}
		out = append(out, row)
	}
	return out, nil
}

func resolveParts(parts []Part, pledges map[string]*model.Pledge) (found []*model.Pledge, _ error) {
	for i, part := range parts {
		isSame := func(other Part) bool { return other.PledgeID == part.PledgeID && other.Source == part.Source }
		switch {
		case pledges[part.PledgeID] == nil:
			return nil, fault.InvalidField(part.Field+".pledge_id", "没有找到这笔出资")
		case slices.ContainsFunc(parts[:i], isSame):
			return nil, fault.InvalidField(part.Field+".pledge_id", "同一户只能列一次")
		}
		found = append(found, pledges[part.PledgeID])
	}
	return found, nil
}

func pledgesBy(tx *gorm.DB, caller model.Caller, choices []Choice) (map[string]*model.Pledge, error) {
	ids := make([]string, 0, len(choices))
	for _, c := range choices {
		for _, part := range c.Parts {
			ids = append(ids, part.PledgeID)
		}
	}
	var rows []model.Pledge
	if err := tx.Raw("SELECT * FROM pledges WHERE id IN ?", ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find the pledges of a bank's list: %w", err)
	}
	asked, err := dues.FindAskedPledges(tx, ids...)
	if err != nil {
		return nil, err
	}
	for id, of := range asked {
		rows = append(rows, funds.NewHomePledge(&of.Collection, id, of.PropertyID, "").Pledge)
	}
	out := map[string]*model.Pledge{}
	for i := range rows {
		if caller.Covers(rows[i].AreaCode) {
			out[rows[i].ID] = &rows[i]
		}
	}
	return out, nil
}

// lockMovements locks the bank transactions of the given bank statement rows, and then the money ledgers of the pledges
// that those rows pay. It returns the transactions by id. The fixed locking order makes two clerks wait for each other
// instead of deadlocking.
func (s *Service) lockMovements(tx *gorm.DB, rows []choiceWithRow) (map[string]*model.BankMovement, error) {
	ids := make([]string, 0, len(rows))
	var ledgers []model.Purpose
	for _, r := range rows {
		ids = append(ids, r.movementID)
		for _, p := range r.pledges {
			ledgers = append(ledgers, model.Purpose{Type: p.PurposeType, ID: p.PurposeID})
		}
	}
	query := s.DB.Locked("SELECT * FROM bank_movements WHERE id IN ? ORDER BY id")
	found, err := store.All[*model.BankMovement](tx, "the rows of a bank's list", query, ids)
	if err != nil {
		return nil, err
	}
	return slicex.KeyBy(found, func(m *model.BankMovement) string { return m.ID }), s.lockLedgers(tx, ledgers)
}

func (s *Service) lockLedgers(tx *gorm.DB, ledgers []model.Purpose) error {
	sorted := slices.SortedFunc(slices.Values(ledgers), func(a, b model.Purpose) int {
		return cmp.Or(cmp.Compare(a.Type, b.Type),
			cmp.Compare(a.ID, b.ID))
	})
	for _, l := range slices.Compact(sorted) {
		if err := s.LockLedger(tx, l); err != nil {
			return err
		}
	}
	return nil
}

// enterRow enters one bank statement row and adds the receipts, or the reason for rejecting the row, to out. It returns
// only unexpected errors, which abort the other rows too.
func (s *Service) enterRow(ctx context.Context, tx *gorm.DB, caller model.Caller, c *choiceWithRow,
	m *model.BankMovement,
	out *Entered) error {
	receipts, err := s.enterMovement(ctx, tx, caller, c, m)
	var refused *fault.Error
	switch {
	case err == nil:
		for _, id := range receipts {
			out.Entered = append(out.Entered, Outcome{Sheet: c.Sheet, Row: c.Row, Receipt: id})
		}
		return nil
	case !errors.As(err, &refused):
		return err
	}
	o := Outcome{Sheet: c.Sheet, Row: c.Row, Code: refused.Code, Message: refused.Detail}
	if id, known := refused.Extra["id"].(string); known {
		o.Receipt = id
	}
	if len(refused.Fields) > 0 {
		o.Message = refused.Fields[0].Message
	}
	if part, known := refused.Extra["part"].(int); known {
		o.Message = fmt.Sprintf("第 %d 户：%s", part, o.Message)
	}
	out.Refused = append(out.Refused, o)
	return nil
}

// enterMovement enters an incoming bank transfer as receipts of money (到账), and returns their ids. If part of the
// transfer was entered earlier, the new receipts are for the remaining amount.
func (s *Service) enterMovement(ctx context.Context, tx *gorm.DB, caller model.Caller, c *choiceWithRow,
	m *model.BankMovement) ([]string, error) {
	if m.Direction != model.MoneyIn {
		return nil, ErrOutgoing
	}
	rows := []Row{{Movement: *m}}
	if err := addReceipts(tx, rows); err != nil {
		return nil, err
	}
	row := &rows[0]
	sum := slicex.Sum(c.Parts, func(part Part) quantity.Fen { return cmp.Or(part.Amount, row.OpenAmount()) })
	switch {
	case !row.Open():
		return nil, funds.ErrKnownReceipt.WithExtra("id", row.Receipts[0].ID)
	case sum != row.OpenAmount():
		return nil, ErrPartsDiffer
	case len(c.Parts) > 1:
		return s.enterParts(ctx, tx, caller, c, row)
	}
	id, err := s.enterPart(ctx, tx, caller, row, c, 0)
	return []string{id}, err
}

// enterParts enters a bank statement row that the clerk has split into several amounts. It creates one receipt for each
// amount and returns their ids. If one is rejected it rolls back the others, because the import goes on to the next row
// in the same transaction.
func (s *Service) enterParts(ctx context.Context, tx *gorm.DB, caller model.Caller, c *choiceWithRow,
	row *Row) (ids []string, _ error) {
	if err := tx.Exec("SAVEPOINT parts").Error; err != nil {
		return nil, fmt.Errorf("begin to divide row %d: %w", c.Row, err)
	}
	for i := range c.Parts {
		id, err := s.enterPart(ctx, tx, caller, row, c, i)
		if refused, ok := errors.AsType[*fault.Error](err); ok {
			if err := tx.Exec("ROLLBACK TO SAVEPOINT parts").Error; err != nil {
				return nil, fmt.Errorf("undo the parts of row %d: %w", c.Row, err)
			}
			return nil, refused.WithExtra("part", i+1)
		}
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, tx.Exec("RELEASE SAVEPOINT parts").Error
}

func (s *Service) enterPart(ctx context.Context, tx *gorm.DB, caller model.Caller, row *Row, c *choiceWithRow,
	i int) (string, error) {
	part := c.Parts[i]
	pledge := c.pledges[i]
	m := &row.Movement
	part.Amount = cmp.Or(part.Amount, row.OpenAmount())
	source, err := s.sourceFor(tx, part, m, pledge)
	if err != nil {
		return "", err
	}
	entry := funds.Entry{Source: source, Amount: part.Amount, OnDate: m.OnDate, Reference: row.newReference(pledge.ID)}
	entry.AboveShare = c.AboveShare
	if part.Amount < m.Amount {
		entry.Note = fmt.Sprintf("一笔 %s 元转账的一部分", m.Amount)
	}
	v, err := s.ReceiveIn(ctx, tx, caller, pledge.ID, entry)
	if err != nil {
		return "", err
	}
	if err := noteReceipt(tx, m, v.ID); err != nil {
		return "", err
	}
	return v.ID, tx.Create(&model.BankReceipt{VoucherID: v.ID, MovementID: m.ID}).Error
}

// noteReceipt stores a receipt's id in the bank transaction's own database row. Row locks do not reach across the nodes
// of a Galera cluster. If two clerks enter the same transaction at once on different nodes, this write makes one of
// them fail.
func noteReceipt(tx *gorm.DB, m *model.BankMovement, voucherID string) error {
	return store.Exec(tx, "note the receipt of bank movement "+m.ID,
		"UPDATE bank_movements SET voucher_id = ? WHERE id = ?", voucherID, m.ID)
}

// newReference returns the voucher number for a payment receipt made from this bank statement row. It is the bank's
// reference number, or a generated one if the row has none. A counter is appended if the given pledge already has a
// receipt with that number from this row.
func (r *Row) newReference(pledgeID string) string {
	ofBank := cmp.Or(r.Movement.Reference, "银行流水-"+r.Movement.Slot[:16])
	reference := ofBank
	isTaken := func(v Receipt) bool { return v.PledgeID == pledgeID && v.Reference == reference }
	for n := 2; slices.ContainsFunc(r.Receipts, isTaken); n++ {
		reference = fmt.Sprintf("%s（%d）", ofBank, n)
	}
	return reference
}

// sourceFor returns the source of money, such as cash or the housing fund (公积金), to record for a bank payment towards a
// pledge (认缴). It uses the source that the clerk named. Failing that, it compares the payment with the pledge's unpaid
// amount from each source. It returns "" if the source stays unclear, and makes no guess for a pledge to a collection
// (筹资).
func (s *Service) sourceFor(tx *gorm.DB, paid Part, m *model.BankMovement, pledge *model.Pledge) (model.Source, error) {
	if paid.Source != "" || pledge.CollectionID != "" {
		return paid.Source, nil
	}
	all, err := s.ReadStandings(tx, []model.Pledge{*pledge})
	if err != nil {
		return "", err
	}
	p := &all[0]
	open := openPledge{PledgeView: p, left: map[model.Source]quantity.Fen{}}
	for _, part := range p.Parts {
		open.left[part.Source] = p.RoomFor(part.Source)
		open.whole += max(open.left[part.Source], 0)
	}
	payer, err := s.Vault.Decrypt(bankPayer, m.Payer)
	return open.sourceFor(paid.Amount, payer), err
}
