package bank

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/registry"
	"gongdi/service/support/access"
)

const (
	bankPayer    vault.Field = "bank_movement.payer"
	bankWords    vault.Field = "bank_movement.words"
	bankMovement vault.Field = "bank_movement.slot"
)

// List is an imported bank statement (银行流水) with the current state of its rows.
type List struct {
	List     model.BankList
	Findings []Finding
	Counts   Counts
	Rows     []Row // the requested page of rows
}

// Counts holds the row counts of an imported bank statement. Rows counts the readable rows, Known those already seen in
// an earlier statement, and Outgoing the outgoing payments. Entered counts the rows fully covered by receipts that were
// entered from the transaction, or that a clerk confirmed to be the same payment.
type Counts struct {
	Rows, Known, Outgoing, Entered int
}

// Row is one readable row of an imported bank statement. It includes the receipts already entered for the transaction,
// and the pledges (认缴) that the transaction probably pays.
type Row struct {
	Sheet    string
	Line     int
	Known    bool // an earlier statement contained the same transaction
	Movement model.BankMovement
	Payer    string
	Words    string
	Receipts Receipts            // the receipts that cover the row
	Proposed []Candidate         // the pledges proposed for a row that is not fully entered
	Parts    []Candidate         // the pledges among which the row may be divided
	Twins    []PossibleDuplicate // existing receipts that may be the same payment
}

// OpenAmount returns the part of the row's amount that can still be entered as a receipt.
func (r *Row) OpenAmount() quantity.Fen { return r.Receipts.subtractFrom(&r.Movement) }

// Open reports whether the bank statement row is an incoming payment of which some amount can still be entered as a
// receipt.
func (r *Row) Open() bool { return r.OpenAmount() > 0 }

// errDryBank rolls back the transaction of a dry run.
var errDryBank = errors.New("a dry run")

// ImportStatement parses a bank statement, stores its rows, and proposes the pledges that they pay. A row that another
// statement already contained counts as the same transaction. If dry is true, nothing is stored.
func (s *Service) ImportStatement(ctx context.Context, caller model.Caller, src io.ReaderAt, size int64,
	dry bool) (*List, error) {
	sheet, err := readBank(ctx, src, size, quantity.DateOf(s.Now()))
	if err != nil {
		return nil, err
	}
	if dry {
		var out *List
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
			list, err := s.insertBankList(ctx, tx, caller, sheet)
			if err != nil {
				return err
			}
			if out, err = s.readBankList(tx, caller, list, 0, mostMovements); err != nil {
				return err
			}
			return errDryBank
		})
		if errors.Is(err, errDryBank) {
			out.List.ID, err = "", nil
		}
		return out, err
	}
	list, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.BankList, error) {
		return s.insertBankList(ctx, tx, caller, sheet)
	})
	if err != nil {
		return nil, err
	}
	return s.readBankList(s.DB.Read(ctx), caller, list, 0, mostMovements)
}

func (s *Service) insertBankList(ctx context.Context, tx *gorm.DB, caller model.Caller,
	sheet *bankSheet) (*model.BankList, error) {
	list := &model.BankList{ID: store.NewID(), AreaCode: caller.AreaCode, CreatedBy: caller.ID, CreatedAt: s.Now()}
	rows, findings := s.keyMovements(sheet, list)
	warnings, err := s.matchStored(tx, rows)
	if err != nil {
		return nil, err
	}
	findings = append(findings, warnings...)
	text, err := json.Marshal(append(slices.Clone(sheet.findings), findings...))
	if err != nil {
		return nil, fmt.Errorf("write the findings of a bank's list: %w", err)
	}
	list.Findings = string(text)
	if err := tx.Create(list).Error; err != nil {
		return nil, fmt.Errorf("keep a bank's list: %w", err)
	}
	for some := range slices.Chunk(rows, store.IDsAtOnce) {
		if err := insertMovements(tx, some); err != nil {
			return nil, err
		}
	}
	return list, s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, aboutBank(list.ID).In(list.AreaCode), "upload", "")
}

func aboutBank(id string) model.About { return model.About{Type: "bank_list", ID: id} }

func insertMovements(tx *gorm.DB, some []namedMovement) error {
	rows := slicex.Map(some, func(one namedMovement) model.BankMovement { return one.BankMovement })
	slots := slicex.Map(some, func(one namedMovement) string { return one.Slot })
	if err := tx.Clauses(clause.OnConflict{DoNothing: true}).CreateInBatches(rows, 100).Error; err != nil {
		return fmt.Errorf("keep what a bank says: %w", err)
	}
	ids, err := store.ReadNames(tx, "SELECT slot, id FROM bank_movements WHERE slot IN ?", slots)
	if err != nil {
		return fmt.Errorf("find what banks said before: %w", err)
	}
	named := make([]model.BankRow, 0, len(some))
	for _, one := range some {
		one.row.Known = ids[one.Slot] != one.ID
		one.row.MovementID = ids[one.Slot]
		named = append(named, one.row)
	}
	if err := tx.CreateInBatches(named, 100).Error; err != nil {
		return fmt.Errorf("keep the rows of a bank's list: %w", err)
	}
	return nil
}

