package simulation

import (
	"fmt"
	"slices"
	"strings"
)

// The rows of each list: a transfer, a fee, and a transfer for a building that does not exist.
const (
	transferRow = 2 + iota
	feeRow
	strayRow
)

func (w *world) writeBankList(fen int, note string, near *home) []byte {
	list := []byte("交易日期,收入金额,支出金额,对方户名,附言,交易流水号\n")
	list = fmt.Appendf(list, "%s,%s,,某人,%s,BANK%s\n", w.today(), yuan(fen), note, w.newReference())
	list = fmt.Appendf(list, "%s,,2.00,某银行,手续费,BANK%s\n", w.today(), w.newReference())
	return fmt.Appendf(list, "%s,%s,,某人,999栋%s-%s,BANK%s\n", w.today(), yuan(fen),
		strings.TrimSuffix(near.building, "栋"), near.room, w.newReference())
}

func (w *world) uploadBankList(content []byte) answer {
	list := w.upload(w.street, "/staff/bank-lists", "bank.csv", content)
	w.require(list.isOK() && len(list.list("items")) == 3, "%s", list)
	w.require(list.list("items")[strayRow-transferRow].text("proposed_pledge_id") == "", "no such building: %s", list)
	return list
}

func (w *world) enterBankRow(list answer, row object) answer {
	return w.try(w.street, "POST /staff/bank-lists/"+list.text("id")+"/book", object{"rows": []object{row}})
}

func (w *world) expectRowRefusal(refusal string, list answer, row object) {
	got := w.enterBankRow(list, row)
	w.expect("nothing_entered", got)
	got.object = got.list("refused")[0]
	w.expect(refusal, got)
}

// bookBankRow enters a row, and checks the receipt of each home that it pays for.
func (w *world) bookBankRow(list answer, row object, stakes []*stake, parts []int) {
	got := w.enterBankRow(list, row)
	w.require(len(got.list("entered")) == len(stakes), "want %d receipts: %s", len(stakes), got)
	for i, entered := range got.list("entered") {
		w.notePayment(stakes[i], parts[i], w.must(w.second, "POST /staff/receipts/"+entered.text("receipt_id")+"/check", nil))
	}
}

func paysByBank(s *stake) bool { return !s.isOutside() && hasToCome(s) }

func (w *world) readRemitCode(s *stake) string {
	if isCollection(s.pot) {
		return w.get(w.street, s.pot.path()+"/homes?property_id="+s.home.id).list("items")[0].text("remit_code")
	}
	return w.get(w.street, "/staff/pledges/"+s.pledge).text("remit_code")
}

// importBankList: a code finds its pledge, a door no other home, and a transfer counts once, even from a second list.
func (w *world) importBankList() bool {
	s := w.pickStake(paysByBank)
	if s == nil {
		return false
	}
	h := s.home
	code := w.readRemitCode(s)
	note := []string{code, h.label(), h.building + strings.TrimSuffix(h.unit, "单元") + "-" + h.room}[w.draw(3)]
	fen := w.drawAmount(s.toCome())
	content := w.writeBankList(fen, note, h)
	list := w.uploadBankList(content)
	found := list.list("items")[0]
	proposed := found.text("proposed_pledge_id")
	isAtDoor := func(other *stake) bool {
		return other.pledge == proposed && other.home != nil && other.home.label() == h.label()
	}
	isCertain := note == code
	w.require(proposed == s.pledge || !isCertain && (proposed == "" || slices.ContainsFunc(w.stakes, isAtDoor)), "%v: %v", s, found)
	w.require(fen < s.toCome() || found.by("candidates", "pledge_id")[s.pledge] != nil, "%v is no candidate: %v", s, found)
	w.expectRowRefusal("row_outgoing", list, object{"row": feeRow, "pledge_id": s.pledge})
	row := object{"row": transferRow, "pledge_id": s.pledge}
	w.bookBankRow(list, row, []*stake{s}, []int{fen})
	w.expectRowRefusal("receipt_known", w.uploadBankList(content), row)
	return true
}

