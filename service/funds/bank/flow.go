package bank

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
)

// resolveDirections decides whether a bank statement row is money in or money out (收/支), for the rows that do not state
// it. It uses the amount's sign, the balance, the account holder's name, a title or the headings. It reports whether it
// had to assume, for lack of any hint, that rows are incoming.
func (t *bankTable) resolveDirections(entries []*bankEntry) (assumed bool) {
	open := slices.DeleteFunc(slices.Clone(entries), func(e *bankEntry) bool { return e.flow != noFlow || e.written == 0 })
	steps := t.balanceSteps(entries)
	signed := slices.ContainsFunc(open, func(e *bankEntry) bool {
		return e.written < 0 && !reversalWords.MatchString(e.otherTexts()) ||
			strings.HasPrefix(rule.Compact(e.record.At(e.amountAt).Text), "+")
	})
	for _, e := range open {
		stated := cmp.Or(e.section, t.title, e.flowByNames())
		switch {
		case len(t.marks) > 0 || t.hasTwinAmounts():
		case stated == flowIn && e.written > 0 && plainlyOutgoing.MatchString(e.otherTexts()):
			e.flow = e.flowByBalance(steps)
		case stated != noFlow:
			e.flow = stated
		case e.written < 0:
			e.flow = flowOut
		case signed || len(t.out) > 0:
			e.flow = flowIn
		default:
			e.flow = e.flowByBalance(steps)
		}
	}
	doubtful := slices.ContainsFunc(open, func(e *bankEntry) bool {
		return e.flow == flowOut && e.written > 0 || outgoingWords.MatchString(e.otherTexts())
	}) || len(t.head().Columns[payeeColumn]) > 0
	receipts := t.listsReceipts()
	for _, e := range open {
		switch {
		case e.flow != noFlow:
		case len(t.marks) > 0 || t.hasTwinAmounts() || doubtful && !receipts ||
			plainlyOutgoing.MatchString(e.otherTexts()):
			e.leaveOut(e.amountAt, "direction_unknown", "看不出是收入还是支出：请加一列“收/支”，或者把列名改为“收入金额”")
		default:
			e.flow, assumed = flowIn, assumed || !receipts
		}
	}
	return assumed
}

// hasTwinAmounts reports whether a bank statement's table has twin amount columns: the first two that are not labelled
// as money in or money out have the same heading.
func (t *bankTable) hasTwinAmounts() bool {
	return len(t.plain) > 1 && t.head().HeadingAt(t.plain[0]) == t.head().HeadingAt(t.plain[1])
}

// flowByNames returns the direction of a row that names both payer and payee, one of whom is the account holder.
// Otherwise it returns noFlow.
func (e *bankEntry) flowByNames() flow {
	switch holder := e.table.holder; {
	case holder == "" || len(e.record.Columns[payeeColumn]) == 0:
		return noFlow
	case holder == rule.Fold(e.record.Text(payerColumn)):
		return flowOut
	case holder == rule.Fold(e.record.Text(payeeColumn)):
		return flowIn
	}
	return noFlow
}

func (e *bankEntry) flowByBalance(steps map[*bankEntry]quantity.Fen) flow {
	step, known := steps[e]
	if balance, given := e.balance(); !known && given && balance >= 0 && balance < e.amount {
		return flowOut
	} else if !known && given {
		step = balance // This is correct if the account started with a zero balance.
	}
	switch step {
	case e.amount:
		return flowIn
	case -e.amount:
		return flowOut
	default:
		return noFlow
	}
}

// markReversals marks the bank statement rows that reverse an incoming payment (冲正). These are incoming rows with a
// negative amount, and outgoing rows whose text calls them a reversal. A positive incoming row with such a text is left
// out of the import.
func markReversals(entries []*bankEntry) {
	for _, e := range entries {
		called := reversalWords.MatchString(e.otherTexts())
		e.reversal = e.flow == flowIn && e.written < 0 || e.flow == flowOut && called
		if e.flow == flowIn && e.written > 0 && called {
			e.leaveOut(e.amountAt, "reversal", "这一笔写有冲正、撤销或退汇，不作为到账；如果确是新到的款项，请手工登记")
		}
	}
}