// BankListOf returns an imported bank statement by id. It returns fault.ErrNotFound if the statement lies outside the
// caller's area.
func (s *Service) BankListOf(ctx context.Context, caller model.Caller, id string) (*model.BankList, error) {
	list, err := store.One[model.BankList](s.DB.Read(ctx), "bank list "+id, "SELECT * FROM bank_lists WHERE id = ?", id)
	if err == nil && !caller.Covers(list.AreaCode) {
		return nil, fault.ErrNotFound
	}
	return list, err
}

// BankList returns one page of a bank statement's rows in their current state, with proposed pledges for the rows that
// are not yet entered.
func (s *Service) BankList(ctx context.Context, caller model.Caller, list *model.BankList, offset,
	limit int) (*List, error) {
	return s.readBankList(s.DB.Read(ctx), caller, list, offset, limit)
}

const (
	bankCounts = `SELECT COUNT(*) AS ` + "`rows`" +
		`, COALESCE(SUM(r.known), 0) AS known, COALESCE(SUM(CASE WHEN m.direction = 'out' THEN 1 ELSE 0 END), 0) AS outgoing,
COALESCE(SUM(m.amount <= (SELECT COALESCE(SUM(v.amount), 0) FROM bank_receipts b
JOIN vouchers v ON v.id = b.voucher_id WHERE b.movement_id = m.id AND ` + isStanding + `)
+ (SELECT COALESCE(SUM(v.amount), 0) FROM twin_answers a JOIN vouchers v ON v.id = a.twin_id
WHERE a.subject_id = m.id AND a.is_same AND ` + isStanding + `)), 0) AS entered ` + bankRowsOf
	bankRowsOf   = "FROM bank_rows r JOIN bank_movements m ON m.id = r.movement_id WHERE r.list_id = ?"
	bankRowsPage = "SELECT m.*, r.sheet, r.line, r.known " + bankRowsOf + " ORDER BY r.position LIMIT ? OFFSET ?"
)

func (s *Service) readBankList(db *gorm.DB, caller model.Caller, list *model.BankList, offset,
	limit int) (*List, error) {
	out := &List{List: *list, Rows: []Row{}}
	if err := json.Unmarshal([]byte(list.Findings), &out.Findings); err != nil {
		return nil, fmt.Errorf("read the findings of bank list %s: %w", list.ID, err)
	}
	if err := db.Raw(bankCounts, list.ID).Take(&out.Counts).Error; err != nil {
		return nil, fmt.Errorf("count bank list %s: %w", list.ID, err)
	}
	var rows []struct {
		model.BankMovement
		Sheet string
		Line  int
		Known bool
	}
	if err := db.Raw(bankRowsPage, list.ID, limit, offset).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read bank list %s: %w", list.ID, err)
	}
	for _, r := range rows {
		row := Row{Sheet: r.Sheet, Line: r.Line, Known: r.Known, Movement: r.BankMovement}
		var err error
		if row.Payer, err = s.Vault.Decrypt(bankPayer, r.Payer); err != nil {
			return nil, fmt.Errorf("read who paid: %w", err)
		}
		if row.Words, err = s.Vault.Decrypt(bankWords, r.Words); err != nil {
			return nil, fmt.Errorf("read the words of a payment: %w", err)
		}
		out.Rows = append(out.Rows, row)
	}
	if err := addReceipts(db, out.Rows); err != nil {
		return nil, err
	}
	for _, row := range out.Rows {
		for i, receipt := range row.Receipts {
			if !caller.Covers(receipt.AreaCode) {
				row.Receipts[i].Label = ""
				row.Receipts[i].Reference = ""
			}
		}
	}
	return out, s.proposeAll(db, caller, out.Rows)
}

func (s *Service) proposeAll(db *gorm.DB, caller model.Caller, rows []Row) error {
	if !slices.ContainsFunc(rows, func(r Row) bool { return r.Open() }) {
		return nil
	}
	open, err := s.indexOpenPledges(db, caller.AreaCode)
	if err != nil {
		return err
	}
	if open.homesOf, err = s.ownedBy(db, rows); err != nil {
		return err
	}
	for i := range rows {
		if rows[i].Open() {
			open.proposeFor(&rows[i])
		}
	}
	return s.addTwins(db, caller.AreaCode, open, rows)
}

func (o *openPledges) proposeFor(r *Row) {
	rest := r.Movement
	rest.Amount = r.OpenAmount()
	ranked := o.proposePledges(&rest, r.Payer, r.Words, o.homesOf[r.Payer])
	r.Parts = proposeParts(ranked, rest.Amount)
	r.Proposed = slices.Clone(ranked[:min(len(ranked), mostCandidates)])
	if len(r.Receipts) > 0 { // The remark does not say whom the remaining amount belongs to.
		for i := range r.Proposed {
			r.Proposed[i].lowerCertainty()
		}
	}
}

const ownersNamed = "SELECT DISTINCT o.name_index, o.property_id FROM owners o WHERE o.name_index IN ?"

