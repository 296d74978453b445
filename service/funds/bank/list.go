package bank

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/access"
	"gongdi/service/registry"
)

const (
	bankPayer    vault.Field = "bank_movement.payer"
	bankWords    vault.Field = "bank_movement.words"
	bankMovement vault.Field = "bank_movement.slot"
)

// List is a bank's list with where each of its rows stands.
type List struct {
	List     model.BankList
	Findings []Finding
	Counts   Counts
	Rows     []Row // those that were asked for
}

// Counts are of the readable rows of a list.
type Counts struct {
	Rows, Known, Outgoing, Entered int
}

// Row is one readable row.
type Row struct {
	Sheet    string
	Line     int
	Known    bool // an earlier list named it
	Movement model.BankMovement
	Payer    string
	Words    string
	Receipt  string             // that stands for it; empty for none
	Stage    model.VoucherStage // of the receipt
	Proposed []Candidate        // of one that came in and is not entered
}

// Open reports whether the row can still be entered.
func (r *Row) Open() bool { return r.Receipt == "" && r.Movement.Direction == model.MoneyIn }

// errDryBank undoes what a dry run has kept.
var errDryBank = errors.New("a dry run")

// ReadBank reads a bank's list, keeps its rows, and proposes to which pledges
// they belong. A row that another list named is the same movement. A dry run
// keeps nothing.
func (s *Service) ReadBank(ctx context.Context, caller model.Caller, src io.ReaderAt, size int64,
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
	warnings, err := matchStored(tx, rows)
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
	for some := range slices.Chunk(rows, atOnce) {
		if err := insertMovements(tx, some); err != nil {
			return nil, err
		}
	}
	return list, s.Audit.RecordOn(ctx, tx, caller, model.KeepFunds, aboutBank(list.ID).In(list.AreaCode), "upload", "")
}

func aboutBank(id string) model.About { return model.About{Type: "bank_list", ID: id} }

func insertMovements(tx *gorm.DB, some []namedMovement) error {
	rows, slots := make([]model.BankMovement, 0, len(some)), make([]string, 0, len(some))
	for _, one := range some {
		rows, slots = append(rows, one.BankMovement), append(slots, one.Slot)
	}
	if err := tx.Clauses(clause.OnConflict{DoNothing: true}).CreateInBatches(rows, 100).Error; err != nil {
		return fmt.Errorf("keep what a bank says: %w", err)
	}
	var kept []struct{ ID, Slot string }
	if err := tx.Raw("SELECT id, slot FROM bank_movements WHERE slot IN ?", slots).Scan(&kept).Error; err != nil {
		return fmt.Errorf("find what banks said before: %w", err)
	}
	ids := map[string]string{}
	for _, k := range kept {
		ids[k.Slot] = k.ID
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

// BankListOf is a list in the area of a member of staff.
func (s *Service) BankListOf(ctx context.Context, caller model.Caller, id string) (*model.BankList, error) {
	var list model.BankList
	err := s.DB.Read(ctx).Raw("SELECT * FROM bank_lists WHERE id = ?", id).Take(&list).Error
	switch {
	case errors.Is(err, gorm.ErrRecordNotFound), err == nil && !caller.Covers(list.AreaCode):
		return nil, fault.ErrNotFound
	case err != nil:
		return nil, fmt.Errorf("read bank list %s: %w", id, err)
	}
	return &list, nil
}

// BankList is a list as it stands now, with proposals for what is not entered.
func (s *Service) BankList(ctx context.Context, caller model.Caller, list *model.BankList, offset,
	limit int) (*List, error) {
	return s.readBankList(s.DB.Read(ctx), caller, list, offset, limit)
}

const (
	bankCounts = `SELECT COUNT(*) AS ` + "`rows`" +
		`, COALESCE(SUM(r.known), 0) AS known, COALESCE(SUM(CASE WHEN m.direction = 'out' THEN 1 ELSE 0 END), 0) AS outgoing,
COALESCE(SUM(CASE WHEN v.id IS NULL THEN 0 ELSE 1 END), 0) AS entered ` + bankRowsOf
	bankRowsOf = `FROM bank_rows r JOIN bank_movements m ON m.id = r.movement_id
LEFT JOIN vouchers v ON v.id = m.voucher_id AND v.stage IN ('entered', 'booked') WHERE r.list_id = ?`
	bankRowsPage = "SELECT m.*, r.sheet, r.line, r.known, COALESCE(v.id, '') AS receipt, COALESCE(v.stage, '') AS stage " +
		bankRowsOf + " ORDER BY r.position LIMIT ? OFFSET ?"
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
		Sheet, Receipt string
		Line           int
		Known          bool
		Stage          model.VoucherStage
	}
	if err := db.Raw(bankRowsPage, list.ID, limit, offset).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read bank list %s: %w", list.ID, err)
	}
	for _, r := range rows {
		row := Row{Sheet: r.Sheet, Line: r.Line, Known: r.Known, Movement: r.BankMovement, Receipt: r.Receipt,
			Stage: r.Stage}
		var err error
		if row.Payer, err = s.Vault.Reveal(bankPayer, r.Payer); err != nil {
			return nil, fmt.Errorf("read who paid: %w", err)
		}
		if row.Words, err = s.Vault.Reveal(bankWords, r.Words); err != nil {
			return nil, fmt.Errorf("read the words of a payment: %w", err)
		}
		out.Rows = append(out.Rows, row)
	}
	if err := markPapers(db, out.Rows); err != nil {
		return nil, err
	}
	return out, s.proposeAll(db, caller, out.Rows)
}