// excludeReversed excludes from a bank statement import each reversal row (冲正), together with the incoming payment that
// it reverses. entries must be in chronological order, even across several tables.
func excludeReversed(entries []*bankEntry) {
	for i, e := range entries {
		if !e.reversal || e.failed && !e.undone {
			continue
		}
		credits := e.creditsTakenBack(entries, i)
		message := "这一笔是冲正，不作为到账；本表中没有被冲正的那一笔，如果它已经登记，请到资金台账退回或冲销"
		for _, credit := range credits {
			message = fmt.Sprintf("这一笔冲正了第 %d 行的入账，两行都不作为到账", credit.row)
			why := fmt.Sprintf("这一笔已被第 %d 行冲正，不作为到账；如果已经登记，请到资金台账退回或冲销", e.row)
			if len(credits) > 1 || credit.amount != e.amount {
				message = "这一笔是冲正，不作为到账；可能被冲正的入账也已暂缓，请向银行核对"
				why = fmt.Sprintf("第 %d 行冲正了 %s 元，可能是这一笔；请向银行核对后，按实际到账金额手工登记", e.row, e.amount)
			}
			credit.leaveOut(credit.amountAt, "reversed", why)
		}
		e.leaveOut(e.amountAt, "reversal", message)
	}
}

// creditsTakenBack returns the incoming payment on a bank statement that the reversal (冲正) e most likely cancels,
// judging by the reference number or the payer. If neither points to a payment, it returns those of the same amount
// that e might cancel. position is e's index in entries.
func (e *bankEntry) creditsTakenBack(entries []*bankEntry, position int) []*bankEntry {
	earlier := slices.Clone(entries[:position])
	slices.Reverse(earlier)                  // the nearest first
	for _, c := range entries[position+1:] { // the order within a day is not certain
		if c.on == e.on {
			earlier = append(earlier, c)
		}
	}
	earlier = slices.DeleteFunc(earlier, func(c *bankEntry) bool {
		return c.flow != flowIn || c.written < e.amount || c.fault != nil && c.fault.Code == "reversed" ||
			c.failed && !c.undone
	})
	samePayer := func(c *bankEntry) bool { return e.payer != "" && c.payer == e.payer }
	for _, likely := range []func(*bankEntry) bool{
		func(c *bankEntry) bool {
			return c.amount == e.amount && e.reference != "" && c.reference == e.reference
		},
		func(c *bankEntry) bool { return c.amount == e.amount && samePayer(c) && c.words == e.words },
		func(c *bankEntry) bool { return c.amount == e.amount && samePayer(c) },
		samePayer,
	} {
		if at := slices.IndexFunc(earlier, likely); at >= 0 {
			return earlier[at : at+1]
		}
	}
	return slices.DeleteFunc(earlier, func(c *bankEntry) bool {
		return c.amount != e.amount || e.payer != "" && c.payer != "" && !strings.Contains(e.payer, "银行")
	})
}

// warnOfReturns adds a warning to an incoming transfer on a bank statement that may have been returned: a later row
// pays the same amount out to the same person. If several transfers fit, the latest gets the warning.
func warnOfReturns(entries []*bankEntry) {
	type payment struct {
		payer  string
		amount quantity.Fen
	}
	credits := map[payment][]*bankEntry{}
	for _, e := range entries {
		key := payment{e.payer, e.amount}
		switch earlier := credits[key]; {
		case e.fault != nil || e.payer == "":
		case e.flow == flowIn:
			credits[key] = append(earlier, e)
		case len(earlier) > 0:
			credit := earlier[len(earlier)-1]
			credits[key] = earlier[:len(earlier)-1]
			credit.warn(credit.amountAt, "payment_returned",
				fmt.Sprintf("第 %d 行向同一对方支出了相同金额，这一笔可能已经退回；如果登记到账，请同时登记退款", e.row))
		}
	}
}