// ownedBy looks up the names in a bank statement among the owners, and returns the ids of each name's homes. It takes
// the names from the payer and the remark of each row not yet entered as a receipt. Owners are looked up by the hash of
// the name.
func (s *Service) ownedBy(db *gorm.DB, rows []Row) (map[string][]string, error) {
	spellings := map[string][]string{} // by name hash
	isListed := map[string]bool{}
	for i := range rows {
		if !rows[i].Open() {
			continue
		}
		for _, name := range append(listPossibleNames(rows[i].Payer, rows[i].Words), rows[i].Payer) {
			if !isListed[name] {
				isListed[name] = true
				index := registry.NameIndex(s.Vault, name)
				spellings[index] = append(spellings[index], name)
			}
		}
	}
	delete(spellings, "")
	names := slices.Sorted(maps.Keys(spellings))
	owners, err := store.AllByIDs[struct{ NameIndex, PropertyID string }](db, "the payers' homes", ownersNamed, names)
	out := map[string][]string{}
	for _, o := range owners {
		for _, name := range spellings[o.NameIndex] {
			out[name] = append(out[name], o.PropertyID)
		}
	}
	return out, err
}

// selectPledges returns an SQL query for the pledges (认缴) of a list of estates, leaving out those that are part of a
// collection (筹资). A withdrawn pledge is included only if it is to a lift, because the home may still owe money under
// the lift's final account (结算).
func (s *Service) selectPledges(columns string) string {
	return "SELECT " + columns + " FROM pledges g" + s.DB.ForceIndex("pledges_estate") + ` WHERE estate_id IN ?
AND g.collection_id = '' AND (stage <> 'withdrawn' OR purpose_type = 'lift')`
}

// indexOpenPledges builds the index used to match bank statement rows to payers. It holds an area's pledges (认缴) that
// can still receive money. It also holds the homes that are asked to pay into a fundraising collection (筹资), while that
// collection still takes their payments.
func (s *Service) indexOpenPledges(db *gorm.DB, area string) (*openPledges, error) {
	out, err := readEstates(db, area)
	if err != nil {
		return nil, err
	}
	estateIDs := slices.Sorted(maps.Keys(out.estateNames))
	var rows []model.Pledge
	if err := db.Raw(s.selectPledges("*")+" ORDER BY created_at, id", estateIDs).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the pledges of area %s: %w", area, err)
	}
	if err := s.addOpenPledges(db, out, rows); err != nil {
		return nil, err
	}
	if err := out.addFormerDoors(db, area); err != nil {
		return nil, err
	}
	collections, err := readCollections(db, estateIDs)
	if err != nil {
		return nil, err
	}
	return out, out.addAskedHomes(db, collections, gorm.Expr("h.collection_id IN ?", collections.listIDs()))
}

// readEstates returns a new pledge index that has the names of an area's estates and no pledges yet.
func readEstates(db *gorm.DB, area string) (*openPledges, error) {
	names, err := store.ReadNames(db, "SELECT id, name FROM estates WHERE area_code BETWEEN ?", access.Area(area))
	if err != nil {
		return nil, fmt.Errorf("list the estates of area %s: %w", area, err)
	}
	out := newOpenPledges()
	out.estateNames = names
	out.estates, err = registry.ReadKnownEstates(db, area)
	return out, err
}

// addOpenPledges adds the pledges (认缴) in rows to the index to, which is used to match bank statement rows. It skips
// those that can receive no more money. A lift share always can, but one that has ended gives way to a valid one of its
// home. A receipt that awaits its second check (复核) counts as received.
func (s *Service) addOpenPledges(db *gorm.DB, to *openPledges, rows []model.Pledge) error {
	all, err := s.ReadStandings(db, rows)
	if err != nil {
		return err
	}
	ids := slicex.Map(rows, func(p model.Pledge) string { return p.ID })
	held, err := funds.ListUncheckedReceipts(db, ids...)
	if err != nil {
		return err
	}
	waits := map[string]quantity.Fen{}
	for _, h := range held {
		waits[h.PledgeID+string(h.Source)] += h.Amount
	}
	hasValidShare := map[string]bool{} // by home
	for i := range all {
		if all[i].IsLiftShare() && !all[i].Standing.Ended {
			hasValidShare[all[i].PropertyID] = true
		}
	}
	for i := range all {
		p := &openPledge{PledgeView: &all[i], left: map[model.Source]quantity.Fen{}, home: readLabel(all[i].Label)}
		for _, part := range p.Parts {
			room := p.RoomFor(part.Source) + p.Standing.Reversing[part.Source]
			p.left[part.Source] = max(room-waits[p.ID+string(part.Source)], 0)
			p.whole += p.left[part.Source]
		}
		if p.Standing.Settled != nil {
			p.whole = min(p.whole, p.Standing.StillToCome()+p.Standing.SumReversing())
		}
		if p.Standing.Ended && p.Standing.Settled == nil {
			p.whole = 0
		}
		isLatest := !p.Standing.Ended || !hasValidShare[p.PropertyID]
		if p.whole > 0 || p.IsLiftShare() && isLatest {
			to.addPledge(p)
		}
	}
	return nil
}