// papersOf finds receipts that stand under a bank's reference, with the payer
// of the movement that they were entered from, if any.
const papersOf = `SELECT v.id, v.stage, v.reference, v.amount, COALESCE(b.payer_index, '') AS payer_index
FROM vouchers v
LEFT JOIN bank_movements b ON b.voucher_id = v.id WHERE v.kind = 'receipt' AND v.stage IN ('entered', 'booked')
AND v.reference IN ?`

type paper struct {
	ID, Reference, PayerIndex string
	Stage                     model.VoucherStage
	Amount                    quantity.Fen
}

// matchesMovement reports whether a paper is a movement: the same reference and amount, and
// not known to be another's.
func (p *paper) matchesMovement(m *model.BankMovement) bool {
	return namesOneMovement(m.Reference) && p.Reference == m.Reference && p.Amount == m.Amount &&
		(p.PayerIndex == "" || m.PayerIndex == "" || p.PayerIndex == m.PayerIndex)
}

func findPapers(db *gorm.DB, references []string) (out []paper, err error) {
	for some := range slices.Chunk(references, atOnce) {
		var rows []paper
		if err := db.Raw(papersOf, some).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("look for papers of a bank's list: %w", err)
		}
		out = append(out, rows...)
	}
	return out, nil
}

// markPapers finds what was entered by hand, or from a list that named it
// otherwise.
func markPapers(db *gorm.DB, rows []Row) error {
	var references []string
	for i := range rows {
		if rows[i].Open() && namesOneMovement(rows[i].Movement.Reference) {
			references = append(references, rows[i].Movement.Reference)
		}
	}
	known, err := findPapers(db, references)
	if err != nil {
		return err
	}
	by := map[string][]paper{}
	for _, p := range known {
		by[p.Reference] = append(by[p.Reference], p)
	}
	for i := range rows {
		for _, p := range by[rows[i].Movement.Reference] {
			if rows[i].Open() && p.matchesMovement(&rows[i].Movement) {
				rows[i].Receipt, rows[i].Stage = p.ID, p.Stage
			}
		}
	}
	return nil
}

func (s *Service) proposeAll(db *gorm.DB, caller model.Caller, rows []Row) error {
	if !slices.ContainsFunc(rows, func(r Row) bool { return r.Open() }) {
		return nil
	}
	open, err := s.openIn(db, caller.AreaCode)
	if err != nil {
		return err
	}
	owned, err := s.ownedBy(db, rows)
	if err != nil {
		return err
	}
	for i := range rows {
		if r := &rows[i]; r.Open() {
			r.Proposed = open.proposePledges(&r.Movement, r.Payer, r.Words, owned[registry.NameIndex(s.Vault, r.Payer)])
		}
	}
	return nil
}