// divideTransfer: the parts add up to the transfer, and all are entered or none.
func (w *world) divideTransfer() bool {
	first := w.pickStake(paysByBank)
	second := pick(w, w.stakes, func(s *stake) bool { return paysByBank(s) && s.home != first.home && s.pot.estate == first.pot.estate })
	if second == nil {
		return false
	}
	parts := []int{w.drawAmount(first.toCome()), second.toCome()}
	list := w.uploadBankList(w.writeBankList(parts[0]+parts[1], first.home.label()+"和"+second.home.label(), first.home))
	w.require(list.list("items")[0].text("proposed_pledge_id") == "", "one of two homes is proposed: %s", list)
	divided := func(toFirst, toSecond int) object {
		return object{"row": transferRow, "parts": []object{
			{"pledge_id": first.pledge, "amount_fen": toFirst}, {"pledge_id": second.pledge, "amount_fen": toSecond}}}
	}
	w.expectRowRefusal("parts_differ", list, divided(parts[0]+1, parts[1]))
	if second.pot.isSettled() && parts[0] > 1 {
		w.expectRowRefusal("above_pledge", list, divided(parts[0]-1, parts[1]+1))
	}
	w.bookBankRow(list, divided(parts[0], parts[1]), []*stake{first, second}, parts)
	w.expectRowRefusal("receipt_known", list, divided(parts[0], parts[1]))
	w.checkPot(second.pot)
	return true
}

// enterTwice has one sum come by hand and from the bank, in either order. It counts once or twice, as the clerk answers.
func (w *world) enterTwice() bool {
	s := w.pickStake(func(s *stake) bool { return paysByBank(s) && s.toCome() > 200 })
	if s == nil {
		return false
	}
	fen := 50 + w.draw(s.toCome()/2-50)
	content := w.writeBankList(fen, w.readRemitCode(s), s.home)
	isSame := w.draw(2) == 0
	if w.draw(2) == 0 {
		w.enterHandFirst(s, fen, content, isSame)
	} else {
		w.enterBankFirst(s, fen, content, isSame)
	}
	again := w.uploadBankList(content).list("items")[0]
	w.require(again.text("status") == "booked" && again["twins"] == nil, "the clerk is asked again: %v", again)
	return true
}

func (w *world) enterHandFirst(s *stake, fen int, content []byte, isSame bool) {
	receipt := w.book(w.enter(s, fen))
	w.notePayment(s, fen, receipt)
	list := w.uploadBankList(content)
	found := list.list("items")[0]
	w.require(found.by("twins", "id")[receipt.text("id")] != nil && found["proposed_pledge_id"] == nil, "no twin: %v", found)
	w.must(w.street, "POST /staff/twin-answers", object{"bank_list_id": list.text("id"), "row": transferRow,
		"twin_ids": []string{receipt.text("id")}, "same": isSame})
	row := object{"row": transferRow, "pledge_id": s.pledge}
	if isSame {
		w.expectRowRefusal("receipt_known", list, row)
	} else {
		w.bookBankRow(list, row, []*stake{s}, []int{fen})
	}
}

func (w *world) enterBankFirst(s *stake, fen int, content []byte, isSame bool) {
	w.bookBankRow(w.uploadBankList(content), object{"row": transferRow, "pledge_id": s.pledge}, []*stake{s}, []int{fen})
	receipt := w.enter(s, fen)
	twin := receipt.by("twins", "reference")[s.payments[len(s.payments)-1].reference]
	w.require(twin != nil, "no twin: %s", receipt)
	w.must(w.second, "POST /staff/twin-answers",
		object{"receipt_id": receipt.text("id"), "twin_ids": []string{twin.text("id")}, "same": isSame})
	checked := w.try(w.second, "POST /staff/receipts/"+receipt.text("id")+"/check", nil)
	if w.expect(refuseIf(isSame, "voucher_checked"), checked) {
		w.notePayment(s, fen, checked)
	}
}
