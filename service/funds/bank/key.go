package bank

import (
	"fmt"
	"strconv"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/workbook"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

type namedMovement struct {
	model.BankMovement
	row        model.BankRow
	words      string
	olderSlots []string // the keys computed as older releases did, under which the transaction may already be stored
}

// isUniqueReference reports whether a bank's reference number uniquely identifies a transaction. A short reference is
// only a daily sequence number or a slip number.
func isUniqueReference(reference string) bool {
	return len(reference) >= 8 && !isPlaceholder(reference)
}

// movementFacts returns a key that identifies a bank transaction across imported statements. The key always has the
// direction (in or out), the amount, the payer and the bank's reference number, if any. Unless that number is unique,
// the key also has the date, the remark and a count of the identical rows so far in the file.
func movementFacts(l *bankLine, said legacyKeyFields, unique bool, times map[string]int) string {
	facts := []string{string(l.direction), strconv.FormatInt(int64(l.amount), 10),
		strings.ToLower(rule.Compact(said.payer))}
	if unique {
		return strings.Join(append(facts, "reference", strings.ToLower(said.reference)), "\x00")
	}
	key := strings.Join(append(facts, "facts", string(l.on), said.reference, rule.Fold(said.words)), "\x00")
	times[key]++
	return key + "\x00" + strconv.Itoa(times[key])
}

// keyMovements converts the lines of a bank statement (银行流水) to transactions, each with a key for detecting duplicates.
// A line whose key already occurred in the file is skipped and reported in findings. Identical lines that have no
// unique bank reference (流水号) count as separate transactions.
func (s *Service) keyMovements(sheet *bankSheet, list *model.BankList) (out []namedMovement, findings []Finding) {
	times := map[string]int{}
	listedTimes := map[string]int{}
	firstTimes := map[string]int{}
	seen := map[string]bool{}
	for _, l := range sheet.lines {
		facts := movementFacts(&l, legacyKeyFields{l.reference, l.payer, l.words}, isUniqueReference(l.reference), times)
		m := model.BankMovement{
			ID: store.NewID(), Slot: s.Vault.Index(bankMovement, facts), Direction: l.direction,
			OnDate: l.on, Amount: l.amount, Reference: l.reference,
			Payer:      s.Vault.Encrypt(bankPayer, l.payer),
			PayerIndex: s.Vault.Index(bankPayer, strings.ToLower(rule.Compact(l.payer))),
			Words:      s.Vault.Encrypt(bankWords, l.words), CreatedAt: list.CreatedAt,
		}
		if seen[m.Slot] {
			findings = append(findings, Finding{Finding: workbook.Finding{
				Sheet: l.sheet, Row: l.row, Code: "repeated", Message: "同一文件中已有这个流水号",
			}})
			continue
		}
		seen[m.Slot] = true
		first := movementFacts(&l, l.formerly, len(l.formerly.reference) >= 8, firstTimes)
		listed := movementFacts(&l, legacyKeyFields{l.reference, l.payer, l.listedWords}, isUniqueReference(l.reference),
			listedTimes)
		out = append(out, namedMovement{
			BankMovement: m, words: l.words,
			row:        model.BankRow{ListID: list.ID, Position: len(out), Sheet: l.sheet, Line: l.row, MovementID: m.ID},
			olderSlots: []string{s.Vault.Index(bankMovement, listed), s.Vault.Index(bankMovement, first)},
		})
	}
	return out, findings
}

// sameMovementWithin is the number of days by which two statements may differ on the date of one transaction without
// causing a warning. One statement may give the transfer date, and another the booking date.
const sameMovementWithin = 10

// matchStored compares the rows of a new bank statement with the bank transactions already stored. Duplicates are
// detected by a key (Slot), which older releases computed differently. If a row's transaction is stored under the old
// key and with the same date, the row is given that key, so that the payment is not booked twice. It returns a warning
// for each row that is stored under the current key with a very different date.
func (s *Service) matchStored(tx *gorm.DB, rows []namedMovement) (warnings []Finding, _ error) {
	taken := map[string]bool{}
	var slots []string
	for i := range rows {
		taken[rows[i].Slot] = true
		slots = append(append(slots, rows[i].Slot), rows[i].olderSlots...)
	}
	stored, err := groupRows(tx, "SELECT slot, on_date, words FROM bank_movements WHERE slot IN ?", slots,
		func(m model.BankMovement) string { return m.Slot })
	if err != nil {
		return nil, err
	}
	for i := range rows {
		r := &rows[i]
		for _, older := range r.olderSlots {
			isStoredThere := len(stored[older]) > 0 && stored[older][0].OnDate == r.OnDate
			if len(stored[r.Slot]) == 0 && isStoredThere && !taken[older] {
				r.Slot = older
				taken[older] = true
			}
		}
		if len(stored[r.Slot]) == 0 {
			continue
		}
		known := &stored[r.Slot][0]
		if err := s.completeRemark(tx, known, r); err != nil {
			return nil, err
		}
		if day := known.OnDate; day > r.OnDate.AddDays(sameMovementWithin) || r.OnDate > day.AddDays(sameMovementWithin) {
			warnings = append(warnings, Finding{Warning: true, Finding: workbook.Finding{
				Sheet: r.row.Sheet, Row: r.row.Line, Code: "reference_known",
				Message: "流水号、付款人和金额与 " + string(day) + " 的一笔相同，按同一笔处理；如果是另一笔，请手工登记",
			}})
		}
	}
	return warnings, nil
}

// completeRemark replaces the remark of a stored transaction if the row r continues it, because the earlier statement
// lacked a column or was read without it.
func (s *Service) completeRemark(tx *gorm.DB, known *model.BankMovement, r *namedMovement) error {
	words, err := s.Vault.Decrypt(bankWords, known.Words)
	if err != nil {
		return fmt.Errorf("read the remark of a stored bank movement: %w", err)
	}
	if words == r.words || !strings.Contains(r.words, words) {
		return nil
	}
	return store.Exec(tx, "complete the remark of a bank movement", "UPDATE bank_movements SET words = ? WHERE slot = ?",
		r.Words, known.Slot)
}