const ownersNamed = "SELECT DISTINCT o.name_index, o.property_id FROM owners o WHERE o.name_index IN ?"

// ownedBy finds the homes of whoever paid, by the digest of the name.
func (s *Service) ownedBy(db *gorm.DB, rows []Row) (map[string][]string, error) {
	var names []string
	for i := range rows {
		if index := registry.NameIndex(s.Vault, rows[i].Payer); index != "" && rows[i].Open() {
			names = append(names, index)
		}
	}
	slices.Sort(names)
	names = slices.Compact(names)
	out := map[string][]string{}
	for some := range slices.Chunk(names, atOnce) {
		var found []struct{ NameIndex, PropertyID string }
		if err := db.Raw(ownersNamed, some).Scan(&found).Error; err != nil {
			return nil, fmt.Errorf("find whose homes payers own: %w", err)
		}
		for _, f := range found {
			out[f.NameIndex] = append(out[f.NameIndex], f.PropertyID)
		}
	}
	return out, nil
}

const (
	pledgesIn = `SELECT p.* FROM pledges p WHERE p.area_code BETWEEN ? AND p.stage <> 'withdrawn'
AND p.collection_id = '' ORDER BY p.created_at, p.id`
	waitingInAll = `SELECT pledge_id, source, SUM(amount) AS amount FROM vouchers
WHERE area_code BETWEEN ? AND stage = 'entered' AND kind = 'receipt' GROUP BY pledge_id, source`
)

// openIn finds the pledges of an area for which money may still come in; what
// waits for its check counts as come.
func (s *Service) openIn(db *gorm.DB, area string) (*openPledges, error) {
	var rows []model.Pledge
	if err := db.Raw(pledgesIn, access.Area(area)).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the pledges of area %s: %w", area, err)
	}
	all, err := s.ReadStandings(db, rows)
	if err != nil {
		return nil, err
	}
	var held []model.PledgePart
	if err := db.Raw(waitingInAll, access.Area(area)).Scan(&held).Error; err != nil {
		return nil, fmt.Errorf("add up what waits in area %s: %w", area, err)
	}
	waits := map[string]quantity.Fen{}
	for _, h := range held {
		waits[h.PledgeID+string(h.Source)] = h.Amount
	}
	var estates []struct{ ID, Name string }
	if err := db.Raw("SELECT id, name FROM estates WHERE area_code BETWEEN ?",
		access.Area(area)).Scan(&estates).Error; err != nil {
		return nil, fmt.Errorf("list the estates of area %s: %w", area, err)
	}
	called := map[string]string{}
	for _, e := range estates {
		called[e.ID] = strings.ToUpper(rule.Compact(e.Name))
	}
	out := &openPledges{
		byCode: map[string][]*openPledge{}, byDoor: map[string][]*openPledge{}, byProperty: map[string][]*openPledge{},
		byName: map[string][]*openPledge{},
		byLeft: map[quantity.Fen][]*openPledge{},
	}
	for i := range all {
		p := &openPledge{Pledged: &all[i], left: map[model.Source]quantity.Fen{}, home: rule.Place("", "", all[i].Label),
			estate: called[all[i].EstateID]}
		for _, part := range p.Parts {
			p.left[part.Source] = max(p.RoomFor(part.Source)-waits[p.ID+string(part.Source)], 0)
			p.whole += p.left[part.Source]
		}
		if p.Standing.Settled != nil {
			p.whole = min(p.whole, p.Standing.StillToCome())
		}
		if p.whole > 0 && (!p.Standing.Ended || p.Standing.Settled != nil) {
			out.addPledge(p)
		}
	}
	if err := out.addFormerDoors(db, area); err != nil {
		return nil, err
	}
	return out, out.addAskedHomes(db, area, called)
}
